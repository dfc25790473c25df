package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.GuestLayout;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import java.util.ArrayList;
import java.util.List;

/**
 * The next run of a VM gets what its guest has now. So the record follows the guest where they differ: an older agent
 * has started the guest, or has given it a device, and has left the choice to libvirt.
 */
final class GuestLayouts {
    private GuestLayouts() {}

    /** A report names the live run of this VM. */
    static void reported(StepDraft turn, VmStatus status) {
        GuestLayout layout = status.layout();
        Vm vm = layout == null ? null : turn.findVm(status.vm());
        // The record of an old database may describe other disks.
        if (layout == null || vm == null || turn.haFrozen()) {
            return;
        }
        if (!layout.timeZone().isEmpty()) {
            vm = keepTimeZone(turn, vm, layout.timeZone());
        }
        List<Slot> seen = seen(vm, layout);
        if (!vm.slots().containsAll(seen) || !vm.hardware().machineVersion().equals(layout.machineVersion())) {
            Vm following = Slots.fixed(vm.withSlots(merged(vm.slots(), seen))).runningOn(layout.machineVersion());
            if (!following.equals(vm)) {
                turn.put(following);
            }
        }
    }

    /** The next host may be in another zone, and the guest's clock would jump there. */
    private static Vm keepTimeZone(StepDraft turn, Vm vm, String zone) {
        Vm later = vm.atNextStart();
        if (!vm.hardware().devices().windows()
                || !vm.hardware().devices().timeZone().isEmpty()) {
            return vm;
        }
        Vm kept = later.withHardware(later.hardware().orTimeZone(zone))
                .waitingFor(vm.withHardware(vm.hardware().orTimeZone(zone)));
        turn.put(kept);
        return kept;
    }

    /** The guest's slots, without those of devices that the record does not have. */
    private static List<Slot> seen(Vm vm, GuestLayout layout) {
        List<Slot> result = new ArrayList<>();
        for (Slot slot : layout.slots()) {
            boolean controller = slot.unit() == Slot.NO_UNIT && !slot.device().contains(":");
            if (controller || vm.nics().stream().anyMatch(nic -> nic.mac().equals(slot.device()))) {
                result.add(slot);
            }
            for (Disk disk : vm.disks()) {
                if (disk.id().equals(slot.device())) {
                    boolean emulated = vm.hardware().devices().busOf(disk.id()).isEmulated();
                    result.add(slot.withScsi(emulated && slot.scsi() && !disk.readOnly()));
                }
            }
        }
        return result;
    }

    /** A device that the guest does not have gives way to one that it has. */
    private static List<Slot> merged(List<Slot> stored, List<Slot> seen) {
        List<Slot> result = new ArrayList<>(seen);
        for (Slot slot : stored) {
            if (seen.stream().noneMatch(other -> other.device().equals(slot.device()))) {
                boolean pciTaken = seen.stream().anyMatch(other -> other.pci() == slot.pci());
                boolean unitTaken = seen.stream().anyMatch(other -> other.unit() == slot.unit());
                result.add(slot.withPci(pciTaken ? 0 : slot.pci()).withUnit(unitTaken ? Slot.NO_UNIT : slot.unit()));
            }
        }
        return result;
    }
}
