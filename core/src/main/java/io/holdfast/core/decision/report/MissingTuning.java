package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.function.Predicate;

/** A guest starts without its huge pages, or the limit of its network, rather than not at all. Each is an alarm. */
final class MissingTuning {
    private MissingTuning() {}

    static void reported(StepDraft turn, Placement placement, VmStatus status) {
        VmId vm = placement.vm();
        if (status.withoutHugePages() && lacksHugePages(turn, vm)) {
            raise(turn, Message.ALARM_NO_HUGE_PAGES, placement);
        }
        if (status.withoutNetworkLimit() && lacksNetworkLimit(turn, vm)) {
            raise(turn, Message.ALARM_NO_NETWORK_LIMIT, placement);
        }
        if (status.withoutCpuAllocation() && lacksCpuAllocation(turn, vm)) {
            raise(turn, Message.ALARM_NO_CPU_SHARES, placement);
        }
    }

    private static void raise(StepDraft turn, Message alarm, Placement run) {
        turn.raise(alarm, run.vm().value(), List.of(turn.name(run.vm()), turn.name(run.host())));
    }

    static boolean lacksHugePages(StepDraft turn, VmId vm) {
        return lasts(turn, vm, VmStatus::withoutHugePages);
    }

    static boolean lacksCpuAllocation(StepDraft turn, VmId vm) {
        return lasts(turn, vm, VmStatus::withoutCpuAllocation);
    }

    static boolean lacksNetworkLimit(StepDraft turn, VmId id) {
        return turn.vms().get(id) instanceof Vm vm
                && vm.limits().networkBytesPerSecond() > 0
                && lasts(turn, id, VmStatus::withoutNetworkLimit);
    }

    static boolean lasts(StepDraft turn, VmId vm, Predicate<VmStatus> lacks) {
        Placement placement = turn.placements().get(vm);
        if (placement == null || !placement.live()) {
            return false;
        }
        Report report = turn.health(placement.servingHost()).report();
        return report == null
                || report.vms().stream().anyMatch(status -> status.vm().equals(vm) && lacks.test(status));
    }
}
