package io.holdfast.lab.management;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.cli.output.Progress;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Fault;
import io.holdfast.lab.Lab;
import io.holdfast.lab.Session;
import io.holdfast.lab.failover.Trial;
import io.holdfast.lab.failover.TrialResult;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** What the stories about management nodes share. A client writes through the virtual IP during all their steps. */
abstract class ManagementPlay {
    private static final long LOOK_MILLIS = 250;

    final Lab lab;
    final Cluster cluster;
    final EnabledPair pair;
    final WriteClient writes;
    /** Every node that was seen to lead. */
    final Set<String> leaders = new HashSet<>();

    private final Progress progress;
    private final long limitMillis;

    /** @param limitMillis how long anything is waited for */
    ManagementPlay(Session session, WriteClient writes, Progress progress, long limitMillis) {
        this.lab = session.lab();
        this.cluster = session.cluster();
        this.pair = (EnabledPair) lab.manager();
        this.writes = writes;
        this.progress = progress;
        this.limitMillis = limitMillis;
    }

    void step(String title, Supplier<String> work) {
        Cluster.step(progress, title, shown -> {
            long began = lab.clock();
            String told = work.get();
            long ended = lab.clock();
            await("writes go on", () -> writes.pauses().since(ended));
            lab.check().requireClean();
            return told + "; longest pause of writes " + seconds(writes.pauses().longestMillis(began, lab.clock()));
        });
    }

    String restarts(LabHost host) {
        if (cluster.vmsOn(host.name()).isEmpty()) {
            cluster.move(Lab.vmName(1), host.name());
        }
        TrialResult result = new Trial(lab, cluster, line -> {})
                .run(Fault.Call.parse(List.of("power-cut"), Optional.of(host.name())));
        if (!result.allWell() || result.hit().isEmpty()) {
            throw new LabException("not every virtual machine is back: " + result);
        }
        long slowest = result.hit().stream()
                .mapToLong(vm -> vm.cutToStartMillis().orElseThrow())
                .max()
                .orElseThrow();
        return result.hit().size() + " virtual machines start elsewhere within " + seconds(slowest);
    }

    String requireWrites(List<Function<String, List<String>>> databases) {
        int stored = 0;
        for (Function<String, List<String>> database : databases) {
            stored = writes.requireStored(database);
            EpochCheck.requireOneLeader(lab, database);
        }
        return stored + " writes, none lost, never two leaders";
    }

    JsonNode status() {
        try {
            JsonNode status = lab.client().get("/management");
            leaders.add(status.path("leader").asText());
            return status;
        } catch (LabException nobody) {
            return MissingNode.getInstance();
        }
    }

    void await(String what, BooleanSupplier condition) {
        Waiting.until(condition, LOOK_MILLIS, limitMillis, () -> "not seen: " + what + "; " + status());
    }

    static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }
}
