package io.holdfast.core.volumes;

import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an image keeps of the VM whose first disk it was made of. A new VM that begins with the image gets the same.
 *
 * @param nics tell which of the slots held cards
 * @param firmware the volume with the VM's UEFI variables and TPM state; null: it had a BIOS
 * @param whole null: only the first disk was copied
 * @param cloudInit as {@link Vm#usesCloudInit}
 */
public record Template(
        int cpuCores,
        long memoryBytes,
        Hardware hardware,
        List<Nic> nics,
        List<Slot> slots,
        @Nullable VolumeId firmware,
        @Nullable Whole whole,
        Description description,
        boolean cloudInit) {
    /**
     * The rest of a template that has all disks of its VM.
     *
     * @param vm as it was, with the disks that were copied
     * @param otherDisks the copies of its second and later disks, in their order
     */
    public record Whole(Vm vm, List<VolumeId> otherDisks) {
        public Whole {
            otherDisks = List.copyOf(otherDisks);
        }
    }

    /**
     * What people say about a template.
     *
     * @param tags every VM that is deployed gets them
     * @param deprecated a deployment gets a warning
     */
    public record Description(String version, String notes, List<String> tags, boolean deprecated) {
        public static final Description NONE = new Description("", "", List.of(), false);
        public static final int MAX_VERSION_LENGTH = 64;
        public static final int MAX_NOTES_LENGTH = 4000;

        public Description {
            tags = tags.stream().distinct().sorted().toList();
        }
    }

    public Template {
        nics = List.copyOf(nics);
        slots = List.copyOf(slots);
    }

    /** Of this VM. Its discs stay behind. */
    public static Template of(Vm vm, @Nullable VolumeId firmware) {
        return new Template(
                vm.cpuCores(),
                vm.memoryBytes(),
                vm.hardware().with(null).withDrivers(null),
                vm.nics(),
                Slots.of(vm).all(),
                firmware,
                null,
                Description.NONE,
                vm.usesCloudInit());
    }

    public Template with(@Nullable Whole rest) {
        return new Template(cpuCores, memoryBytes, hardware, nics, slots, firmware, rest, description, cloudInit);
    }

    public Template withDescription(Description other) {
        return new Template(cpuCores, memoryBytes, hardware, nics, slots, firmware, whole, other, cloudInit);
    }

    /** Returns this template with other volumes as its parts. */
    public Template withParts(UnaryOperator<VolumeId> copyOf) {
        return new Template(
                cpuCores,
                memoryBytes,
                hardware,
                nics,
                slots,
                firmware == null ? null : copyOf.apply(firmware),
                whole == null
                        ? null
                        : new Whole(
                                whole.vm(), otherDisks().stream().map(copyOf).toList()),
                description,
                cloudInit);
    }

    /** Returns this template with its adapters in other networks. */
    public Template withNics(UnaryOperator<List<Nic>> connect) {
        Whole rest = whole == null
                ? null
                : new Whole(whole.vm().withNics(connect.apply(whole.vm().nics())), whole.otherDisks());
        return new Template(
                cpuCores, memoryBytes, hardware, connect.apply(nics), slots, firmware, rest, description, cloudInit);
    }

    public List<VolumeId> otherDisks() {
        return whole == null ? List.of() : whole.otherDisks();
    }

    /** The volumes that come and go with its image. */
    public List<VolumeId> parts() {
        return Stream.concat(otherDisks().stream(), Stream.ofNullable(firmware)).toList();
    }

    /** A new VM with its devices where the template's were, since boot entries and a guest's settings name places. */
    public Vm placed(Vm vm) {
        return vm.hardware().machine() == hardware.machine()
                ? vm.withNics(nics).withSlots(slots).withNics(vm.nics())
                : vm;
    }
}
