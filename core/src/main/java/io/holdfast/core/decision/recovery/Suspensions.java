package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.StepDraft;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * Saved memory becomes due when a suspend or a revert has left the disks at its instant. It stays due only while it is
 * certain that no guest has run since (safety argument, section 1).
 */
public final class Suspensions {
    /** So begins the detail of a run whose guest has not run since its memory was saved. Tag and CPU follow. */
    public static final String SUSPENDED = "suspended: ";

    /** So begins an agent's answer to a start that has left the saved memory good. */
    public static final String NOT_RUN = "the guest has not run: ";

    private Suspensions() {}

    /** What the next run of this VM loads; null: nothing. */
    static Memory.@Nullable Load load(StepDraft turn, VmId vm) {
        return turn.stored().suspended().get(vm) instanceof Snapshot due
                        && due.memory() instanceof Memory memory
                        && !DiskWork.underWay(turn, vm)
                ? new Memory.Load(due.tag(), memory.cpu(), memory.suspend())
                : null;
    }

    /** An agent tells of an end. Its word counts also where a manager has given the suspend up meanwhile. */
    public static void told(StepDraft turn, Placement run, EndCause cause, String detail) {
        if (cause == EndCause.CRASHED) {
            mayHaveRun(turn, run);
        }
        if (cause != EndCause.COMMANDED || !detail.startsWith(SUSPENDED)) {
            return;
        }
        Vm vm = turn.vm(run.vm());
        for (Snapshot snapshot : turn.snapshots().values()) {
            String start = SUSPENDED + snapshot.tag() + " ";
            if (snapshot.vm().equals(vm.id())
                    && snapshot.memory() instanceof Memory memory
                    && detail.startsWith(start)) {
                Memory saved = memory.saved(detail.substring(start.length()));
                // A program that has asked for the guest's end gets it.
                boolean doomed = GuestFences.of(turn, vm.id()).order() != null;
                long last = turn.placement(vm.id()).highestRun();
                turn.change(new Change.PutSnapshot(
                        snapshot.ready(false).with(doomed ? saved.shelved() : saved.dueAfter(last))));
                if (!doomed) {
                    keepDown(turn, vm, snapshot);
                    turn.tell(Message.VM_SUSPENDED, About.of(run.host(), vm.id()), vm.name());
                }
            }
        }
    }

    /** A guest that was paused for a change of cluster goes on at once if that was called off meanwhile. */
    private static void keepDown(StepDraft turn, Vm vm, Snapshot suspend) {
        boolean runs = vm.requested() == RequestedState.STARTED;
        if (Departure.isPause(suspend.id())) {
            if (!(turn.stored().departures().get(vm.id()) instanceof Departure departure)
                    || departure.stage() != Departure.Stage.PAUSING) {
                return;
            }
            turn.change(new Change.PutDeparture(departure.stopping(runs)));
        }
        turn.put(runs ? vm.withRequested(RequestedState.STOPPED) : vm);
    }

    /** Any run has ended. */
    static void ended(StepDraft turn, Placement run, @Nullable EndCause cause) {
        if (cause != EndCause.START_FAILED || GuestFences.doomed(turn, run.vm())) {
            mayHaveRun(turn, run);
        }
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(run.vm()) && snapshot.suspends() && snapshot.busy()) {
                DiskWork.breakOff(turn, snapshot, Message.WHY_DISKS_STOPPED);
            }
        }
    }

    /** Nobody knows whether the guest of this run has written. */
    public static void mayHaveRun(StepDraft turn, Placement run) {
        if (loadedBy(turn, run) != null) {
            shelve(turn, run.vm());
        }
    }

    /** The guest of this run runs. */
    static void running(StepDraft turn, Placement run) {
        if (loadedBy(turn, run) instanceof Snapshot due) {
            turn.change(due.suspends() ? new Change.RemoveSnapshot(due.id()) : new Change.PutSnapshot(due.shelved()));
            turn.tell(Message.VM_RESUMED, About.of(run.host(), run.vm()), turn.name(run.vm()));
        }
    }

    private static @Nullable Snapshot loadedBy(StepDraft turn, Placement run) {
        return turn.stored().suspended().get(run.vm()) instanceof Snapshot due
                        && due.memory() instanceof Memory memory
                        && run.run() > memory.dueAfterRun()
                        && !DiskWork.underWay(turn, run.vm())
                ? due
                : null;
    }

    /** The VM boots at its next start. Its memory stays as an ordinary snapshot. */
    public static void shelve(StepDraft turn, VmId vm) {
        if (turn.stored().suspended().get(vm) instanceof Snapshot due) {
            turn.change(new Change.PutSnapshot(due.shelved()));
            turn.tell(Message.VM_MEMORY_SHELVED, About.of(vm), turn.name(vm), due.name());
        }
    }
}
