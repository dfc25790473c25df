package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How long one VM may hold up others (holes L15 and L16). The limits count from the stored beginning of a stage, so
 * they run on under a new leader. A step of the wall clock can shorten or lengthen a wait; no proof depends on it.
 */
final class WaitLimits {
    /** Longer than the agent needs to replace a hung libvirtd. */
    private static final long START_MILLIS = 60_000;

    /** As long as vSphere HA waits for a group of VMs by default. */
    private static final long DEPENDENCY_MILLIS = 600_000;

    private WaitLimits() {}

    /** The host has neither confirmed nor refused the start for a minute. Lower priorities wait no longer. */
    static boolean startOverdue(StepDraft turn, Recovery recovery) {
        return recovery.stage() == Stage.STARTING && turn.wall() - recovery.sinceWallMillis() > START_MILLIS;
    }

    /**
     * Hosts on which overdue starts take every turn. A VM that is planned there would wait for as long as they hang.
     */
    static List<HostId> jammedHosts(StepDraft turn) {
        Map<HostId, Integer> overdue = new TreeMap<>();
        for (Recovery recovery : turn.recoveries.values()) {
            if (startOverdue(turn, recovery) && recovery.plannedHost() instanceof HostId host) {
                overdue.merge(host, 1, Integer::sum);
            }
        }
        overdue.values().removeIf(count -> count < turn.settings().startsPerHost());
        return List.copyOf(overdue.keySet());
    }

    /**
     * A VM that is down by a failure has waited ten minutes for another VM that can't start. If the other VM only waits
     * for its turn, the order is kept.
     */
    static boolean dependencyGivenUp(StepDraft turn, Recovery waiting, VmId on) {
        Recovery other = turn.recoveries.get(on);
        // HA leaves that one on its silent host, so no wait would bring it.
        boolean left =
                other != null && other.stage() == Stage.ISOLATING && turn.vm(on).priority() == RestartPriority.NEVER;
        if (waiting.failover() != null && left) {
            return true;
        }
        return waiting.failover() != null
                && turn.wall() - waiting.sinceWallMillis() > DEPENDENCY_MILLIS
                && other != null
                && (other.waiting() != null || startOverdue(turn, other))
                && other.stage() != Stage.PLACED;
    }
}
