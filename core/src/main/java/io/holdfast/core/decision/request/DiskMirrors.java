package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request.MirrorReported;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.Volume.Source.Mirror;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Moves a disk while its guest runs (docs/decisions/disk-move.md). The guest is paused before QEMU switches to the
 * copy, and goes on only after the VM's record names the copy. So the record always names a volume with every
 * acknowledged write, and a restart needs to know nothing of the move.
 */
final class DiskMirrors {
    private DiskMirrors() {}

    /** Why this move can't begin; null: it can, or the volume is no such move. */
    static @Nullable Rejected obstacle(StepDraft turn, Volume volume) {
        if (!(volume.source() instanceof Mirror mirror)) {
            return null;
        }
        Placement live = turn.live(mirror.vm());
        if (live == null || !live.only(mirror.run())) {
            return reject(Rejected.Code.NOT_NOW, "replaces", Refusal.REJECT_DISK_MOVE_RUNS, turn.name(mirror.vm()));
        }
        Rejected wrong = DiskMoves.unfit(turn, volume, replacement(mirror));
        return wrong != null ? wrong : unsafe(turn, volume, mirror, live);
    }

    private static @Nullable Rejected unsafe(StepDraft turn, Volume volume, Mirror mirror, Placement live) {
        Vm vm = turn.vm(mirror.vm());
        Disk disk = Objects.requireNonNull(DiskMoves.original(vm, replacement(mirror)));

        // Each VM would get a copy of its own.
        if (disk.readOnly() && isCommon(turn, disk)) {
            return reject(Rejected.Code.CONFLICT, "replaces", Refusal.REJECT_DISK_MOVE_READ_ONLY, disk.id(), vm.name());
        }
        // A running disk can't stop passing discards on, and NFS could deliver one after the run's end.
        boolean discards = !disk.firmware()
                && !disk.readOnly()
                && vm.hardware().devices().busOf(disk.id()) != GuestDevices.DiskBus.VIRTIO_BLK
                && !isDirectory(turn, disk.datastore());
        if (discards && isDirectory(turn, volume.datastore())) {
            return reject(Rejected.Code.CONFLICT, "replaces", Refusal.REJECT_DISK_MOVE_DISCARDS, disk.id(), vm.name());
        }
        LeaseStatus lease = turn.health(live.host()).lease(volume.datastore());
        if (lease == null || !lease.renews()) {
            return reject(
                    Rejected.Code.NOT_NOW,
                    "datastore",
                    Refusal.REJECT_DISK_MOVE_NO_LEASE,
                    turn.name(live.host()),
                    turn.name(volume.datastore()),
                    vm.name());
        }
        // Without discards QEMU writes the empty parts to Ceph too.
        boolean thick = !discards && location(turn, volume.datastore()) instanceof Datastore.Location.Ceph;
        return thick && DatastoreSpace.refuses(turn, volume.datastore(), volume.sizeBytes())
                ? VolumeRequests.full(turn, volume)
                : null;
    }

    private static boolean isCommon(StepDraft turn, Disk disk) {
        return turn.volumes().values().stream().anyMatch(volume -> volume.is(disk) && volume.image())
                || turn.vms().values().stream()
                                .filter(vm -> vm.disks().stream().anyMatch(disk::sameVolume))
                                .count()
                        > 1;
    }

    private static boolean isDirectory(StepDraft turn, DatastoreId id) {
        return location(turn, id) instanceof Datastore.Location.SharedPath;
    }

    private static Datastore.Location location(StepDraft turn, DatastoreId id) {
        return Objects.requireNonNull(turn.datastores().get(id)).location();
    }

    static Volume.Source.Replacement replacement(Mirror mirror) {
        return new Volume.Source.Replacement(mirror.vm(), mirror.copy());
    }

    /** The move's run may be alive. */
    static boolean runs(StepDraft turn, Mirror mirror) {
        Placement placement = turn.placements().get(mirror.vm());
        return placement != null && placement.only(mirror.run());
    }

    /** Gives the copy up. Too late once the host may have switched: only the copy could take the guest on then. */
    static @Nullable Rejected cancel(StepDraft turn, Volume volume, Mirror mirror) {
        if (mirror.step() == Mirror.Step.SWITCH) {
            return reject(
                    Rejected.Code.NOT_NOW,
                    "volume",
                    Refusal.REJECT_DISK_MOVE_SWITCHES,
                    turn.name(mirror.vm()),
                    volume.name());
        }
        turn.put(volume.deleting().madeOf(mirror.to(Mirror.Step.CANCEL, "")));
        return null;
    }

    /** Takes the next step. A word that comes late or twice changes nothing. */
    static @Nullable Rejected reported(StepDraft turn, MirrorReported said) {
        Volume volume = turn.volumes().get(said.volume());
        if (volume == null) {
            return VolumeRequests.unknown(said.volume());
        }
        if (!(volume.source() instanceof Mirror mirror) || mirror.step() == Mirror.Step.FAILED) {
            return null;
        }
        if (!runs(turn, mirror)) {
            end(turn, volume, mirror, "");
            return null;
        }
        if (mirror.step() == Mirror.Step.SNAPSHOTS) {
            if (said.found() == MirrorReported.Found.OVER) {
                end(turn, volume, mirror, said.problem());
            }
            return null;
        }
        boolean guarded = guard(turn, mirror, new LeaseGeneration(volume.datastore(), said.generation()));
        if (said.found() == MirrorReported.Found.OVER) {
            end(turn, volume, mirror, mirror.problem().isEmpty() ? said.problem() : mirror.problem());
        } else if (said.found() == MirrorReported.Found.WORKING && outOfRoom(turn, volume, mirror)) {
            turn.put(volume.madeOf(mirror.to(Mirror.Step.CANCEL, "less than 5 % of the datastore is free")));
        } else if (said.found() == MirrorReported.Found.CAUGHT_UP && guarded && mirror.step() == Mirror.Step.COPY) {
            turn.put(volume.madeOf(mirror.to(Mirror.Step.SWITCH, "")));
        } else if (said.found() == MirrorReported.Found.SWITCHED && guarded && mirror.step() != Mirror.Step.RESUME) {
            Volume whole = volume.ready(volume.format(), Math.max(volume.sizeBytes(), said.sizeBytes()), "");
            turn.put(whole.madeOf(mirror.to(Mirror.Step.RESUME, "")));
            DiskMoves.finish(turn, whole.madeOf(replacement(mirror)));
        }
        return null;
    }

    /** A copy stops before it fills its datastore. On a SAN it has had its room from the beginning. */
    private static boolean outOfRoom(StepDraft turn, Volume volume, Mirror mirror) {
        return mirror.step() == Mirror.Step.COPY
                && !(location(turn, volume.datastore()) instanceof Datastore.Location.San)
                && DatastoreSpace.refuses(turn, volume.datastore(), 0);
    }

    /**
     * Notes the lease by which the host guards the run, and says whether the placement has one there. Never before the
     * host's word: a later generation of any lease in the placement counts as proof that the run has ended.
     */
    private static boolean guard(StepDraft turn, Mirror mirror, LeaseGeneration lease) {
        boolean known = turn.placement(mirror.vm()).generationOn(lease.datastore()) != 0;
        if (!known && lease.generation() > 0) {
            turn.guard(mirror.vm(), lease);
        }
        return known || lease.generation() > 0;
    }

    /** A failed copy stays for a person to delete: to a database from a backup, a finished move looks the same. */
    private static void end(StepDraft turn, Volume volume, Mirror mirror, String problem) {
        turn.put(
                volume.stage() == Volume.Stage.CREATING
                        ? volume.madeOf(mirror.to(Mirror.Step.FAILED, problem))
                        : volume.withoutSource());
    }
}
