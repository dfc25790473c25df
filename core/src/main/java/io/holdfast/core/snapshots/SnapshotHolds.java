package io.holdfast.core.snapshots;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepView;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.ReplicaHistory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Snapshots need their disks, and copies need their snapshots. */
public final class SnapshotHolds {
    private SnapshotHolds() {}

    /** A former leader had a host take or delete it, and nobody waits for that host's answer. */
    public static boolean orphaned(Snapshot snapshot) {
        return snapshot.problem().equals(Message.WHY_LEADER_CHANGED.asArgument());
    }

    /** A disk stays with the VM whose snapshots it holds. Only a revert detaches it. */
    public static @Nullable Rejected keeps(StepView turn, Vm changed) {
        Vm present = turn.vms().getOrDefault(changed.id(), changed);
        for (Snapshot snapshot : turn.snapshots().values()) {
            for (Disk disk : snapshot.vm().equals(changed.id()) ? present.disks() : List.<Disk>of()) {
                if (loses(snapshot, disk, changed)) {
                    if (snapshot.due()) {
                        return reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_VM_SUSPENDED, present.name());
                    }
                    return reject(
                            Rejected.Code.CONFLICT,
                            "disks",
                            Refusal.REJECT_SNAPSHOT_HOLDS,
                            disk.volume(),
                            changed.name(),
                            snapshot.name());
                }
            }
        }
        return null;
    }

    private static boolean loses(Snapshot snapshot, Disk disk, Vm changed) {
        if (disk.readOnly()) {
            return memoryReads(snapshot, disk)
                    && changed.disks().stream()
                            .noneMatch(its -> its.readOnly() && its.id().equals(disk.id()));
        }
        return snapshot.disks().stream().anyMatch(its -> its.sameVolume(disk) && its.format() == disk.format())
                && !writesTo(changed, disk);
    }

    /** QEMU loads memory only if each device of that time is there, also a disk that holds no snapshot. */
    public static boolean memoryReads(Snapshot snapshot, Disk disk) {
        return disk.readOnly()
                && snapshot.memory() instanceof Memory memory
                && snapshot.disks().stream().noneMatch(disk::sameVolume)
                && memory.slots().stream().anyMatch(slot -> slot.device().equals(disk.id()));
    }

    /**
     * A volume that a revert has detached stays while a later snapshot needs it. So does the journal with its history.
     */
    public static @Nullable Rejected needs(StepView turn, Volume volume) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.holdsVolumes()
                    && (snapshot.disks().stream().anyMatch(volume::is) || hasHistoryIn(snapshot, volume))) {
                return reject(
                        Rejected.Code.CONFLICT,
                        "volume",
                        Refusal.REJECT_SNAPSHOT_NEEDS,
                        volume.name(),
                        snapshot.name(),
                        turn.name(snapshot.vm()));
            }
        }
        return null;
    }

    public static boolean isHistory(StepView turn, Volume volume) {
        return turn.snapshots().values().stream().anyMatch(snapshot -> hasHistoryIn(snapshot, volume));
    }

    private static boolean hasHistoryIn(Snapshot snapshot, Volume volume) {
        return snapshot.history() instanceof ReplicaHistory history && volume.is(history.journal());
    }

    /** A copy that loses its snapshot would go on with whatever is written in its place. */
    public static @Nullable Rejected copied(StepView turn, Snapshot snapshot) {
        for (Volume volume : turn.volumes().values()) {
            if (snapshot.id().equals(volume.snapshotRead())) {
                return reject(
                        Rejected.Code.NOT_NOW,
                        "snapshot",
                        Refusal.REJECT_SNAPSHOT_READ,
                        volume.name(),
                        snapshot.name(),
                        turn.name(snapshot.vm()));
            }
        }
        return null;
    }

    /** The same for all snapshots of a VM, which go with it. */
    public static @Nullable Rejected copied(StepView turn, VmId vm) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(vm) && copied(turn, snapshot) instanceof Rejected read) {
                return read;
            }
        }
        return null;
    }

    static boolean writesTo(Vm vm, Disk disk) {
        return vm.disks().stream()
                .anyMatch(its -> its.sameVolume(disk) && its.format() == disk.format() && !its.readOnly());
    }
}
