package io.holdfast.manager.interchange.appliances;

import io.holdfast.core.dates.TimeZones;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What oVirt, Red Hat Virtualization and their relatives add to an OVF descriptor. Their guests ran on KVM. */
final class Ovirt {
    /** By the numbers of its engine. */
    private static final Map<String, String> MODELS = Map.of(
            "0", KvmDevices.VIRTIO, "1", "rtl8139", "2", "e1000", "3", KvmDevices.VIRTIO, "6", KvmDevices.E1000E);

    /** The boot orders in QEMU's letters, by the numbers of its engine. */
    private static final List<String> BOOT_ORDERS =
            List.of("c", "dc", "n", "cdn", "cnd", "dcn", "dnc", "ncd", "ndc", "cd", "d", "cn", "dn", "nc", "nd");

    private static final String BOOT_ORDER = "default_boot_sequence";

    /** Its items are in no order. The guest finds the disks of a bus by their addresses. */
    static final Comparator<Item> BY_ADDRESS = Comparator.<Item>comparingInt(drive -> part(drive, "controller"))
            .thenComparingInt(drive -> part(drive, "bus"))
            .thenComparingInt(drive -> part(drive, "slot"))
            .thenComparingInt(drive -> part(drive, "target"))
            .thenComparingInt(drive -> part(drive, "unit"));

    /** Where an export domain, and an appliance that is packed as one, has the descriptor of a VM. */
    static final Pattern DESCRIPTOR = Pattern.compile("master/vms/[^/]+/[^/]+\\.ovf");

    /** Where they have the folders of the disks. */
    static final String IMAGES = "images/";

    /** What is read here, and the engine's own ids and dates. They would hide the few settings that matter. */
    private static final Pattern HOUSEKEEPING = Pattern.compile(
            "Description|Comment|TimeZone|CustomEmulatedMachine|Name|Device|Alias|IsReadOnly|Generation|Origin|IsInitilized"
                    + "|(Original)?Template(Id|Name)?|Storage(Pool)?Id|CreatedByUserId|quota_id|Cluster\\w+"
                    + "|\\w+Date|LastModified|last_modified_date|(Boot|Stop)Time|Downtime|ApplicationList");

    private Ovirt() {}

    static boolean hasWritten(Node disk) {
        return !disk.attribute("disk-interface").isEmpty();
    }

    /**
     * @param disks the description of each disk that the machine has, in their order
     * @param cards the items of its adapters, in their order
     */
    static void read(Machine machine, Node system, ForeignSettings settings, List<Node> disks, List<Item> cards) {
        String chipset = system.text("CustomEmulatedMachine");
        KvmDevices kvm =
                machine.ofKvm(chipset.isEmpty() ? system.text("BiosType").matches("[123]") : chipset.contains("q35"));
        for (Node disk : disks) {
            String bus = disk.attribute("disk-interface").toLowerCase(Locale.ROOT);
            kvm.addBus(bus.equals("virtio") ? KvmDevices.VIRTIO_BLK : bus.replace('_', '-'));
        }
        for (Item card : cards) {
            String model = card.text("ResourceSubType");
            kvm.addAdapter(
                    MODELS.getOrDefault(model, "type " + model),
                    new KvmDevices.Address(part(card, "bus"), part(card, "slot"), false));
        }
        machine.describe(system.text("Description") + "\n" + system.text("Comment"), List.of());
        // The guest sees the id of its VM. An export domain has it only here.
        machine.biosUuid = system.attribute("OperatingSystemSection", "id");
        // Only the clock of Windows goes by it.
        String zone = system.text("TimeZone");
        if (machine.windows && !zone.isEmpty()) {
            TimeZones.find(zone)
                    .ifPresentOrElse(machine.hardwareSettings::timeZone, () -> settings.offer("TimeZone", zone));
        }
        int boot = system.text(BOOT_ORDER).matches("\\d{1,2}") ? Integer.parseInt(system.text(BOOT_ORDER)) : -1;
        boolean knownBoot = boot >= 0 && boot < BOOT_ORDERS.size();
        if (knownBoot) {
            machine.bootFrom(BOOT_ORDERS.get(boot));
        }
        settings.passOver((name, value) -> value.matches("(?i)|false")
                || HOUSEKEEPING.matcher(name).matches()
                || (knownBoot && name.equals(BOOT_ORDER)));
    }

    /** Of a device that has no resource type of its own, such as one of the host. Every VM here gets these anew. */
    static boolean isGiven(Item device) {
        return device.text("Type").matches("controller|balloon|channel|console|video|graphics");
    }

    /** From an address such as <code>{type=pci, slot=0x03, bus=0x00}</code> or <code>{type=drive, unit=2}</code>. */
    private static int part(Item device, String name) {
        Matcher number = Pattern.compile("\\b" + name + "=(0x\\p{XDigit}{1,4}|[1-9]\\d{0,4})")
                .matcher(device.text("Address"));
        return number.find() ? Integer.decode(number.group(1)) : 0;
    }
}
