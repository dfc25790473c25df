package io.holdfast.manager.compute.vms;

import io.holdfast.core.State;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.MachineVersions;
import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Tuning;
import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.view.DeviceView;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.GuestDeviceFields;
import io.holdfast.manager.frame.view.TuningFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What kind of computer a VM is, as fields of a body. */
final class HardwareFields {
    private static final int MAX_SLOT = 255;
    private static final int MAX_BRIDGED_SLOT = 31;

    private HardwareFields() {}

    /**
     * Of a new VM. One that boots a kernel of its own needs nothing more than a PC of old, which starts faster. Only
     * that has IDE.
     *
     * @param ownKernel it boots a kernel of its own
     */
    static Hardware of(Fields body, State state, boolean ownKernel) {
        Fields fields = Objects.requireNonNullElse(body.object("hardware"), Fields.of("{}"));
        boolean ide = fields.has("diskBus")
                && fields.constant("diskBus", GuestDevices.DiskBus.values()) == GuestDevices.DiskBus.IDE;
        Hardware.Machine usual = switch (state.cluster().architecture()) {
            case X86_64 -> ownKernel || ide ? Hardware.Machine.PC : Hardware.Machine.Q35;
            case AARCH64 -> Hardware.Machine.VIRT;
        };
        Hardware.Machine machine =
                fields.has("machine") ? fields.constant("machine", Hardware.Machine.values()) : usual;
        Hardware.Firmware firmware = fields.has("firmware")
                ? fields.constant("firmware", Hardware.Firmware.values())
                : machine == Hardware.Machine.VIRT && !ownKernel ? Hardware.Firmware.UEFI : Hardware.Firmware.BIOS;
        @Nullable Fields disc = fields.object("disc");
        Hardware result = new Hardware(
                machine,
                firmware,
                fields.flag("drive", !ownKernel),
                disc == null ? null : disc(disc, state),
                fields.flag("discFirst", false));
        @Nullable Fields second = fields.object("drivers");
        Hardware.Disc drivers = second == null ? null : disc(second, state);
        boolean windows = fields.flag("windows", drivers != null);
        // A kernel's command line, or the system on an adopted volume, may name its root disk as /dev/vda.
        boolean adopted = disc == null
                && !windows
                && body.objects("disks").stream().limit(1).anyMatch(first -> first.has("volume"));
        GuestDevices devices =
                ownKernel || adopted ? GuestDevices.CLASSIC.with(drivers) : GuestDevices.suiting(windows, drivers);
        return changed(fields, result.withDevices(devices).withTuning(Tuning.FAST), CpuBaseline.AUTO, state);
    }

    /** Of a new VM that begins with a template: what the fields do not name is as there. */
    static Hardware of(Fields body, State state, Hardware template) {
        Fields fields = Objects.requireNonNullElse(body.object("hardware"), Fields.of("{}"));
        Hardware.Machine machine =
                fields.has("machine") ? fields.constant("machine", Hardware.Machine.values()) : template.machine();
        if (machine.architecture() != template.machine().architecture()) {
            String field = fields.path("machine");
            throw ProblemException.about(
                    field, ProblemText.FIELD_VALUE, field, Texts.code(machine), Texts.code(template.machine()));
        }
        Hardware.Firmware firmware =
                fields.has("firmware") ? fields.constant("firmware", Hardware.Firmware.values()) : template.firmware();
        Fields disc = fields.object("disc");
        Fields drivers = fields.object("drivers");
        Hardware result = new Hardware(
                machine,
                firmware,
                fields.flag("drive", template.drive()),
                disc == null ? null : disc(disc, state),
                fields.flag("discFirst", false)
                        ? List.of(Hardware.BootDevice.CDROM, Hardware.BootDevice.DISK)
                        : template.bootOrder(),
                template.tpm() && firmware.uefi() && machine != Hardware.Machine.PC,
                template.cpuModel(),
                template.devices().with(drivers == null ? null : disc(drivers, state)),
                template.machineVersion(),
                List.of(),
                template.tuning());
        return changed(fields, result, state);
    }

    /**
     * This computer with the boot order, the TPM, the CPU model, the version, the devices and the tuning that the
     * fields name.
     */
    static Hardware changed(Fields fields, Hardware present, State state) {
        return changed(fields, present, present.cpuModel(), state);
    }

    private static Hardware changed(Fields fields, Hardware present, String usualModel, State state) {
        Hardware result = new Hardware(
                present.machine(),
                present.firmware(),
                present.drive(),
                present.disc(),
                fields.has("bootOrder")
                        ? fields.constants("bootOrder", Hardware.BootDevice.values())
                        : present.bootOrder(),
                fields.flag("tpm", present.tpm()),
                cpuModel(fields, usualModel, state),
                GuestDeviceFields.apply(fields, present.devices()),
                machineVersion(fields, present, state),
                fields.has("bootDisks") ? fields.texts("bootDisks") : present.bootDisks(),
                TuningFields.OF_REQUEST.tuning(fields, present.tuning()));
        fields.end();
        result.devices().passthrough().stream()
                .filter(label -> !present.devices().passthrough().contains(label))
                .forEach(label -> DeviceView.label(state, fields.path("passthrough"), label));
        return result;
    }

    /** The places that the body names for devices. That of a card which the VM lacks is left out. */
    static List<Slot> slots(Fields body, List<Nic> nics, Hardware.Machine machine) {
        List<Slot> slots = new ArrayList<>();
        for (Fields fields : body.objects("slots")) {
            String device = fields.text("device");
            if (!device.matches(
                    "(nic|disk|sata|bridge)\\d{1,3}|scsi|lsi|megasas|pvscsi|mptsas|usb|serial|balloon|dmi")) {
                String field = fields.path("device");
                throw ProblemException.about(field, ProblemText.FIELD_VALUE, field, device, "nic0, disk0, scsi, …");
            }
            boolean bridged = fields.flag("bridged", false);
            if ((bridged && !device.startsWith("nic"))
                    || ((bridged || device.equals(Slot.DMI_BRIDGE)) && machine != Hardware.Machine.Q35)) {
                String field = fields.path("device");
                throw ProblemException.about(field, ProblemText.FIELD_VALUE, field, device, "nic0, nic1, … (q35)");
            }
            Slot slot = new Slot(
                    device,
                    bridged
                            ? Slot.BRIDGED + fields.within("pci", 1, MAX_BRIDGED_SLOT)
                            : fields.has("pci") ? fields.within("pci", 0, MAX_SLOT) : 0,
                    fields.has("unit") ? fields.within("unit", 0, MAX_SLOT) : Slot.NO_UNIT,
                    fields.flag("scsi", false));
            fields.end();
            if (!device.startsWith("nic")) {
                slots.add(slot);
            } else if (Integer.parseInt(device.substring(3)) < nics.size()) {
                slots.add(slot.withDevice(
                        nics.get(Integer.parseInt(device.substring(3))).mac()));
            }
        }
        return slots;
    }

    /** A version that no host has would keep the VM down. */
    private static String machineVersion(Fields fields, Hardware present, State state) {
        String asked = fields.text("machineVersion", "");
        if (asked.isEmpty() || asked.equals(present.machineVersion())) {
            return present.machineVersion();
        }
        if (asked.equals("auto")) {
            return MachineVersions.common(state.health().values(), present.machine());
        }
        List<String> offered = MachineVersions.offered(state.health().values(), present.machine());
        if (offered.contains(asked)) {
            return asked;
        }
        String field = fields.path("machineVersion");
        String known =
                Stream.concat(Stream.of("auto"), offered.reversed().stream()).collect(Collectors.joining(", "));
        throw ProblemException.about(field, ProblemText.FIELD_VALUE, field, asked, known);
    }

    /**
     * This VM, unless its hardware names a disk that it lacks.
     *
     * @param former hardware; the disks that it names may have gone, and may be replaced
     */
    static Vm withKnownDisks(Vm vm, Hardware former) {
        requireDisks(vm, "hardware.bootDisks", vm.hardware().bootDisks(), former.bootDisks());
        requireDisks(
                vm,
                "hardware.diskBuses",
                vm.hardware().devices().diskBuses().keySet(),
                former.devices().diskBuses().keySet());
        return vm;
    }

    private static void requireDisks(Vm vm, String field, Collection<String> named, Collection<String> former) {
        List<String> disks = Slots.disks(vm).stream().map(Disk::id).toList();
        for (String disk : named) {
            if (!disks.contains(disk) && !former.contains(disk)) {
                throw ProblemException.about(field, ProblemText.FIELD_VALUE, field, disk, String.join(", ", disks));
            }
        }
    }

    /** A model that no host has was mistyped. */
    private static String cpuModel(Fields fields, String usual, State state) {
        String asked = fields.text("cpuModel", usual);
        List<HostCpu> cpus = state.facts().values().stream()
                .map(HostFacts::cpu)
                .filter(Objects::nonNull)
                .toList();
        if (asked.equals(usual)
                || !CpuBaseline.named(asked)
                || cpus.stream().allMatch(cpu -> cpu.models().isEmpty())
                || cpus.stream().anyMatch(cpu -> cpu.has(asked))) {
            return asked;
        }
        String known = cpus.stream()
                .flatMap(cpu -> cpu.models().stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        String field = fields.path("cpuModel");
        throw ProblemException.about(field, ProblemText.FIELD_VALUE, field, asked, "auto, host-model, " + known);
    }

    /** A disc by the name of its volume, or of a file. */
    static Hardware.Disc disc(Fields fields, State state) {
        DatastoreId datastore = Directory.datastoreIn(state, fields.path("datastore"), fields.text("datastore"))
                .id();
        Hardware.Disc disc = new Hardware.Disc(datastore, Directory.fileOf(state, datastore, fields.text("volume")));
        Rights.present().requireImage(state, fields.path("volume"), datastore, disc.volume());
        fields.end();
        return disc;
    }
}
