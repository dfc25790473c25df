package io.holdfast.core.volumes;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.KeyId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A volume that the platform made: a file in a shared directory, or an image in a Ceph pool. Its stages only go
 * forward, and each is stored before a host is told. So whatever a host does late or twice, no VM ever has a half
 * volume, and none loses one that it uses.
 *
 * @param name for people; one volume of a datastore has it
 * @param file its name in the directory, which no other volume ever had or will have
 * @param image holds something to be read only, such as an installation disc
 * @param sizeBytes what a guest sees of it
 * @param sha256 checksum of what was uploaded; empty: it was made empty
 * @param source what it is being made of, so that a new leader can begin again; null: it is made, or a person sends it
 * @param template of an image that was made of a VM; null: it is none
 * @param displayName its name as people write it; empty: it has only its name
 * @param lineage what it was before it moved or grew
 */
@RecordBuilder
public record Volume(
        VolumeId id,
        DatastoreId datastore,
        String name,
        String file,
        boolean image,
        DiskFormat format,
        long sizeBytes,
        Stage stage,
        String sha256,
        @Nullable Source source,
        @Nullable Template template,
        String displayName,
        Lineage lineage)
        implements VolumeBuilder.With {
    /** A volume that is no template. */
    public Volume(
            VolumeId id,
            DatastoreId datastore,
            String name,
            String file,
            boolean image,
            DiskFormat format,
            long sizeBytes,
            Stage stage,
            String sha256,
            @Nullable Source source) {
        this(id, datastore, name, file, image, format, sizeBytes, stage, sha256, source, null, "", Lineage.NONE);
    }

    /** What a volume is made of. */
    public sealed interface Source {
        /**
         * Another volume. Nobody writes to it meanwhile: a VM that has it as a writable disk does not start.
         *
         * @param volume LUN number or file name, as of a {@link Disk}
         * @param variables of a clone that an older version has begun; null: there are none
         * @param snapshot what is read in place of the present content, so that the VM may run; null: none
         */
        record Copy(
                DatastoreId datastore,
                String volume,
                DiskFormat format,
                @Nullable Variables variables,
                @Nullable SnapshotId snapshot)
                implements Source {
            public Copy(DatastoreId datastore, String volume, DiskFormat format) {
                this(datastore, volume, format, null, null);
            }

            /** Empty: it is not encrypted. */
            public String keyId() {
                return KeyId.of(volume);
            }

            /** The disk lies in that volume. */
            public boolean is(Disk disk) {
                return datastore.equals(disk.datastore()) && volume.equals(disk.volume());
            }

            /** The same volume as it was at this snapshot. */
            public Copy at(SnapshotId taken) {
                return new Copy(datastore, volume, format, variables, taken);
            }
        }

        /** A copy that takes the place of its original in this VM, in the transaction that calls the copy whole. */
        record Replacement(VmId vm, Copy copy) implements Source {}

        /** A copy that takes the place of its original wherever that is named: of an image, or of no one VM's disk. */
        record Relocation(Copy copy) implements Source {}

        /**
         * A copy that the VM's own QEMU makes while the guest runs, and that then takes the place of its original. The
         * move belongs to one run, and fails with it.
         *
         * @param problem the host's reason for {@link Step#FAILED}; empty: the run has ended
         */
        record Mirror(VmId vm, long run, Copy copy, Step step, String problem) implements Source {
            /** What the run's host is told next. */
            public enum Step {
                /** A host copies the snapshots of the original. The run is not concerned yet. */
                SNAPSHOTS,
                /** The guest writes to the original, and the copy follows. */
                COPY,
                /** The host pauses the guest, and switches QEMU to the copy. The original is still the disk. */
                SWITCH,
                /** The copy is the disk, so the guest may go on. */
                RESUME,
                /** QEMU lets go of the copy. */
                CANCEL,
                /** Nothing: the original stays the disk, and a person deletes the copy. */
                FAILED
            }

            /** This move at another step. */
            public Mirror to(Step next, String why) {
                return new Mirror(vm, run, copy, next, why);
            }
        }

        /**
         * The UEFI variables and the TPM state of a VM or a template, as a {@link Disk#FIRMWARE} volume.
         *
         * @param copy their volume, or the disk beside which they lie; null: they are new
         * @param beside the VM whose files lie beside that disk; null: it is a firmware volume
         * @param newTpm the TPM's state stays behind
         */
        record Firmware(@Nullable Copy copy, @Nullable VmId beside, boolean newTpm) implements Source {}

        /** Boot entries and the like of one VM, for another one. */
        record Variables(VmId of, VmId to) {}

        /**
         * A file of a web server.
         *
         * @param sha256 the checksum that it must have, which by its length may be a SHA-1 or a SHA-512; empty: nobody
         *     knows
         */
        record Download(String url, String sha256) implements Source {}

        /**
         * A disk of a VM or a template in another cluster. Only the hand-over of that attempt makes it a disk here.
         *
         * @param vm for a template, the id of the original volume
         */
        record Arrival(VmId vm, String attempt) implements Source {}

        /** An empty shared volume on a SAN: a host overwrites all that its extents have held. */
        record Zeros() implements Source {}

        /**
         * A disk of a VM's backup.
         *
         * @param firmwareFor of a restore that an older version has begun: gets the backup's firmware beside this disk
         */
        record Restore(
                String repository,
                String backup,
                String disk,
                @Nullable VmId firmwareFor) implements Source {}

        /**
         * A restore during which the VM runs. The volume takes all writes, and reads from the backup what it lacks.
         *
         * @param open the empty file exists, and a guest may have written to it; it is never made again
         */
        record Overlay(Restore restore, boolean open) implements Source {}

        /**
         * The same over the disk of a VM in vSphere.
         *
         * @param order the id of the import, which knows where that disk lies
         */
        record RemoteOverlay(String order, boolean open) implements Source {}

        /**
         * The same over a template or an image in the same directory. Once it is open, it has a link of its own to that
         * file, so the image may be moved or deleted.
         */
        record ImageOverlay(Copy copy, boolean open) implements Source {}
    }

    /** How far it is. */
    public enum Stage {
        /** A host makes or receives it. It counts for nothing yet, unless it {@link Volume#readsBackup}. */
        CREATING,
        /** VMs may use it. */
        READY,
        /** No VM may use it any more; its file is being removed. */
        DELETING
    }

    /** What it is being copied from while nobody may write there; null: it is no such copy, or is made already. */
    public Source.@Nullable Copy original() {
        if (source instanceof Source.Replacement replacement) {
            return replacement.copy();
        }
        if (source instanceof Source.Relocation relocation) {
            return relocation.copy();
        }
        if (source instanceof Source.Firmware firmware) {
            return firmware.copy();
        }
        if (source instanceof Source.ImageOverlay overlay && !overlay.open()) {
            return overlay.copy();
        }
        return source instanceof Source.Copy copy ? copy : null;
    }

    /** The disk of a backup that it is being made of; null: there is none. */
    public Source.@Nullable Restore restore() {
        if (source instanceof Source.Overlay overlay) {
            return overlay.restore();
        }
        return source instanceof Source.Restore restore ? restore : null;
    }

    /** One VM may write to it although it is not whole. */
    public boolean readsBackup() {
        return (source instanceof Source.Overlay overlay && overlay.open())
                || (source instanceof Source.RemoteOverlay remote && remote.open())
                || (source instanceof Source.ImageOverlay image && image.open());
    }

    /** The QEMU of its VM makes it, of a backup, of a disk in vSphere, or of an image. */
    public boolean overlay() {
        return source instanceof Source.Overlay
                || source instanceof Source.RemoteOverlay
                || source instanceof Source.ImageOverlay;
    }

    /** This overlay with its empty file made. */
    public Volume opened() {
        return switch (source) {
            case Source.Overlay overlay -> madeOf(new Source.Overlay(overlay.restore(), true));
            case Source.RemoteOverlay remote -> madeOf(new Source.RemoteOverlay(remote.order(), true));
            case Source.ImageOverlay image -> madeOf(new Source.ImageOverlay(image.copy(), true));
            case null, default -> this;
        };
    }

    /** Empty: it is not encrypted. */
    public String keyId() {
        return KeyId.of(file);
    }

    public boolean encrypted() {
        return !keyId().isEmpty();
    }

    /** This new volume under a key, which changes the name of its file. An empty id changes nothing. */
    public Volume encryptedWith(String keyId) {
        return keyId.isEmpty() ? this : withFile(KeyId.into(file, keyId));
    }

    /** What it is being copied or moved from, also under a running guest; null: no other volume. */
    public Source.@Nullable Copy copiedFrom() {
        return source instanceof Source.Mirror mirror ? mirror.copy() : original();
    }

    /** The volume whose place it is about to take; null: none. */
    public Source.@Nullable Copy movedFrom() {
        boolean moves = source instanceof Source.Replacement
                || source instanceof Source.Relocation
                || source instanceof Source.Mirror;
        return moves ? copiedFrom() : null;
    }

    /** That disk is moving to this volume, and has not failed to. */
    public boolean isMoveOf(Disk disk) {
        return movedFrom() instanceof Source.Copy from
                && from.is(disk)
                && !(source instanceof Source.Mirror mirror && mirror.step() == Source.Mirror.Step.FAILED);
    }

    /** The disk lies in this volume. */
    public boolean is(Disk disk) {
        return datastore.equals(disk.datastore()) && file.equals(disk.volume());
    }

    /** The copy reads this volume. */
    public boolean is(Source.Copy copy) {
        return datastore.equals(copy.datastore()) && file.equals(copy.volume());
    }

    /** The VM has it as a disk, or in a drive. */
    public boolean usedBy(Vm vm) {
        return vm.disks().stream().anyMatch(this::is)
                || vm.hardware().discs().stream()
                        .anyMatch(disc -> disc.datastore().equals(datastore)
                                && disc.volume().equals(file));
    }

    /** The id that people and programs know. It follows the data, while {@link #id} stays with the file. */
    public String shownId() {
        return lineage.id().isEmpty() ? id.value() : lineage.id();
    }

    /** It holds data that have lain elsewhere. */
    public boolean moved() {
        return stage == Stage.READY && !lineage.madeAs().isEmpty() && !lineage.replaced();
    }

    /** The other volume is being copied from it. */
    public boolean readBy(Volume other) {
        return other.original() instanceof Source.Copy copy && is(copy);
    }

    /** The snapshot that it is being copied from; null: none. */
    public @Nullable SnapshotId snapshotRead() {
        return original() instanceof Source.Copy copy ? copy.snapshot() : null;
    }

    /** This volume as the firmware volume of a VM. */
    public Disk asFirmware() {
        return new Disk(Disk.FIRMWARE, datastore, file, sizeBytes, false, format);
    }

    /** The other disks and the firmware of this template, among these volumes. */
    public List<Volume> parts(Map<VolumeId, Volume> all) {
        return template == null
                ? List.of()
                : template.parts().stream()
                        .map(all::get)
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** This volume, to be made of something. */
    public Volume madeOf(Source from) {
        return with().source(from).build();
    }

    /** This volume, no longer made of anything. */
    public Volume withoutSource() {
        return with().source(null).build();
    }

    /** This volume as it was made. */
    public Volume ready(DiskFormat found, long size, String checksum) {
        return with().format(found)
                .sizeBytes(size)
                .stage(Stage.READY)
                .sha256(checksum)
                .source(null)
                .build();
    }

    /** This volume with more room. */
    public Volume resized(long size) {
        Lineage past = stage == Stage.READY && size > sizeBytes ? lineage.grownFrom(sizeBytes) : lineage;
        return with().sizeBytes(size).lineage(past).build();
    }

    /** This volume, given up. */
    public Volume deleting() {
        return with().stage(Stage.DELETING).source(null).build();
    }

    /** What people call it. */
    public String title() {
        return displayName.isEmpty() ? name : displayName;
    }
}
