package io.holdfast.core.decision.detection;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.HostId;

/**
 * Puts suspicions off while a crowd of hosts is late (safety argument, section 5). Then the cause is nearly always on
 * the manager's side: its network pauses, or a thousand agents dial at once after its start.
 *
 * <p>Only new suspicions wait, and only for a limited time. Hosts that are suspect already are pursued as ever.
 *
 * @param late hosts that are not suspect, and whose report is overdue
 * @param unheard hosts that are not suspect, and have connected to an earlier manager but not to this process
 * @param many more than so many are a crowd. A rack is smaller, so its loss is noticed at once
 */
public record Lateness(int late, int unheard, int many) {
    private static final int MANY = Cluster.CROWD;
    private static final int SHARE = 5;
    private static final long SILENCE_LIMIT_NANOS = 5_000_000_000L;
    /** For hosts that have yet to connect. */
    private static final long DIALLING_LIMIT_NANOS = 25_000_000_000L;
    /** The last few reports of a backlog are read within this time. */
    private static final long CALM_NANOS = 400_000_000L;
    /**
     * When no further agent has connected for so long, the rest will not come. One that found no room dials again after
     * 3.4 s at most.
     */
    private static final long ARRIVALS_NANOS = 4_000_000_000L;

    /** The VMs of a rack that lost its power run again within this time. */
    private static final long FAILOVER_NANOS = 10_000_000_000L;

    /** See {@code Core.busy}. */
    public static boolean busy(StepDraft turn) {
        if (turn.hosts().size() <= MANY) {
            return false;
        }
        for (HostId host : turn.suspects) {
            Suspicion suspicion = turn.health(host).suspicion();
            if (suspicion != null && turn.nanos() - suspicion.sinceNanos() < FAILOVER_NANOS) {
                return true;
            }
        }
        Lateness now = of(turn, turn.nanos());
        return now.crowd() || now.unheard() > 0;
    }

    /** Counts. A small cluster never has a crowd. */
    static Lateness of(StepDraft turn, long readNanos) {
        int late = 0;
        int unheard = 0;
        if (turn.hosts().size() > MANY) {
            for (HostHealth host : turn.health.values()) {
                late += overdue(turn, host, readNanos) ? 1 : 0;
                unheard += awaited(turn, host) ? 1 : 0;
            }
        }
        return new Lateness(late, unheard, Math.max(MANY, turn.hosts().size() / SHARE));
    }

    /** Whether so many hosts are late that the manager itself is the likely cause. */
    private boolean crowd() {
        return late + unheard > many;
    }

    /** Earlier than a suspicion: when reading stops, 30 % of the hosts are overdue before the first is suspect. */
    private static boolean overdue(StepDraft turn, HostHealth host, long atNanos) {
        return host.suspicion() == null
                && host.heardNanos() != 0
                && atNanos - host.heardNanos() > 1_200_000L * turn.settings().reportIntervalMillis();
    }

    private static boolean awaited(StepDraft turn, HostHealth host) {
        return host.suspicion() == null
                && host.heardNanos() == 0
                && turn.facts().containsKey(host.host());
    }

    /** Gives the late hosts of a crowd a moment more. Once for each tick. */
    void forgive(StepDraft turn) {
        if (!crowd()) {
            return;
        }
        for (HostHealth host : turn.health.values()) {
            if (overdue(turn, host, turn.nanos())) {
                extend(turn, host, Math.min(turn.nanos() + CALM_NANOS, host.heardNanos() + SILENCE_LIMIT_NANOS));
            }
        }
    }

    /** Whether a host that this process has never heard is still waited for, although its grace is over. */
    boolean waitsFor(StepDraft turn, HostHealth host) {
        return crowd() && turn.nanos() - host.graceUntilNanos() < DIALLING_LIMIT_NANOS;
    }

    /**
     * A host connects to this process for the first time. In a large cluster others may be in line behind it, and its
     * own first report waits for its Welcome.
     */
    public static void arrived(StepDraft turn, HostId first) {
        if (turn.hosts().size() <= MANY) {
            return;
        }
        extend(turn, turn.health(first), turn.nanos() + SILENCE_LIMIT_NANOS);
        for (HostHealth host : turn.health.values()) {
            // A little longer than needed, so that not each arrival writes all others anew.
            if (host.graceUntilNanos() < turn.nanos() + ARRIVALS_NANOS && awaited(turn, host)) {
                extend(turn, host, turn.nanos() + ARRIVALS_NANOS + ARRIVALS_NANOS / 20);
            }
        }
    }

    private static void extend(StepDraft turn, HostHealth host, long untilNanos) {
        if (untilNanos > host.graceUntilNanos()) {
            turn.put(host.withGrace(untilNanos));
        }
    }
}
