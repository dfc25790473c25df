package io.holdfast.core.decision.request;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.PowerSchedule;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Starts and shutdowns by a VM's schedule. They pass every check that a person's request passes. */
final class PowerSchedules {
    /** The shutdown of last night must not strike at noon because no manager led in between. */
    private static final long LATEST_MILLIS = 3_600_000;
    /** Nobody waits for it, so a guest may take longer than at a person's stop. */
    private static final int GRACE_MILLIS = 600_000;

    private PowerSchedules() {}

    static @Nullable Rejected check(Vm vm) {
        PowerSchedule schedule = vm.schedule();
        return schedule == null || schedule.valid()
                ? null
                : Rejected.reject(Rejected.Code.INVALID, "schedule", Refusal.REJECT_SCHEDULE);
    }

    /** A schedule that has just been written counts from now on. */
    static Vm written(StepDraft turn, Vm vm) {
        PowerSchedule schedule = vm.schedule();
        if (schedule != null && schedule.doneWallMillis() != 0) {
            return vm;
        }
        turn.clear(Message.ALARM_SCHEDULE, vm.id().value());
        return schedule == null ? vm : vm.withSchedule(schedule.doneUntil(turn.wall()));
    }

    static @Nullable Rejected follow(StepDraft turn, VmId id, boolean admitted) {
        Vm vm = turn.vms().get(id);
        if (vm == null) {
            return Rejected.unknown(id);
        }
        PowerSchedule schedule = vm.schedule();
        if (schedule != null) {
            schedule.due(turn.wall()).ifPresent(due -> {
                turn.put(vm.withSchedule(schedule.doneUntil(turn.wall())));
                if (vm.onStandby() || (admitted && carryOut(turn, vm, due))) {
                    turn.clear(Message.ALARM_SCHEDULE, id.value());
                } else {
                    turn.raise(
                            Message.ALARM_SCHEDULE,
                            id.value(),
                            List.of(vm.name(), due.starts() ? schedule.start() : schedule.stop()));
                }
            });
        }
        return null;
    }

    /** False: it was missed. A VM that is disabled or ignored is left alone. */
    private static boolean carryOut(StepDraft turn, Vm vm, PowerSchedule.Occurrence due) {
        // While its disks are worked on a VM counts as started, but no guest runs, and it will be off afterwards.
        if (turn.snapshots().values().stream()
                .anyMatch(snapshot -> snapshot.vm().equals(vm.id()) && snapshot.inRun())) {
            return !due.starts();
        }
        if (vm.requested() != (due.starts() ? RequestedState.STOPPED : RequestedState.STARTED)) {
            return true;
        }
        if (turn.haPaused() || turn.wall() - due.wallMillis() > LATEST_MILLIS) {
            return false;
        }
        Rejected rejected = due.starts()
                ? VmRequests.start(turn, vm.id())
                : VmRequests.stop(
                        turn,
                        new Request.StopVm(
                                vm.id(),
                                false,
                                Math.max(GRACE_MILLIS, vm.ha().shutdownGraceMillis()),
                                vm.ha().mayPowerOff()));
        return rejected == null;
    }
}
