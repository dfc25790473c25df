package io.holdfast.lab.pauses;

import io.holdfast.lab.Cluster;
import io.holdfast.lab.evidence.WriterCheck;
import io.holdfast.lab.machines.CephServer;
import io.holdfast.lab.system.Clock;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Takes something away from healthy hosts, gives it back, and sees whom that has harmed. */
public final class PauseTrial {
    /** TCP tries again only every two minutes after a long silence, and an NFS server has a grace period of 90 s. */
    private static final long BACK_LIMIT_MILLIS = 240_000;

    /** Whatever the manager has decided by the time that all are back has been done after this time. */
    private static final long AFTERMATH_MILLIS = 3_000;

    private final PausedCluster cluster;

    /**
     * @param guestsEnded those whose boot from before the pause does not write after it
     * @param hostsReset those that were reset or switched off
     * @param check what is new since the trial began
     * @param writesMeanwhile of all guests in the second half of the pause; on Ceph they are not counted
     * @param backMillis from the end of the pause until every guest had written, or until the lab gave up
     */
    public record Result(
            String how,
            List<String> guestsEnded,
            List<String> hostsReset,
            WriterCheck check,
            OptionalLong writesMeanwhile,
            long backMillis) {

        public boolean harmless() {
            return guestsEnded.isEmpty() && hostsReset.isEmpty() && check.clean();
        }

        public String harm() {
            return "guests ended " + guestsEnded + ", hosts reset " + hostsReset + ", two writers " + check.twoWriters()
                    + ", lost writes " + check.lostWrites();
        }
    }

    public PauseTrial(PausedCluster cluster) {
        this.cluster = cluster;
    }

    /** @param midway is done in the middle of the pause */
    public Result run(Supplier<Outage> fault, long millis, Runnable midway) {
        WriterCheck checked = cluster.check();
        Map<String, String> hosts = cluster.hostBoots();
        Map<String, String> guests = cluster.guestBoots();
        Outage outage = fault.get();
        long began = Clock.bootNanos();
        Waiting.pause(millis / 2);
        // The copies from Ceph take seconds, by which the pause would grow.
        boolean counts = !cluster.lab().options().ceph();
        long half = counts ? sum(cluster.writes()) : 0;
        midway.run();
        Waiting.pause(Math.max(0, millis - millisSince(began)));
        OptionalLong meanwhile = counts ? OptionalLong.of(sum(cluster.writes()) - half) : OptionalLong.empty();
        outage.repair().run();
        long repaired = Clock.bootNanos();
        List<String> silent = awaitWrites();
        long back = millisSince(repaired);
        outage.afterwards().run();
        if (silent.isEmpty()) {
            Cluster managed = new Cluster(cluster.lab());
            within(() -> !hosts.equals(cluster.hostBoots()) || well(managed));
            Waiting.pause(AFTERMATH_MILLIS);
            silent = awaitWrites();
        }
        return new Result(
                outage.how(),
                changed(guests, cluster.guestBoots(), silent),
                changed(hosts, cluster.hostBoots(), List.of()),
                cluster.check().since(checked),
                meanwhile,
                back);
    }

    /** Gives the guests that have not written from now on. */
    private List<String> awaitWrites() {
        Map<String, Long> before = cluster.writes();
        Supplier<List<String>> silent = () -> cluster.writes().entrySet().stream()
                .filter(guest -> guest.getValue().equals(before.get(guest.getKey())))
                .map(Map.Entry::getKey)
                .toList();
        return within(() -> silent.get().isEmpty()) ? List.of() : silent.get();
    }

    private boolean within(BooleanSupplier condition) {
        long every = cluster.lab().options().ceph() ? CephServer.COPY_EVERY_MILLIS : 500;
        for (long began = Clock.bootNanos(); millisSince(began) < BACK_LIMIT_MILLIS; ) {
            Waiting.pause(every);
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    private static boolean well(Cluster managed) {
        try {
            return managed.well();
        } catch (LabException managerAway) {
            return false;
        }
    }

    private static List<String> changed(Map<String, String> before, Map<String, String> after, List<String> also) {
        return before.entrySet().stream()
                .filter(one -> also.contains(one.getKey()) || !one.getValue().equals(after.get(one.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static long sum(Map<String, Long> writes) {
        return writes.values().stream().mapToLong(Long::longValue).sum();
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(Clock.bootNanos() - nanos);
    }
}
