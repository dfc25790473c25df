package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import org.jspecify.annotations.Nullable;

/**
 * Firmware volumes. One is a disk of its VM, so leases, proofs, snapshots and moves need no rule of their own for it.
 * But it comes and goes with its VM or its template.
 */
final class FirmwareRules {
    private FirmwareRules() {}

    /** Why a VM has no place for its UEFI variables; null: it has one, or needs none. */
    static @Nullable Rejected place(StepDraft turn, Vm vm) {
        Disk volume = vm.firmwareDisk();
        Disk disk = volume != null || vm.disks().isEmpty() ? volume : vm.disks().getFirst();
        Datastore datastore =
                disk == null || disk.readOnly() ? null : turn.datastores().get(disk.datastore());
        boolean fits = datastore != null
                && (volume == null
                        ? datastore.location() instanceof Datastore.Location.SharedPath
                        : !(datastore.location() instanceof Datastore.Location.Iscsi));
        return fits || !vm.hardware().firmware().uefi()
                ? null
                : reject(Rejected.Code.INVALID, "hardware.firmware", Refusal.REJECT_UEFI_STORE);
    }

    /** The VM has no firmware volume, and keeps its state beside this disk. */
    static boolean liesBeside(Vm vm, Disk disk) {
        boolean uefi = vm.hardware().firmware().uefi()
                || vm.atNextStart().hardware().firmware().uefi();
        return uefi && vm.firmwareDisk() == null && disk.equals(vm.disks().getFirst());
    }

    /** Why this volume can't be deleted or written: it is a part of a template. Null: it is not. */
    static @Nullable Rejected ofTemplate(StepDraft turn, Volume volume) {
        for (Volume image : turn.volumes().values()) {
            if (image.template() instanceof Template template
                    && template.parts().contains(volume.id())
                    && image.stage() != Volume.Stage.DELETING) {
                return reject(
                        Rejected.Code.CONFLICT,
                        "volume",
                        volume.id().equals(template.firmware())
                                ? Refusal.REJECT_TEMPLATE_FIRMWARE
                                : Refusal.REJECT_TEMPLATE_DISK,
                        volume.name(),
                        image.name());
            }
        }
        return null;
    }

    /** Why this volume can't grow: it is the firmware volume of a VM. Null: it is not. */
    static @Nullable Rejected ofVm(StepDraft turn, Volume volume) {
        for (Vm vm : turn.vms().values()) {
            if (vm.firmwareDisk() instanceof Disk disk && volume.is(disk)) {
                return reject(Rejected.Code.INVALID, "volume", Refusal.REJECT_VM_FIRMWARE, volume.name(), vm.name());
            }
        }
        return null;
    }

    /** A VM's keys go with it, unless they are to be kept. The file stays as long as a copy is being made of it. */
    static void removed(StepDraft turn, Vm vm, boolean kept) {
        if (!kept && vm.firmwareDisk() instanceof Disk disk) {
            turn.volumes().values().stream()
                    .filter(volume -> volume.is(disk))
                    .findFirst()
                    .ifPresent(volume -> turn.change(new Change.PutVolume(volume.deleting())));
        }
    }

    /** The same for a template. */
    static void removed(StepDraft turn, Volume image) {
        image.parts(turn.volumes()).forEach(part -> turn.change(new Change.PutVolume(part.deleting())));
    }
}
