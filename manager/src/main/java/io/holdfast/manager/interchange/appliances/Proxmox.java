package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.manager.storage.volumes.UploadForm;
import io.holdfast.protocol.disk.FileKind;
import io.holdfast.protocol.disk.Vma;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the configuration of a VM of Proxmox VE (qm.conf), with its disks beside it or in its backup. */
final class Proxmox {
    private static final int MAX_LINES = 20_000;
    private static final long DEFAULT_MEBIBYTES = 512;
    private static final String DEFAULT_BOOT = "cdn";

    private static final Pattern TELLING = Pattern.compile(
            "(?im)^\\h*+(memory|cores|ostype|smbios1|bootdisk|scsihw|rootfs|(scsi|virtio|sata|ide|net)\\d++)\\h*+:");
    private static final Pattern LINE = Pattern.compile("\\h*+([\\w.-]++)\\h*+:\\h*+(.*?)\\h*", Pattern.DOTALL);
    private static final Pattern DRIVE = Pattern.compile("(scsi|virtio|sata|ide)(\\d{1,2})");
    private static final Pattern CARD = Pattern.compile("net(\\d{1,2})");
    private static final Pattern DEVICE =
            Pattern.compile("(hostpci|usb|parallel|audio|virtiofs|rng)\\d+|ivshmem|watchdog");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,9})?)([KMGT]?)");
    private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}([:-]\\p{XDigit}{2}){5}");

    /** The order in which Proxmox offers disks for the boot, if the file names none. */
    private static final List<String> BUSES = List.of("ide", "scsi", "virtio", "sata");

    /** Proxmox puts its first six adapters into these slots. Linux calls the first one ens18, or enp6s18 on Q35. */
    private static final int FIRST_CARD_SLOT = 18;

    private static final int CARDS_ON_FIRST_BUS = 6;
    private static final int NO_SLOT = -1;

    /** It lies behind four root ports and a DMI bridge. */
    private static final int FIRST_BUS_OF_Q35 = 6;

    /** It has these root ports in any case, and one more for each further PCI Express device of its host. */
    private static final int USUAL_PORTS = 4;

    private final String file;
    private final Disks disks;

    /** Null: the disks are files. */
    private final @Nullable Backup backup;

    private final Map<String, String> values = new TreeMap<>();
    private final Set<String> unread = new TreeSet<>();
    private final List<String> comments = new ArrayList<>();
    private final List<String> sections = new ArrayList<>();

    /** The keys of the disks that come along, in their order. */
    private final List<String> drives = new ArrayList<>();

    private final Machine machine;
    private final ForeignSettings settings;

    private record Backup(Stretch file, Vma header) {}

    private Proxmox(String file, String text, Disks disks, @Nullable Backup backup) {
        this.file = file;
        this.disks = disks;
        this.backup = backup;
        parse(text);
        machine = new Machine(text("name").isEmpty() ? Appliance.stem(file) : text("name"));
        settings = new ForeignSettings(machine);
    }

    static boolean isConfiguration(String text) {
        return TELLING.matcher(text).find();
    }

    static Machine ofConfiguration(String file, String text, Disks disks) {
        Machine machine = new Proxmox(file, text, disks, null).machine();
        if (disks.folder().names().contains(Appliance.stem(file) + ".fw")) {
            machine.note(ApplianceText.FIREWALL);
        }
        return machine;
    }

    static Machine ofBackup(String name, Stretch file, Disks disks) {
        Vma header;
        try {
            int length = Vma.headerBytes(disks.parts().content(file, FileKind.HEAD_BYTES));
            header = Vma.read(new ByteArrayInputStream(disks.parts().content(file, length)));
        } catch (IOException damaged) {
            throw ApplianceText.CUT_OFF.refusal(name);
        }
        String text = header.files().getOrDefault("qemu-server.conf", "");
        if (!isConfiguration(text)) {
            throw ApplianceText.NO_VM.refusal(name);
        }
        Machine machine = new Proxmox(name, text, disks, new Backup(file, header)).machine();
        if (header.files().containsKey("qemu-server.fw")) {
            machine.note(ApplianceText.FIREWALL);
        }
        return machine;
    }

    /** The present state comes first. Snapshots and pending changes follow in sections, with the same keys. */
    private void parse(String text) {
        List<String> lines = text.lines().limit(MAX_LINES + 1).toList();
        if (lines.size() > MAX_LINES) {
            throw ApplianceText.TOO_MANY.refusal(file, MAX_LINES);
        }
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index).replaceFirst("^\\h+", "");
            Matcher setting = LINE.matcher(line);
            if (line.startsWith("[")) {
                sections.add(line.replaceAll("[\\[\\]\\h]", ""));
            } else if (!sections.isEmpty()
                    || line.isEmpty()
                    || line.startsWith("#qmdump#")
                    || line.startsWith("#vzdump#")) {
                continue;
            } else if (line.startsWith("#")) {
                comments.add(Folder.decoded(line.substring(1)));
            } else if (setting.matches()) {
                values.put(setting.group(1).toLowerCase(Locale.ROOT), setting.group(2));
            } else {
                throw ApplianceText.BAD_LINE.refusal(file, index + 1);
            }
        }
        unread.addAll(values.keySet());
    }

    private String text(String key) {
        unread.remove(key);
        return values.getOrDefault(key, "");
    }

    /** A list such as {@code local:disk,size=4G}. Its member without a name is given this one. */
    private Map<String, String> options(String key, String unnamed) {
        Map<String, String> options = new LinkedHashMap<>();
        for (String option : text(key).split(",", -1)) {
            String[] pair = option.split("=", 2);
            if (!option.isBlank()) {
                options.put(
                        pair.length == 1 ? unnamed : pair[0].strip().toLowerCase(Locale.ROOT),
                        pair[pair.length - 1].strip());
            }
        }
        return options;
    }

    private long number(String key, String value, long usual) {
        if (!value.matches("\\d{0,9}")) {
            throw ApplianceText.BAD_VALUE.refusal(file, key, value);
        }
        return value.isEmpty() ? usual : Long.parseLong(value);
    }

    private String oneOf(String key, String value, String pattern) {
        if (!value.matches("(?i)|" + pattern)) {
            throw ApplianceText.BAD_VALUE.refusal(file, key, value);
        }
        return value.toLowerCase(Locale.ROOT);
    }

    private static boolean isOn(@Nullable String value) {
        return value != null && value.matches("(?i)1|on|yes|true");
    }

    private Machine machine() {
        if (values.containsKey("rootfs")) {
            throw ApplianceText.CONTAINER.refusal(file);
        }
        long cores = number("cores", text("cores"), 1);
        machine.cpuCores = number("vcpus", text("vcpus"), cores * number("sockets", text("sockets"), 1));
        if (number("sockets", text("sockets"), 1) > 1) {
            machine.note(ApplianceText.SOCKETS, cores);
        }
        String memory = text("memory").replaceFirst("^current=", "");
        machine.memoryBytes = number("memory", memory, DEFAULT_MEBIBYTES) << 20;
        machine.windows = text("ostype").toLowerCase(Locale.ROOT).startsWith("w");
        if (!text("localtime").isEmpty()) {
            machine.readClock(isOn(text("localtime")));
        }
        readFirmware();
        Map<String, String> identity = options("smbios1", "uuid");
        machine.biosUuid = identity.getOrDefault("uuid", "");
        offerRest("smbios1", identity, "uuid|base64");
        Map<String, String> chipset = options("machine", "type");
        String type = oneOf("machine", chipset.getOrDefault("type", ""), "(pc|q35|virt)([-+][\\w.+-]*)?");
        // On an ARM64 node the file need not name the architecture.
        machine.readArchitecture(type.startsWith("virt") && text("arch").isEmpty() ? "aarch64" : text("arch"));
        // Without both, Proxmox takes its node's architecture. Only x86 has a BIOS.
        if (type.isEmpty() && text("arch").isEmpty() && !machine.firmware.equals(Machine.BIOS) && !namesX86Model()) {
            machine.note(ApplianceText.X86_ASSUMED);
        }
        KvmDevices kvm = machine.ofKvm(type.contains("q35"));
        offerRest("machine", chipset, "type");
        keys(DRIVE).forEach(key -> drive(key, kvm));
        keys(CARD).forEach(key -> card(key, kvm));
        readBootOrder();
        String description = text("description");
        machine.describe(
                description.isEmpty() ? String.join("\n", comments) : Folder.decoded(description),
                List.of(text("tags").split("[;,\\h]+", -1)));
        noteTheRest();
        return machine;
    }

    private boolean namesX86Model() {
        return values.getOrDefault("cpu", "").matches("(?i)(cputype=)?(x86-64|kvm64|qemu64).*");
    }

    private List<String> keys(Pattern pattern) {
        return values.keySet().stream()
                .filter(pattern.asMatchPredicate())
                .sorted(Comparator.<String>comparingInt(key -> BUSES.indexOf(key.replaceAll("\\d", "")))
                        .thenComparingInt(Proxmox::position))
                .toList();
    }

    private static int position(String key) {
        return Integer.parseInt(key.replaceAll("\\D", ""));
    }

    private void readFirmware() {
        Map<String, String> variables = options("efidisk0", "file");
        if (oneOf("bios", text("bios"), "ovmf|seabios").equals("ovmf")) {
            boolean enrolled = isOn(variables.get("pre-enrolled-keys")) && "4m".equals(variables.get("efitype"));
            machine.firmware = enrolled ? Machine.SECURE_BOOT : Machine.UEFI;
        }
        machine.tpm = !text("tpmstate0").isEmpty();
        // Their notes say that these stay behind.
        for (String key : List.of("efidisk0", "tpmstate0")) {
            candidates(key, options(key, "file").getOrDefault("file", "")).forEach(disks::use);
        }
    }

    private void drive(String key, KvmDevices kvm) {
        Map<String, String> options = options(key, "file");
        String volume = options.getOrDefault("file", options.getOrDefault("volume", ""));
        if (volume.matches(".*[:/]vm-\\d+-cloudinit(\\.\\w+)?|.*:cloudinit")) {
            candidates(key, volume).forEach(disks::use);
            machine.note(ApplianceText.CLOUD_INIT);
        } else if ("cdrom".equalsIgnoreCase(options.get("media")) || volume.matches("none|cdrom")) {
            if (!volume.matches("none|cdrom|")) {
                machine.note(ApplianceText.DISC, volume);
            }
        } else if (disk(key, volume, options) instanceof Api.ApplianceDisk disk) {
            machine.add(disk, false, isOn(options.get("snapshot")) ? "nonpersistent" : "");
            drives.add(key);
            kvm.addBus(bus(key));
            disk.readOnly(isOn(options.get("ro")) ? true : null);
            offerRest(
                    key,
                    options,
                    "file|volume|size|format|media|snapshot|ro|backup|replicate|shared|iothread|aio|discard");
        } else {
            machine.note(ApplianceText.NOT_IN_BACKUP, key, volume);
        }
    }

    private String bus(String key) {
        String bus = key.replaceAll("\\d", "");
        String controller = text("scsihw").toLowerCase(Locale.ROOT);
        return switch (bus) {
            case "virtio" -> KvmDevices.VIRTIO_BLK;
            case "scsi" ->
                controller.startsWith("virtio-scsi")
                        ? KvmDevices.VIRTIO_SCSI
                        : controller.isEmpty() ? "lsi" : controller;
            default -> bus;
        };
    }

    /** Null: the backup has left it out, as the configuration says. */
    private Api.@Nullable ApplianceDisk disk(String key, String volume, Map<String, String> options) {
        boolean leftOut = options.containsKey("backup") && !isOn(options.get("backup"));
        if (backup != null) {
            if (backup.header().devices().get("drive-" + key) instanceof Vma.Device device) {
                var member = new UploadForm.Member("drive-" + key, device.sizeBytes());
                return Disks.inArchive(file, backup.file(), UploadForm.VMA, member);
            }
            return null;
        }
        List<String> candidates = candidates(key, volume);
        disks.folder().ask(candidates);
        List<String> found = candidates.stream()
                .filter(name -> disks.folder().file(name) != null)
                .toList();
        if (found.isEmpty()) {
            if (leftOut && file.equals("qemu-server.conf")) {
                return null;
            }
            String path = volume.startsWith("/") ? volume : "$(pvesm path " + volume + ")";
            throw ApplianceText.LACKS_VOLUME.refusal(key, volume, stem(volume), path);
        }
        String name = found.getFirst();
        if (found.size() > 1 && !name.contains("/")) {
            throw ApplianceText.WHICH_COPY.refusal(key, String.join(", ", found));
        }
        long size = sizeBytes(key, options.getOrDefault("size", "0"));
        boolean raw = name.endsWith(".raw")
                || (Folder.lastPart(name).equals(volumeName(volume))
                        && !name.matches(".*\\.(qcow2|vmdk)")
                        && options.getOrDefault("format", "raw").equals("raw"));
        Api.ApplianceDisk disk = raw ? disks.inRawFile(name, size) : disks.inFile(name, size);
        // Each storage numbers its volumes from 0, so the UEFI variables often have the name of a disk.
        if (disk.sizeBytes() < size) {
            throw ApplianceText.SMALLER_COPY.refusal(name, key, volume);
        }
        return disk;
    }

    private static String volumeName(String volume) {
        return Folder.lastPart(volume.startsWith("/") ? volume : volume.substring(volume.indexOf(':') + 1));
    }

    private static String stem(String volume) {
        return volumeName(volume).replaceFirst("\\.(raw|qcow2|vmdk)$", "");
    }

    /**
     * The names that the copy of a volume may have. Two storages may each have a volume of one name, so those in a
     * folder of the storage's name come first. The last is the one that {@code vma extract} gives.
     */
    private static List<String> candidates(String key, String volume) {
        String name = volumeName(volume);
        String stem = stem(volume);
        String storage = volume.matches("[\\w.-]+:.*") ? volume.substring(0, volume.indexOf(':')) + "/" : "";
        return Stream.concat(
                        Stream.of(storage, "")
                                .flatMap(folder -> Stream.of(name, stem + ".qcow2", stem + ".raw", stem + ".img")
                                        .map(each -> Folder.inside(folder + each))),
                        Stream.of("disk-drive-" + key + ".raw", "disk-drive-" + key + "-backup.raw"))
                .filter(each -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private long sizeBytes(String key, String size) {
        Matcher parts = SIZE.matcher(size.toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            throw ApplianceText.BAD_VALUE.refusal(file, key, "size=" + size);
        }
        int power = parts.group(2).isEmpty() ? 0 : 1 + "KMGT".indexOf(parts.group(2));
        return (long) (Double.parseDouble(parts.group(1)) * Math.pow(1024, power));
    }

    /** The model is a key whose value is the address, unless both have keys of their own. */
    private void card(String key, KvmDevices kvm) {
        Map<String, String> options = options(key, "model");
        String model = options.keySet().stream()
                .filter(name -> !name.equals("macaddr")
                        && MAC.matcher(options.getOrDefault(name, "")).matches())
                .findFirst()
                .orElse(options.getOrDefault("model", ""));
        if (model.isEmpty()) {
            throw ApplianceText.BAD_VALUE.refusal(file, key, text(key));
        }
        // A VLAN is another network than its bridge.
        String network =
                options.getOrDefault("bridge", "user") + (options.containsKey("tag") ? "." + options.get("tag") : "");
        String mac = options.getOrDefault(model, options.getOrDefault("macaddr", ""));
        machine.cards.add(new Machine.Card(network, mac, !isOn(options.get("link_down"))));
        int bus = kvm.isQ35() ? FIRST_BUS_OF_Q35 + furtherPorts() : 0;
        int slot = position(key) < CARDS_ON_FIRST_BUS ? FIRST_CARD_SLOT + position(key) : NO_SLOT;
        kvm.addAdapter(model, new KvmDevices.Address(bus, slot, true));
        offerRest(key, options, Pattern.quote(model) + "|model|macaddr|bridge|tag|link_down");
    }

    private int furtherPorts() {
        // Windows 7 gets its host's devices on the first bus.
        if (text("ostype").equals("win7")) {
            return 0;
        }
        return (int) values.keySet().stream()
                .filter(key -> key.matches("hostpci\\d{1,2}") && position(key) >= USUAL_PORTS)
                .filter(key -> values.getOrDefault(key, "").contains("pcie=1"))
                .count();
    }

    /** Older files have letters for the kinds of devices, and name one disk. */
    private void readBootOrder() {
        Map<String, String> boot = options("boot", "legacy");
        String legacyDisk = text("bootdisk");
        List<String> order = List.of(boot.getOrDefault("order", legacyDisk).split("\\h*;\\h*", -1));
        order.stream().filter(drives::contains).map(drives::indexOf).forEach(machine.bootOrder::add);
        if (boot.containsKey("order")) {
            machine.bootFrom(order.stream()
                    .filter(key ->
                            DRIVE.matcher(key).matches() || CARD.matcher(key).matches())
                    .map(key -> drives.contains(key) ? "disk" : key.startsWith("net") ? "network" : "cdrom")
                    .toList());
        } else {
            machine.bootFrom(boot.getOrDefault("legacy", DEFAULT_BOOT));
        }
    }

    private void offerRest(String key, Map<String, String> options, String read) {
        options.forEach((name, value) -> {
            if (!name.matches(read) && !value.equals("0")) {
                settings.offer(key + "." + name, value);
            }
        });
    }

    private void noteTheRest() {
        if (!text("vmstate").isEmpty()) {
            machine.note(ApplianceText.SUSPENDED);
        }
        List<String> snapshots = sections.stream()
                .filter(name -> !name.equalsIgnoreCase("PENDING") && !name.startsWith("special:"))
                .toList();
        if (!snapshots.isEmpty()) {
            machine.note(ApplianceText.SNAPSHOTS, ApplianceText.some(snapshots));
        }
        if (sections.stream().anyMatch("PENDING"::equalsIgnoreCase)) {
            machine.note(ApplianceText.PENDING);
        }
        for (String key : List.copyOf(unread)) {
            String value = text(key);
            if (key.matches("unused\\d+")) {
                candidates(key, value).forEach(disks::use);
                machine.note(ApplianceText.UNUSED_DISK, value);
            } else if (DEVICE.matcher(key).matches() || (key.matches("serial\\d") && !value.equals("socket"))) {
                machine.leftOut.add(key);
            } else if (!key.matches("meta|digest|parent|scsihw|agent|serial0")
                    && !(key + value).matches("(numa|onboot|template)0")) {
                settings.offer(key, value);
            }
        }
        settings.noteTheRest();
    }
}
