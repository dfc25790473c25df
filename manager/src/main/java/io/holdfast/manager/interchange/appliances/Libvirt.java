package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the XML of a libvirt domain, as {@code virsh dumpxml} prints it, with its disks beside it. */
final class Libvirt {
    private static final Pattern ROOT = Pattern.compile("<domain\\s[^<>]*\\btype\\s*=");
    private static final Pattern UNIT = Pattern.compile("(?i)b|bytes?|([kmgt])(ib|b)?");

    /** Elements that are read, that only describe, or that every VM here has too. */
    private static final String READ =
            "name|uuid|hwuuid|title|description|metadata|memory|currentMemory|vcpu|os|devices|features"
                    + "|clock|resource|seclabel|pm|on_poweroff|on_reboot|on_crash";

    private static final String GIVEN_DEVICES =
            "disk|emulator|controller|graphics|video|console|channel|memballoon|audio";

    private final String file;
    private final Disks disks;
    private final Node domain;
    private final Node devices;
    private final LibvirtControllers controllers;
    private final Machine machine;
    private final ForeignSettings settings;

    /** What each number of a boot order names: the position of a disk, or another kind of device. */
    private final Map<Long, Integer> bootDisks = new TreeMap<>();

    private final Map<Long, String> bootDevices = new TreeMap<>();

    Libvirt(String file, byte[] content, Disks disks) {
        this.file = file;
        this.disks = disks;
        domain = Node.parse(file, content);
        if (!domain.is("domain")) {
            throw ApplianceText.NO_VM.refusal(file);
        }
        devices = domain.child("devices").orElseThrow(() -> ApplianceText.NO_VM.refusal(file));
        controllers = new LibvirtControllers(devices);
        machine = new Machine(domain.text("name").isEmpty() ? Appliance.stem(file) : domain.text("name"));
        settings = new ForeignSettings(machine);
    }

    static boolean isDomain(String text) {
        return ROOT.matcher(text).find();
    }

    Machine machine() {
        Node os = domain.child("os").orElse(domain);
        if (domain.attribute("type").equals("lxc") || os.text("type").equals("exe")) {
            throw ApplianceText.CONTAINER.refusal(file);
        }
        if (os.text("type").matches("linux|xen|xenpvh")
                && domain.attribute("type").equals("xen")) {
            machine.refuse(ApplianceText.PARAVIRTUAL, machine.name);
        } else if (domain.attribute("type").equals("xen")) {
            machine.note(ApplianceText.XEN_DEVICES);
        }
        if (!os.text("kernel").isEmpty()) {
            machine.note(ApplianceText.OWN_KERNEL);
        }
        machine.readArchitecture(os.attribute("type", "arch"));
        String current = domain.attribute("vcpu", "current");
        machine.cpuCores = number("vcpu", current.isEmpty() ? domain.text("vcpu") : current, 1);
        machine.memoryBytes = memoryBytes();
        machine.firmware = firmware(os);
        // People give Linux the enlightenments of Hyper-V too, so they count only where no system is named.
        machine.windows = domain.child("metadata").stream()
                .flatMap(metadata -> metadata.all("os").stream())
                .map(system -> system.attribute("id").contains("microsoft.com/win"))
                .findFirst()
                .orElse(!domain.all("hyperv").isEmpty());
        readClock();
        machine.biosUuid = domain.text(domain.child("hwuuid").isPresent() ? "hwuuid" : "uuid");
        KvmDevices kvm = machine.ofKvm(os.attribute("type", "machine").contains("q35"));
        drives().forEach(drive -> drive(drive, kvm));
        devices.children().forEach(device -> device(device, kvm));
        machine.bootOrder.addAll(bootDisks.values());
        machine.bootFrom(Stream.concat(
                        bootDevices.values().stream(),
                        os.all("boot").stream()
                                .map(boot -> boot.attribute("dev").replace("hd", "disk")))
                .filter(device -> device.matches("disk|cdrom|network"))
                .toList());
        machine.describe(domain.text("title") + "\n" + domain.text("description"), List.of());
        domain.children().stream()
                .filter(child -> !child.name().matches(READ))
                .forEach(child -> settings.offer(child.name(), child.text()));
        domain.child("features").stream()
                .flatMap(features -> features.children().stream())
                .filter(feature -> !feature.name().matches("acpi|apic|pae|vmport|smm|hyperv|gic"))
                .forEach(feature -> settings.offer("features." + feature.name(), ""));
        domain.child("os")
                .ifPresent(each -> offerRest("os", each, "type|boot|loader|nvram|firmware|kernel|initrd|cmdline|dtb"));
        settings.noteTheRest();
        return machine;
    }

    private void readClock() {
        String adjustment = domain.attribute("clock", "adjustment");
        String zone = domain.attribute("clock", "timezone");
        switch (domain.attribute("clock", "offset")) {
            case "", "utc", "variable" -> {
                if (domain.attribute("clock", "basis").equals("localtime")) {
                    machine.readClock(true);
                } else {
                    machine.readClockOffset(adjustment.matches("|reset") ? "0" : adjustment, settings);
                }
            }
            case "localtime", "timezone" -> machine.readClock(true);
            default -> settings.offer("clock", "");
        }
        if (machine.windows && !zone.isEmpty()) {
            machine.hardwareSettings.timeZone(zone);
        }
    }

    /** As libvirt sorts them when it defines a domain: buses as they first appear, and each by its targets. */
    private List<Node> drives() {
        List<Node> drives =
                devices.children().stream().filter(device -> device.is("disk")).toList();
        List<String> buses = drives.stream().map(Libvirt::namedBus).distinct().toList();
        return drives.stream()
                .sorted(Comparator.<Node>comparingInt(drive -> buses.indexOf(namedBus(drive)))
                        .thenComparingInt(
                                drive -> drive.attribute("target", "dev").length())
                        .thenComparing(drive -> drive.attribute("target", "dev")))
                .toList();
    }

    private long number(String name, String value, long usual) {
        if (!value.matches("\\d{0,15}")) {
            throw ApplianceText.BAD_VALUE.refusal(file, name, value);
        }
        return value.isEmpty() ? usual : Long.parseLong(value);
    }

    /** Without a total, libvirt adds up the NUMA cells and the memory modules. */
    private long memoryBytes() {
        List<Node> cells = domain.child("cpu").map(cpu -> cpu.all("cell")).orElse(List.of());
        if (domain.child("memory").isPresent() || cells.isEmpty()) {
            return domain.child("memory")
                    .or(() -> domain.child("currentMemory"))
                    .map(memory -> bytes(memory, memory.text()))
                    .orElse(0L);
        }
        return Stream.concat(
                        cells.stream().map(cell -> bytes(cell, cell.attribute("memory"))),
                        devices.all("memory").stream()
                                .flatMap(module ->
                                        module.child("target").flatMap(target -> target.child("size")).stream())
                                .map(size -> bytes(size, size.text())))
                .mapToLong(Long::longValue)
                .sum();
    }

    /** KB counts by 1000, and both K and KiB by 1024. The result is in whole MiB, as QEMU gets it. */
    private long bytes(Node memory, String quantity) {
        String written = memory.attribute("unit").isEmpty() ? "KiB" : memory.attribute("unit");
        Matcher unit = UNIT.matcher(written);
        if (!unit.matches()) {
            throw ApplianceText.BAD_VALUE.refusal(file, "unit", written);
        }
        int power = unit.group(1) == null ? 0 : 1 + "kmgt".indexOf(unit.group(1).toLowerCase(Locale.ROOT));
        double bytes =
                number("memory", quantity, 0) * Math.pow("b".equalsIgnoreCase(unit.group(2)) ? 1000 : 1024, power);
        return (long) (Math.ceil(bytes / (1 << 20)) * (1 << 20));
    }

    /** A loader that is "secure" only can enforce signatures. It does so once keys are enrolled. */
    private String firmware(Node os) {
        if (!os.attribute("firmware").equals("efi")
                && !os.attribute("loader", "type").equals("pflash")
                && !os.text("loader").matches("(?is).*(ovmf|edk2).*")) {
            return Machine.BIOS;
        }
        String enrolled = feature(os, "enrolled-keys");
        if (!enrolled.isEmpty()) {
            return enrolled.equals("yes") ? Machine.SECURE_BOOT : Machine.UEFI;
        }
        String template = os.attribute("nvram", "template");
        if (template.matches(".*(\\.ms\\.|-ms-|VARS(_4M)?\\.secboot).*")
                || os.text("loader").matches(".*(\\.ms\\.|-ms-).*")) {
            return Machine.SECURE_BOOT;
        }
        // Without a template, the settings of its host have chosen the keys.
        String secure =
                feature(os, "secure-boot").isEmpty() ? os.attribute("loader", "secure") : feature(os, "secure-boot");
        boolean able = secure.isEmpty() ? os.text("loader").isEmpty() : secure.equals("yes");
        if (able && template.isEmpty() && !os.attribute("type", "arch").equals("aarch64")) {
            machine.note(ApplianceText.MAYBE_SECURE_BOOT);
        }
        return Machine.UEFI;
    }

    /** Empty: it is left to the host. */
    private static String feature(Node os, String name) {
        return os.all("feature").stream()
                .filter(feature -> feature.attribute("name").equals(name))
                .map(feature -> feature.attribute("enabled"))
                .findFirst()
                .orElse("");
    }

    private void device(Node device, KvmDevices kvm) {
        switch (device.name()) {
            case "interface" -> card(device, kvm);
            case "tpm" -> machine.tpm = true;
            case "serial", "input" -> {
                // Every VM has a console, a keyboard and a mouse. Other kinds lead to something on the host.
                if (!device.attribute("type").matches("|pty|null|vc|stdio|tablet|mouse|keyboard")) {
                    machine.leftOut.add(device.name() + " " + device.attribute("type"));
                }
            }
            default -> {
                if (!device.name().matches(GIVEN_DEVICES) && !machine.leftOut.contains(device.name())) {
                    machine.leftOut.add(device.name());
                }
            }
        }
    }

    private void drive(Node drive, KvmDevices kvm) {
        String source = Stream.of("file", "dev", "volume", "name")
                .map(attribute -> drive.attribute("source", attribute))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
        String target = drive.attribute("target", "dev");
        if (drive.attribute("device").matches("cdrom|floppy")) {
            if (!source.isEmpty()) {
                disks.use(source);
                machine.note(ApplianceText.DISC, source);
            }
            bootPosition(drive).ifPresent(order -> bootDevices.put(order, drive.attribute("device")));
            return;
        }
        boolean indirect =
                source.isEmpty() || !drive.all("encryption", "slices").isEmpty();
        String copy = target + ".qcow2";
        if (indirect && disks.folder().find(copy) == null) {
            throw ApplianceText.LACKS_COPY.refusal(target, copy);
        }
        bootPosition(drive).ifPresent(order -> {
            bootDevices.put(order, "disk");
            bootDisks.put(order, machine.disks().size());
        });
        Api.ApplianceDisk disk = indirect
                ? disks.inFile(copy, 0)
                : disk(source, drive.attribute("driver", "type").equals("raw"));
        machine.add(
                disk,
                drive.child("shareable").isPresent(),
                drive.child("transient").isPresent() ? "nonpersistent" : "");
        kvm.addBus(bus(drive));
        disk.readOnly(drive.child("readonly").isPresent() ? true : null);
        if (!drive.attribute("blockio", "logical_block_size").matches("|512")) {
            throw ApplianceText.LARGE_SECTORS.refusal(disk.file());
        }
        offerRest(
                target,
                drive,
                "driver|source|target|boot|address|alias|backingStore|shareable|transient|readonly|auth");
    }

    /** The copy of a device or of a network disk may have got an ending. */
    private Api.ApplianceDisk disk(String source, boolean raw) {
        String name = Folder.lastPart(source);
        List<String> candidates = Stream.of(Folder.inside(source), name, name + ".qcow2", name + ".raw", name + ".img")
                .distinct()
                .toList();
        disks.folder().ask(candidates);
        List<String> found = candidates.stream()
                .filter(each -> disks.folder().file(each) != null)
                .toList();
        if (found.isEmpty()) {
            throw ApplianceText.LACKS_FILE.refusal(name);
        }
        String first = found.getFirst();
        boolean original = Folder.lastPart(first).equals(name);
        if (!original && found.size() > 1) {
            throw ApplianceText.WHICH_COPY.refusal(source, String.join(", ", found));
        }
        return raw && (original || first.endsWith(".raw")) ? disks.inRawFile(first, 0) : disks.inFile(first, 0);
    }

    private static String namedBus(Node drive) {
        String bus = drive.attribute("target", "bus");
        String target = drive.attribute("target", "dev");
        return !bus.isEmpty() ? bus : target.startsWith("vd") ? "virtio" : target.startsWith("sd") ? "scsi" : "ide";
    }

    private String bus(Node drive) {
        String bus = namedBus(drive);
        return switch (bus) {
            case "scsi" -> controllers.scsiBusOf(drive);
            case "virtio" -> KvmDevices.VIRTIO_BLK;
            default -> bus;
        };
    }

    private Optional<Long> bootPosition(Node device) {
        return device.child("boot").map(boot -> number("boot order", boot.attribute("order"), 0));
    }

    private void card(Node card, KvmDevices kvm) {
        if (card.attribute("type").equals("hostdev")) {
            machine.leftOut.add("interface " + card.attribute("mac", "address"));
            return;
        }
        // A port group or a VLAN is another network than its bridge.
        String network = Stream.concat(
                        Stream.of("network", "bridge", "dev")
                                .map(attribute -> card.attribute("source", attribute))
                                .filter(name -> !name.isEmpty())
                                .limit(1),
                        Stream.concat(
                                Stream.of(card.attribute("source", "portgroup")),
                                card.all("tag").stream().map(tag -> tag.attribute("id"))))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("."));
        String model = card.attribute("model", "type");
        machine.cards.add(new Machine.Card(
                network.isEmpty() ? card.attribute("type") : network,
                card.attribute("mac", "address"),
                !card.attribute("link", "state").equals("down")));
        kvm.addAdapter(
                model.isEmpty() ? "rtl8139" : model.startsWith("virtio") ? KvmDevices.VIRTIO : model,
                controllers.addressOf(card));
        bootPosition(card).ifPresent(order -> bootDevices.put(order, "network"));
        offerRest("interface", card, "source|mac|model|link|vlan|address|alias|target|boot");
    }

    private void offerRest(String device, Node element, String read) {
        element.children().stream()
                .filter(child -> !child.name().matches(read))
                .forEach(child -> settings.offer(device + "." + child.name(), child.text()));
    }
}
