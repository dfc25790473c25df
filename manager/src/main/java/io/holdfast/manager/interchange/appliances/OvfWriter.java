package io.holdfast.manager.interchange.appliances;

import static io.holdfast.manager.frame.xml.Element.text;

import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.frame.xml.Element;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Describes a VM as an OVF (DMTF DSP0243). Other platforms find the devices for which a guest needs no extra driver,
 * and Holdfast finds the real ones in its own section.
 */
final class OvfWriter {
    private static final String OVF = "http://schemas.dmtf.org/ovf/envelope/1";
    private static final String CIM = "http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/";
    private static final String STREAM_OPTIMIZED =
            "http://www.vmware.com/interfaces/specifications/vmdk.html#streamOptimized";
    private static final int DISKS_PER_CONTROLLER = 30;

    private final Vm vm;
    private final Element files = Element.of("References");
    private final Element described = section("DiskSection", "Disks");
    private final Element hardware = section("VirtualHardwareSection", "Hardware");
    private final Map<String, Integer> itemOfDisk = new TreeMap<>();
    private int lastId;

    private OvfWriter(Vm vm) {
        this.vm = vm;
    }

    /** The name of a disk's file in the OVA. */
    static String file(Vm vm, Disk disk) {
        return vm.name() + "-" + disk.id() + ".vmdk";
    }

    /** The same for its UEFI variables and TPM state. It is a VMDK, but no other platform is to take it for a disk. */
    static String firmwareFile(Vm vm) {
        return vm.name() + ".firmware";
    }

    /** @param ownSettings what {@link OwnSettings} has written */
    static byte[] descriptor(Vm vm, List<Disk> disks, String ownSettings) {
        return new OvfWriter(vm).envelope(disks, ownSettings).toFile().getBytes(StandardCharsets.UTF_8);
    }

    private Element envelope(List<Disk> disks, String ownSettings) {
        describeHardware(disks);
        if (vm.hardware().firmware().uefi()) {
            files.add(Element.of("File").set("ovf:id", "firmware").set("ovf:href", firmwareFile(vm)));
        }
        Element networks = section("NetworkSection", "Networks");
        vm.nics().stream()
                .map(Nic::network)
                .distinct()
                .forEach(name -> networks.add(Element.of("Network").set("ovf:name", name)));
        Element system = section("VirtualSystem", "A virtual machine")
                .set("ovf:id", vm.name())
                .add(text("Name", writable(vm.title())))
                .add(section("OperatingSystemSection", "The guest")
                        .set("ovf:id", 1)
                        .set("vmw:osType", osType()))
                .add(hardware)
                .add(bootOrder(disks))
                .add(section("holdfast:" + OwnSettings.SECTION, "The settings in Holdfast")
                        .set("ovf:required", false)
                        .add(text("holdfast:Settings", writable(ownSettings))));
        return Element.of("Envelope", files, described, networks, system)
                .set("xmlns", OVF)
                .set("xmlns:ovf", OVF)
                .set("xmlns:rasd", CIM + "CIM_ResourceAllocationSettingData")
                .set("xmlns:vssd", CIM + "CIM_VirtualSystemSettingData")
                .set("xmlns:vmw", "http://www.vmware.com/schema/ovf")
                .set("xmlns:holdfast", "urn:holdfast:ovf:1");
    }

    private void describeHardware(List<Disk> disks) {
        hardware.add(Element.of(
                "System",
                text("vssd:ElementName", "Virtual Hardware Family"),
                text("vssd:InstanceID", 0),
                text("vssd:VirtualSystemType", "vmx-13")));
        item("3", "Processors", "AllocationUnits", "hertz * 10^6", "VirtualQuantity", vm.cpuCores());
        item("4", "Memory", "AllocationUnits", "byte * 2^20", "VirtualQuantity", vm.memoryBytes() >> 20);
        int controller = 0;
        for (int index = 0; index < disks.size(); index++) {
            if (index % DISKS_PER_CONTROLLER == 0) {
                item(
                        "20",
                        "SATA controller",
                        "Address",
                        index / DISKS_PER_CONTROLLER,
                        "ResourceSubType",
                        "vmware.sata.ahci");
                controller = lastId;
            }
            disk(disks.get(index), controller, index % DISKS_PER_CONTROLLER);
        }
        for (Nic nic : vm.nics()) {
            item(
                    "10",
                    "Network card",
                    "Address",
                    nic.mac(),
                    "AutomaticAllocation",
                    nic.connected(),
                    "Connection",
                    nic.network(),
                    "ResourceSubType",
                    "E1000e");
        }
        Hardware.Firmware firmware = vm.hardware().firmware();
        configure("firmware", firmware == Hardware.Firmware.BIOS ? "bios" : "efi");
        configure("bootOptions.efiSecureBootEnabled", firmware == Hardware.Firmware.SECURE_BOOT);
    }

    private void configure(String key, Object value) {
        hardware.add(Element.of("vmw:Config")
                .set("ovf:required", false)
                .set("vmw:key", key)
                .set("vmw:value", value));
    }

    private static Element section(String name, String info) {
        return Element.of(name, text("Info", info));
    }

    private String osType() {
        return switch (vm.hardware().machine().architecture()) {
            case X86_64 -> vm.hardware().devices().windows() ? "windows9Server64Guest" : "otherGuest64";
            case AARCH64 -> "arm-other-64";
        };
    }

    /** Some vCenters refuse these sections, so they stand only where the first disk does not boot. */
    private List<Element> bootOrder(List<Disk> disks) {
        List<String> order =
                vm.bootDisks().stream().filter(itemOfDisk::containsKey).toList();
        if (order.isEmpty() || order.getFirst().equals(disks.getFirst().id())) {
            return List.of();
        }
        return order.stream()
                .map(disk -> section("vmw:BootOrderSection", "Boot order")
                        .set("ovf:required", false)
                        .set("vmw:instanceId", Objects.requireNonNull(itemOfDisk.get(disk)))
                        .set("vmw:type", "disk"))
                .toList();
    }

    private void disk(Disk disk, int controller, int slot) {
        String fileId = "file-" + disk.id();
        files.add(Element.of("File").set("ovf:id", fileId).set("ovf:href", file(vm, disk)));
        described.add(Element.of("Disk")
                .set("ovf:diskId", disk.id())
                .set("ovf:fileRef", fileId)
                .set("ovf:capacity", disk.sizeBytes())
                .set("ovf:capacityAllocationUnits", "byte")
                .set("ovf:format", STREAM_OPTIMIZED));
        item("17", disk.id(), "AddressOnParent", slot, "HostResource", "ovf:/disk/" + disk.id(), "Parent", controller);
        itemOfDisk.put(disk.id(), lastId);
    }

    /** The schema wants the elements in the order of the alphabet. */
    private void item(String type, String title, Object... namesAndValues) {
        lastId++;
        Map<String, Object> elements =
                new TreeMap<>(Map.of("ResourceType", type, "ElementName", title, "InstanceID", lastId));
        for (int at = 0; at < namesAndValues.length; at += 2) {
            elements.put((String) namesAndValues[at], namesAndValues[at + 1]);
        }
        Element item = Element.of("Item");
        elements.forEach((name, value) -> item.add(text("rasd:" + name, value)));
        hardware.add(item);
    }

    /** Removes the characters that XML has no way to write from a text that people have typed. */
    private static String writable(String text) {
        return text.replaceAll("[\\x{FFFE}\\x{FFFF}\\p{Cs}]", "");
    }
}
