package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.decision.recovery.Settling;
import io.holdfast.core.guests.Generations;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.snapshots.MemoryHolds;
import io.holdfast.core.snapshots.Revert;
import io.holdfast.core.snapshots.SnapshotHolds;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.SnapshotPlan;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots of VMs. Of a VM that runs, its own QEMU takes and deletes them, between two requests. Of one that is off, a
 * run does that in place of its guest.
 */
final class SnapshotRequests {
    /** Of one VM. QCOW2 takes 65,536, but each makes the next one slower, and nobody finds anything among more. */
    static final int MOST = 64;

    private SnapshotRequests() {}

    static @Nullable Rejected add(StepDraft turn, Request.AddSnapshot add) {
        Vm vm = turn.vms().get(add.vm());
        if (vm == null) {
            return Rejected.unknown(add.vm());
        }
        Rejected wrong = Rejected.first(
                Validation.name(add.name()), OperationTable.refusal(turn, VmOperation.saving(add.memory()), vm));
        wrong = wrong != null ? wrong : unfit(turn, vm);
        wrong = wrong != null || add.memory() == Memory.Wish.NONE ? wrong : unfitForMemory(turn, vm);
        if (wrong != null) {
            return wrong;
        }
        if (turn.snapshots().get(add.id()) instanceof Snapshot begun
                && SnapshotHolds.orphaned(begun)
                && begun.stage() == Snapshot.Stage.CREATING
                && begun.vm().equals(vm.id())) {
            return again(turn, vm, begun);
        }
        int count = 0;
        for (Snapshot other : turn.snapshots().values()) {
            if (other.id().equals(add.id())
                    || (other.vm().equals(vm.id()) && other.name().equals(add.name()))) {
                return reject(Rejected.Code.CONFLICT, "name", Refusal.REJECT_NAME_TAKEN, add.name());
            }
            count += other.vm().equals(vm.id()) ? 1 : 0;
        }
        // The unsent writes of a former primary must always find room.
        if (count >= MOST && !vm.onStandby()) {
            return reject(Rejected.Code.CONFLICT, "vm", Refusal.REJECT_SNAPSHOT_MANY, vm.name(), String.valueOf(MOST));
        }
        Snapshot taken = new Snapshot(
                add.id(),
                vm.id(),
                add.name(),
                written(turn, vm),
                turn.wall(),
                Snapshot.Stage.CREATING,
                false,
                false,
                "",
                add.displayName(),
                add.description());
        if (add.memory() != Memory.Wish.NONE) {
            taken = taken.with(new Memory("", Slots.of(vm).all(), add.memory() == Memory.Wish.SUSPEND, 0));
        }
        begin(turn, vm, taken.withSettingsOf(vm).after(turn.snapshots().values()), Snapshot.Stage.CREATING);
        return null;
    }

    /** A former leader has begun it. Its record must still describe the VM, for the host may take it only now. */
    private static @Nullable Rejected again(StepDraft turn, Vm vm, Snapshot begun) {
        if (turn.live(vm.id()) == null
                || !begun.disks().equals(written(turn, vm))
                || !begun.withSettingsOf(vm).equals(begun)) {
            return reject(Rejected.Code.NOT_NOW, "snapshot", Refusal.REJECT_SNAPSHOT_BROKEN, begun.name(), vm.name());
        }
        begin(turn, vm, begun, Snapshot.Stage.CREATING);
        return null;
    }

    private static @Nullable Rejected unfitForMemory(StepDraft turn, Vm vm) {

        DatastoreId first = MemoryHolds.datastore(vm);
        return DatastoreSpace.refuses(turn, first, MemoryHolds.bytesToCome(turn, first) + vm.memoryBytes())
                ? reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_MEMORY_ROOM, vm.name(), turn.name(first))
                : null;
    }

    static @Nullable Rejected discardMemory(StepDraft turn, VmId id) {
        Vm vm = turn.vms().get(id);
        if (vm == null) {
            return Rejected.unknown(id);
        }
        if (!(turn.stored().suspended().get(id) instanceof Snapshot due)) {
            return reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_NOT_SUSPENDED, vm.name());
        }
        if (turn.live(id) != null || vm.requested() == RequestedState.STARTED) {
            return reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_MEMORY_IN_USE, vm.name());
        }
        turn.change(new Change.PutSnapshot(due.shelved()));
        turn.put(vm.atNextStart());
        return due.suspends() ? delete(turn, due.id()) : null;
    }

    static @Nullable Rejected describe(StepDraft turn, Request.DescribeSnapshot words) {
        Snapshot snapshot = turn.snapshots().get(words.snapshot());
        if (snapshot == null) {
            return unknown(words.snapshot());
        }
        turn.change(new Change.PutSnapshot(snapshot.described(words.displayName(), words.description())));
        return null;
    }

    static @Nullable Rejected finish(StepDraft turn, Request.FinishSnapshot finish) {
        Snapshot snapshot = turn.snapshots().get(finish.snapshot());
        if (snapshot == null) {
            return unknown(finish.snapshot());
        }
        // Only the end of its run finishes a suspend.
        if (snapshot.stage() == Snapshot.Stage.CREATING && !snapshot.inRun() && !snapshot.suspends()) {
            Memory memory = snapshot.memory() instanceof Memory asked ? asked.saved(finish.cpu()) : null;
            turn.change(new Change.PutSnapshot(snapshot.ready(finish.frozen()).with(memory)));
        }
        return null;
    }

    static @Nullable Rejected brokeOff(StepDraft turn, Request.SnapshotBrokeOff broken) {
        Snapshot snapshot = turn.snapshots().get(broken.snapshot());
        if (snapshot == null) {
            return unknown(broken.snapshot());
        }
        if (snapshot.stage() != Snapshot.Stage.READY && !snapshot.inRun()) {
            turn.change(new Change.PutSnapshot(snapshot.brokenOff(broken.why())));
        }
        return null;
    }

    static @Nullable Rejected delete(StepDraft turn, SnapshotId id) {
        Snapshot snapshot = turn.snapshots().get(id);
        Vm vm = snapshot == null ? null : turn.vms().get(snapshot.vm());
        if (snapshot == null) {
            return unknown(id);
        }
        if (vm == null) {
            return LeftoverSnapshots.discard(turn, snapshot);
        }
        Rejected wrong = Rejected.first(
                OperationTable.refusal(turn, VmOperation.DELETE_SNAPSHOT, vm), SnapshotHolds.copied(turn, snapshot));
        if (wrong == null) {
            begin(turn, vm, snapshot, Snapshot.Stage.DELETING);
            Settling.deleteHistory(turn, snapshot);
        }
        return wrong;
    }

    /** Why no copy can be made of what this disk held at the snapshot; null: one can. */
    static @Nullable Rejected readable(StepDraft turn, SnapshotId id, Disk disk) {
        Snapshot snapshot = turn.snapshots().get(id);
        if (snapshot == null || snapshot.disks().stream().noneMatch(disk::sameVolume)) {
            return unknown(id);
        }
        return snapshot.stage() == Snapshot.Stage.READY
                ? null
                : reject(
                        Rejected.Code.NOT_NOW,
                        "snapshot",
                        Refusal.REJECT_SNAPSHOT_BROKEN,
                        snapshot.name(),
                        turn.name(snapshot.vm()));
    }

    static @Nullable Rejected forget(StepDraft turn, SnapshotId id) {
        Snapshot snapshot = turn.snapshots().get(id);
        if (snapshot == null) {
            return unknown(id);
        }
        if (snapshot.stage() == Snapshot.Stage.DELETING && !snapshot.inRun()) {
            turn.change(new Change.RemoveSnapshot(id));
        }
        return null;
    }

    /** Takes the disks of a VM that is off back to what they were. */
    static @Nullable Rejected revert(StepDraft turn, SnapshotId id, boolean settings, long beforeMillis) {
        Snapshot snapshot = turn.snapshots().get(id) instanceof Snapshot stored ? stored.upTo(beforeMillis) : null;
        Vm vm = snapshot == null ? null : turn.vms().get(snapshot.vm());
        if (snapshot == null || vm == null) {
            return unknown(id);
        }
        if (!snapshot.reaches(beforeMillis)) {
            return unknown(id);
        }
        Rejected barred = OperationTable.refusal(turn, VmOperation.REVERT, vm);
        Revert revert = new Revert(vm, snapshot);
        Vm begun = revert.begun(turn.volumes().values(), settings);
        boolean changes = !begun.equals(vm);
        // Before the refusal of a VM that runs: a revert with a restart ends the guest if that is the only one.
        Rejected wrong = Rejected.first(
                barred != null && barred.message() != Refusal.REJECT_VM_RUNS ? barred : null,
                revert.refusal(settings),
                changes ? Rejected.first(CpuRequests.cores(begun, vm), Validation.vm(turn, begun, vm)) : null,
                DatastoreSpace.fullPool(turn, vm) instanceof DatastoreId pool
                        ? reject(
                                Rejected.Code.NOT_NOW,
                                "vm",
                                Refusal.REJECT_REVERT_POOL_FULL,
                                vm.name(),
                                turn.name(pool))
                        : null,
                barred);
        if (wrong != null) {
            return wrong;
        }
        if (snapshot.stage() == Snapshot.Stage.CREATING || snapshot.stage() == Snapshot.Stage.DELETING) {
            return reject(
                    Rejected.Code.NOT_NOW, "snapshot", Refusal.REJECT_SNAPSHOT_BROKEN, snapshot.name(), vm.name());
        }
        if (changes && VmRequests.change(turn, begun) instanceof Rejected refused) {
            return refused;
        }
        boolean half = changes;
        for (Snapshot other : turn.snapshots().values()) {
            if (other.vm().equals(vm.id()) && other.stage() == Snapshot.Stage.REVERTING) {
                half = true;
                turn.change(new Change.PutSnapshot(other.ready(other.frozen()))); // This one is wanted now.
            }
        }
        Vm renewed = Generations.renew(turn.vm(vm.id()), turn.wall());
        if (!renewed.equals(turn.vm(vm.id()))) {
            turn.put(renewed);
        }
        begin(turn, renewed, snapshot, Snapshot.Stage.REVERTING);
        if (half) {
            DiskWork.mayBeHalfDone(turn, vm.id());
        }
        return null;
    }

    static @Nullable Rejected giveUp(StepDraft turn, SnapshotId id) {
        Snapshot snapshot = turn.snapshots().get(id);
        Vm vm = snapshot == null ? null : turn.vms().get(snapshot.vm());
        if (snapshot == null || vm == null) {
            return unknown(id);
        }
        boolean untouched =
                snapshot.stage() == Snapshot.Stage.READY && !snapshot.problem().isEmpty();
        if (snapshot.stage() != Snapshot.Stage.REVERTING && !untouched) {
            return reject(Rejected.Code.NOT_NOW, "snapshot", Refusal.REJECT_NOT_REVERTING, vm.name(), snapshot.name());
        }
        Rejected working = OperationTable.refusalBy(turn, VmOperation.REVERT, vm, VmCondition.SNAPSHOT_WORK);
        if (working == null) {
            turn.change(new Change.PutSnapshot(snapshot.ready(snapshot.frozen())));
        }
        return working;
    }

    private static void begin(StepDraft turn, Vm vm, Snapshot snapshot, Snapshot.Stage stage) {
        boolean off = turn.live(vm.id()) == null;
        turn.change(new Change.PutSnapshot(snapshot.to(stage, off || vm.onStandby())));
        if (off) {
            VmRequests.workOnDisks(turn, vm);
        }
    }

    /** It has a disk to take a snapshot of, and each datastore has the room. */
    private static @Nullable Rejected unfit(StepDraft turn, Vm vm) {
        for (Disk disk : written(turn, vm)) {
            long taken = Objects.requireNonNull(turn.datastores().get(disk.datastore()))
                    .reservedFor(disk.sizeBytes());
            if (DatastoreSpace.refuses(turn, disk.datastore(), taken)) {
                return reject(
                        Rejected.Code.NOT_NOW,
                        "vm",
                        Refusal.REJECT_DATASTORE_FULL,
                        turn.name(disk.datastore()),
                        vm.name());
            }
        }
        return written(turn, vm).stream().allMatch(Disk::firmware)
                ? reject(Rejected.Code.CONFLICT, "vm", Refusal.REJECT_SNAPSHOT_NO_DISK, vm.name())
                : null;
    }

    private static List<Disk> written(StepDraft turn, Vm vm) {
        return Loans.withoutBorrowed(turn.vms().values(), vm).disks().stream()
                .filter(disk -> !disk.readOnly())
                .toList();
    }

    static @Nullable Rejected plan(StepDraft turn, SnapshotPlan plan) {
        Vm vm = turn.vms().get(plan.vm());
        if (vm == null) {
            return Rejected.unknown(plan.vm());
        }
        Rejected wrong = Rejected.first(
                Validation.range(
                        "everyMinutes", plan.everyMinutes(), SnapshotPlan.MIN_MINUTES, SnapshotPlan.MAX_MINUTES),
                Validation.range("keep", plan.keep(), 1, SnapshotPlan.MAX_KEPT),
                OperationTable.refusal(turn, VmOperation.SNAPSHOT_PLAN, vm));
        wrong = wrong != null ? wrong : unfit(turn, vm);
        if (wrong == null) {
            turn.change(new Change.PutSnapshotPlan(plan));
        }
        return wrong;
    }

    static @Nullable Rejected removePlan(StepDraft turn, VmId vm) {
        if (turn.snapshotPlans().containsKey(vm)) {
            turn.change(new Change.RemoveSnapshotPlan(vm));
        }
        turn.clear(Message.ALARM_SNAPSHOT_PLAN, vm.value());
        return null;
    }

    static @Nullable Rejected planFailed(StepDraft turn, Request.SnapshotPlanFailed failed) {
        if (failed.why().isEmpty() || !turn.snapshotPlans().containsKey(failed.vm())) {
            turn.clear(Message.ALARM_SNAPSHOT_PLAN, failed.vm().value());
        } else {
            turn.raise(Message.ALARM_SNAPSHOT_PLAN, failed.vm().value(), List.of(turn.name(failed.vm()), failed.why()));
        }
        return null;
    }

    /** Memory can't be loaded without a disk that its guest read there. The snapshot of the other disks stays. */
    static void datastoreLost(StepDraft turn, DatastoreId lost) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (!snapshot.due()
                    && turn.vms().get(snapshot.vm()) instanceof Vm vm
                    && vm.disks().stream()
                            .anyMatch(disk ->
                                    disk.datastore().equals(lost) && SnapshotHolds.memoryReads(snapshot, disk))) {
                turn.change(new Change.PutSnapshot(snapshot.withMemory(null)));
            }
        }
    }

    /** With the VM its plan is gone. Its snapshots stay in their volumes. */
    static void removed(StepDraft turn, VmId vm) {
        Rejected never = removePlan(turn, vm);
        LeftoverSnapshots.leave(turn, vm);
    }

    static String name(StepDraft turn, SnapshotId id) {
        Snapshot snapshot = turn.snapshots().get(id);
        if (snapshot == null) {
            return id.value();
        }
        return (turn.vms().containsKey(snapshot.vm()) ? turn.name(snapshot.vm()) + "/" : "") + snapshot.name();
    }

    static Rejected unknown(SnapshotId id) {
        return reject(Rejected.Code.NOT_FOUND, "snapshot", Refusal.REJECT_UNKNOWN_SNAPSHOT, id.value());
    }
}
