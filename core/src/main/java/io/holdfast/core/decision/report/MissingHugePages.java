package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.List;

/** A guest that should have huge pages starts without them rather than not at all. That is an alarm. */
final class MissingHugePages {
    private MissingHugePages() {}

    static void reported(StepDraft turn, Placement placement, VmStatus status) {
        VmId vm = placement.vm();
        if (status.withoutHugePages() && lasts(turn, vm)) {
            turn.raise(Message.ALARM_NO_HUGE_PAGES, vm.value(), List.of(turn.name(vm), turn.name(placement.host())));
        }
    }

    static boolean lasts(StepDraft turn, VmId vm) {
        Placement placement = turn.placements().get(vm);
        if (placement == null || !placement.live()) {
            return false;
        }
        Report report = turn.health(placement.servingHost()).report();
        return report == null
                || report.vms().stream().anyMatch(status -> status.vm().equals(vm) && status.withoutHugePages());
    }
}
