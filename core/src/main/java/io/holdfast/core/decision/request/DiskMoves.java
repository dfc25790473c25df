package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.snapshots.MovedSnapshots;
import io.holdfast.core.snapshots.SnapshotHolds;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Moves a disk of a VM that is off to another datastore. The move is a copy, during which the VM does not start. One
 * transaction then calls the copy whole and gives it to the VM. So after a power cut the VM has either its old disk or
 * the whole new one. The same goes for a volume that is no one VM's disk, such as a template. The old volume stays
 * until a person deletes it, unless it is the plain original of an encrypted one, or moved only to lose snapshots.
 * {@link DiskMirrors} moves the disks of VMs that run.
 */
final class DiskMoves {
    private DiskMoves() {}

    /** Why this volume can't replace its original now; null: it can, or is not meant to. Asked at both ends. */
    static @Nullable Rejected obstacle(StepDraft turn, Volume volume) {
        if (volume.source() instanceof Volume.Source.Relocation relocation) {
            return openByGuest(turn, relocation.copy());
        }
        if (!(volume.source() instanceof Volume.Source.Replacement move)) {
            return null;
        }
        // A late write of the last run is no obstacle: it lands on the old volume, and was never acknowledged.
        // A replica's receiver makes way for a move that is stored.
        boolean makesWay = turn.stored().onStandby(move.vm()) && !turn.volumes().containsKey(volume.id());
        if (turn.live(move.vm()) != null && !makesWay) {
            return reject(Rejected.Code.NOT_NOW, "replaces", Refusal.REJECT_DISK_MOVE_RUNS, turn.name(move.vm()));
        }
        return unfit(turn, volume, move);
    }

    /** Why the VM can't have this volume in place of its original, whether it runs or not; null: it can. */
    static @Nullable Rejected unfit(StepDraft turn, Volume volume, Volume.Source.Replacement move) {
        Vm vm = turn.vms().get(move.vm());
        if (vm == null) {
            return Rejected.unknown(move.vm());
        }
        Disk disk = original(vm, move);
        if (disk == null) {
            return reject(
                    Rejected.Code.NOT_FOUND,
                    "replaces",
                    Refusal.REJECT_UNKNOWN_DEVICE,
                    vm.name(),
                    move.copy().volume());
        }
        if (FirmwareRules.liesBeside(vm, disk)) {
            return reject(Rejected.Code.CONFLICT, "replaces", Refusal.REJECT_DISK_MOVE_UEFI, vm.name());
        }
        for (Volume other : turn.volumes().values()) {
            if (move.equals(other.source()) && !other.id().equals(volume.id())) {
                return reject(
                        Rejected.Code.NOT_NOW, "replaces", Refusal.REJECT_VOLUME_READ, disk.volume(), other.name());
            }
        }
        if (vm.onStandby() && (!vm.part().nextDisks().isEmpty() || vm.part().role() == Replica.Role.SETTLING)) {
            return reject(Rejected.Code.NOT_NOW, "replaces", Refusal.REJECT_DISK_MOVE_REPLICA, vm.name());
        }
        Vm moved = moved(vm, volume, move.copy());
        // The plain original is erased, and saved memory could not be encrypted.
        boolean encrypts = volume.encrypted() && move.copy().keyId().isEmpty();
        return Rejected.first(encrypts ? SnapshotHolds.keeps(turn, moved) : null, DiskValidation.hardware(turn, moved));
    }

    /** A drive is no obstacle: it gets the new volume later, and keeps the old one from being deleted. */
    private static @Nullable Rejected openByGuest(StepDraft turn, Volume.Source.Copy volume) {
        for (Vm vm : turn.vms().values()) {
            if (turn.live(vm.id()) != null && vm.disks().stream().anyMatch(volume::is)) {
                return reject(
                        Rejected.Code.NOT_NOW, "volume", Refusal.REJECT_VOLUME_MOVE_OPEN, volume.volume(), vm.name());
            }
        }
        return null;
    }

    /** Why this volume can't begin to move as one that is no one VM's disk; null: it can. */
    private static @Nullable Rejected unfitToRelocate(StepDraft turn, Volume.Source.Copy from) {
        for (Volume other : turn.volumes().values()) {
            if (from.equals(other.movedFrom()) && !(other.source() instanceof Volume.Source.Mirror)) {
                return reject(Rejected.Code.NOT_NOW, "volume", Refusal.REJECT_VOLUME_READ, from.volume(), other.name());
            }
            if (other.is(from) && (other.stage() != Volume.Stage.READY || other.source() != null)) {
                return VolumeRequests.unfinished(turn, other);
            }
            if (other.is(from) && other.image() && other.lineage().replaced()) {
                return reject(Rejected.Code.CONFLICT, "volume", Refusal.REJECT_VOLUME_MOVE_REPLACED, other.name());
            }
        }
        for (Vm vm : turn.vms().values()) {
            for (Disk disk : vm.disks()) {
                if (from.is(disk) && !disk.readOnly() && !from.format().shared()) {
                    return reject(
                            Rejected.Code.CONFLICT,
                            "volume",
                            Refusal.REJECT_VOLUME_MOVE_DISK,
                            from.volume(),
                            vm.name(),
                            disk.id());
                }
            }
            if (vm.onStandby() && vm.part().nextDisks().stream().anyMatch(from::is)) {
                return reject(Rejected.Code.NOT_NOW, "volume", Refusal.REJECT_DISK_MOVE_REPLICA, vm.name());
            }
            if (vm.loans().stream().anyMatch(loan -> from.is(loan.disk()))) {
                return OperationTable.refusal(turn, VmOperation.STORAGE_MIGRATION, vm);
            }
        }
        return null;
    }

    /** The disk that moves; null: the VM does not have it. */
    static @Nullable Disk original(Vm vm, Volume.Source.Replacement move) {
        return vm.disks().stream().filter(move.copy()::is).findFirst().orElse(null);
    }

    /** Gives the VM its new disk. There is no {@link #obstacle}. */
    static void finish(StepDraft turn, Volume volume) {
        if (volume.source() instanceof Volume.Source.Relocation relocation) {
            relocate(turn, relocation.copy(), volume.id());
        }
        if (volume.source() instanceof Volume.Source.Replacement move) {
            turn.put(moved(turn.vm(move.vm()), volume, move.copy()));
            succeed(turn, move.copy(), volume.id());
            SharedVolumes.changed(turn);
            if (volume.encrypted() && move.copy().keyId().isEmpty()) {
                deletePlain(turn, volume.id());
            }
        }
        if (volume.movedFrom() instanceof Volume.Source.Copy from) {
            LeftoverSnapshots.moved(turn, from, volume);
        }
    }

    private static void relocate(StepDraft turn, Volume.Source.Copy from, VolumeId to) {
        Volume heir = Objects.requireNonNull(turn.volumes().get(to));
        Volume old = turn.volumes().values().stream()
                .filter(each -> each.is(from))
                .findFirst()
                .orElse(null);
        if (old == null || old.stage() != Volume.Stage.READY) {
            turn.put(heir.deleting()); // Its template was deleted meanwhile.
            return;
        }
        boolean ofTemplate = FirmwareRules.ofTemplate(turn, old) != null;
        Succession.relocated(turn.volumes().values(), old, heir).forEach(turn::put);
        if (ofTemplate) {
            Rejected _ = VolumeRequests.delete(turn, old.id()); // It never changes, and its copy was compared with it.
        }
        MovedSnapshots.follow(turn.stored(), from, heir).forEach(each -> turn.change(new Change.PutSnapshot(each)));

        Hardware.Disc former = new Hardware.Disc(from.datastore(), from.volume());
        Hardware.Disc disc = new Hardware.Disc(heir.datastore(), heir.file());
        for (Vm vm : turn.vms().values()) {
            if (turn.live(vm.id()) == null && (old.usedBy(vm) || old.usedBy(vm.atNextStart()))) {
                turn.put(moved(vm, heir, from).withDiscReplaced(former, disc));
            }
        }
        SharedVolumes.changed(turn);
    }

    /**
     * Deletes the original of an encrypted volume, and the old copies of its earlier moves. An image stays, and so does
     * a volume that something else still needs. The check names the latter.
     */
    private static void deletePlain(StepDraft turn, VolumeId encrypted) {
        String heir = Objects.requireNonNull(turn.volumes().get(encrypted)).shownId();
        for (Volume old : List.copyOf(turn.volumes().values())) {
            if (old.lineage().replacedBy().equals(heir) && !old.encrypted()) {
                Rejected _ = VolumeRequests.delete(turn, old.id());
            }
        }
    }

    /** The VM is deleted, so its copies could never take their place. The originals stay. */
    static void removed(StepDraft turn, VmId vm) {
        for (Volume volume : turn.volumes().values()) {
            if (volume.source() instanceof Volume.Source.Replacement move
                    && move.vm().equals(vm)) {
                turn.put(volume.deleting());
            }
        }
    }

    /** Name and id follow the data, which the VM has by now. */
    static void succeed(StepDraft turn, Volume.Source.Copy from, VolumeId to) {
        Volume heir = Objects.requireNonNull(turn.volumes().get(to));
        Succession.moved(turn.volumes().values(), turn.vms().values(), from, heir)
                .forEach(turn::put);
        MovedSnapshots.follow(turn.stored(), from, heir).forEach(each -> turn.change(new Change.PutSnapshot(each)));
    }

    private static Vm moved(Vm vm, Volume volume, Volume.Source.Copy from) {
        return vm.withDisks(vm.disks().stream()
                .map(disk -> from.is(disk) ? onto(disk, volume) : disk)
                .toList());
    }

    /** This disk on another volume. */
    static Disk onto(Disk disk, Volume volume) {
        return new Disk(
                disk.id(), volume.datastore(), volume.file(), volume.sizeBytes(), disk.readOnly(), volume.format());
    }

    /** What stands against beginning this move, whether a VM runs or not; null: nothing, or it is no move. */
    static @Nullable Rejected barred(StepDraft turn, Volume volume, Datastore target) {
        if (!(volume.movedFrom() instanceof Volume.Source.Copy from)) {
            return null;
        }
        return Rejected.first(
                volume.source() instanceof Volume.Source.Relocation
                        ? unfitToRelocate(turn, from)
                        : barredByTable(turn, volume),
                MovedSnapshots.refusal(turn, from, target));
    }

    private static @Nullable Rejected barredByTable(StepDraft turn, Volume volume) {
        Volume.Source source = volume.source() instanceof Volume.Source.Mirror mirror
                ? DiskMirrors.replacement(mirror)
                : volume.source();
        return source instanceof Volume.Source.Replacement move && turn.vms().get(move.vm()) instanceof Vm vm
                ? OperationTable.refusal(
                        turn, VmOperation.STORAGE_MIGRATION, vm, move.copy().volume())
                : null;
    }
}
