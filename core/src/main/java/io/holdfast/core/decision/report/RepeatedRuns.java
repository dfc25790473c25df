package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Cluster;

/**
 * Spares a large cluster the look at runs of which nothing is new. That look is most of a report's cost. It is left out
 * only where list, leases and stored state are as at the last report, so only a timer can be late by it.
 */
final class RepeatedRuns {
    /** The runs of each host are looked at this often all the same. */
    private static final long PERIOD_NANOS = 5_000_000_000L;

    private RepeatedRuns() {}

    /** @param before the host before this report, which shows the same leases as the last one */
    static boolean needNoLook(StepDraft turn, HostHealth before, Report report) {
        long phase = Math.floorMod(1000L * before.host().hashCode(), PERIOD_NANOS);
        return turn.hosts().size() > Cluster.CROWD
                && before.report() instanceof Report last
                && (turn.nanos() + phase) / PERIOD_NANOS == (before.heardNanos() + phase) / PERIOD_NANOS
                // The number of a commit is its wall time, or more.
                && turn.stored().commit() < turn.wall() - turn.now.millisSince(before.heardNanos()) - 1
                && turn.moves().isEmpty()
                && turn.missing.isEmpty()
                && turn.stops.values().stream().noneMatch(stop -> stop.host().equals(before.host()))
                && report.vms().size() == turn.liveOn(before.host()).size()
                && report.vms().equals(last.vms())
                && allRun(report);
    }

    private static boolean allRun(Report report) {
        for (VmStatus status : report.vms()) {
            if (status.state() != VmState.RUNNING) {
                return false;
            }
        }
        return true;
    }
}
