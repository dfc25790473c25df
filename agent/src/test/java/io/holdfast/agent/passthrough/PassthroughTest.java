package io.holdfast.agent.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.link.DeviceLook;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.DeviceClaim;
import io.holdfast.protocol.agent.DeviceObstacle;
import io.holdfast.protocol.agent.HostDevice;
import io.holdfast.protocol.agent.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guard, the choice and the report, on a made-up sysfs. */
class PassthroughTest {
    private static final String CARD = "0000:01:00.0";
    private static final String MATE = "0000:01:00.1";
    private static final String FIRST = "0000:01:10.0";
    private static final String SECOND = "0000:01:10.2";
    private static final String DONGLE = "030000";

    @TempDir
    Path root;

    private long nanos;

    private Path sys(String path) {
        return root.resolve("sys").resolve(path);
    }

    private static void write(Path folder, String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve(name), text + "\n");
    }

    private static Path link(Path folder, String name, Path target) throws IOException {
        Files.createSymbolicLink(
                Files.createDirectories(folder).resolve(name), folder.relativize(Files.createDirectories(target)));
        return target;
    }

    private Path pci(String address, String kind, int group) throws IOException {
        String port = address.startsWith("0000:00") ? "" : "0000:00:01.0/";
        Path folder = link(sys("bus/pci/devices"), address, sys("devices/pci0000:00/" + port + address));
        write(folder, "class", "0x" + kind + "00");
        write(folder, "vendor", "0x8086");
        write(folder, "device", "0x10ca");
        link(link(folder, "iommu_group", sys("kernel/iommu_groups/" + group)).resolve("devices"), address, folder);
        return folder;
    }

    private Path child(Path device, String kind, String name) throws IOException {
        return link(sys("class/" + kind), name, device.resolve(kind).resolve(name));
    }

    /** @param kinds class, subclass and protocol of each configuration's interface */
    private Path usb(Path controller, String port, String... kinds) throws IOException {
        Path folder =
                link(sys("bus/usb/devices"), port, controller.resolve("usb1").resolve(port));
        write(folder, "idVendor", "8086");
        write(folder, "idProduct", "10ca");
        write(folder, "devnum", "5");
        StringBuilder descriptors = new StringBuilder("1201" + "00".repeat(16));
        for (String kind : kinds) {
            descriptors.append("090212000101008032" + "0904000000" + kind + "00");
        }
        Files.write(folder.resolve("descriptors"), HexFormat.of().parseHex(descriptors));
        return folder;
    }

    /** Gives the interface of their card. */
    private Path twoFunctions() throws IOException {
        Path card = pci(CARD, "0200", 1);
        link(link(card, "virtfn0", pci(FIRST, "0200", 2)), "physfn", card);
        link(link(card, "virtfn1", pci(SECOND, "0200", 3)), "physfn", card);
        Path own = child(card, "net", "made-up");
        write(own, "flags", "0x1003");
        return own;
    }

    private String obstacle(String address) throws IOException {
        return Device.all(sys("")).stream()
                .map(Device::facts)
                .filter(device -> device.getAddress().equals(address))
                .map(device -> (device.getObstacle().name().replace("OBSTACLE_", "") + " " + device.getObstacleDetail())
                        .strip())
                .findFirst()
                .orElse("unlisted");
    }

    private static DeviceClaim claim(String... addresses) {
        DeviceClaim.Builder claim = DeviceClaim.newBuilder().setLabel("fast");
        for (String address : addresses) {
            claim.addCandidatesBuilder().setAddress(address).setVendorId("8086").setProductId("10ca");
        }
        return claim.build();
    }

    private List<String> choose(Set<String> held, DeviceClaim... claims) throws Exception {
        return GivenDevice.addresses(new DeviceChoice(Device.all(sys("")), held).choose(List.of(claims)));
    }

    @Test
    void storageIsRefusedByItsClassOrByWhatItsDriverHasMade() throws IOException {
        Path card = pci(CARD, "0280", 1);
        assertThat(obstacle(CARD)).isEqualTo("NONE");
        child(card.resolve("host3"), "scsi_host", "host3");
        assertThat(obstacle(CARD)).isEqualTo("STORAGE host3");
        for (String kind : List.of("0x010802", "0x010400", "0x0c0400")) {
            write(card, "class", kind);
            assertThat(obstacle(CARD)).isEqualTo("STORAGE");
        }
        assertThatThrownBy(() -> choose(Set.of(), claim(CARD))).hasMessageEndingWith(CARD + " leads to storage");
        write(card, "class", "0x020700");
        assertThat(obstacle(CARD)).isEqualTo("RDMA");
    }

    @Test
    void aNetworkCardIsFreeOnlyWhileItIsDownAndServesNothing() throws IOException {
        Path card = pci(CARD, "0200", 1);
        Files.createDirectory(card.resolve("net"));
        assertThat(obstacle(CARD)).isEqualTo("IN_USE netns");
        Path own = child(card, "net", "made-up");
        write(own, "flags", "0x1003");
        assertThat(obstacle(CARD)).isEqualTo("HOST_NETWORK made-up");
        write(own, "flags", "0x1002");
        for (String use : List.of("master", "upper_vlan7")) {
            assertThat(obstacle(CARD)).isEqualTo("NONE");
            write(own, use, "");
            assertThat(obstacle(CARD)).isEqualTo("HOST_NETWORK made-up");
            Files.delete(own.resolve(use));
        }
        child(card, "net", "lo");
        assertThat(obstacle(CARD)).as("it has an address").isEqualTo("HOST_NETWORK lo");
    }

    @Test
    void theHostKeepsItsChipsetConsoleWatchdogAndDisplay() throws IOException {
        pci("0000:00:16.0", "0780", 1);
        assertThat(obstacle("0000:00:16.0")).isEqualTo("unlisted");
        child(pci(FIRST, "0700", 2), "tty", "ttyS4");
        assertThat(obstacle(FIRST)).isEqualTo("NONE");
        write(sys("class/tty/console"), "active", "tty0 ttyS4");
        assertThat(obstacle(FIRST)).isEqualTo("PLATFORM ttyS4");
        child(pci(SECOND, "ff00", 3), "watchdog", "watchdog0");
        assertThat(obstacle(SECOND)).isEqualTo("PLATFORM watchdog0");
        Path gpu = pci(CARD, "0300", 4);
        Files.delete(gpu.resolve("iommu_group"));
        assertThat(obstacle(CARD)).isEqualTo("NO_IOMMU");
        link(gpu, "driver", sys("bus/pci/drivers/nouveau"));
        assertThat(obstacle(CARD)).isEqualTo("HOST_DRIVER nouveau");
        write(gpu, "boot_vga", "1");
        assertThat(obstacle(CARD)).isEqualTo("BOOT_DISPLAY");
    }

    @Test
    void aGroupGoesWholeAndOnlyIfItIsOneHarmlessCard() throws Exception {
        pci("0000:00:01.0", "0604", 1);
        link(pci(CARD, "0300", 1), "driver", sys("bus/pci/drivers/vfio-pci"));
        Path audio = pci(MATE, "0403", 1);
        assertThat(choose(Set.of(), claim(CARD))).containsExactly(CARD, MATE);
        assertThatThrownBy(() -> choose(Set.of(), claim(CARD), claim(MATE))).hasMessageEndingWith("is used by a VM");
        pci(FIRST, "0403", 1);
        assertThat(obstacle(CARD)).isEqualTo("GROUP " + FIRST);
        write(audio, "class", "0x010601");
        assertThat(obstacle(CARD)).isEqualTo("GROUP " + MATE);
    }

    @Test
    void eachClaimGetsAnotherFunctionThatIsFreeAndStillThatProduct() throws Exception {
        Path own = twoFunctions();
        DeviceClaim any = claim("0000:09:00.0", CARD, FIRST, SECOND);
        assertThat(choose(Set.of(), any, any)).containsExactly(FIRST, SECOND);
        assertThat(choose(Set.of(FIRST), any)).containsExactly(SECOND);
        write(sys("bus/pci/devices/" + SECOND), "device", "0x1520");
        assertThatThrownBy(() -> choose(Set.of(FIRST), any))
                .hasMessageContainingAll(
                        "label fast", "is missing", "has virtual functions", "used by a VM", "8086:1520");
        write(own, "flags", "0x1002");
        assertThat(obstacle(FIRST)).isEqualTo("PARENT_DOWN made-up");
    }

    @Test
    void aFunctionIsUnusableWhileItsCardHasNoLink() throws IOException {
        Path own = twoFunctions();
        write(own, "carrier", "0");
        assertThat(obstacle(FIRST)).isEqualTo("PARENT_DOWN made-up");
        write(own, "carrier", "1");
        assertThat(obstacle(FIRST)).isEqualTo("NONE");
    }

    @Test
    void anInterfaceThatCannotBeReadCostsOnlyItsOwnDevice() throws Exception {
        twoFunctions();
        Files.createDirectory(child(sys("bus/pci/devices/" + FIRST).toRealPath(), "net", "leaving")
                .resolve("flags"));
        assertThat(choose(Set.of(), claim(FIRST, SECOND))).containsExactly(SECOND);
    }

    @Test
    void aVlanIsNeverDropped() throws IOException {
        pci(CARD, "0200", 1);
        assertThatThrownBy(() ->
                        choose(Set.of(), claim(CARD).toBuilder().setVlan(7).build()))
                .hasMessageContaining("VLAN");
    }

    @Test
    void aUsbDeviceAndItsControllerAreJudgedTogether() throws Exception {
        Path controller = pci(CARD, "0c03", 1);
        usb(controller, "1-1", DONGLE);
        usb(controller, "1-2.3", DONGLE);
        assertThat(choose(Set.of(), claim(CARD))).containsExactly(CARD);
        assertThatThrownBy(() -> choose(Set.of("usb-1-1"), claim(CARD))).hasMessageEndingWith("is used by a VM");
        assertThatThrownBy(() -> choose(Set.of(CARD), claim("usb-1-1"))).hasMessageEndingWith("is used by a VM");
        usb(controller, "1-3", DONGLE, "080650");
        assertThat(obstacle("usb-1-3")).isEqualTo("STORAGE usb-1-3").isEqualTo(obstacle(CARD));
        usb(controller, "1-4", "030101");
        assertThat(obstacle("usb-1-4")).startsWith("PLATFORM");
        child(usb(controller, "1-5", "020600").resolve("1-5:1.0"), "net", "bmc");
        assertThat(obstacle("usb-1-5")).isEqualTo("HOST_NETWORK bmc");
        assertThat(choose(Set.of("usb-1-1"), claim("usb-1-2.3"))).containsExactly("usb-1-2.3");
    }

    @Test
    void aDeviceIsReportedWithItsRunAndIsFreeAsSoonAsThatIsGone() throws IOException {
        Path dongle = usb(pci(CARD, "0c03", 1), "1-1", DONGLE);
        write(dongle, "product", "Key\u001b[2J");
        link(dongle.resolve("1-1:1.0"), "driver", sys("bus/usb/drivers/usbfs"));
        LocalRuns runs = new LocalRuns();
        LocalRun run = LocalRun.starting("vm", 3, "vm", Set.of());
        runs.add(run.holding(List.of("usb-1-1")).process(1, 1).in(LocalRun.Phase.RUNNING));
        assertThat(runs.all()).allMatch(each -> each.hasGuest() && !each.parkable());
        DeviceLook look = new DeviceLook(sys(""), runs, () -> nanos, Runnable::run);
        HostDevice free = HostDevice.newBuilder()
                .setAddress("usb-1-1")
                .setVendorId("8086")
                .setProductId("10ca")
                .setName("Key?[2J")
                .build();
        assertThat(reported(look))
                .contains(free.toBuilder().setVmId("vm").setRun(3).build());
        runs.remove("vm", 3);
        assertThat(reported(look)).contains(free);
        nanos += 6_000_000_000L;
        assertThat(reported(look).getLast().getObstacle())
                .as("another program has it")
                .isEqualTo(DeviceObstacle.OBSTACLE_IN_USE);
    }

    private static List<HostDevice> reported(DeviceLook look) {
        Report.Builder report = Report.newBuilder();
        look.addTo(report);
        return report.getDevices().getDevicesList();
    }

    @Test
    void barsOfAllPartsCountButNotThoseOfVirtualFunctions() throws IOException {
        String unused = "0x0000000000000000 0x0000000000000000 0x0000000000000000\n";
        String large = "0x0000380000000000 0x0000381fffffffff 0x000000000014220c\n";
        write(pci(CARD, "0302", 1), "resource", unused + large + unused.repeat(5) + large);
        write(pci(MATE, "0403", 1), "resource", "0x00000000fb080000 0x00000000fb083fff 0x0000000000040200");
        assertThat(Device.all(sys("")).getFirst().barBytes()).isEqualTo((128L << 30) + 16384);
    }
}
