package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.inventory.NetworkAddress;
import io.holdfast.manager.compute.vmdefinition.VmDefinition;
import io.holdfast.protocol.disk.FileKind;
import io.holdfast.protocol.disk.Vmdk;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A virtual machine as its reader finds it. What a file does not say stays as it is here. */
final class Machine {
    static final String BIOS = "bios";
    static final String UEFI = "uefi";
    static final String SECURE_BOOT = "secure-boot";

    private static final int MOST_DISKS = 256;
    private static final int MOST_NOTES = 500;
    private static final Pattern ARM64 = Pattern.compile("(?i)^arm-|arm64|aarch64");
    private static final Pattern OTHER_PROCESSOR =
            Pattern.compile("(?i)ppc64|s390x|riscv|loongarch|^(ppc|sparc|mips|armv[5-7])");
    private static final Pattern TAG = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._:=-]{0,62}");
    private static final int MAX_TAGS = 50;
    private static final int MAX_DESCRIPTION = 4000;

    /** Zones differ by quarters of an hour. A smaller offset of a clock is drift. */
    private static final int ZONE_STEP_SECONDS = 900;

    /** @param mac as the file has it; empty: it names none */
    record Card(String network, String mac, boolean connected) {}

    final String name;
    final List<Card> cards = new ArrayList<>();

    /** The names of devices that have no counterpart here. */
    final List<String> leftOut = new ArrayList<>();

    /** By their positions, the adapters that have another model than the VM. */
    final Map<Integer, String> adapterModels = new TreeMap<>();

    /** Positions of the disks that the file names for the boot, in its order. */
    final List<Integer> bootOrder = new ArrayList<>();

    private final List<Api.ApplianceDisk> disks = new ArrayList<>();
    private final List<Api.Text> notes = new ArrayList<>();

    /** 0: the file does not say. */
    long cpuCores;

    long memoryBytes;
    String firmware = BIOS;
    boolean windows;
    boolean tpm;
    private boolean arm;

    /** Its UEFI variables, as a firmware volume. Null: they stay behind. */
    Api.@Nullable ApplianceDisk firmwareState;

    /** That volume holds the keys of its TPM too. */
    boolean keepsTpm;

    /** What a guest of KVM had. Null: it comes from another hypervisor. */
    @Nullable
    KvmDevices kvm;

    /** An adapter without a link comes along as such. Else it stays behind. */
    boolean keepsDisconnected;

    /** Fields of the new VM, and of its hardware, that count over all else. */
    final Api.NewVm settings = new Api.NewVm();

    final Api.NewHardware hardwareSettings = new Api.NewHardware();

    /** Of its firmware, as the file has it. Empty: it names none, or one that stays behind. */
    String biosUuid = "";

    private Api.@Nullable Text refusal;

    /** It surely has virtio drivers. */
    boolean fromKvm;

    boolean described = true;

    /** Its disks hang on controllers of several kinds, so their order tells nothing of the boot. */
    boolean mixedBuses;

    Machine(String name) {
        this.name = ApplianceText.printable(name);
    }

    /** With a proposal for what no file says. */
    static Machine undescribed(String name) {
        Machine machine = new Machine(name);
        machine.described = false;
        machine.cpuCores = 2;
        machine.memoryBytes = 2L << 30;
        return machine;
    }

    /** Reads a platform's word for the firmware. A guest would not boot with a wrong guess. */
    static boolean isUefi(String file, String word) {
        if (!word.matches("(?i)|bios|u?efi")) {
            throw ApplianceText.BAD_VALUE.refusal(file, "firmware", word);
        }
        return word.matches("(?i)u?efi");
    }

    /** Marks it as a guest of KVM, whose reader then names its devices. */
    KvmDevices ofKvm(boolean q35) {
        KvmDevices devices = new KvmDevices(this, q35);
        kvm = devices;
        keepsDisconnected = true;
        return devices;
    }

    List<Api.ApplianceDisk> disks() {
        return disks;
    }

    /** It can't run here. Other VMs of its file may. */
    void refuse(ApplianceText text, Object... arguments) {
        refusal = refusal == null ? text.note(arguments) : refusal;
    }

    /** The manager would refuse the VM for this too, but only after the upload. */
    void requireBootRecord(Parts parts) {
        FirstSector first = new FirstSector(parts);
        if (!disks.isEmpty()
                && disks.stream()
                        .allMatch(disk -> first.of(disk)
                                .filter(sector -> !FileKind.hasBootRecord(sector))
                                .isPresent())) {
            refuse(ApplianceText.NO_BOOT_RECORD, name);
        }
    }

    /** Where no file names them, the partition tables tell the boot disk and the firmware. */
    void guessFirmware(Parts parts) {
        List<byte[]> sectors =
                parts.together(disks, disk -> new FirstSector(parts).of(disk).orElse(new byte[Vmdk.SECTOR]));
        IntStream.range(0, disks.size())
                .filter(position -> FirstSector.hasActivePartition(sectors.get(position)))
                .forEach(bootOrder::add);
        // GRUB boots a GPT disk by BIOS too, and its data disks look like those of UEFI.
        boolean grub =
                sectors.stream().anyMatch(sector -> new String(sector, StandardCharsets.ISO_8859_1).contains("GRUB"));
        if (bootOrder.isEmpty() && !grub && sectors.stream().anyMatch(FirstSector::needsUefi)) {
            firmware = UEFI;
            note(ApplianceText.UEFI_GUESSED);
        }
    }

    /** Takes over the words that people have written about it, as far as they fit. */
    void describe(String description, List<String> tags) {
        String text = description.strip();
        if (text.length() > MAX_DESCRIPTION) {
            note(ApplianceText.LONG_DESCRIPTION, MAX_DESCRIPTION);
        }
        settings.notes(text.isEmpty() ? null : text.substring(0, Math.min(text.length(), MAX_DESCRIPTION)));
        List<String> fitting = tags.stream()
                .filter(TAG.asMatchPredicate())
                .distinct()
                .limit(MAX_TAGS)
                .toList();
        settings.tags(fitting.isEmpty() ? null : fitting);
        List<String> others = tags.stream()
                .filter(tag -> !tag.isEmpty() && !fitting.contains(tag))
                .toList();
        if (!others.isEmpty()) {
            note(ApplianceText.OTHER_TAGS, ApplianceText.some(others));
        }
    }

    /** @param devices of {@code disk}, {@code cdrom} and {@code network}, in the order in which they were tried */
    void bootFrom(List<String> devices) {
        if (!devices.isEmpty()) {
            hardwareSettings.bootOrder(Stream.concat(devices.stream(), Stream.of("disk"))
                    .distinct()
                    .toList());
        }
    }

    /** The same in QEMU's letters, such as {@code cdn}. */
    void bootFrom(String letters) {
        bootFrom(letters.chars()
                .map("cdn"::indexOf)
                .filter(position -> position >= 0)
                .mapToObj(List.of("disk", "cdrom", "network")::get)
                .toList());
    }

    /** Here the clock of Windows runs in local time, and every other in UTC. Call it once the system is known. */
    void readClock(boolean local) {
        if (windows && !local) {
            hardwareSettings.timeZone("UTC");
        } else if (local && !windows) {
            note(ApplianceText.LOCAL_CLOCK);
        }
    }

    /** The same for a clock that is some seconds ahead of UTC. They name no zone, because of summer time. */
    void readClockOffset(String seconds, ForeignSettings rest) {
        if (!seconds.matches("[-+]?\\d{1,9}")
                || Math.abs(Integer.parseInt(seconds)) > ZoneOffset.MAX.getTotalSeconds()) {
            rest.offer("clock", seconds);
            return;
        }
        int offset = Math.round(Float.parseFloat(seconds) / ZONE_STEP_SECONDS) * ZONE_STEP_SECONDS;
        if (offset == 0) {
            readClock(false);
        } else {
            note(ApplianceText.CLOCK_OFFSET, "UTC" + ZoneOffset.ofTotalSeconds(offset));
        }
    }

    /** @param order the present position of each disk, in their new order */
    void reorderDisks(List<Integer> order) {
        List<Api.ApplianceDisk> before = List.copyOf(disks);
        disks.clear();
        order.forEach(position -> disks.add(before.get(position)));
        bootOrder.replaceAll(order::indexOf);
    }

    void add(Api.ApplianceDisk disk) {
        if (disks.size() == MOST_DISKS) {
            throw ApplianceText.TOO_MANY.refusal(name, MOST_DISKS);
        }
        disks.add(disk);
    }

    /** @param mode VMware's word for what becomes of changes */
    void add(Api.ApplianceDisk disk, boolean shared, String mode) {
        String title = disk.file().isEmpty() ? "disk" + disks.size() : disk.file();
        if (shared) {
            throw ApplianceText.SHARED.refusal(title);
        }
        if (mode.toLowerCase(Locale.ROOT).endsWith("nonpersistent")) {
            note(ApplianceText.NONPERSISTENT, title);
        }
        add(disk);
    }

    /** @param system a platform's word for the guest's operating system */
    void readArchitecture(String system) {
        arm |= ARM64.matcher(system).find();
        if (OTHER_PROCESSOR.matcher(system).find()) {
            throw ApplianceText.PROCESSOR.refusal(name, system);
        }
    }

    void note(ApplianceText text, Object... arguments) {
        note(text.note(arguments));
    }

    void note(Api.Text text) {
        if (notes.size() == MOST_NOTES) {
            throw ApplianceText.TOO_MANY.refusal(name, MOST_NOTES);
        }
        notes.add(text);
    }

    /** @param taken the MAC addresses and the BIOS UUIDs that are in use; gets those of this VM */
    Api.ApplianceVm view(Set<String> taken) {
        keepBiosUuid(taken);
        List<Api.Nic> nics = new ArrayList<>();
        List<Long> disconnected = new ArrayList<>();
        for (Card card : cards) {
            if (card.connected() || keepsDisconnected) {
                nics.add(nic(card, taken).connected(card.connected() ? null : false));
            } else {
                disconnected.add((long) nics.size() + disconnected.size());
                note(ApplianceText.DISCONNECTED, card.network() + (card.mac().isEmpty() ? "" : ", " + card.mac()));
            }
        }
        if (cpuCores <= 0 || memoryBytes <= 0) {
            note(ApplianceText.NO_SIZE);
        }
        if (disks.isEmpty()) {
            note(ApplianceText.NO_DISK);
        }
        if (arm) {
            firmware = UEFI;
            note(ApplianceText.ARM64);
        }
        boolean uefi = !firmware.equals(BIOS);
        if (uefi && firmwareState == null) {
            note(ApplianceText.UEFI_ENTRIES);
        }
        if (tpm) {
            note(!uefi ? ApplianceText.NO_TPM : keepsTpm ? ApplianceText.SAME_TPM : ApplianceText.NEW_TPM);
        }
        if (!leftOut.isEmpty()) {
            note(ApplianceText.DEVICES, String.join(", ", leftOut));
        }
        Api.NewHardware hardware = new Api.NewHardware().firmware(firmware).windows(windows);
        if (tpm && uefi) {
            hardware.tpm(true);
        }
        if (disks.size() > 1) {
            if (kvm != null) {
                kvm.orderDisks();
            }
            hardware.bootDisks(bootDisks());
        }
        if (described) {
            // Named, so that a cluster of the other architecture refuses it.
            hardware.machine(arm ? "virt" : "q35");
        }
        if (arm && kvm != null) {
            kvm.applyToArm(hardware);
        } else if (arm) {
            hardware.diskBus("virtio-scsi").nicModel("virtio");
        } else if (kvm != null) {
            kvm.apply(hardware);
        } else if (!fromKvm) {
            hardware.diskBus("sata").nicModel("e1000e");
        }
        hardware.setAll(hardwareSettings);
        adapterModels.forEach((position, model) -> nics.get(position).model(model));
        return new Api.ApplianceVm()
                .name(name)
                .described(described)
                .cpuCores(Math.clamp(cpuCores, 1, Integer.MAX_VALUE))
                .memoryBytes(memoryBytes > 0 ? memoryBytes : 1L << 30)
                .hardware(hardware)
                .cards(nics)
                .disconnectedCards(disconnected)
                .disks(disks)
                .firmware(uefi ? firmwareState : null)
                .notes(notes)
                .settings(settings)
                .refusal(refusal);
    }

    private void keepBiosUuid(Set<String> taken) {
        if (biosUuid.isEmpty()) {
            return;
        }
        // Libvirt takes one without hyphens too.
        String uuid = biosUuid.toLowerCase(Locale.ROOT)
                .replace("-", "")
                .replaceFirst("^(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
        if (!uuid.matches(VmDefinition.BIOS_UUID)) {
            note(ApplianceText.BIOS_UUID);
        } else if (taken.add(uuid)) {
            settings.biosUuid(uuid);
        } else {
            note(ApplianceText.TAKEN_UUID, uuid);
        }
    }

    /** UEFI tries them all, and a BIOS only the first. */
    private List<String> bootDisks() {
        List<Integer> order = new ArrayList<>(bootOrder);
        if (order.isEmpty() && mixedBuses) {
            int first = madeFirst();
            order.add(first);
            if (firmware.equals(BIOS)) {
                note(
                        ApplianceText.BOOT_GUESSED,
                        "disk" + first,
                        disks.get(first).file());
            }
        }
        IntStream.range(0, disks.size()).forEach(order::add);
        return order.stream().distinct().map(position -> "disk" + position).toList();
    }

    /** VMware names later disks after the first one, with a number behind. */
    private int madeFirst() {
        List<String> stems =
                disks.stream().map(disk -> Appliance.stem(disk.file())).toList();
        return stems.stream()
                .map(stem -> stem.replaceFirst("[-_]\\d{1,3}$", ""))
                .filter(stem -> !stem.isEmpty() && stems.contains(stem))
                .findFirst()
                .map(stems::indexOf)
                .orElse(0);
    }

    private Api.Nic nic(Card card, Set<String> macs) {
        Api.Nic nic = new Api.Nic().network(ApplianceText.printable(card.network()));
        if (card.mac().isEmpty()) {
            return nic;
        }
        // VirtualBox writes no colons.
        String mac = NetworkAddress.mac(card.mac().replaceAll("(\\p{XDigit}{2})(?=\\p{XDigit})", "$1:"));
        if (mac != null && macs.add(mac)) {
            return nic.mac(mac);
        }
        note(ApplianceText.NEW_MAC, card.mac());
        return nic;
    }
}
