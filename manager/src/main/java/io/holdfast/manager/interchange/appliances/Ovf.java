package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads an OVF descriptor (DMTF DSP0243), with what VMware, VirtualBox, oVirt and XCP-ng add to it. */
final class Ovf {
    private static final int MOST_VMS = 100;
    private static final int MOST_ITEMS = 1000;
    private static final Pattern ROOT = Pattern.compile("<(\\w+:)?Envelope\\s[^<>]*dmtf\\.org/ovf");

    /** Where XCP-ng has the place of a disk, and whether it boots. */
    private static final Pattern XEN_DEVICE = Pattern.compile("\\bdevice=(\\d{1,3})");

    private static final Pattern POWER = Pattern.compile("bytes?\\*(2|10)\\^(\\d{1,2})");

    /** Controllers and graphics, which every virtual machine gets anew. */
    private static final Set<String> GIVEN = Set.of("0", "5", "6", "20", "24");

    private final String file;
    private final Node envelope;
    private final Disks disks;

    /** Each by its id. */
    private final Map<String, Node> files = new HashMap<>();

    private final Map<String, Node> described = new LinkedHashMap<>();
    private final Map<String, String> diskIdByFile = new HashMap<>();
    private final Set<String> used = new HashSet<>();

    /** Of oVirt, which lists each snapshot of a disk as a disk. */
    private final Set<String> parents;

    private final Map<String, String> properties = new HashMap<>();
    private final List<Node> sizes;
    private final String size;

    /** @param asked the id of a size; empty: its default */
    Ovf(String file, byte[] descriptor, Disks disks, String asked) {
        this.file = file;
        this.disks = disks;
        envelope = Node.parse(file, descriptor);
        envelope.all("File").forEach(each -> files.put(each.attribute("id"), each));
        envelope.all("Disk").forEach(each -> described.put(each.attribute("diskId"), each));
        described.forEach((id, disk) -> {
            if (Ovirt.hasWritten(disk) && !disk.attribute("fileRef").isEmpty()) {
                diskIdByFile.put(lastPart(disk.attribute("fileRef")), id);
            }
        });
        parents = described.values().stream()
                .filter(Ovirt::hasWritten)
                .map(disk -> lastPart(disk.attribute("parentRef")))
                .filter(described::containsKey)
                .collect(Collectors.toSet());
        sizes = envelope.all("DeploymentOptionSection").stream()
                .flatMap(section -> section.all("Configuration").stream())
                .toList();
        size = chosen(asked);
        // VirtualBox has elements of the same name in its own section. They have no key.
        for (Node property : envelope.all("Property").stream()
                .filter(each -> !each.attribute("key").isEmpty())
                .toList()) {
            String value = property.all("Value").stream()
                    .filter(each -> List.of(each.attribute("configuration").split("\\s+", -1))
                            .contains(size))
                    .findFirst()
                    .orElse(property)
                    .attribute("value");
            properties.put("${" + property.attribute("key") + "}", value);
        }
    }

    static boolean isDescriptor(String text) {
        return ROOT.matcher(text).find();
    }

    private String chosen(String asked) {
        List<String> ids = sizes.stream().map(each -> each.attribute("id")).toList();
        if (!asked.isEmpty() && !ids.contains(asked)) {
            throw ids.isEmpty()
                    ? ApplianceText.ONE_SIZE.refusal(file)
                    : ApplianceText.WHICH_SIZE.refusal(file, asked, String.join(", ", ids));
        }
        return !asked.isEmpty() || ids.isEmpty()
                ? asked
                : sizes.stream()
                        .filter(each -> isTrue(each.attribute("default")))
                        .findFirst()
                        .orElse(sizes.getFirst())
                        .attribute("id");
    }

    private static boolean isTrue(String text) {
        return text.equals("1") || text.equalsIgnoreCase("true");
    }

    String size() {
        return size;
    }

    List<Api.Appliance.SizesItem> sizes() {
        return sizes.stream()
                .map(each -> new Api.Appliance.SizesItem()
                        .id(each.attribute("id"))
                        .label(ApplianceText.printable(
                                each.text("Label").isEmpty() ? each.attribute("id") : each.text("Label"))))
                .toList();
    }

    List<Machine> machines() {
        List<Node> systems = envelope.all("VirtualSystem");
        if (systems.isEmpty()) {
            throw ApplianceText.NO_VM.refusal(file);
        }
        if (systems.size() > MOST_VMS) {
            throw ApplianceText.TOO_MANY.refusal(file, MOST_VMS);
        }
        disks.folder().ask(files.values().stream().map(Ovf::href).limit(1000).toList());
        List<Machine> machines = systems.stream().map(this::machine).toList();
        noteWhatIsCommon(machines.getFirst(), machines.size());
        return machines;
    }

    private static String href(Node file) {
        return file.attribute("href");
    }

    private void noteWhatIsCommon(Machine first, int count) {
        files.values().stream().map(Ovf::href).forEach(disks::use);
        described.forEach((id, disk) -> {
            if (!used.contains(id) && !parents.contains(id)) {
                first.note(
                        ApplianceText.UNUSED_DISK,
                        files.get(disk.attribute("fileRef")) instanceof Node of ? href(of) : id);
            }
        });
        if (!properties.isEmpty()) {
            first.note(ApplianceText.PROPERTIES, properties.size());
        }
        if (count > 1 && !envelope.all("StartupSection").isEmpty()) {
            first.note(ApplianceText.START_ORDER);
        }
    }

    private static String lastPart(String resource) {
        return resource.substring(resource.lastIndexOf('/') + 1);
    }

    private Machine machine(Node system) {
        String name = system.text("Name").isEmpty() ? system.attribute("id") : system.text("Name");
        Machine machine = new Machine(name.isEmpty() ? Appliance.stem(file) : name);
        for (Node os : system.all("OperatingSystemSection")) {
            machine.readArchitecture(os.attribute("osType"));
            os.all("OSType", "Description").forEach(word -> machine.readArchitecture(word.text()));
        }
        List<Item> items = Item.of(system, size);
        if (items.size() > MOST_ITEMS) {
            throw ApplianceText.TOO_MANY.refusal(machine.name, MOST_ITEMS);
        }
        List<Node> adapters = system.all("Adapter").stream()
                .filter(each -> isTrue(each.attribute("enabled")))
                .toList();
        List<Item> drives = new ArrayList<>();
        for (Item item : items) {
            switch (item.type()) {
                case "3" -> machine.cpuCores = cores(item);
                case "4" -> machine.memoryBytes = bytes(item.text("VirtualQuantity"), item.text("AllocationUnits"), 20);
                case "10" -> machine.cards.add(card(item, system, adapters, machine.cards.size()));
                case "17", "31" -> drives.add(item);
                case "15", "16" -> other(item, machine);
                // XCP-ng gives its disks the type 19.
                default -> {
                    if (described.containsKey(diskId(item))) {
                        drives.add(item);
                    } else {
                        other(item, machine);
                    }
                }
            }
        }
        drives.removeIf(drive -> parents.contains(diskId(drive)));
        drives.forEach(drive -> used.add(diskId(drive)));
        leaveInactive(drives, machine);
        Function<Item, Item> controller = controllers(items);
        drives.sort(byAddress(controller, List.copyOf(drives)));
        for (Item drive : drives) {
            machine.add(disk(drive), shared(drive, controller.apply(drive)), drive.text("backing.diskMode"));
            Api.ApplianceDisk added = machine.disks().getLast();
            added.readOnly(isTrue(drive.text("IsReadOnly")) && !added.file().isEmpty() ? true : null);
        }
        machine.bootOrder.addAll(bootOrder(system, drives));
        machine.mixedBuses =
                drives.stream().map(controller).map(Ovf::kind).distinct().count() > 1;
        machine.firmware = firmware(system);
        machine.tpm |= system.all("TrustedPlatformModule").stream()
                .anyMatch(module -> module.attribute("type").startsWith("v"));
        machine.windows = system.all("OperatingSystemSection").stream()
                .anyMatch(os -> os.attribute("osType").startsWith("win")
                        || os.text().toLowerCase(Locale.ROOT).contains("windows"));
        ForeignSettings settings = new ForeignSettings(machine);
        List<Node> ofOvirt = drives.stream()
                .map(drive -> described.get(diskId(drive)))
                .filter(disk -> disk != null && Ovirt.hasWritten(disk))
                .toList();
        if (!drives.isEmpty() && ofOvirt.size() == drives.size()) {
            Ovirt.read(
                    machine,
                    system,
                    settings,
                    ofOvirt,
                    items.stream().filter(item -> item.type().equals("10")).toList());
        }
        Xen.readOvf(machine, system, settings);
        VirtualBox.read(machine, system);
        OwnSettings.read(file, machine, system, settings, disks);
        OvfSettings.note(
                settings,
                envelope,
                system,
                items.stream()
                        .filter(item -> item.type().matches("3|4|5|6|10|17|19|20|31"))
                        .toList());
        return machine;
    }

    /** oVirt exports the disks that its guest does not see too. One may be an old copy with the same file systems. */
    private void leaveInactive(List<Item> drives, Machine machine) {
        for (Item drive : List.copyOf(drives)) {
            if (drive.text("IsPlugged").equalsIgnoreCase("false")) {
                drives.remove(drive);
                Node content = described.get(diskId(drive)) instanceof Node disk ? fileOf(disk) : null;
                machine.note(ApplianceText.INACTIVE_DISK, content == null ? drive.title() : href(content));
            }
        }
    }

    private @Nullable Node fileOf(Node disk) {
        String reference = disk.attribute("fileRef");
        return files.getOrDefault(reference, files.get(lastPart(reference)));
    }

    /** XCP-ng may name a disk only by the id of its item, and oVirt by the id of its file. */
    private String diskId(Item drive) {
        String named = drive.type().equals("19") && drive.text("HostResource").isEmpty()
                ? drive.id()
                : lastPart(drive.text("HostResource"));
        return described.containsKey(named) ? named : diskIdByFile.getOrDefault(named, named);
    }

    private boolean shared(Item drive, Item controller) {
        return drive.text("backing.sharing").equalsIgnoreCase("sharingMultiWriter")
                || controller.text("sharedBus").matches("(?i)(physical|virtual)Sharing")
                || isMarked(drive, "shareable");
    }

    private boolean isMarked(Item drive, String attribute) {
        return described.get(diskId(drive)) instanceof Node disk && isTrue(disk.attribute(attribute));
    }

    /** VMware has sections for it. oVirt numbers its devices. It and XCP-ng also mark a disk. */
    private List<Integer> bootOrder(Node system, List<Item> drives) {
        Stream<Item> named = system.all("BootOrderSection").stream()
                .map(section -> section.attribute("instanceId"))
                .flatMap(id -> drives.stream()
                        .filter(drive -> !id.isEmpty() && drive.id().equals(id)));
        Stream<Item> numbered = drives.stream()
                .filter(drive -> drive.position("BootOrder") > 0)
                .sorted(Comparator.comparingInt(drive -> drive.position("BootOrder")));
        return Stream.of(
                        named,
                        numbered,
                        drives.stream()
                                .filter(drive -> isMarked(drive, "boot")
                                        || isMarked(drive, "isBootable")
                                        || drive.text("Connection")
                                                .toLowerCase(Locale.ROOT)
                                                .contains("bootable=true")))
                .flatMap(Function.identity())
                .map(drives::indexOf)
                .toList();
    }

    /** Finds the controller of a drive. */
    private static Function<Item, Item> controllers(List<Item> items) {
        Map<String, Item> byId = new HashMap<>();
        // The parent of a disk of oVirt is its snapshot.
        items.stream().filter(item -> !item.type().equals("17")).forEach(item -> byId.putIfAbsent(item.id(), item));
        Item none = new Item(Map.of());
        return drive -> drive.text("Parent").isEmpty() ? none : byId.getOrDefault(drive.text("Parent"), none);
    }

    /** SATA and NVMe share one type. */
    private static String kind(Item controller) {
        return controller.type().equals("20") ? controller.text("ResourceSubType") : controller.type();
    }

    /** By controller and slot. Kinds of controllers stay in the order of their first disks. */
    private static Comparator<Item> byAddress(Function<Item, Item> controller, List<Item> drives) {
        Function<Item, String> kind = controller.andThen(Ovf::kind);
        List<String> kinds = drives.stream().map(kind).distinct().toList();
        return Comparator.<Item>comparingInt(drive -> kinds.indexOf(kind.apply(drive)))
                .thenComparingInt(drive -> controller.apply(drive).position("Address"))
                .thenComparingInt(drive -> drive.position("AddressOnParent"))
                .thenComparing(Ovirt.BY_ADDRESS)
                .thenComparingInt(drive -> XEN_DEVICE
                        .matcher(drive.text("Connection"))
                        .results()
                        .mapToInt(device -> Integer.parseInt(device.group(1)))
                        .findFirst()
                        .orElse(0));
    }

    /** oVirt may name only sockets and their cores. */
    private long cores(Item item) {
        return item.text("VirtualQuantity").isEmpty()
                ? (long) item.position("num_of_sockets")
                        * item.position("cpu_per_socket")
                        * Math.max(1, item.position("threads_per_cpu"))
                : number(item.text("VirtualQuantity"));
    }

    /** 0: it is none. A descriptor may name one of its properties instead. */
    private long number(String text) {
        String value = properties.getOrDefault(text, text);
        return value.matches("\\d{1,18}") ? Long.parseLong(value) : 0;
    }

    /** @param usual the power of two of a quantity without a unit */
    private long bytes(String quantity, String written, int usual) {
        String unit = written.replaceAll("\\s", "").toLowerCase(Locale.ROOT);
        Matcher power = POWER.matcher(unit);
        double factor = power.matches()
                ? Math.pow(Integer.parseInt(power.group(1)), Integer.parseInt(power.group(2)))
                : Math.pow(2, unit.isEmpty() ? usual : 10 * "bkmgt".indexOf(unit.charAt(0)));
        if (factor < 1 || (!power.matches() && !unit.matches("|([kmgt](ilo|ega|iga|era|i)?)?b(ytes?)?"))) {
            throw ApplianceText.UNIT.refusal(file, written);
        }
        return (long) (number(quantity) * factor);
    }

    /** VirtualBox has the addresses in a section of its own. */
    private static Machine.Card card(Item item, Node system, List<Node> adapters, int index) {
        Optional<Node> adapter = adapters.stream().skip(index).findFirst();
        String mac = item.text("MACAddress", "Address"); // oVirt's address is that on the PCI bus.
        if (mac.isEmpty()) {
            mac = adapter.map(each -> each.attribute("MACAddress")).orElse("");
        }
        boolean connected = Stream.of(
                        item.text("AutomaticAllocation"),
                        item.text("Linked"),
                        item.text("IsPlugged"),
                        adapter.map(each -> each.attribute("cable")).orElse(""))
                .allMatch(said -> said.isEmpty() || isTrue(said));
        return new Machine.Card(Xen.network(item, system), mac, connected);
    }

    private void other(Item item, Machine machine) {
        String kind = item.text("ResourceSubType", "Type").toLowerCase(Locale.ROOT);
        Node content = files.get(lastPart(item.text("HostResource")));
        if (kind.endsWith("tpm")) {
            machine.tpm = true;
        } else if (item.type().matches("15|16")) {
            // Every virtual machine here has a drive.
            if (!item.text("HostResource").isEmpty()) {
                machine.note(ApplianceText.DISC, content == null ? item.text("HostResource") : href(content));
            }
        } else if (item.type().equals("0") && !item.text("Type").isEmpty() && !Ovirt.isGiven(item)) {
            machine.leftOut.add((item.text("Type") + " " + item.text("Device")).strip());
        } else if (!GIVEN.contains(item.type()) && !kind.endsWith("vmci") && !Ovirt.isGiven(item)) {
            machine.leftOut.add(content == null ? item.title() : item.title() + " (" + href(content) + ")");
        }
    }

    private Api.ApplianceDisk disk(Item drive) {
        String id = diskId(drive);
        Node disk = described.get(id);
        if (disk == null) {
            // A disk may be named by its file.
            return inFile(files.get(id), drive.title(), 0, false);
        }
        // The overlays of oVirt name their parents themselves.
        if (!disk.attribute("parentRef").isEmpty() && !Ovirt.hasWritten(disk)) {
            throw ApplianceText.SNAPSHOT.refusal(id);
        }
        long capacity = bytes(disk.attribute("capacity"), disk.attribute("capacityAllocationUnits"), 0);
        if (disk.attribute("fileRef").isEmpty() && capacity > 0) {
            return Disks.empty(capacity);
        }
        return inFile(
                fileOf(disk), id, capacity, disk.attribute("volume-format").equals("RAW"));
    }

    /** @param raw by oVirt's word, which counts only in an export domain: its OVAs hold converted copies */
    private Api.ApplianceDisk inFile(@Nullable Node content, String disk, long capacity, boolean raw) {
        if (content == null) {
            throw ApplianceText.DISK_UNDESCRIBED.refusal(file, disk);
        }
        String inDomain = Ovirt.IMAGES + href(content);
        if (disks.folder().find(href(content)) == null && disks.folder().find(inDomain) != null) {
            return raw ? disks.inRawFile(inDomain, 0) : disks.inFile(inDomain, capacity);
        }
        long chunk = number(content.attribute("chunkSize"));
        return chunk > 0
                ? disks.inChunks(href(content), capacity, number(content.attribute("size")), chunk)
                : disks.inFile(href(content), capacity);
    }

    /** The standard knows no firmware. Each platform says it in its own way. */
    private String firmware(Node system) {
        Map<String, String> vmware = new HashMap<>();
        system.all("Config", "ExtraConfig").forEach(each -> vmware.put(each.attribute("key"), each.attribute("value")));
        if (Machine.isUefi(file, vmware.getOrDefault("firmware", ""))) {
            return isTrue(vmware.getOrDefault("bootOptions.efiSecureBootEnabled", ""))
                            || isTrue(vmware.getOrDefault("uefi.secureBoot.enabled", ""))
                    ? Machine.SECURE_BOOT
                    : Machine.UEFI;
        }
        if (system.all("Firmware").stream()
                .anyMatch(each -> each.attribute("type").startsWith("EFI"))) {
            return Machine.UEFI;
        }
        return switch (system.text("BiosType")) {
            case "2" -> Machine.UEFI;
            case "3" -> Machine.SECURE_BOOT;
            default -> Machine.BIOS;
        };
    }
}
