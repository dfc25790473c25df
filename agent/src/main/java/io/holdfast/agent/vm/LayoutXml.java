package io.holdfast.agent.vm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.passthrough.GivenDevice;
import io.holdfast.agent.storage.DiskBuses;
import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.agent.vm.tuning.IoXml;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.Slot;
import io.holdfast.protocol.agent.StartVm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What stays the same from one run to the next: the machine's version, the controllers, and the address and boot
 * position of each device. What a start leaves open, as an older manager does, is libvirt's choice.
 */
public final class LayoutXml {
    /** For devices that a Q35 gets while it runs. */
    private static final int FEWEST_PORTS = 8;

    private static final int FIRST_PC_SLOT = 3;
    private static final int LAST_PC_SLOT = 31;
    /** With QEMU's four, libvirt would put further devices behind a slow hub. */
    private static final int USB_PORTS = 15;

    private static final String DRIVE = "drive/";

    private final StartVm start;
    private final List<GivenDevice> given;
    private final GuestDevices devices;
    private final PciBus pci;
    private final Map<String, Slot> slots;
    private final List<String> bootOrder = new ArrayList<>();

    LayoutXml(StartVm start, List<GivenDevice> given) {
        this.given = given;
        this.start = start;
        devices = start.getHardware().getDevices();
        pci = switch (start.getHardware().getMachine()) {
            case PC -> PciBus.PC;
            case Q35, Q35_SECURE_BOOT, Q35_TPM, Q35_SECURE_BOOT_TPM, VIRT, VIRT_TPM -> PciBus.Q35;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException("the VM is a machine that this agent doesn't know; upgrade it");
        };
        slots = start.getLayout().getSlotsList().stream()
                .collect(Collectors.toMap(Slot::getDevice, slot -> slot, (first, _) -> first));
        if (ordersDevices(start)) {
            orderDevices(start.getHardware());
        }
    }

    /** Each device bears its boot position. Libvirt then forbids an order by kinds, which knows only a first disk. */
    static boolean ordersDevices(StartVm start) {
        return start.getLayout().getBootDisksCount() > 0
                && start.getBoot().getKernel().isEmpty();
    }

    private void orderDevices(Hardware hardware) {
        List<String> usual = hardware.getDiscFirst() ? List.of("cdrom", "hd") : List.of("hd", "cdrom");
        for (String kind : hardware.getBootOrderCount() > 0 ? hardware.getBootOrderList() : usual) {
            switch (kind) {
                case "hd" -> bootOrder.addAll(start.getLayout().getBootDisksList());
                case "cdrom" -> bootOrder.add(DRIVE + (hardware.getDrive() ? 0 : 1));
                case "network" -> start.getNicsList().stream().limit(1).forEach(nic -> bootOrder.add(nic.getMac()));
                default -> throw new IllegalArgumentException("this agent can't boot from " + kind + "; upgrade it");
            }
        }
    }

    /** QEMU's name of the machine. */
    String machine() {
        String version = start.getLayout().getMachineVersion();
        if (Virt.is(start.getHardware())) {
            return version.isEmpty() ? "virt" : "virt-" + version;
        }
        if (version.isEmpty()) {
            return pci == PciBus.PC ? "pc" : "q35";
        }
        return (pci == PciBus.PC ? "pc-i440fx-" : "pc-q35-") + version;
    }

    /** A VM on SATA has the SCSI controller too: Windows boots only from a controller that it has seen before. */
    Xml controllers(IoXml io) {
        Xml scsi = controller("scsi", 0).with("model", "virtio-scsi");
        boolean scsiDrive = Virt.is(start.getHardware()) && start.getHardware().getDrive();
        return Xml.all(
                DiskBuses.all(devices).equals(List.of(DiskBus.VIRTIO_BLK))
                        ? scsi.add(Virt.driveControllerAddress()).onlyIf(scsiDrive)
                        : placed("scsi", scsi.add(io.scsiDriver())),
                Xml.each(DiskBuses.emulatedScsi(devices), this::emulatedScsi),
                pci == PciBus.PC ? ofPc() : ofQ35(),
                // Libvirt adds it by itself, after all other controllers.
                placed("serial", controller("virtio-serial", 0)).onlyIf(slots.containsKey("serial")));
    }

    private Xml emulatedScsi(DiskBus bus) {
        String model = DiskBuses.model(bus);
        int index = DiskBuses.emulatedScsi(devices).indexOf(bus) + 1;
        return placed(DiskBuses.slotName(model), controller("scsi", index).with("model", model));
    }

    private Xml ofPc() {
        Xml xml = Xml.all(hasUsbDevice() ? xhci().add(spare(pciDevices().size(), 0)) : usb("none"));
        int bridges = slots.values().stream()
                .filter(slot -> !slot.getDevice().startsWith("bridge"))
                .mapToInt(slot -> pci.bus(slot.getPci()))
                .max()
                .orElse(0);
        for (int index = 1; index <= bridges; index++) {
            xml = xml.add(placed("bridge" + index, controller("pci", index).with("model", "pci-bridge")));
        }
        boolean emulated = DiskBuses.all(devices).stream().anyMatch(DiskBuses::isEmulated);
        for (int index = 0; emulated && slots.containsKey("sata" + index); index++) {
            xml = xml.add(placed("sata" + index, controller("sata", index)));
        }
        return xml;
    }

    /** Root ports stay when they are empty, since the guest counts its buses by them. */
    private Xml ofQ35() {
        Xml xml = Xml.all(placed("usb", xhci()), controller("pci", 0).with("model", "pcie-root"));
        int ports = ports();
        int dmi =
                slots.getOrDefault(PciBus.DMI_BRIDGE, Slot.getDefaultInstance()).getPci();
        for (int index = 1; index <= ports; index++) {
            // Libvirt would put no port beside that bridge, and the guest would count its buses otherwise.
            xml = xml.add(controller("pci", index)
                    .with("model", index == dmi ? "dmi-to-pci-bridge" : "pcie-root-port")
                    .add(PciBus.addressOfPort(index).onlyIf(dmi > 0)));
        }
        Xml bridge = controller("pci", ports + 1);
        return xml.add(
                dmi > 0
                        ? bridge.with("model", "pci-bridge").add(PciBus.addressOf(dmi, 1, 0))
                        : placed("bridge1", bridge.with("model", "pcie-to-pci-bridge"))
                                .onlyIf(hasBridge()));
    }

    private boolean hasBridge() {
        return slots.containsKey("bridge1") || slots.containsKey(PciBus.DMI_BRIDGE);
    }

    private int ports() {
        return slots.values().stream()
                .mapToInt(Slot::getPci)
                .filter(slot -> !pci.isBridged(slot))
                .reduce(FEWEST_PORTS, Math::max);
    }

    /** The host's devices. Their places in the guest depend on their order, and not on what the host has chosen. */
    Xml passedThrough() {
        Xml xml = Xml.NOTHING;
        for (GivenDevice device : given) {
            int number = pciDevices().indexOf(device);
            if (number >= 0 && pci == PciBus.Q35) {
                xml = xml.add(controller("pci", sparePort(number))
                        .with("model", "pcie-root-port")
                        .add(element("target").with("hotplug", "off")));
            }
            xml = xml.add(device.xml(function -> spare(number, function)));
        }
        return xml;
    }

    /** An address that no stored slot has: on a further root port, or from the end of a PC's first bus. */
    private Xml spare(int number, int function) {
        if (pci == PciBus.Q35) {
            return pci.address(sparePort(number), 0, function);
        }
        int slot = IntStream.iterate(LAST_PC_SLOT, each -> each >= FIRST_PC_SLOT, each -> each - 1)
                .filter(each -> slots.values().stream().noneMatch(stored -> stored.getPci() == each))
                .skip(number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the VM has no PCI slot left for a device of its host; make it a q35 machine"));
        return pci.address(0, slot, function);
    }

    private int sparePort(int number) {
        return ports() + (hasBridge() ? 2 : 1) + number;
    }

    private List<GivenDevice> pciDevices() {
        return given.stream().filter(each -> !each.device().usb()).toList();
    }

    private boolean hasUsbDevice() {
        return pciDevices().size() < given.size();
    }

    private Xml xhci() {
        return usb("qemu-xhci").withIf(hasUsbDevice(), "ports", USB_PORTS);
    }

    private static Xml controller(String type, int index) {
        return element("controller").with("type", type).with("index", index);
    }

    private static Xml usb(String model) {
        return element("controller").with("type", "usb").with("model", model);
    }

    /** The XML of a controller or the balloon with its place. */
    Xml placed(String device, Xml controller) {
        return controller.add(address(device));
    }

    /** @param position in the list of the VM's disks */
    DiskSlot diskSlot(Disk disk, int position) {
        Slot slot = slots.get(disk.getDiskId());
        if (slot == null) {
            return DiskSlot.atStart(devices, disk, position);
        }
        return slot.getScsi()
                ? DiskSlot.plugged(devices, disk, slot.getUnit())
                : DiskSlot.atStart(devices, disk, slot.getUnit());
    }

    /** The XML of a disk with its place. */
    Xml placed(Disk disk, Xml xml) {
        return xml.add(
                boot(disk.getDiskId()),
                address(disk.getDiskId()).onlyIf(DiskBuses.of(devices, disk) == DiskBus.VIRTIO_BLK));
    }

    /** The XML of a card with its place. */
    Xml placed(Nic nic, Xml xml) {
        return xml.add(boot(nic.getMac()), address(nic.getMac()));
    }

    /** The XML of a CD-ROM drive with its boot position. */
    Xml placedDrive(int index, Xml xml) {
        return xml.add(boot(DRIVE + index));
    }

    private Xml boot(String device) {
        return element("boot").with("order", bootOrder.indexOf(device) + 1).onlyIf(bootOrder.contains(device));
    }

    private Xml address(String device) {
        int slot = slots.getOrDefault(device, Slot.getDefaultInstance()).getPci();
        return slot == 0 ? Xml.NOTHING : pci.address(pci.isBridged(slot) ? ports() + 1 : pci.bus(slot), slot);
    }
}
