package io.holdfast.core.inventory;

import io.holdfast.core.inventory.GuestDevices.DiskBus;
import io.holdfast.core.inventory.Hardware.Machine;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;

/**
 * Gives each device of a VM its {@link Slot}. A stored slot stays. The other devices get theirs in the order in which
 * libvirt gives out addresses, so a VM without stored slots has what libvirt has always given it.
 */
public final class Slots {
    private static final int FIRST_PC_SLOT = 3;
    private static final int BUS_SLOTS = 32;
    /** Every Q35 has at least these, so a running guest can get devices there. */
    private static final int ROOT_PORTS = 8;
    /** A running guest can get disks with these numbers. */
    private static final int UNITS = 26;

    private static final int SATA_PORTS = 6;
    /** The first two SATA ports belong to the CD-ROM drives. */
    private static final int DRIVES = 2;

    private final Vm vm;
    private final TreeMap<String, Slot> slots = new TreeMap<>();

    private Slots(Vm vm) {
        this.vm = vm;
        vm.slots().forEach(slot -> slots.put(slot.device(), slot));
    }

    /** The slots of all devices of this VM, and the places of disks that went. */
    public static Slots of(Vm vm) {
        Slots result = new Slots(vm);
        result.fill();
        return result;
    }

    /** This VM with every slot stored. Call it before and after a change of its devices. */
    public static Vm fixed(Vm vm) {
        return vm.withSlots(of(vm).all());
    }

    /** By the names of their devices. */
    public List<Slot> all() {
        return List.copyOf(slots.values());
    }

    /** Of one device. */
    public Slot get(String device) {
        return Objects.requireNonNullElseGet(slots.get(device), () -> Slot.open(device));
    }

    /** The ids of the disks that went, and whose places are still free. */
    public List<String> vacated() {
        List<String> present = vm.disks().stream().map(Disk::id).toList();
        return slots.values().stream()
                .filter(slot -> slot.unit() != Slot.NO_UNIT && !present.contains(slot.device()))
                .map(Slot::device)
                .toList();
    }

    /** Where the guest finds a card, such as {@code pci-0000:01:00.0}. */
    public String address(Nic nic) {
        return pciAddress(get(nic.mac()).pci());
    }

    /** Where the guest finds a disk: as a card, or such as {@code scsi-0:0:0:UNIT} or {@code sata-CONTROLLER:PORT}. */
    public String address(Disk disk) {
        Slot slot = get(disk.id());
        int port = DRIVES + slot.unit();
        return switch (bus(disk)) {
            case VIRTIO_BLK -> pciAddress(slot.pci());
            case VIRTIO_SCSI -> "scsi-0:0:0:" + slot.unit();
            case SATA -> "sata-" + port / SATA_PORTS + ":" + port % SATA_PORTS;
            case IDE -> "ide-1:" + slot.unit();
            case LSI, MEGASAS, PVSCSI, MPTSAS -> bus(disk).controller() + "-0:0:" + slot.unit() + ":0";
        };
    }

    private String pciAddress(int pci) {
        if (pc()) {
            int behind = pci - BUS_SLOTS;
            return behind < 0
                    ? pciAddress(0, pci)
                    : pciAddress(1 + behind / (BUS_SLOTS - 1), 1 + behind % (BUS_SLOTS - 1));
        }
        // The bus behind the bridge is counted right after the bridge's own.
        int bridge = get(hasDmiBridge() ? Slot.DMI_BRIDGE : "bridge1").pci();
        return pci > Slot.BRIDGED
                ? pciAddress(bridge + 1, pci - Slot.BRIDGED)
                : pciAddress(bridge > 0 && pci > bridge ? pci + 1 : pci, 0);
    }

    private boolean hasDmiBridge() {
        return !pc() && get(Slot.DMI_BRIDGE).pci() > 0;
    }

    private static String pciAddress(int bus, int slot) {
        return String.format(Locale.ROOT, "pci-0000:%02x:%02x.0", bus, slot);
    }

    /** The disks that the guest sees. */
    public static List<Disk> disks(Vm vm) {
        return vm.guestDisks();
    }

    /** The slots after the cards have changed. In a list of the same length, each card takes its forerunner's slot. */
    static List<Slot> following(List<Slot> slots, List<Nic> before, List<Nic> after) {
        List<String> was = before.stream().map(Nic::mac).toList();
        List<String> is = after.stream().map(Nic::mac).toList();
        List<Slot> result = new ArrayList<>();
        for (Slot slot : slots) {
            int card = was.indexOf(slot.device());
            if (card < 0 || is.contains(slot.device())) {
                result.add(slot);
            } else if (was.size() == is.size() && !was.contains(is.get(card))) {
                result.add(slot.withDevice(is.get(card)));
            }
        }
        return result;
    }

    private boolean pc() {
        return vm.hardware().machine() == Machine.PC;
    }

    private DiskBus bus(Disk disk) {
        Slot slot = get(disk.id());
        return vm.hardware()
                .devices()
                .busOf(disk.id())
                .taking(slot.unit(), disk.readOnly() || disk.shared() || slot.scsi());
    }

    private void fill() {
        List<String> disks = disks(vm).stream().map(Disk::id).toList();
        new Numbers(0, UNITS - 1, Slot::unit, Slot::withUnit, Slot.NO_UNIT).give(disks, disks);
        List<String> devices = pciDevices();
        if (!pc() && devices.contains("bridge1") && get("bridge1").pci() == 0) {
            // The guest numbers the buses after a bridge anew, and would rename the cards there.
            int last = all().stream()
                    .mapToInt(Slot::pci)
                    .filter(pci -> pci < Slot.BRIDGED)
                    .max()
                    .orElse(0);
            slots.put("bridge1", get("bridge1").withPci(last + 1));
        }
        Numbers pci = pc()
                ? new Numbers(FIRST_PC_SLOT, BUS_SLOTS - 1, Slot::pci, Slot::withPci, 0)
                : new Numbers(1, ROOT_PORTS, Slot::pci, Slot::withPci, 0);
        pci.give(devices, disks);
    }

    /** In libvirt's order: bridges, cards, controllers, disks, the balloon. */
    private List<String> pciDevices() {
        List<DiskBus> buses = vm.hardware().devices().buses();
        int sata = disks(vm).stream()
                .filter(disk -> bus(disk) == DiskBus.SATA)
                .mapToInt(disk -> 1 + (DRIVES + get(disk.id()).unit()) / SATA_PORTS)
                .max()
                .orElse(0);
        List<String> devices = new ArrayList<>();
        vm.nics().forEach(nic -> devices.add(nic.mac()));
        if (!buses.equals(List.of(DiskBus.VIRTIO_BLK))) {
            devices.add("scsi");
        }
        buses.stream().filter(DiskBus::isEmulatedScsi).forEach(bus -> devices.add(bus.controller()));
        if (!pc()) {
            devices.add("usb");
        }
        for (int index = 0; pc() && index < sata; index++) {
            devices.add("sata" + index);
        }
        devices.add("serial");
        disks(vm).stream().filter(disk -> bus(disk) == DiskBus.VIRTIO_BLK).forEach(disk -> devices.add(disk.id()));
        if (vm.hardware().tuning().fast()) {
            devices.add("balloon");
        }
        if (hasDmiBridge()) {
            devices.addFirst(Slot.DMI_BRIDGE);
            return devices;
        }
        boolean bridged = vm.nics().stream().anyMatch(nic -> get(nic.mac()).pci() > Slot.BRIDGED);
        // A PC keeps a slot free for one more bridge. Q35 has one SATA controller built in; more sit behind a bridge,
        // which stays for good: the guest numbers the buses after it anew without it.
        int bridges = pc()
                ? Math.ceilDiv(Math.max(0, devices.size() + 1 - (BUS_SLOTS - FIRST_PC_SLOT)), BUS_SLOTS - 2)
                : (sata > 1 || bridged ? 1 : 0);
        for (int index = 1; index <= bridges || get("bridge" + index).pci() > 0; index++) {
            devices.add(index - 1, "bridge" + index);
        }
        return devices;
    }

    /** One kind of number, each of which one device holds at most. */
    private final class Numbers {
        private final int first;
        private final ToIntFunction<Slot> number;
        private final BiFunction<Slot, Integer, Slot> numbered;
        private final int none;
        private final BitSet used = new BitSet();
        /** By number, the devices that went. */
        private final TreeMap<Integer, String> kept = new TreeMap<>();
        /** The highest number that a running guest has room for. */
        private int last;

        Numbers(int first, int last, ToIntFunction<Slot> number, BiFunction<Slot, Integer, Slot> numbered, int none) {
            this.first = first;
            this.last = last;
            this.number = number;
            this.numbered = numbered;
            this.none = none;
        }

        /** A new disk comes after the others where it can, since a guest letters its disks in their order. */
        void give(List<String> devices, List<String> disks) {
            List<String> open = new ArrayList<>();
            int lastDisk = first - 1;
            for (String device : devices) {
                int its = number.applyAsInt(get(device));
                if (its < first || used.get(its)) {
                    open.add(device);
                } else {
                    used.set(its);
                    last = its > Slot.BRIDGED && !pc() ? last : Math.max(last, its);
                    lastDisk = disks.contains(device) ? Math.max(lastDisk, its) : lastDisk;
                }
            }
            keepPlaces(new TreeSet<>(devices));
            for (String device : open) {
                int its = take(disks.contains(device) ? lastDisk + 1 : first);
                slots.put(device, numbered.apply(get(device), its));
                lastDisk = disks.contains(device) ? Math.max(lastDisk, its) : lastDisk;
            }
            slots.values().removeIf(slot -> slot.equals(Slot.open(slot.device())));
        }

        private void keepPlaces(TreeSet<String> present) {
            for (Slot slot : all()) {
                int its = number.applyAsInt(slot);
                if (present.contains(slot.device()) || its == none) {
                    continue;
                }
                if (its < first || used.get(its) || kept.putIfAbsent(its, slot.device()) != null) {
                    slots.put(slot.device(), numbered.apply(slot, none));
                } else {
                    last = Math.max(last, its);
                }
            }
        }

        /** The place of a device that went is given away only when the guest has no other room. */
        private int take(int from) {
            int result = free(from) <= last ? free(from) : free(first);
            if (result > last && !kept.isEmpty()) {
                var gone = kept.pollLastEntry();
                slots.put(gone.getValue(), numbered.apply(get(gone.getValue()), none));
                result = gone.getKey();
            }
            used.set(result);
            return result;
        }

        private int free(int from) {
            int result = used.nextClearBit(from);
            while (kept.containsKey(result)) {
                result = used.nextClearBit(result + 1);
            }
            return result;
        }
    }
}
