package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.inventory.GuestDevices.DiskBus;
import io.holdfast.core.inventory.Slot;
import io.holdfast.manager.frame.problem.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The chipset, buses and adapters that a guest of KVM had. It keeps them where Holdfast has the same. */
final class KvmDevices {
    static final String VIRTIO_BLK = "virtio-blk";
    static final String VIRTIO_SCSI = "virtio-scsi";
    static final String VIRTIO = "virtio";
    static final String E1000E = "e1000e";

    private static final Set<String> KEPT_MODELS = Set.of(VIRTIO, E1000E, "e1000", "rtl8139", "vmxnet3");

    private static final int FIRST_PC_SLOT = 3;
    private static final int LAST_SLOT = 31;

    /** @param dmi if it sits behind a bridge of Q35, that is a PCI bridge behind a DMI bridge */
    record Address(int bus, int slot, boolean dmi) {}

    private final Machine machine;
    private final boolean q35;
    private final List<String> buses = new ArrayList<>();
    private final List<String> models = new ArrayList<>();
    private final List<Address> addresses = new ArrayList<>();

    KvmDevices(Machine machine, boolean q35) {
        this.machine = machine;
        this.q35 = q35;
    }

    boolean isQ35() {
        return q35;
    }

    /** @param bus of the disk that the machine has got last: its word here, or else the platform's own */
    void addBus(String bus) {
        // Q35 has no IDE. Its platforms put such a disk on the chipset's SATA controller.
        buses.add(q35 && bus.equals("ide") ? "sata" : bus);
    }

    /** Of the machine's next card, with the PCI address that its guest saw. */
    void addAdapter(String model, Address address) {
        // QEMU has two names for this one.
        models.add(model.equals("e1000-82540em") ? "e1000" : model);
        addresses.add(address);
    }

    /** Disks are numbered through all buses, so those of a bus with few numbers go first. */
    void orderDisks() {
        List<String> before = List.copyOf(buses);
        List<Integer> order = IntStream.range(0, before.size())
                .boxed()
                .sorted(Comparator.comparingInt(
                        position -> nearest(before.get(position)).units()))
                .toList();
        if (machine.bootOrder.isEmpty() && order.getFirst() != 0) {
            machine.bootOrder.add(0);
        }
        buses.clear();
        order.forEach(position -> buses.add(before.get(position)));
        machine.reorderDisks(order);
    }

    /** Both of these chips of LSI have one driver. */
    private static DiskBus nearest(String bus) {
        return Stream.of(DiskBus.values())
                .filter(each -> Texts.code(each).equals(bus))
                .findFirst()
                .orElse(bus.equals("lsi53c810") ? DiskBus.LSI : DiskBus.SATA);
    }

    /** ARM64 has only virtio here. */
    void applyToArm(Api.NewHardware hardware) {
        applyBuses(
                hardware,
                Stream.of(DiskBus.values()).filter(DiskBus::isEmulated).toList(),
                DiskBus.VIRTIO_SCSI);
        hardware.nicModel(nicModel(Set.of(VIRTIO), VIRTIO));
        if (!models.isEmpty()) {
            machine.note(ApplianceText.NEW_SLOTS);
        }
    }

    void apply(Api.NewHardware hardware) {
        boolean newChipset = !q35 && hardware.tpm();
        if (newChipset) {
            machine.note(ApplianceText.CHIPSET);
        } else if (!q35 && machine.firmware.equals(Machine.SECURE_BOOT)) {
            hardware.firmware(Machine.UEFI);
            machine.note(ApplianceText.NO_SECURE_BOOT);
        }
        boolean pc = !q35 && !newChipset;
        List<DiskBus> barred = new ArrayList<>(pc ? List.of() : List.of(DiskBus.IDE));
        if (!machine.firmware.equals(Machine.BIOS) && busOfBoot().isEmulatedScsi()) {
            barred.add(busOfBoot());
        }
        applyBuses(hardware, barred, DiskBus.SATA);
        hardware.machine(pc ? "pc" : "q35").nicModel(nicModel(KEPT_MODELS, E1000E));
        List<Api.NewVm.SlotsItem> slots = newChipset ? List.of() : q35 ? slotsOfQ35() : slotsOfPc();
        if (slots.stream().filter(slot -> slot.device().startsWith("nic")).count() < models.size()) {
            machine.note(ApplianceText.NEW_SLOTS);
        }
        if (machine.windows && slots.stream().anyMatch(Api.NewVm.SlotsItem::bridged)) {
            machine.note(ApplianceText.NEW_BRIDGE);
        }
        machine.settings.slots(slots.isEmpty() ? null : slots);
    }

    private static Api.NewVm.SlotsItem slot(String device, int pci) {
        return new Api.NewVm.SlotsItem().device(device).pci(pci);
    }

    /** An adapter keeps a slot of the first bus. */
    private List<Api.NewVm.SlotsItem> slotsOfPc() {
        List<Api.NewVm.SlotsItem> slots = new ArrayList<>();
        for (int position = 0; position < addresses.size(); position++) {
            Address address = addresses.get(position);
            if (address.bus() == 0 && address.slot() >= FIRST_PC_SLOT && address.slot() <= LAST_SLOT) {
                slots.add(slot("nic" + position, address.slot()));
            }
        }
        return slots;
    }

    /** An adapter keeps a root port, or a slot behind one bridge. That takes a port, and the numbers of two buses. */
    private List<Api.NewVm.SlotsItem> slotsOfQ35() {
        List<Api.NewVm.SlotsItem> slots = new ArrayList<>();
        int behindBridge = Integer.MAX_VALUE;
        for (Address address : addresses) {
            if (slots.isEmpty() && address.slot() > 0 && address.bus() > 1 && address.bus() <= LAST_SLOT) {
                behindBridge = address.bus();
                slots.add(slot(address.dmi() ? Slot.DMI_BRIDGE : "bridge1", behindBridge - 1));
            }
        }
        for (int position = 0; position < addresses.size(); position++) {
            int bus = addresses.get(position).bus();
            int slot = addresses.get(position).slot();
            if (bus == behindBridge && slot > 0 && slot <= LAST_SLOT) {
                slots.add(slot("nic" + position, slot).bridged(true));
            } else if (slot == 0 && bus > 0 && bus <= LAST_SLOT && (bus < behindBridge - 1 || bus > behindBridge)) {
                slots.add(slot("nic" + position, bus > behindBridge ? bus - 1 : bus));
            }
        }
        return slots;
    }

    private DiskBus busOfBoot() {
        return buses.isEmpty()
                ? DiskBus.VIRTIO_SCSI
                : nearest(buses.get(machine.bootOrder.isEmpty() ? 0 : machine.bootOrder.getFirst()));
    }

    /** @param substitute for the barred buses */
    private void applyBuses(Api.NewHardware hardware, List<DiskBus> barred, DiskBus substitute) {
        DiskBus usual = barred.contains(busOfBoot()) ? substitute : busOfBoot();
        Map<String, String> others = new TreeMap<>();
        for (int position = 0; position < buses.size(); position++) {
            Api.ApplianceDisk disk = machine.disks().get(position);
            DiskBus wanted = nearest(buses.get(position));
            DiskBus own = (barred.contains(wanted) ? substitute : wanted).taking(position, disk.readOnly());
            if (own != usual) {
                others.put("disk" + position, Texts.code(own));
            }
            if (!Texts.code(own).equals(buses.get(position))) {
                machine.note(ApplianceText.OTHER_BUS, disk.file(), buses.get(position), Texts.code(own));
            }
        }
        if (!buses.isEmpty()) {
            machine.note(ApplianceText.NEW_SERIALS);
        }
        if (usual == DiskBus.LSI || others.containsValue(Texts.code(DiskBus.LSI))) {
            machine.note(ApplianceText.LSI);
        }
        hardware.diskBus(Texts.code(usual)).diskBuses(others.isEmpty() ? null : others);
    }

    /** Intel's chips 82540 to 82545 have one driver. */
    private static String nearestModel(String model, Set<String> available, String substitute) {
        String kin = model.startsWith("e1000-") ? "e1000" : model;
        return available.contains(kin) ? kin : substitute;
    }

    /** That of its first adapter becomes the VM's. */
    private String nicModel(Set<String> available, String substitute) {
        String first = models.isEmpty() ? VIRTIO : models.getFirst();
        String model = nearestModel(first, available, substitute);
        for (int position = 0; position < models.size(); position++) {
            String had = models.get(position);
            String own = nearestModel(had, available, substitute);
            if (!own.equals(model)) {
                machine.adapterModels.put(position, own);
            }
            if (!own.equals(had)) {
                machine.note(ApplianceText.OTHER_MODEL, position + 1, had, own);
            }
        }
        return model;
    }
}
