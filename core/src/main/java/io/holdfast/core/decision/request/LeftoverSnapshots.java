package io.holdfast.core.decision.request;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.Settling;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Snapshot;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots of deleted VMs. They still lie in the disks, and only a run may write to a disk. So each is remembered
 * until its disks are deleted, or the runs of their next VMs have removed it.
 */
final class LeftoverSnapshots {
    private LeftoverSnapshots() {}

    /** Nobody can go back to the snapshots of this VM any more. */
    static void leave(StepDraft turn, VmId vm) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(vm)) {

                turn.change(new Change.PutSnapshot(snapshot.shelved()
                        .to(Snapshot.Stage.DELETING, false)
                        .brokenOff(Message.WHY_REMOVED.asArgument())));
                Settling.deleteHistory(turn, snapshot);
            }
        }
    }

    static @Nullable Rejected forget(StepDraft turn, Request.ForgetLeftover forget) {
        Snapshot snapshot = turn.snapshots().get(forget.snapshot());
        if (snapshot == null || turn.vms().containsKey(snapshot.vm())) {
            return SnapshotRequests.unknown(forget.snapshot());
        }
        drop(turn, snapshot, forget.disk()::sameVolume);
        return null;
    }

    /** These disks are gone, with all that lay in them. */
    static void gone(StepDraft turn, Predicate<Disk> disks) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (!turn.vms().containsKey(snapshot.vm())) {
                drop(turn, snapshot, disks);
            }
        }
    }

    private static void drop(StepDraft turn, Snapshot snapshot, Predicate<Disk> disks) {
        List<Disk> left = snapshot.disks().stream().filter(disks.negate()).toList();
        if (left.isEmpty()) {
            turn.change(new Change.RemoveSnapshot(snapshot.id()));
        } else if (!left.equals(snapshot.disks())) {
            turn.change(new Change.PutSnapshot(snapshot.onlyIn(left)));
        }
    }
}
