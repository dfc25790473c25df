package io.holdfast.agent.vm;

import io.holdfast.agent.passthrough.GivenDevice;
import io.holdfast.agent.storage.DiskBuses;
import io.holdfast.agent.storage.SharedDiskXml;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Layout;
import io.holdfast.protocol.agent.Slot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** The machine version and the slots of a guest that runs, read from libvirt's definition of it. */
public final class LiveLayout {
    private static final String DMI_MODEL = "dmi-to-pci-bridge";

    private final Element domain;
    private final String machine;
    private final PciBus pci;
    /** By the index of each root port or bridge, its number. */
    private final Map<Integer, Integer> buses = new HashMap<>();

    /** The index of the bridge of a Q35 that has slots for cards; -1: it has none. */
    private int bridge = -1;

    public LiveLayout(Document live) {
        domain = live.getDocumentElement();
        machine = attribute(domain, "type", "machine");
        pci = machine.contains("q35") || machine.startsWith("virt") ? PciBus.Q35 : PciBus.PC;
        for (Element controller : Dom.elements(domain, "controller")) {
            int index = Integer.parseInt(controller.getAttribute("index"));
            if (attribute(controller, "target", "hotplug").equals("off")) {
                continue; // The port of a device of the host.
            }
            if (controller.getAttribute("model").equals("pcie-root-port")) {
                buses.put(index, port(controller));
            } else if (pci == PciBus.Q35 && controller.getAttribute("model").matches("(pcie-to-)?pci-bridge")) {
                bridge = index;
            } else if (controller.getAttribute("model").matches("pci-root|pci-bridge")) {
                buses.put(index, index);
            }
        }
    }

    /** @param datastores of this host */
    Layout read(Collection<Datastore> datastores) {
        Layout.Builder result =
                Layout.newBuilder().setMachineVersion(machine.replaceFirst("^(pc-q35|pc-i440fx|virt)-", ""));
        if (attribute(domain, "clock", "offset").equals("localtime")) {
            result.setTimeZone(hostTimeZone());
        }
        for (Element card : Dom.elements(domain, "interface")) {
            if (!GivenDevice.is(card)) {
                result.addSlots(slot(attribute(card, "mac", "address"), card));
            }
        }
        for (Element controller : Dom.elements(domain, "controller")) {
            if (!name(controller).isEmpty() && number(controller) > 0) {
                result.addSlots(slot(name(controller), controller));
            }
        }
        for (Element balloon : Dom.elements(domain, "memballoon")) {
            if (number(balloon) > 0) {
                result.addSlots(slot("balloon", balloon));
            }
        }
        for (Element disk : Dom.elements(domain, "disk")) {
            if (disk.getAttribute("device").matches("disk|lun")) {
                names(disk, datastores)
                        .forEach(name -> result.addSlots(slot(name, disk)
                                .setUnit(DiskSlot.indexOf(attribute(disk, "target", "dev")))
                                .setScsi(attribute(disk, "target", "bus").equals("scsi")
                                        && guestAddress(disk, "controller").equals("0"))));
            }
        }
        return result.build();
    }

    /**
     * The XML of this slot's address. Empty where libvirt has to choose: the slot is taken, or its port is missing.
     *
     * @throws IllegalArgumentException it lies behind a bridge that the guest does not have, or all ports are taken
     */
    public Xml freeAddress(int slot) {
        List<Integer> taken = List.of("interface", "controller", "disk", "memballoon", "hostdev").stream()
                .flatMap(kind -> Dom.elements(domain, kind).stream())
                .map(this::number)
                .toList();
        if (slot == 0 || taken.contains(slot)) {
            return Xml.NOTHING;
        }
        if (pci.isBridged(slot) && bridge >= 0) {
            return pci.address(bridge, slot);
        }
        for (Map.Entry<Integer, Integer> bus : buses.entrySet()) {
            if (bus.getValue() == pci.bus(slot)) {
                return pci.address(bus.getKey(), slot);
            }
        }
        if (pci == PciBus.PC || buses.values().stream().allMatch(bus -> bus == 0 || taken.contains(bus))) {
            throw new IllegalArgumentException("the running VM has no free slot; stop it, and plug the device in then");
        }
        return Xml.NOTHING;
    }

    /** QEMU has read this file at its start. Java's own zone is that of the agent's start, and may be older. */
    private static String hostTimeZone() {
        try {
            String name = Path.of("/etc/localtime").toRealPath().toString().replaceFirst(".*/zoneinfo/(posix/)?", "");
            return ZoneId.of(name).getId();
        } catch (IOException | DateTimeException noLink) {
            return ZoneId.systemDefault().getId();
        }
    }

    private Slot.Builder slot(String name, Element device) {
        return Slot.newBuilder().setDevice(name).setPci(number(device)).setUnit(-1);
    }

    /** 0: it is no PCI device, or is built in. */
    private int number(Element device) {
        if (!guestAddress(device, "type").equals("pci")) {
            return 0;
        }
        if (device.getAttribute("model").equals(DMI_MODEL)) {
            return port(device);
        }
        int bus = address(device, "bus");
        if (bus == bridge && device.getTagName().equals("interface")) {
            return PciBus.BRIDGED + address(device, "slot");
        }
        return pci == PciBus.PC ? PciBus.ofPc(bus, address(device, "slot")) : buses.getOrDefault(bus, 0);
    }

    private static int port(Element controller) {
        return PciBus.ofPort(address(controller, "slot"), address(controller, "function"));
    }

    private String name(Element controller) {
        String index = controller.getAttribute("index");
        return switch (controller.getAttribute("type")) {
            case "scsi" -> DiskBuses.slotName(controller.getAttribute("model"));
            case "usb" -> pci == PciBus.Q35 ? "usb" : "";
            case "virtio-serial" -> "serial";
            case "sata" -> "sata" + index;
            default ->
                switch (controller.getAttribute("model")) {
                    case "pci-bridge" -> "bridge" + index;
                    case "pcie-to-pci-bridge" -> "bridge1";
                    case DMI_MODEL -> PciBus.DMI_BRIDGE;
                    default -> "";
                };
        };
    }

    /**
     * A shared disk, or one on virtio-blk, does not have its id as its serial number, so its volume names it. On a SAN
     * only its digest is known.
     */
    private static List<String> names(Element disk, Collection<Datastore> datastores) {
        List<Element> serial = Dom.elements(disk, "serial");
        if (!serial.isEmpty() && !SharedDiskXml.marked(disk)) {
            return List.of(serial.getFirst().getTextContent());
        }
        Element source = Dom.elements(disk, "source").getFirst();
        String path = source.getAttribute(OpenDisks.key(source));
        String volume = path.substring(path.lastIndexOf('/') + 1);
        List<String> result = new ArrayList<>();
        for (Datastore datastore : datastores) {
            StorageDriver driver = Drivers.of(datastore);
            if (path.equals(driver.sourceFolder() + "/" + volume)) {
                result.add(datastore.getDatastoreId() + "/" + driver.digest(volume));
            }
        }
        return result;
    }

    private static int address(Element device, String part) {
        return Integer.decode(guestAddress(device, part));
    }

    /** A device of the host has another address in its source. */
    private static String guestAddress(Element device, String part) {
        return Dom.elements(device, "address").stream()
                .filter(address -> address.getParentNode().isSameNode(device))
                .map(address -> address.getAttribute(part))
                .findFirst()
                .orElse("");
    }

    private static String attribute(Element parent, String child, String name) {
        List<Element> found = Dom.elements(parent, child);
        return found.isEmpty() ? "" : found.getFirst().getAttribute(name);
    }
}
