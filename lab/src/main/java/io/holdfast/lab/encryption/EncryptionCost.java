package io.holdfast.lab.encryption;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.everyday.WalkSite;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Clock;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Waiting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * What encryption adds to a failover. Two whole failovers can't be compared: they differ by more than the limit even
 * for plain VMs, and so do two starts at once. So the twins share one power cut up to the order to start, and then
 * start alone, in turns. Noise only adds time, so the fastest start of each counts.
 */
record EncryptionCost(Times plain, Times encrypted) {
    static final long LIMIT_MILLIS = 300;
    private static final int STARTS = 7;

    /**
     * @param orderedMillis from the first sign of the power cut to the order to start, by the manager's timeline
     * @param cutToRunningMillis the whole failover, beside that of the twin
     * @param startMillis from a request until the guest runs
     */
    record Times(long orderedMillis, long cutToRunningMillis, List<Long> startMillis) {
        long fastestMillis() {
            return orderedMillis + Collections.min(startMillis);
        }

        long noiseMillis() {
            List<Long> sorted = startMillis.stream().sorted().toList();
            return sorted.get(sorted.size() / 2) - sorted.getFirst();
        }
    }

    long extraMillis() {
        return encrypted.fastestMillis() - plain.fastestMillis();
    }

    boolean tooSlow() {
        return extraMillis() > LIMIT_MILLIS;
    }

    /** Cuts the power of the host that runs both, and leaves them stopped. */
    static EncryptionCost measure(Cluster cluster, MarkingGuest plain, MarkingGuest encrypted, LabHost target) {
        Twin first = new Twin(cluster, plain, target);
        Twin second = new Twin(cluster, encrypted, target);
        long cut = plain.host().powerCut();
        Parallel.run(List.of(() -> first.failOver(cut), () -> second.failOver(cut)));
        cluster.stop(plain.vm());
        encrypted.awaitLaterBoot();
        cluster.stop(encrypted.vm());
        for (int start = 0; start < STARTS; start++) {
            first.start();
            second.start();
        }
        return new EncryptionCost(first.times(), second.times());
    }

    private static final class Twin {
        private final Cluster cluster;
        private final ManagerClient api;
        private final String vm;
        private final LabHost target;
        private final BooleanSupplier runs;
        private final List<Long> startMillis = new ArrayList<>();
        private long cutToRunningMillis;

        Twin(Cluster cluster, MarkingGuest guest, LabHost target) {
            this.cluster = cluster;
            this.target = target;
            api = guest.lab().client();
            vm = guest.vm();
            runs = guest.runsOn(target);
        }

        void failOver(long cutNanos) {
            cutToRunningMillis = millisToRun(cutNanos);
        }

        void start() {
            until(() -> !runs.getAsBoolean());
            long asked = Clock.bootNanos();
            api.post("/vms/" + vm + "/actions/start", Map.of());
            startMillis.add(millisToRun(asked));
            cluster.stop(vm);
        }

        private long millisToRun(long sinceNanos) {
            until(runs);
            long millis = TimeUnit.NANOSECONDS.toMillis(Clock.bootNanos() - sinceNanos);
            until(() -> cluster.vmsOn(target.name()).contains(vm));
            cluster.awaitState(vm, "running");
            return millis;
        }

        private void until(BooleanSupplier holds) {
            Waiting.until(holds, 5, WalkSite.PATIENCE_MILLIS, () -> vm + " stays " + cluster.describe(vm));
        }

        Times times() {
            List<JsonNode> failovers = api.items("/failovers");
            long ordered = failovers.stream()
                    .flatMap(failover -> new Api.Failover(failover).vms().stream())
                    .filter(one -> one.vm().name().equals(vm))
                    .flatMap(one -> one.steps().stream())
                    .filter(step -> step.stage().equals("starting"))
                    .mapToLong(step -> step.afterMillis())
                    .max()
                    .orElseThrow(() -> new LabException("no failover has started " + vm + ": " + failovers));
            return new Times(ordered, cutToRunningMillis, startMillis);
        }
    }
}
