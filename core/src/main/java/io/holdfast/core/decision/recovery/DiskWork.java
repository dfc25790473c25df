package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HomeGuard;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.snapshots.Revert;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs that work on the disks of a VM that is off, and never let its guest run. Whatever ends such a run is proven as
 * for any other, and one that a failure ended is begun again elsewhere: all that it does can be done twice.
 */
public final class DiskWork {
    /** How an agent begins its reason when it gave a revert up before its first write. */
    public static final String UNTOUCHED = "nothing was changed: ";

    private DiskWork() {}

    /** What the next run of this VM is to do in place of running its guest; empty: the guest runs. */
    static List<Snapshot.Work> of(StepDraft turn, VmId vm) {
        Vm owner = turn.vms().get(vm);
        return owner == null
                ? List.of()
                : unfinished(turn, vm).stream()
                        .map(snapshot -> snapshot.work(owner))
                        .toList();
    }

    /** Only what was asked for since the VM was off: a revert that is left over must never run by itself. */
    private static List<Snapshot> unfinished(StepDraft turn, VmId vm) {
        if (turn.snapshots().isEmpty()) {
            return List.of();
        }
        return turn.snapshots().values().stream()
                .filter(snapshot -> snapshot.vm().equals(vm) && snapshot.inRun())
                .toList();
    }

    /** The present run of this VM works on its disks, and no guest runs in it. */
    public static boolean underWay(StepDraft turn, VmId vm) {
        return !unfinished(turn, vm).isEmpty() || ReplicaRuns.work(turn, vm) != null;
    }

    /** Why the next run of this VM must wait for its home; null: it need not, or it has no guest. */
    static @Nullable Waiting awaitsHome(StepDraft turn, Vm vm) {
        return HomeGuard.why(turn, vm) instanceof Waiting why
                        && of(turn, vm.id()).isEmpty()
                ? why
                : null;
    }

    /** The VM's host may have frozen its guest for a snapshot. */
    static boolean freezes(StepDraft turn, VmId vm) {
        return turn.snapshots().values().stream()
                .anyMatch(snapshot -> snapshot.vm().equals(vm) && snapshot.busy());
    }

    /** The agent says why the work failed. */
    public static void explain(StepDraft turn, VmId vm, String why) {
        boolean untouched = why.startsWith(UNTOUCHED);
        String reason = untouched ? why.substring(UNTOUCHED.length()) : why;
        for (Snapshot snapshot : unfinished(turn, vm)) {
            boolean whole = untouched
                    && snapshot.stage() == Snapshot.Stage.REVERTING
                    && snapshot.problem().isEmpty();
            turn.change(new Change.PutSnapshot(
                    whole
                            ? snapshot.to(Snapshot.Stage.READY, true)
                                    .because(Phrase.REVERT_UNTOUCHED.asArgument(reason))
                            : snapshot.because(reason)));
        }
    }

    /** An earlier run may have written already, so the next one can't say that the disks are as they were. */
    public static void mayBeHalfDone(StepDraft turn, VmId vm) {
        for (Snapshot snapshot : unfinished(turn, vm)) {
            if (snapshot.stage() == Snapshot.Stage.REVERTING
                    && snapshot.problem().isEmpty()) {
                turn.change(new Change.PutSnapshot(snapshot.because(Phrase.REVERT_AGAIN.asArgument())));
            }
        }
    }

    /**
     * After its run has done what it was for, or has given up, the VM is off again. False: it was no such run, or it
     * begins again elsewhere.
     */
    static boolean ended(StepDraft turn, Vm vm, @Nullable EndCause cause) {
        boolean over = cause == EndCause.DISKS_DONE || cause == EndCause.DISKS_FAILED || cause == EndCause.COMMANDED;
        if (!over || !underWay(turn, vm.id())) {
            mayBeHalfDone(turn, vm.id());
            return false;
        }
        Vm off = vm.requested() == RequestedState.STARTED ? vm.withRequested(RequestedState.STOPPED) : vm;
        if (cause == EndCause.DISKS_DONE) {
            for (Snapshot snapshot : unfinished(turn, vm.id())) {
                done(turn, vm, snapshot);
                off = snapshot.stage() == Snapshot.Stage.REVERTING ? reverted(turn, off, snapshot) : off;
            }
        }
        if (!off.equals(vm)) {
            turn.put(off);
            SharedVolumes.changed(turn);
        }
        RunEnds.drop(turn, vm.id(), Message.WHY_NOT_REQUESTED, Phrase.STATE_STOPPED.asArgument());
        return true;
    }

    /** A snapshot with memory leaves its VM suspended, as the computer that the memory knows. */
    private static Vm reverted(StepDraft turn, Vm vm, Snapshot snapshot) {
        Vm back = withoutNewerDisks(turn, vm, snapshot);
        if (!snapshot.holdsMemory() || !(snapshot.memory() instanceof Memory memory)) {
            return back;
        }
        long last = turn.placement(vm.id()).highestRun();
        turn.change(new Change.PutSnapshot(
                snapshot.ready(false).with(memory.shelved().dueAfter(last))));
        return new Revert(back, snapshot).fitting(memory);
    }

    /** In the step that lets the VM start again, so that no guest sees disks of two instants. */
    private static Vm withoutNewerDisks(StepDraft turn, Vm vm, Snapshot snapshot) {
        Revert revert = new Revert(vm, snapshot);
        for (Disk disk : revert.detaches()) {
            String volume = turn.name(disk.datastore()) + ":" + disk.volume();
            turn.tell(Message.SNAPSHOT_DISK_DETACHED, About.of(vm.id()), vm.name(), snapshot.name(), disk.id(), volume);
        }
        return revert.detaches().isEmpty() ? vm : revert.done();
    }

    private static void done(StepDraft turn, Vm vm, Snapshot snapshot) {
        Message message = switch (snapshot.stage()) {
            case CREATING, READY, KEPT -> Message.SNAPSHOT_TAKEN;
            case REVERTING -> Message.SNAPSHOT_REVERTED;
            case DELETING -> Message.SNAPSHOT_DELETED;
        };
        turn.tell(message, About.of(vm.id()), vm.name(), snapshot.name());
        turn.change(
                snapshot.stage() == Snapshot.Stage.DELETING
                        ? new Change.RemoveSnapshot(snapshot.id())
                        : new Change.PutSnapshot(snapshot.ready(snapshot.frozen())));
    }

    /**
     * The VM is not to be started any more. Where no run of it lives, nobody works on its disks: what is unfinished
     * stays so, for a person to repeat or delete.
     */
    static void dropped(StepDraft turn, VmId vm) {
        if (turn.live(vm) != null) {
            return;
        }
        unfinished(turn, vm).forEach(snapshot -> breakOff(turn, snapshot, Message.WHY_DISKS_STOPPED));
    }

    static void breakOff(StepDraft turn, Snapshot snapshot, Message otherwise) {
        String why = snapshot.problem().isEmpty() ? otherwise.asArgument() : snapshot.problem();
        turn.change(new Change.PutSnapshot(snapshot.brokenOff(why)));
        turn.tell(Message.SNAPSHOT_BROKE_OFF, About.of(snapshot.vm()), turn.name(snapshot.vm()), snapshot.name(), why);
    }

    /** The manager that had a host take or delete a snapshot leads no more: its task asks anew, or tells of the end. */
    public static void resume(StepDraft turn) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.busy()) {
                turn.change(new Change.PutSnapshot(snapshot.brokenOff(Message.WHY_LEADER_CHANGED.asArgument())));
            }
        }
    }

    /**
     * The database is older than the disks: what it says of unfinished work is of another time, and carried out now it
     * would cost what has been written since.
     */
    public static void forget(StepDraft turn, VmId vm) {
        Suspensions.shelve(turn, vm);
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(vm) && (snapshot.inRun() || snapshot.stage() == Snapshot.Stage.REVERTING)) {
                turn.change(new Change.PutSnapshot(
                        snapshot.stage() == Snapshot.Stage.REVERTING
                                ? snapshot.ready(snapshot.frozen())
                                : snapshot.brokenOff(Message.WHY_ADOPTED.asArgument())));
            }
        }
    }
}
