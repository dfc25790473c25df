package io.holdfast.core.decision.recovery;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.VmGroups;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whoever plans to end a guest that is to run again first asks what its start will ask. {@link Gate} does that after a
 * failure. Each method gives why the guest would stay down; null: nothing is known.
 */
public final class PlannedEnds {
    private PlannedEnds() {}

    /** For a caller that has found a host with room. */
    public static @Nullable Waiting held(StepDraft turn, Vm vm) {
        return RestartPlanning.whyNotNow(turn, vm, false, RestartPlanning.Obstacles.of(turn));
    }

    /** @param then the VM as it is to start, on any host */
    public static @Nullable Rejected restart(StepDraft turn, Vm then, Placement run) {
        if (turn.haFrozen()) {
            return Rejected.frozen(then.name());
        }
        if (GuestFences.of(turn, then.id()).order() instanceof GuestFence.Order order && order.holds()) {
            return reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_VM_HELD, then.name(), order.actor());
        }
        if (held(turn, then) instanceof Waiting why) {
            return refused(Refusal.REJECT_RESTART, then, why);
        }
        // A new leader has yet to hear from the hosts. Until then, the room that the guest has must do.
        boolean early = turn.health(run.host()).report() == null;
        early |= HostCapacity.stillReadsLeases(turn, run.host(), then);
        if (early && then.next() == null && !then.hasPassthrough()) {
            return null;
        }
        return GuestRestarts.whyNoHost(turn, then, run) instanceof Waiting why
                ? refused(then.next() == null ? Refusal.REJECT_RESTART : Refusal.REJECT_RESTART_CHANGES, then, why)
                : null;
    }

    /** These guests are to start on other hosts, all at once. If they can, the VMs of failovers make way. */
    public static @Nullable Rejected leave(StepDraft turn, List<Vm> vms, HostId host) {
        if (vms.isEmpty()) {
            return null;
        }
        RestartPlanning.Room room = RestartPlanning.elsewhere(turn, vms, host, List.of());
        Plan plan = room.plan();
        for (Vm vm : vms) {
            if (!plan.placed().containsKey(vm.id())) {
                Waiting why =
                        plan.refused().getOrDefault(vm.id(), new Waiting(Waiting.Reason.RECOVERY_FIRST, List.of()));
                return refused(Refusal.REJECT_RESTART, vm, RestartPlanning.whyNotStarted(turn, vm.id(), why));
            }
        }
        room.storePromises(turn);
        return null;
    }

    /**
     * Those of these guests that other hosts can take now. While a new leader has yet to hear from the hosts, all count
     * as such, so that no guest is stopped for want of a report.
     */
    public static List<VmId> withRoomElsewhere(StepDraft turn, List<Vm> vms, HostId host) {
        if (vms.isEmpty()) {
            return List.of();
        }
        Plan plan = RestartPlanning.elsewhere(turn, vms, host, List.of()).plan();
        return vms.stream()
                .filter(vm ->
                        plan.placed().containsKey(vm.id()) || (held(turn, vm) == null && awaitsReports(turn, vm, host)))
                .map(Vm::id)
                .toList();
    }

    private static boolean awaitsReports(StepDraft turn, Vm vm, HostId except) {
        return turn.health.values().stream()
                .filter(other -> !other.host().equals(except)
                        && other.suspicion() == null
                        && turn.facts().containsKey(other.host()))
                .anyMatch(other -> other.report() == null || HostCapacity.stillReadsLeases(turn, other.host(), vm));
    }

    /** These guests are to wait for their host. Its health does not count, because the boot may be its cure. */
    public static @Nullable Rejected stay(StepDraft turn, List<Vm> vms, HostId host) {
        RestartPlanning.Obstacles obstacles = RestartPlanning.Obstacles.of(turn);
        for (Vm vm : vms) {
            if (RestartPlanning.whyNotNow(turn, vm, false, obstacles) instanceof Waiting why) {
                return refused(Refusal.REJECT_RESTART, vm, why);
            }
            if (forbidding(turn, vm, host) instanceof Rule rule) {
                return refused(
                        Refusal.REJECT_RESTART,
                        vm,
                        new Waiting(Waiting.Reason.RULES, List.of(rule.id().value())));
            }
        }
        return null;
    }

    private static @Nullable Rule forbidding(StepDraft turn, Vm vm, HostId host) {
        for (Rule rule : turn.rules().values()) {
            if (rule instanceof Rule.VmHost only
                    && only.strict()
                    && only.vms().contains(vm.id())
                    && only.hosts().stream().noneMatch(entry -> entry.host().equals(host))) {
                return rule;
            }
        }
        return VmGroups.forbids(turn, vm.id(), host);
    }

    private static Rejected refused(Refusal refusal, Vm vm, Waiting why) {
        return reject(
                Rejected.Code.NOT_NOW,
                "vm",
                refusal,
                vm.name(),
                why.reason().message().asArgument(why.arguments()));
    }
}
