package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.GuestDevices.DiskBus;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Hardware.Machine;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The numbering of a VM's devices. */
class SlotsTest {
    private static Vm vm(Machine machine, DiskBus bus, int disks, int cards) {
        return World.machine(1)
                .withHardware(new Hardware(machine, Hardware.Firmware.BIOS, true, null, false)
                        .withDevices(new GuestDevices(bus, GuestDevices.NicModel.VIRTIO, false, null)))
                .withDisks(IntStream.range(0, disks).mapToObj(SlotsTest::disk).toList())
                .withNics(IntStream.range(0, cards).mapToObj(SlotsTest::card).toList());
    }

    private static Disk disk(int number) {
        return new Disk("disk" + number, FakeHost.STORE, String.valueOf(number), 1, false);
    }

    private static Nic card(int number) {
        return new Nic("net", "card" + number);
    }

    private static Map<String, String> addresses(Vm vm) {
        Slots slots = Slots.of(vm);
        Map<String, String> result = new TreeMap<>();
        vm.disks().forEach(disk -> result.put(disk.id(), slots.address(disk)));
        vm.nics().forEach(nic -> result.put(nic.mac(), slots.address(nic)));
        return result;
    }

    @Test
    void ideTakesTwoDisksAndLeavesTheRestToSata() {
        assertThat(addresses(vm(Machine.PC, DiskBus.IDE, 3, 0)).values())
                .containsExactly("ide-1:0", "ide-1:1", "sata-0:4");
        assertThat(Slots.of(vm(Machine.PC, DiskBus.IDE, 2, 0)).get("sata0").pci())
                .isZero();
        assertThat(Slots.of(vm(Machine.PC, DiskBus.IDE, 3, 0)).get("sata0").pci())
                .isPositive();
    }

    @Test
    void eachDiskSitsOnItsOwnBus() {
        Vm vm = vm(Machine.Q35, DiskBus.LSI, 8, 0);
        Map<String, DiskBus> others = Map.of("disk1", DiskBus.VIRTIO_BLK, "disk2", DiskBus.VIRTIO_SCSI);
        GuestDevices mixed =
                new GuestDevices(DiskBus.LSI, GuestDevices.NicModel.VIRTIO, false, null, false, List.of(), "", others);
        assertThat(addresses(vm.withHardware(vm.hardware().withDevices(mixed))))
                .containsEntry("disk0", "lsi-0:0:0:0")
                .containsEntry("disk1", "pci-0000:07:00.0")
                .containsEntry("disk2", "scsi-0:0:0:2")
                .containsEntry("disk7", "sata-1:3");
    }

    @Test
    void aCardStaysBehindItsBridgeAndLaterPortsCountThatBus() {
        Vm vm = vm(Machine.Q35, DiskBus.SATA, 6, 6)
                .withSlots(List.of(
                        Slot.open(Slot.DMI_BRIDGE).withPci(5),
                        Slot.open("card0").withPci(Slot.BRIDGED + 18)));
        assertThat(addresses(Slots.fixed(vm)))
                .containsEntry("card0", "pci-0000:06:12.0")
                .containsEntry("card4", "pci-0000:04:00.0")
                .containsEntry("card5", "pci-0000:07:00.0");
    }

    @Test
    void aVmWithoutStoredSlotsHasThoseThatLibvirtGaveIt() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("../compatibility/libvirt-slots.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        assertThat(lines).isNotEmpty();
        for (String line : lines) {
            List<String> words = List.of(line.split(":? "));
            Machine machine = Machine.valueOf(words.get(0).toUpperCase(Locale.ROOT));
            DiskBus bus = DiskBus.valueOf(words.get(1).toUpperCase(Locale.ROOT).replace('-', '_'));
            Slots slots = Slots.of(vm(machine, bus, Integer.parseInt(words.get(2)), Integer.parseInt(words.get(3))));
            List<String> devices = words.subList(4, words.size());
            assertThat(slots.all()).as(line).filteredOn(slot -> slot.pci() > 0).hasSameSizeAs(devices);
            for (int index = 0; index < devices.size(); index++) {
                assertThat(slots.get(devices.get(index)).pci())
                        .as(line)
                        .isEqualTo(index + (machine == Machine.PC ? 3 : 1));
            }
        }
    }

    @Test
    void noDeviceMovesAndNoTwoShareASlotWhateverComesAndGoes() {
        Random random = new Random(1);
        for (Machine machine : Machine.values()) {
            for (DiskBus bus : DiskBus.values()) {
                Vm vm = Slots.fixed(vm(machine, bus, 2, 2));
                for (int step = 2; step < 200; step++) {
                    Map<String, String> before = addresses(vm);
                    boolean ofDisks = random.nextBoolean();
                    vm = Slots.fixed(
                            ofDisks
                                    ? vm.withDisks(changed(vm.disks(), disk(step), random))
                                    : vm.withNics(changed(vm.nics(), card(step), random)));
                    Map<String, String> after = addresses(vm);
                    before.keySet().retainAll(after.keySet());
                    assertThat(after).containsAllEntriesOf(before);
                    assertThat(after.values()).doesNotHaveDuplicates();
                    assertThat(vm.slots().stream().map(Slot::pci).filter(pci -> pci > 0))
                            .doesNotHaveDuplicates();
                }
            }
        }
    }

    private static <T> List<T> changed(List<T> devices, T more, Random random) {
        List<T> result = new ArrayList<>(devices);
        if (result.isEmpty() || random.nextInt(5) < 3) {
            result.add(more);
        } else {
            result.remove(random.nextInt(result.size()));
        }
        return result;
    }

    @Test
    void aCardWithANewMacAddressKeepsItsSlot() {
        Vm second = Slots.fixed(vm(Machine.Q35, DiskBus.VIRTIO_SCSI, 1, 2)).withNics(List.of(card(1)));
        assertThat(addresses(second.withNics(List.of(card(7))))).containsEntry("card7", "pci-0000:02:00.0");
    }
}
