package io.holdfast.manager.storage.volumes;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.snapshots.MovedSnapshots;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.Volume.Source;
import io.holdfast.manager.frame.http.AnswerIsos;
import io.holdfast.protocol.agent.SnapshotHistory;
import io.holdfast.protocol.disk.MovedFiles;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Works out the volume to which a disk, a template, an ISO or a detached volume moves. */
public final class MoveTargets {
    private MoveTargets() {}

    /** Returns the target for a disk of one VM, without its key. A guest that runs copies the disk itself. */
    public static Volume forDisk(State state, String id, String name, Vm vm, Disk disk, Datastore target) {
        Source.Copy from = new Source.Copy(disk.datastore(), disk.volume(), disk.format());
        Source source = state.placements().get(vm.id()) instanceof Placement run && run.live() && !vm.onStandby()
                ? new Source.Mirror(vm.id(), run.run(), from, Source.Mirror.Step.COPY, "")
                : new Source.Replacement(vm.id(), from);
        DiskFormat format = target.formatFor(DiskFormat.QCOW2);
        return VolumeWorks.volume(id, target.id(), name, false, format, Math.max(1, disk.sizeBytes()))
                .madeOf(source);
    }

    /** Returns the whole target for a disk of one VM that keeps its name and its key. */
    public static Volume forDiskUnderItsName(State state, String id, Vm vm, Disk disk, Datastore target) {
        String temporary = name(state, id, vm.name(), disk.id(), target);
        return Succession.unnamed(keepIdentity(
                state, forDisk(state, id, temporary, vm, disk, target).encryptedWith(disk.keyId())));
    }

    /** Returns the name that a target has until it takes that of its original. */
    public static String name(State state, String id, String stem, String what, Datastore target) {
        // A dot would make the rest of the name the file's ending.
        return VolumeNames.free(state, stem.replace('.', '-'), (what + "-" + target.name()).replace('.', '-'), id);
    }

    /**
     * Returns the whole target for a volume that moves for all its users.
     *
     * @throws ProblemException it can't lie there
     */
    public static Volume forVolume(State state, String id, Volume volume, Datastore target) {
        AnswerIsos.refuse("volume", volume);
        boolean disc = volume.format() == DiskFormat.RAW
                && volume.template() == null
                && (volume.file().toLowerCase(Locale.ROOT).endsWith(".iso") || liesInDrive(state, volume));
        DiskFormat format = target.formatFor(disc || volume.format().shared() ? volume.format() : DiskFormat.QCOW2);
        if (disc && format != DiskFormat.RAW) {
            throw VolumeText.ISO_MOVE_UNREADABLE.refusal(volume.name(), target.name());
        }
        String name = name(state, id, volume.name(), "to", target);
        Volume copy = VolumeWorks.volume(
                        id, target.id(), disc ? name + ".iso" : name, volume.image(), format, volume.sizeBytes())
                .withName(name)
                .encryptedWith(volume.keyId())
                .madeOf(new Source.Relocation(new Source.Copy(volume.datastore(), volume.file(), volume.format())));
        return Succession.unnamed(keepIdentity(state, copy));
    }

    private static boolean liesInDrive(State state, Volume volume) {
        Hardware.Disc disc = new Hardware.Disc(volume.datastore(), volume.file());
        return state.vms().values().stream()
                .anyMatch(vm -> vm.hardware().discs().contains(disc));
    }

    /** Gives a target that has its key a file name by which a replica's journal still knows it, if one may. */
    public static Volume keepIdentity(State state, Volume target) {
        if (!(target.movedFrom() instanceof Source.Copy from)
                || !from.keyId().equals(target.keyId())
                || (findReplica(state, target) == null
                        && MovedSnapshots.heldBy(state.stored(), from).stream()
                                .allMatch(snapshot -> snapshot.history() == null))) {
            return target;
        }
        return target.withFile(MovedFiles.nameCopy(from.volume(), target.id().value()));
    }

    private static @Nullable Vm findReplica(State state, Volume target) {
        return target.source() instanceof Source.Replacement move
                        && state.vms().get(move.vm()) instanceof Vm vm
                        && vm.onStandby()
                ? vm
                : null;
    }

    /** @throws ProblemException snapshots would lose their memory by this move */
    public static void requireMemoryKept(State state, Volume target) {
        Datastore datastore = VolumeMaker.datastore(state, target.datastore());
        List<String> names = target.movedFrom() instanceof Source.Copy from
                ? MovedSnapshots.losingMemory(state.stored(), from, datastore).stream()
                        .filter(snapshot -> !snapshot.due())
                        .map(Snapshot::name)
                        .toList()
                : List.of();
        if (!names.isEmpty()) {
            throw VolumeText.MOVE_LOSES_MEMORY.refusal(datastore.name(), String.join(", ", names));
        }
    }

    /** Returns the snapshots that a host must copy into this volume; null: none. */
    static @Nullable SnapshotHistory history(State state, Volume target) {
        if (!(target.movedFrom() instanceof Source.Copy from)) {
            return null;
        }
        List<Snapshot> held = MovedSnapshots.heldBy(state.stored(), from);
        boolean replica = findReplica(state, target) != null;
        boolean live = target.source() instanceof Source.Mirror;
        if (held.isEmpty() && !replica && !live) {
            return null;
        }
        boolean memory = VolumeMaker.datastore(state, target.datastore()).holdsMemory();
        return SnapshotHistory.newBuilder()
                .setVolume(from.volume())
                .addAllTags(held.stream().map(Snapshot::tag).toList())
                .addAllMemoryTags(held.stream()
                        .filter(snapshot -> memory && snapshot.holdsMemory())
                        .map(Snapshot::tag)
                        .toList())
                .setAll(replica)
                .setSnapshotsOnly(live)
                .build();
    }
}
