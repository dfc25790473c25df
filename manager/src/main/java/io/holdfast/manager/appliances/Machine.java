package io.holdfast.manager.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.inventory.NetworkAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A virtual machine as its reader finds it. What a file does not say stays as it is here. */
final class Machine {
    static final String BIOS = "bios";
    static final String UEFI = "uefi";
    static final String SECURE_BOOT = "secure-boot";

    private static final int MOST_DISKS = 256;
    private static final int MOST_NOTES = 500;
    private static final Pattern ARM64 = Pattern.compile("(?i)^arm-|arm64|aarch64");
    private static final Pattern OTHER_PROCESSOR = Pattern.compile("(?i)ppc64|s390x");

    /** @param mac as the file has it; empty: it names none */
    record Card(String network, String mac, boolean connected) {}

    final String name;
    final List<Card> cards = new ArrayList<>();

    /** The names of devices that have no counterpart here. */
    final List<String> leftOut = new ArrayList<>();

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

    /** It surely has virtio drivers. */
    boolean fromKvm;

    boolean described = true;

    /** Its disks hang on controllers of several kinds, so their order tells nothing of the boot. */
    boolean mixedBuses;

    Machine(String name) {
        this.name = ApplianceText.printable(name);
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
        if (notes.size() == MOST_NOTES) {
            throw ApplianceText.TOO_MANY.refusal(name, MOST_NOTES);
        }
        notes.add(text.note(arguments));
    }

    /** @param macs that are in use; gets those of this VM */
    Api.ApplianceVm view(Set<String> macs) {
        List<Api.Nic> nics = new ArrayList<>();
        List<Long> disconnected = new ArrayList<>();
        for (Card card : cards) {
            if (card.connected()) {
                nics.add(nic(card, macs));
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
        if (uefi) {
            note(ApplianceText.UEFI_ENTRIES);
        }
        if (tpm) {
            note(uefi ? ApplianceText.NEW_TPM : ApplianceText.NO_TPM);
        }
        if (!leftOut.isEmpty()) {
            note(ApplianceText.DEVICES, String.join(", ", leftOut));
        }
        Api.NewHardware hardware = new Api.NewHardware().firmware(firmware).windows(windows);
        if (tpm && uefi) {
            hardware.tpm(true);
        }
        if (disks.size() > 1) {
            hardware.bootDisks(bootDisks());
        }
        if (described) {
            // Named, so that a cluster of the other architecture refuses it.
            hardware.machine(arm ? "virt" : "q35");
        }
        if (arm) {
            hardware.diskBus("virtio-scsi").nicModel("virtio");
        } else if (!fromKvm) {
            hardware.diskBus("sata").nicModel("e1000e");
        }
        return new Api.ApplianceVm()
                .name(name)
                .described(described)
                .cpuCores(Math.clamp(cpuCores, 1, Integer.MAX_VALUE))
                .memoryBytes(memoryBytes > 0 ? memoryBytes : 1L << 30)
                .hardware(hardware)
                .cards(nics)
                .disconnectedCards(disconnected)
                .disks(disks)
                .notes(notes);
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
