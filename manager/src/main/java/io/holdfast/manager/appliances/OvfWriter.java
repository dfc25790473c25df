package io.holdfast.manager.appliances;

import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Describes a VM as an OVF (DMTF DSP0243). Other platforms find the devices for which a guest needs no extra driver,
 * and Holdfast finds the real ones in its own section.
 */
final class OvfWriter {
    private static final String ENVELOPE = """
            <?xml version="1.0" encoding="UTF-8"?>
            <Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
                xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData"
                xmlns:vssd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_VirtualSystemSettingData"
                xmlns:vmw="http://www.vmware.com/schema/ovf" xmlns:holdfast="urn:holdfast:ovf:1">
            <References>
            %s</References>
            <DiskSection><Info>Disks</Info>
            %s</DiskSection>
            <NetworkSection><Info>Networks</Info>
            %s</NetworkSection>
            <VirtualSystem ovf:id="%s"><Info>A virtual machine</Info><Name>%s</Name>
            <OperatingSystemSection ovf:id="1" vmw:osType="%s"><Info>The guest</Info></OperatingSystemSection>
            <VirtualHardwareSection><Info>Hardware</Info>
            <System><vssd:ElementName>Virtual Hardware Family</vssd:ElementName><vssd:InstanceID>0</vssd:InstanceID>
            <vssd:VirtualSystemType>vmx-13</vssd:VirtualSystemType></System>
            %s<vmw:Config ovf:required="false" vmw:key="firmware" vmw:value="%s"/>
            <vmw:Config ovf:required="false" vmw:key="bootOptions.efiSecureBootEnabled" vmw:value="%s"/>
            </VirtualHardwareSection>
            %s<holdfast:HoldfastSection ovf:required="false"><Info>The settings in Holdfast</Info>
            <holdfast:Settings>%s</holdfast:Settings></holdfast:HoldfastSection>
            </VirtualSystem>
            </Envelope>
            """;
    private static final String STREAM_OPTIMIZED =
            "http://www.vmware.com/interfaces/specifications/vmdk.html#streamOptimized";
    private static final int DISKS_PER_CONTROLLER = 30;

    private final Vm vm;
    private final StringBuilder files = new StringBuilder();
    private final StringBuilder described = new StringBuilder();
    private final StringBuilder items = new StringBuilder();
    private final Map<String, Integer> itemOfDisk = new TreeMap<>();
    private int lastId;

    private OvfWriter(Vm vm) {
        this.vm = vm;
    }

    /** The name of a disk's file in the OVA. */
    static String file(Vm vm, Disk disk) {
        return vm.name() + "-" + disk.id() + ".vmdk";
    }

    /** @param ownSettings what {@link OwnSettings} has written */
    static byte[] descriptor(Vm vm, List<Disk> disks, String ownSettings) {
        return new OvfWriter(vm).write(disks, ownSettings).getBytes(StandardCharsets.UTF_8);
    }

    private String write(List<Disk> disks, String ownSettings) {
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
        String networks = vm.nics().stream()
                .map(nic -> "<Network ovf:name=\"" + escaped(nic.network()) + "\"/>\n")
                .distinct()
                .collect(Collectors.joining());
        Hardware.Firmware firmware = vm.hardware().firmware();
        return ENVELOPE.formatted(
                files,
                described,
                networks,
                escaped(vm.name()),
                escaped(vm.title()),
                osType(),
                items,
                firmware == Hardware.Firmware.BIOS ? "bios" : "efi",
                firmware == Hardware.Firmware.SECURE_BOOT,
                bootOrder(disks),
                escaped(ownSettings));
    }

    private String osType() {
        return switch (vm.hardware().machine().architecture()) {
            case X86_64 -> vm.hardware().devices().windows() ? "windows9Server64Guest" : "otherGuest64";
            case AARCH64 -> "arm-other-64";
        };
    }

    /** Some vCenters refuse these sections, so they stand only where the first disk does not boot. */
    private String bootOrder(List<Disk> disks) {
        List<String> order =
                vm.bootDisks().stream().filter(itemOfDisk::containsKey).toList();
        if (order.isEmpty() || order.getFirst().equals(disks.getFirst().id())) {
            return "";
        }
        return order.stream()
                .map(disk -> "<vmw:BootOrderSection ovf:required=\"false\" vmw:instanceId=\"" + itemOfDisk.get(disk)
                        + "\" vmw:type=\"disk\"><Info>Boot order</Info></vmw:BootOrderSection>\n")
                .collect(Collectors.joining());
    }

    private void disk(Disk disk, int controller, int slot) {
        String id = escaped(disk.id());
        files.append("<File ovf:id=\"file-" + id + "\" ovf:href=\"" + escaped(file(vm, disk)) + "\"/>\n");
        described.append(
                "<Disk ovf:diskId=\"" + id + "\" ovf:fileRef=\"file-" + id + "\" ovf:capacity=\"" + disk.sizeBytes()
                        + "\" ovf:capacityAllocationUnits=\"byte\" ovf:format=\"" + STREAM_OPTIMIZED + "\"/>\n");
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
        items.append("<Item>");
        elements.forEach((name, value) ->
                items.append("<rasd:" + name + ">" + escaped(String.valueOf(value)) + "</rasd:" + name + ">"));
        items.append("</Item>\n");
    }

    private static String escaped(String text) {
        // XML has no way to write these.
        return text.replaceAll("[\\x{FFFE}\\x{FFFF}\\p{Cs}]", "")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
