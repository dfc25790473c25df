package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.Strangers;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What requests may do to shared disks, and to their members: the VMs that have one (safety argument, section 1).
 * {@link OperationTable} has the operations that a member loses.
 */
final class SharedDiskGuard {
    private SharedDiskGuard() {}

    /** Why this request must not even be tried; null: it may. */
    static @Nullable Rejected before(StepDraft turn, Request request) {

        return switch (request) {
            case Request.AddVolume add -> made(add.volume());
            case Request.ResizeVolume resize
            when shared(turn, resize.volume()) instanceof Volume volume -> fixed(volume.name());
            case Request.DeleteVolume delete
            when shared(turn, delete.volume()) instanceof Volume volume
                    && UnknownRuns.any(turn, Strangers.runs(turn).keySet()) instanceof String unknown ->
                reject(Rejected.Code.NOT_NOW, "volume", Refusal.REJECT_SHARED_UNKNOWN_RUN, volume.name(), unknown);
            default -> null;
        };
    }

    private static @Nullable Volume shared(StepDraft turn, VolumeId id) {
        return turn.volumes().get(id) instanceof Volume volume
                        && volume.format().shared()
                        && volume.stage() == Volume.Stage.READY
                ? volume
                : null;
    }

    private static @Nullable Rejected made(Volume volume) {
        Volume.Source.Copy moved = switch (volume.source()) {
            case Volume.Source.Mirror mirror -> mirror.copy();
            case Volume.Source.Replacement move -> move.copy();
            case null, default -> null;
        };
        if (moved != null && moved.format().shared()) {
            return fixed(moved.volume());
        }

        if (volume.format() == DiskFormat.SHARED_LUN) {
            return invalid(Refusal.REJECT_SHARING_LUN);
        }
        return volume.format().shared() && (volume.image() || volume.overlay() || moved != null)
                ? invalid(Refusal.REJECT_SHARING_UNFIT, volume.name())
                : null;
    }

    /** Why a disk can't have the sharing that it declares; null: it can. */
    static @Nullable Rejected declaration(StepDraft turn, Disk disk, Datastore datastore) {
        if (disk.shared() && (disk.readOnly() || disk.firmware())) {
            return invalid(Refusal.REJECT_SHARING_UNFIT, disk.volume());
        }
        if (disk.format() == DiskFormat.SHARED_LUN && !(datastore.location() instanceof Datastore.Location.Iscsi)) {
            return invalid(Refusal.REJECT_SHARING_LUN);
        }
        for (Volume volume : turn.volumes().values()) {
            if (volume.format().shared() != disk.shared() && volume.is(disk)) {
                return invalid(
                        disk.shared() ? Refusal.REJECT_SHARING_PRIVATE : Refusal.REJECT_SHARING_UNDECLARED,
                        volume.name());
            }
        }
        return null;
    }

    /** Judges the members after a request, whatever its kind, and lets the rules follow. */
    static @Nullable Rejected after(StepDraft turn, StoredState before, Request request) {
        if (before.sharing().equals(turn.stored().sharing())) {
            return null;
        }
        boolean found = request instanceof Request.AdoptRuns || request instanceof Request.ImportVm;
        for (VmId id : found
                ? Set.<VmId>of()
                : before.sharing().plusAll(turn.stored().sharing()).keySet()) {
            if (turn.vms().get(id) instanceof Vm vm
                    && unfit(turn, vm, before.vms().get(id)) instanceof Rejected unfit) {
                return unfit;
            }
        }
        return SharedDiskRules.follow(turn, before, found);
    }

    private static @Nullable Rejected unfit(StepDraft turn, Vm vm, @Nullable Vm was) {
        if (Stream.of(vm, vm.atNextStart())
                .anyMatch(each -> vm.disks().stream()
                        .anyMatch(disk -> disk.format() == DiskFormat.SHARED_LUN
                                && each.hardware().devices().busOf(disk.id()) == GuestDevices.DiskBus.VIRTIO_BLK))) {
            return invalid(Refusal.REJECT_SHARING_BUS, vm.name());
        }
        if (was == null || was.sharesDisks() == vm.sharesDisks()) {
            return null;
        }
        if (was.sharesDisks()) {
            // Whether a run may be parked or paused is settled at its start, so its last shared disk stays.
            return turn.live(vm.id()) == null
                    ? null
                    : reject(Rejected.Code.NOT_NOW, "disks", Refusal.REJECT_SHARING_RUNS, vm.name());
        }
        if (turn.stored().snapshotPlans().containsKey(vm.id())) {
            return reject(Rejected.Code.CONFLICT, "disks", Refusal.REJECT_SHARING_COPIES, vm.name());
        }
        return OperationTable.refusalBy(
                turn,
                VmOperation.ADD_SHARED_DISK,
                was,
                VmCondition.REPLICATED,
                VmCondition.HAS_SNAPSHOTS,
                VmCondition.RUNNING);
    }

    private static Rejected fixed(String volume) {
        return reject(Rejected.Code.CONFLICT, "volume", Refusal.REJECT_SHARED_FIXED, volume);
    }

    private static Rejected invalid(Refusal why, String... arguments) {
        return reject(Rejected.Code.INVALID, "sharing", why, arguments);
    }
}
