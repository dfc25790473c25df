package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.guests.ProbeSight;
import io.holdfast.core.guests.Service;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.HashSet;
import java.util.Set;

/** Resets a guest whose probe keeps failing, where its service asks for that and nothing else explains the failure. */
final class ProbeResets {
    private ProbeResets() {}

    static void consider(StepDraft turn, Service service, Placement placement, ProbeSight before, ProbeSight sight) {
        Vm vm = turn.vms().get(placement.vm());
        // Only a guest that has answered shows that the probe is right, and that it has finished its boot.
        if (vm == null || !sight.answered() || service.resetAfterMillis() <= 0) {
            return;
        }
        if (excused(turn, vm, placement)) {
            // When that cause ends, the guest gets its whole time to answer again.
            turn.probes = turn.probes.plus(ProbeSight.key(service.name(), vm.id()), sight.explained());
        } else if (overdue(service, sight)
                && !StorageLoss.heldUpWithin(turn, vm, placement.host(), service.resetAfterMillis())) {
            GuestHeartbeats.reset(turn, placement, vm, Message.VM_RESET_BY_PROBE, !overdue(service, before));
        }
    }

    private static boolean overdue(Service service, ProbeSight sight) {
        return sight.fails() && sight.unexplainedNanos() >= 1_000_000L * service.resetAfterMillis();
    }

    private static boolean excused(StepDraft turn, Vm vm, Placement placement) {
        HostHealth host = turn.health(placement.host());
        return vm.requested() != RequestedState.STARTED
                || !GuestHeartbeats.mayReset(turn, placement)
                || !host.reporting()
                || LiveMigrations.state(turn, placement) != VmState.RUNNING
                || host.lacksNetwork(vm, turn.nanos(), 0)
                || host.networking().cutsOff(vm)
                || host.degradedFor(vm)
                || DiskWork.freezes(turn, vm.id())
                || dependencyFails(turn, vm.id())
                || mostFail(turn);
    }

    private static boolean dependencyFails(StepDraft turn, VmId vm) {
        return turn.rules().values().stream()
                .filter(rule ->
                        rule instanceof Rule.DependsOn depends && depends.vm().equals(vm))
                .flatMap(rule -> rule.vms().stream().skip(1))
                .anyMatch(needed -> !(turn.placements().get(needed) instanceof Placement its && its.live())
                        || turn.recoveries.containsKey(needed)
                        || Services.of(turn, needed).stream()
                                .anyMatch(service -> Services.standing(turn, service) != Services.Standing.ANSWERS));
    }

    /** Then the cause is common to them, such as a router or a name server. */
    private static boolean mostFail(StepDraft turn) {
        Set<String> probed = new HashSet<>();
        Set<String> failing = new HashSet<>();
        turn.probes.forEach((key, sight) -> {
            String vm = key.substring(key.indexOf('/'));
            if (sight.answered()) {
                probed.add(vm);
            }
            if (sight.answered() && sight.fails()) {
                failing.add(vm);
            }
        });
        return failing.size() >= 2 && 2 * failing.size() > probed.size();
    }
}
