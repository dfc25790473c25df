package io.holdfast.core.decision.placement;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Disks that are still being made, and disks of which others are being made. A VM that has one of them waits: its guest
 * would see half a disk, or change what is being copied.
 */
public final class UnfinishedDisks {
    private UnfinishedDisks() {}

    /** Volumes that are being made: mostly none, so that thousands of VMs are looked at quickly. */
    public static List<Volume> volumes(StepDraft turn) {
        return turn.volumes().values().stream()
                .filter(volume -> volume.stage() == Volume.Stage.CREATING)
                .toList();
    }

    /**
     * Why a VM can't start yet; null: its disks are whole, and its own.
     *
     * @param unfinished what {@link #volumes} gives
     */
    public static @Nullable Waiting why(StepDraft turn, List<Volume> unfinished, Vm vm) {
        for (Volume volume : unfinished) {
            VolumeIdentity made = identity(turn, volume.datastore(), volume.file());
            VolumeIdentity read = volume.snapshotRead() == null ? source(turn, volume) : null;
            for (Disk disk : vm.disks()) {
                VolumeIdentity its = SharedVolumes.identity(turn, disk);
                if (its != null && its.equals(made) && (disk.readOnly() || !volume.readsBackup())) {
                    return new Waiting(Waiting.Reason.DISK_UNFINISHED, List.of(volume.name()));
                }
                if (its != null && its.equals(read) && !disk.readOnly()) {
                    return new Waiting(Waiting.Reason.DISK_COPIED, List.of(volume.name()));
                }
            }
        }
        return halfReverted(turn, vm);
    }

    /** For work that needs the whole volume. One that a guest has written to must not be called broken. */
    public static Rejected refusal(StepDraft turn, Volume volume) {
        return Rejected.reject(
                Rejected.Code.NOT_NOW,
                "volume",
                volume.readsBackup() ? Refusal.REJECT_VOLUME_COPYING : Refusal.REJECT_VOLUME_UNFINISHED,
                volume.name(),
                turn.name(volume.datastore()));
    }

    /** The first of these disks that still needs its backup; null: none does. */
    public static @Nullable Volume overlay(StepDraft turn, List<Disk> disks) {
        return overlay(turn, volumes(turn), disks);
    }

    /** The same for many VMs, with what {@link #volumes} gives. */
    public static @Nullable Volume overlay(StepDraft turn, List<Volume> unfinished, List<Disk> disks) {
        for (Volume volume : unfinished) {
            VolumeIdentity made = identity(turn, volume.datastore(), volume.file());
            if (volume.overlay()
                    && made != null
                    && disks.stream().anyMatch(disk -> made.equals(SharedVolumes.identity(turn, disk)))) {
                return volume;
            }
        }
        return null;
    }

    private static @Nullable Waiting halfReverted(StepDraft turn, Vm vm) {
        if (!turn.snapshots().isEmpty()) {
            for (Snapshot snapshot : turn.snapshots().values()) {
                if (snapshot.vm().equals(vm.id())
                        && snapshot.stage() == Snapshot.Stage.REVERTING
                        && !snapshot.inRun()) {
                    return new Waiting(Waiting.Reason.HALF_REVERTED, List.of(snapshot.name()));
                }
            }
        }
        return null;
    }

    /** The volume to which a disk of this VM is moving under its guest; null: none is. */
    public static @Nullable Volume mirrorOf(StepDraft turn, VmId vm) {
        Placement placement = turn.placements().get(vm);
        for (Volume volume : turn.stored().mirrors().values()) {
            if (volume.source() instanceof Volume.Source.Mirror mirror
                    && mirror.vm().equals(vm)
                    && mirror.step() != Volume.Source.Mirror.Step.FAILED
                    && placement != null
                    && placement.only(mirror.run())) {
                return volume;
            }
        }
        return null;
    }

    /** What a volume is being copied from; null: it is no copy, or is made already. */
    public static @Nullable VolumeIdentity source(StepDraft turn, Volume volume) {
        return volume.original() instanceof Volume.Source.Copy copy
                ? identity(turn, copy.datastore(), copy.volume())
                : null;
    }

    private static @Nullable VolumeIdentity identity(StepDraft turn, DatastoreId id, String volume) {
        var datastore = turn.datastores().get(id);
        return datastore == null ? null : VolumeIdentity.of(datastore.location(), volume);
    }
}
