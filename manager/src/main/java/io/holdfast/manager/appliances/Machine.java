package io.holdfast.manager.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.inventory.NetworkAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A virtual machine as its reader finds it. What a file does not say stays as it is here. */
final class Machine {
    static final String BIOS = "bios";
    static final String UEFI = "uefi";
    static final String SECURE_BOOT = "secure-boot";

    private static final int MOST_DISKS = 256;

    /** @param mac as the file has it; empty: it names none */
    record Card(String network, String mac) {}

    final String name;
    final List<Card> cards = new ArrayList<>();

    /** The names of devices that have no counterpart here. */
    final List<String> leftOut = new ArrayList<>();

    private final List<Api.ApplianceDisk> disks = new ArrayList<>();
    private final List<Api.Text> notes = new ArrayList<>();

    /** 0: the file does not say. */
    long cpuCores;

    long memoryBytes;
    String firmware = BIOS;
    boolean windows;
    boolean tpm;

    /** It surely has virtio drivers. */
    boolean fromKvm;

    boolean described = true;

    Machine(String name) {
        this.name = ApplianceText.printable(name);
    }

    void add(Api.ApplianceDisk disk) {
        if (disks.size() == MOST_DISKS) {
            throw ApplianceText.TOO_MANY.refusal(name, MOST_DISKS);
        }
        disks.add(disk);
    }

    /** Whether one of its disks is made of the same bytes. */
    boolean has(Api.ApplianceDisk disk) {
        return disks.stream().anyMatch(other -> other.pieces().equals(disk.pieces()));
    }

    void note(ApplianceText text, Object... arguments) {
        notes.add(text.note(arguments));
    }

    /** @param macs that are in use; gets those of this VM */
    Api.ApplianceVm view(Set<String> macs) {
        List<Api.Nic> nics = cards.stream().map(card -> nic(card, macs)).toList();
        if (cpuCores <= 0 || memoryBytes <= 0) {
            note(ApplianceText.NO_SIZE);
        }
        if (disks.isEmpty()) {
            note(ApplianceText.NO_DISK);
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
        if (!fromKvm) {
            hardware.diskBus("sata").nicModel("e1000e");
        }
        return new Api.ApplianceVm()
                .name(name)
                .described(described)
                .cpuCores(Math.clamp(cpuCores, 1, Integer.MAX_VALUE))
                .memoryBytes(memoryBytes > 0 ? memoryBytes : 1L << 30)
                .hardware(hardware)
                .cards(nics)
                .disks(disks)
                .notes(notes);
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
