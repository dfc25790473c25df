package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;

/**
 * After a power failure of the whole room, VMs wait a moment for hosts that are still booting (hole L12). Otherwise all
 * VMs would start on the first host that is back, and stay there.
 */
final class ColdStart {
    /** Counted from the return of the first host. */
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private ColdStart() {}

    /** Every host that reports has just come back, and at least two hosts are still on their way. */
    static boolean underWay(StepDraft turn) {
        long first = Long.MAX_VALUE;
        for (HostHealth health : turn.health.values()) {
            if (health.reporting()) {
                Long back = turn.cameBack.get(health.host());
                if (back == null || turn.nanos() - back >= PATIENCE_NANOS) {
                    return false;
                }
                first = Math.min(first, back);
            }
        }
        int awaited = 0;
        for (Host host : turn.hosts().values()) {
            HostHealth health = turn.health(host.id());
            boolean onItsWay = health.reporting()
                    || (health.connected() && health.report() == null)
                    || health.heardNanos() < first;
            if (host.admin() == AdminState.ENABLED && onItsWay && !takesVms(turn, host)) {
                awaited++;
            }
        }
        return first != Long.MAX_VALUE && awaited >= 2;
    }

    /** A VM does not wait if its own host is back, or its priority is the highest. */
    static boolean holds(StepDraft turn, Vm vm) {
        Placement former = turn.placements().get(vm.id());
        Host host = former == null ? null : turn.hosts().get(former.host());
        return vm.priority() != RestartPriority.HIGHEST && host != null && !takesVms(turn, host);
    }

    /** A host reports some seconds before it holds a lease. */
    private static boolean takesVms(StepDraft turn, Host host) {
        return HostCapacity.whyNotEligible(turn, host) == null
                && !HostCapacity.capacity(turn, host).datastores().isEmpty();
    }
}
