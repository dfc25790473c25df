package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.snapshots.MemoryHolds;
import io.holdfast.core.text.Message;
import java.util.List;

/** A guest that stands still without an I/O error is an alarm. It is not ended: somebody may have meant it. */
final class PausedGuests {
    /** Holdfast's own pauses are far shorter. */
    private static final long LIMIT_MILLIS = 30_000;

    private PausedGuests() {}

    static void reported(StepDraft turn, Placement placement, VmStatus status) {
        if (overdue(status) && !MemoryHolds.saving(turn.stored(), placement.vm())) {
            VmId vm = placement.vm();
            turn.raise(Message.ALARM_GUEST_PAUSED, vm.value(), List.of(turn.name(vm), turn.name(placement.host())));
        }
    }

    /** Its run lives, and its host has not said that it goes on. */
    static boolean lasts(StepDraft turn, VmId vm) {
        return MissingTuning.lasts(turn, vm, status -> status.state() == VmState.PAUSED);
    }

    private static boolean overdue(VmStatus status) {
        return status.state() == VmState.PAUSED && status.pausedMillis() >= LIMIT_MILLIS;
    }
}
