package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.decision.recovery.WritesInFlight;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.snapshots.MovedSnapshots;
import io.holdfast.core.snapshots.SnapshotHolds;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Volumes that the platform makes. What a host does comes between two requests: its file is made after ADD and before
 * FINISH, and removed after DELETE and before FORGET. A volume that a VM has is never given up. A VM is removed only
 * when its last run is proven to have ended, so nobody writes to a volume that is given up.
 */
final class VolumeRequests {
    private static final long LARGEST_BYTES = 1L << 46;
    private static final long SECTOR = 512;

    private VolumeRequests() {}

    static @Nullable Rejected add(StepDraft turn, Volume volume) {
        Datastore datastore = turn.datastores().get(volume.datastore());
        if (datastore == null) {
            return reject(
                    Rejected.Code.NOT_FOUND,
                    "datastore",
                    Refusal.REJECT_UNKNOWN_DATASTORE,
                    volume.datastore().value());
        }
        if (datastore.location() instanceof Datastore.Location.Iscsi) {
            return reject(Rejected.Code.INVALID, "datastore", Refusal.REJECT_VOLUME_STORE, datastore.name());
        }
        // The firmware of an older VM must become a volume before it can leave.
        boolean converts = volume.source() instanceof Volume.Source.Firmware firmware
                && firmware.beside() != null
                && firmware.copy() instanceof Volume.Source.Copy beside
                && beside.datastore().equals(datastore.id());
        if (datastore.evacuating() && !converts) {
            return reject(Rejected.Code.CONFLICT, "datastore", Refusal.REJECT_DATASTORE_EVACUATING, datastore.name());
        }

        Rejected wrong = Rejected.first(
                format(datastore, volume),
                checkDescription(volume),
                Validation.name(volume.name()),
                Validation.range("sizeBytes", volume.sizeBytes(), 1, LARGEST_BYTES),
                VolumeIdentity.of(datastore.location(), volume.file()) == null
                        ? reject(
                                Rejected.Code.INVALID,
                                "name",
                                Refusal.REJECT_FILE_NAME,
                                volume.file(),
                                datastore.name())
                        : null);
        if (wrong != null) {
            return wrong;
        }
        for (Volume other : turn.volumes().values()) {
            if (other.id().equals(volume.id())
                    || (other.datastore().equals(volume.datastore())
                            && (other.name().equals(volume.name())
                                    || other.file().equals(volume.file())))) {
                return reject(Rejected.Code.CONFLICT, "name", Refusal.REJECT_NAME_TAKEN, volume.name());
            }
        }
        // A disk grows as its guest writes; what is sent takes its place at once.
        long taken = volume.image() ? volume.sizeBytes() : datastore.reservedFor(volume.format(), volume.sizeBytes());
        int snapshots = volume.movedFrom() instanceof Volume.Source.Copy from
                ? MovedSnapshots.heldBy(turn.stored(), from).size()
                : 0;
        if (DatastoreSpace.refuses(turn, volume.datastore(), taken * (1 + snapshots))) {
            return full(turn, volume);
        }
        Rejected unreadable = Rejected.first(
                DiskMoves.barred(turn, volume, datastore),
                DiskMoves.obstacle(turn, volume),
                DiskMirrors.obstacle(turn, volume),
                copied(turn, volume));
        if (unreadable == null) {
            WritesInFlight.added(turn, datastore, volume);
            turn.put(
                    snapshots > 0 && volume.source() instanceof Volume.Source.Mirror mirror
                            ? volume.madeOf(mirror.to(Volume.Source.Mirror.Step.SNAPSHOTS, ""))
                            : asLargeAsItsDisk(turn, volume));
        }
        return unreadable;
    }

    /** The disk may have been resized since the request for its move was worked out. */
    private static Volume asLargeAsItsDisk(StepDraft turn, Volume volume) {
        if (!(volume.source() instanceof Volume.Source.Replacement move)
                || !(turn.vms().get(move.vm()) instanceof Vm vm)) {
            return volume;
        }
        Disk disk = DiskMoves.original(vm, move);
        return disk == null ? volume : volume.resized(Math.max(volume.sizeBytes(), disk.sizeBytes()));
    }

    private static @Nullable Rejected format(Datastore datastore, Volume volume) {
        boolean fits = datastore.formatFor(volume.format()) == volume.format();
        if (!(datastore.location() instanceof Datastore.Location.San)) {
            return fits
                    ? null
                    : reject(Rejected.Code.INVALID, "datastore", Refusal.REJECT_CEPH_FORMAT, datastore.name());
        }
        if (volume.overlay()) {
            return reject(Rejected.Code.INVALID, "datastore", Refusal.REJECT_SAN_AT_ONCE, datastore.name());
        }
        // The host converts what is sent.
        return fits || volume.image() || volume.source() instanceof Volume.Source.Download
                ? null
                : reject(Rejected.Code.INVALID, "format", Refusal.REJECT_SAN_FORMAT, datastore.name());
    }

    /** Why a volume can't be made of what it is to be made of: somebody writes there, or it is not whole itself. */
    private static @Nullable Rejected copied(StepDraft turn, Volume volume) {
        if (!(volume.original() instanceof Volume.Source.Copy copy)) {
            return null;
        }
        VolumeIdentity source = UnfinishedDisks.source(turn, volume);
        if (source == null || source.volume().startsWith(VolumeIdentity.OWN_FILES)) {
            return reject(Rejected.Code.INVALID, "source", Refusal.REJECT_VOLUME_RESERVED, copy.volume());
        }
        Disk read = new Disk("source", copy.datastore(), copy.volume(), 0, true);
        if (copy.snapshot() != null) {
            return Rejected.first(
                    SnapshotRequests.readable(turn, copy.snapshot(), read),
                    Unverified.refusal(turn, copy.datastore(), copy.volume()));
        }
        for (Vm vm : turn.vms().values()) {
            boolean movesReplica = vm.onStandby()
                    && volume.source() instanceof Volume.Source.Replacement move
                    && move.vm().equals(vm.id());
            if (!movesReplica
                    && SharedVolumes.has(turn, vm, read)
                    && OperationTable.refusal(turn, VmOperation.COPY_DISK, vm, copy.volume())
                            instanceof Rejected barred) {
                return barred;
            }
        }
        return usable(turn, source, true, false);
    }

    static @Nullable Rejected open(StepDraft turn, VolumeId id) {
        Volume volume = turn.volumes().get(id);
        if (volume == null || !volume.overlay()) {
            return unknown(id);
        }
        turn.change(new Change.PutVolume(volume.opened()));
        return null;
    }

    /** Why these disks can't be taken apart from their backup yet; null: none of them reads from one. */
    static @Nullable Rejected whole(StepDraft turn, List<Disk> disks) {
        Volume overlay = UnfinishedDisks.overlay(turn, disks);
        return overlay == null ? null : unfinished(turn, overlay);
    }

    static @Nullable Rejected finish(StepDraft turn, Request.FinishVolume finish) {
        Volume volume = turn.volumes().get(finish.volume());
        if (volume == null) {
            return unknown(finish.volume());
        }
        if (volume.source() instanceof Volume.Source.Mirror mirror
                && mirror.step() == Volume.Source.Mirror.Step.SNAPSHOTS) {
            turn.put(volume.madeOf(mirror.to(Volume.Source.Mirror.Step.COPY, "")));
            return null;
        }
        if (volume.stage() != Volume.Stage.CREATING || volume.source() instanceof Volume.Source.Mirror) {
            return unfinished(turn, volume);
        }
        Rejected obstacle = DiskMoves.obstacle(turn, volume);
        if (obstacle == null) {
            turn.change(new Change.PutVolume(volume.ready(finish.format(), finish.sizeBytes(), finish.sha256())));
            DiskMoves.finish(turn, volume);
        }
        return obstacle;
    }

    static @Nullable Rejected describe(StepDraft turn, Request.DescribeVolume words) {
        Volume volume = turn.volumes().get(words.volume());
        if (volume == null) {
            return unknown(words.volume());
        }
        if (volume.template() instanceof Template template
                && words.description() instanceof Template.Description description) {
            volume = volume.withTemplate(template.withDescription(description));
        }
        Rejected wrong = checkDescription(volume);
        if (wrong == null) {
            turn.change(new Change.PutVolume(volume.withDisplayName(words.displayName())));
        }
        return wrong;
    }

    private static @Nullable Rejected checkDescription(Volume volume) {
        if (!(volume.template() instanceof Template template)) {
            return null;
        }
        Template.Description description = template.description();
        return Rejected.first(
                Validation.tags(description.tags()),
                Validation.range("version", description.version().length(), 0, Template.Description.MAX_VERSION_LENGTH),
                Validation.range("notes", description.notes().length(), 0, Template.Description.MAX_NOTES_LENGTH));
    }

    static @Nullable Rejected resize(StepDraft turn, Request.ResizeVolume resize) {
        Volume volume = turn.volumes().get(resize.volume());
        if (volume == null) {
            return unknown(resize.volume());
        }
        if (volume.stage() != Volume.Stage.READY) {
            return unfinished(turn, volume);
        }
        Datastore datastore = turn.datastores().get(volume.datastore());
        if (volume.image() || datastore == null || !datastore.growsAndSnapshots(volume.format())) {
            return reject(Rejected.Code.INVALID, "volume", Refusal.REJECT_VOLUME_FIXED, volume.name());
        }
        if (FirmwareRules.ofVm(turn, volume) instanceof Rejected fixed) {
            return fixed;
        }
        long size = (resize.sizeBytes() + SECTOR - 1) / SECTOR * SECTOR;
        Rejected range = Rejected.first(
                Unverified.refusal(turn, volume.datastore(), volume.file()),
                Validation.range("sizeBytes", size, volume.sizeBytes(), LARGEST_BYTES));
        if (range != null) {
            return range;
        }
        long more = datastore.reservedFor(size - volume.sizeBytes());
        if (!resize.grown() && DatastoreSpace.refuses(turn, volume.datastore(), more)) {
            return full(turn, volume);
        }
        VolumeIdentity identity = identity(turn, volume);
        for (Volume other : turn.volumes().values()) {
            if (other.movedFrom() != null && Objects.equals(identity, UnfinishedDisks.source(turn, other))) {
                return reject(Rejected.Code.NOT_NOW, "volume", Refusal.REJECT_VOLUME_READ, volume.name(), other.name());
            }
        }
        for (Vm vm : turn.vms().values()) {
            boolean concerned = has(turn, vm, identity) && (size > volume.sizeBytes() || turn.live(vm.id()) != null);
            if (concerned && OperationTable.refusal(turn, VmOperation.RESIZE_DISK, vm) instanceof Rejected barred) {
                return barred;
            }
        }
        if (turn.vms().values().stream().noneMatch(vm -> has(turn, vm, identity))) {
            return reject(Rejected.Code.CONFLICT, "volume", Refusal.REJECT_VOLUME_UNUSED, volume.name());
        }
        turn.change(new Change.PutVolume(volume.resized(size)));
        for (Vm vm : turn.vms().values()) {
            List<Disk> disks = vm.disks().stream()
                    .map(disk ->
                            Objects.equals(identity, SharedVolumes.identity(turn, disk)) ? disk.resized(size) : disk)
                    .toList();
            if (!disks.equals(vm.disks())) {
                turn.put(vm.withDisks(disks));
            }
        }
        return null;
    }

    static Rejected full(StepDraft turn, Volume volume) {
        return reject(
                Rejected.Code.NOT_NOW,
                "datastore",
                Refusal.REJECT_DATASTORE_FULL,
                turn.name(volume.datastore()),
                volume.name());
    }

    static @Nullable Rejected delete(StepDraft turn, VolumeId id) {
        Volume volume = turn.volumes().get(id);
        if (volume == null) {
            return unknown(id);
        }
        VolumeIdentity identity = identity(turn, volume);
        for (Volume other : turn.volumes().values()) {
            if (identity != null && identity.equals(UnfinishedDisks.source(turn, other))) {
                return reject(Rejected.Code.NOT_NOW, "volume", Refusal.REJECT_VOLUME_READ, volume.name(), other.name());
            }
        }
        List<Volume> parts = volume.parts(turn.volumes());
        for (Vm vm : turn.vms().values()) {
            if (has(turn, vm, identity) || parts.stream().anyMatch(part -> has(turn, vm, identity(turn, part)))) {
                return reject(Rejected.Code.CONFLICT, "volume", Refusal.REJECT_VOLUME_USED, volume.name(), vm.name());
            }
        }
        if (volume.source() instanceof Volume.Source.Mirror mirror
                && mirror.step() != Volume.Source.Mirror.Step.SNAPSHOTS
                && DiskMirrors.runs(turn, mirror)) {
            return DiskMirrors.cancel(turn, volume, mirror);
        }
        Rejected kept = Rejected.first(FirmwareRules.ofTemplate(turn, volume), SnapshotHolds.needs(turn, volume));
        if (kept == null) {
            turn.change(new Change.PutVolume(volume.deleting()));
            FirmwareRules.removed(turn, volume);
        }
        return kept;
    }

    static @Nullable Rejected forget(StepDraft turn, VolumeId id) {
        Volume volume = turn.volumes().get(id);
        if (volume == null) {
            return unknown(id);
        }
        if (volume.stage() != Volume.Stage.DELETING || volume.source() != null) {
            return unfinished(turn, volume);
        }
        for (Volume other : turn.volumes().values()) {
            if (volume.readBy(other)) {
                return reject(Rejected.Code.NOT_NOW, "volume", Refusal.REJECT_VOLUME_READ, volume.name(), other.name());
            }
        }
        remove(turn, volume);
        LeftoverSnapshots.gone(turn, volume::is);
        return null;
    }

    static void remove(StepDraft turn, Volume volume) {
        Succession.removed(turn.volumes().values(), volume).forEach(turn::put);
        turn.change(new Change.RemoveVolume(volume.id()));
    }

    /**
     * Why a VM can't have this as a disk, or as the disc in its drive; null: it can, or the platform did not make it.
     *
     * @param waits the VM does not run, and can wait until a host has made the volume
     */
    static @Nullable Rejected usable(StepDraft turn, VolumeIdentity asked, boolean readOnly, boolean waits) {
        for (Volume volume : turn.volumes().values()) {
            if (asked.equals(identity(turn, volume))) {
                boolean comes = waits
                        && volume.stage() == Volume.Stage.CREATING
                        && volume.source() != null
                        && !(volume.source() instanceof Volume.Source.Arrival)
                        && volume.movedFrom() == null;
                if (volume.stage() != Volume.Stage.READY && !comes && (readOnly || !volume.readsBackup())) {
                    return unfinished(turn, volume);
                }
                if (volume.image() && !readOnly) {
                    return reject(Rejected.Code.INVALID, "disks", Refusal.REJECT_VOLUME_IMAGE, volume.name());
                }
                return readOnly
                        ? null
                        : Rejected.first(
                                FirmwareRules.ofTemplate(turn, volume),
                                SnapshotHolds.isHistory(turn, volume) ? SnapshotHolds.needs(turn, volume) : null);
            }
        }
        return null;
    }

    /** Why this can't lie in a drive; null: it can. A drive shows its file as it is. */
    static @Nullable Rejected disc(StepDraft turn, VolumeIdentity asked) {
        for (Volume volume : turn.volumes().values()) {
            if (volume.format() != DiskFormat.RAW
                    && volume.stage() == Volume.Stage.READY
                    && asked.equals(identity(turn, volume))) {
                return reject(Rejected.Code.INVALID, "hardware.disc", Refusal.REJECT_DISC_FORMAT, volume.name());
            }
        }
        return Rejected.first(EncryptionGuard.disc(asked.volume()), usable(turn, asked, true, false));
    }

    /** A VM has this as a disk, or in its drive. */
    private static boolean has(StepDraft turn, Vm vm, @Nullable VolumeIdentity volume) {
        for (Disk disk : vm.disks()) {
            if (Objects.equals(volume, DiskValidation.identity(turn, disk.datastore(), disk.volume()))) {
                return true;
            }
        }
        return lies(turn, vm.hardware(), volume) || lies(turn, vm.atNextStart().hardware(), volume);
    }

    /** The volume lies in one of the drives. */
    static boolean lies(StepDraft turn, Hardware hardware, @Nullable VolumeIdentity volume) {
        return hardware.discs().stream()
                .anyMatch(
                        disc -> Objects.equals(volume, DiskValidation.identity(turn, disc.datastore(), disc.volume())));
    }

    static String name(StepDraft turn, VolumeId id) {
        Volume volume = turn.volumes().get(id);
        return volume == null ? id.value() : volume.name();
    }

    private static @Nullable VolumeIdentity identity(StepDraft turn, Volume volume) {
        return DiskValidation.identity(turn, volume.datastore(), volume.file());
    }

    static Rejected unknown(VolumeId id) {
        return reject(Rejected.Code.NOT_FOUND, "volume", Refusal.REJECT_UNKNOWN_VOLUME, id.value());
    }

    static Rejected unfinished(StepDraft turn, Volume volume) {
        return UnfinishedDisks.refusal(turn, volume);
    }
}
