package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.passthrough.Device;
import io.holdfast.agent.passthrough.GivenDevice;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.HostDevice;
import io.holdfast.protocol.agent.Layout;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.Slot;
import io.holdfast.protocol.agent.StartVm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots and machine versions, as the real libvirt takes and gives them. No guest is started. */
class LayoutTest {
    private static final String VM = "7a9619ff-8b86-4d01-b42d-00c04fc96400";
    private static final Datastore STORE = Datastore.newBuilder()
            .setDatastoreId("store")
            .setSharedPath(SharedPath.newBuilder().setPath("/srv"))
            .build();
    private static final DomainXml.Environment ENVIRONMENT = new DomainXml.Environment(
            "h", false, "/usr/bin/qemu-system-x86_64", "iqn", Map.of("store", STORE), Map.of("net", "vmbr0"));

    @TempDir
    Path directory;

    /** By the names in libvirt's definition, those of the table. */
    private final Map<String, String> names = new HashMap<>();

    @Test
    void libvirtGivesTheSlotsOfTheTableAndKeepsStoredOnes() throws Exception {
        List<String> lines = Files.readAllLines(Path.of("../compatibility/libvirt-slots.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        assertThat(lines).isNotEmpty();
        try (TestHost host = new TestHost(directory, 1)) {
            for (String line : lines) {
                List<String> words = List.of(line.split(":? "));
                StartVm.Builder start = start(words);
                Layout given = defined(host, start);
                List<String> devices = words.subList(4, words.size());
                assertThat(given.getSlotsList())
                        .as(line)
                        .filteredOn(slot -> slot.getPci() > 0)
                        .hasSameSizeAs(devices)
                        .allSatisfy(slot -> assertThat(slot.getPci())
                                .isEqualTo(devices.indexOf(names.getOrDefault(slot.getDevice(), slot.getDevice()))
                                        + (words.getFirst().equals("pc") ? 3 : 1)));

                // Without the first card and the first disk, libvirt alone would move all others up.
                start.setLayout(given.toBuilder().setMachineVersion("6.2").addBootDisks("disk1"))
                        .removeDisks(0);
                if (start.getNicsCount() > 0) {
                    start.removeNics(0);
                }
                Layout kept = defined(host, start);
                assertThat(kept.getMachineVersion()).isEqualTo("6.2");
                assertThat(kept.getSlotsList())
                        .as(line)
                        .containsExactlyInAnyOrderElementsOf(given.getSlotsList().stream()
                                .filter(slot -> !slot.getDevice().matches("disk0|.*:00"))
                                .toList());
            }
            devicesOfTheHostTakeNoStoredSlot(
                    host, "pc virtio-blk 1 1", "bus='0x00' slot='0x1e' function='0x0' multifunction='on'");
            devicesOfTheHostTakeNoStoredSlot(
                    host, "q35 sata 6 1", "bus='0x0b' slot='0x00' function='0x0' multifunction='on'");
            largeCardGetsItsAddressSpace(host);
            importedGuestKeepsItsControllersAndItsBridge(host);
        }
    }

    private void importedGuestKeepsItsControllersAndItsBridge(TestHost host) throws Exception {
        StartVm.Builder start = start(List.of("q35", "pvscsi", "7", "1"));
        start.getHardwareBuilder()
                .getDevicesBuilder()
                .putDiskBuses("disk1", DiskBus.LSI)
                .putDiskBuses("disk2", DiskBus.VIRTIO_BLK)
                .putDiskBuses("disk6", DiskBus.SATA);
        List<Slot> stored = Stream.of("dmi 5", "52:54:00:00:00:00 530", "lsi 1", "pvscsi 9")
                .map(line -> line.split(" "))
                .map(words -> Slot.newBuilder()
                        .setDevice(words[0])
                        .setPci(Integer.parseInt(words[1]))
                        .setUnit(-1)
                        .build())
                .toList();
        start.getLayoutBuilder().addAllSlots(stored);
        Layout given = defined(host, start);
        assertThat(given.getSlotsList()).containsAll(stored).noneMatch(Slot::getScsi);

        start.setLayout(given);
        List<GivenDevice> card = List.of(device(false, "00ee:02:00.0"));
        String xml = definition(host, DomainXml.of(start.build(), ENVIRONMENT, false, card, Xml.NOTHING));
        assertThat(layout(xml, start).getSlotsList()).containsExactlyInAnyOrderElementsOf(given.getSlotsList());
        assertThat(xml).contains("controller='1' bus='0' target='0' unit='1'", "controller='2' bus='0' target='3'");
        assertThat(new LiveLayout(Dom.parse(xml)).freeAddress(531).toString()).containsPattern("slot=.19");
    }

    private void largeCardGetsItsAddressSpace(TestHost host) throws Exception {
        StartVm.Builder start = start(List.of("q35", "sata", "1", "1"));
        start.getHardwareBuilder().setUefi(true).setCpuModel("qemu64");
        Device card = device(false, "00ee:02:00.0").device();
        GivenDevice large = new GivenDevice(new Device(card.facts(), card.parts(), List.of(), "", 128L << 30), "", 0);
        assertThat(definition(host, DomainXml.of(start.build(), ENVIRONMENT, false, List.of(large), Xml.NOTHING)))
                .contains("<maxphysaddr mode='emulate' bits='41'/>", "X-PciMmio64Mb,string=1048576");
    }

    private void devicesOfTheHostTakeNoStoredSlot(TestHost host, String vm, String placeOfCard) throws Exception {
        StartVm.Builder start = start(List.of(vm.split(" ")));
        start.setLayout(defined(host, start));
        List<GivenDevice> given = List.of(
                device(true, "00ee:01:10.2"),
                device(false, "usb-99-1.2"),
                device(false, "00ee:02:00.0", "00ee:02:00.1"));
        String xml = definition(host, DomainXml.of(start.build(), ENVIRONMENT, false, given, Xml.NOTHING));
        assertThat(xml)
                .contains(
                        placeOfCard,
                        "<mac address='52:54:00:00:00:77'/>",
                        "<tag id='7'/>",
                        "domain='0x00ee' bus='0x01' slot='0x10' function='0x2'",
                        "<address bus='99' device='12'/>",
                        "qemu-xhci",
                        ">00ee:01:10.2 usb-99-1.2 00ee:02:00.0 00ee:02:00.1<");
        assertThat(layout(xml, start).getSlotsList())
                .containsExactlyInAnyOrderElementsOf(start.getLayout().getSlotsList());
        if (start.getHardware().getMachine() == Machine.PC) {
            assertThat(Stream.of(29, 30, 31).map(new LiveLayout(Dom.parse(xml))::freeAddress))
                    .as("a hot-added device avoids them")
                    .containsOnly(Xml.NOTHING);
        }
    }

    private static GivenDevice device(boolean networkFunction, String... parts) {
        HostDevice facts = HostDevice.newBuilder()
                .setAddress(parts[0])
                .setVendorId("eeee")
                .setProductId("0001")
                .setNetworkFunction(networkFunction)
                .build();
        return new GivenDevice(new Device(facts, List.of(parts), List.of(), "12", 0), "52:54:00:00:00:77", 7);
    }

    private StartVm.Builder start(List<String> words) {
        StartVm.Builder start =
                StartVm.newBuilder().setVmId(VM).setVmName("vm1").setMemoryBytes(32 << 20);
        start.getHardwareBuilder()
                .setMachine(Machine.valueOf(words.get(0).toUpperCase(Locale.ROOT)))
                .setDrive(true)
                .getDevicesBuilder()
                .setDiskBus(
                        DiskBus.valueOf(words.get(1).toUpperCase(Locale.ROOT).replace('-', '_')));
        for (int number = 0; number < Integer.parseInt(words.get(2)); number++) {
            start.addDisksBuilder()
                    .setDiskId("disk" + number)
                    .setDatastoreId("store")
                    .setVolume("v" + number);
        }
        for (int number = 0; number < Integer.parseInt(words.get(3)); number++) {
            start.addNicsBuilder().setNetwork("net").setMac("52:54:00:00:00:0" + number);
            names.put("52:54:00:00:00:0" + number, "card" + number);
        }
        return start;
    }

    /** What libvirt makes of a start, with the disks under their ids. */
    private Layout defined(TestHost host, StartVm.Builder start) throws Exception {
        return layout(definition(host, DomainXml.of(start.build(), ENVIRONMENT)), start);
    }

    private String definition(TestHost host, String domain) throws Exception {
        Path file = Files.writeString(directory.resolve("domain.xml"), domain);
        String xml = host.run("virsh", "-q", "define " + file + "; dumpxml " + VM + "; undefine " + VM);
        assertThat(xml).startsWith("<domain");
        return xml;
    }

    private static Layout layout(String xml, StartVm.Builder start) throws Exception {
        Layout.Builder layout = new LiveLayout(Dom.parse(xml)).read(List.of(STORE)).toBuilder();
        for (Disk disk : start.getDisksList()) {
            String digest = UUID.nameUUIDFromBytes(disk.getVolume().getBytes(StandardCharsets.UTF_8))
                    .toString()
                    .replace("-", "")
                    .substring(0, 20);
            for (Slot.Builder slot : layout.getSlotsBuilderList()) {
                if (slot.getDevice().equals("store/" + digest)) {
                    slot.setDevice(disk.getDiskId());
                }
            }
        }
        return layout.build();
    }
}
