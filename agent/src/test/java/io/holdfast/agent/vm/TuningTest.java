package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.vm.tuning.IoXml;
import io.holdfast.agent.vm.tuning.LiveShape;
import io.holdfast.agent.vm.tuning.Shape;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.Slot;
import io.holdfast.protocol.agent.StartVm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** Fast and large domains, as the real libvirt takes them. No guest is started. */
class TuningTest {
    private static final String VM = "7a9619ff-8b86-4d01-b42d-00c04fc96401";
    private static final long MIB = 1L << 20;
    private static final Datastore STORE = Datastore.newBuilder()
            .setDatastoreId("store")
            .setSharedPath(SharedPath.newBuilder().setPath("/srv"))
            .build();

    @TempDir
    static Path directory;

    private static TestHost host;

    private String emulator = "/usr/bin/qemu-system-x86_64";

    private final StartVm.Builder start =
            StartVm.newBuilder().setVmId(VM).setVmName("vm1").setCpuCores(4).setMemoryBytes(1024 * MIB);

    TuningTest() {
        start.getHardwareBuilder().setMachine(Machine.Q35).getDevicesBuilder().setDiskBus(DiskBus.VIRTIO_SCSI);
        start.addDisksBuilder()
                .setDiskId("d")
                .setDatastoreId("store")
                .setVolume("v")
                .setFormat(DiskFormat.DISK_QCOW2);
        start.addNicsBuilder().setNetwork("net").setMac("52:54:00:00:00:01");
    }

    @BeforeAll
    static void begin() throws Exception {
        host = new TestHost(directory, 1);
    }

    @AfterAll
    static void end() throws Exception {
        host.close();
    }

    private String xml(boolean kvm, boolean hugePages) {
        var environment =
                new DomainXml.Environment("h", kvm, emulator, "iqn", Map.of("store", STORE), Map.of("net", "vmbr0"));
        return DomainXml.of(start.build(), environment, hugePages, List.of(), Xml.NOTHING);
    }

    private static String defined(String xml) throws Exception {
        Path file = Files.writeString(directory.resolve("domain.xml"), xml);
        String given = host.run(
                "virsh", "-q", "define --validate " + file + "; dumpxml " + VM + "; undefine --keep-nvram " + VM);
        assertThat(given).startsWith("<domain");
        return given;
    }

    private LiveShape live() throws Exception {
        return new LiveShape(Dom.parse(defined(xml(false, false))));
    }

    @Test
    void aVmWithoutTuningKeepsItsHardware() {
        assertThat(xml(true, false))
                .contains("<vcpu>4</vcpu>", "<cpu mode='host-model'><feature", "<memballoon model='none'/>")
                .doesNotContain("iothread", "queues", "maxMemory", "iotune", "bandwidth");
        start.getHardwareBuilder().getDevicesBuilder().setWindows(true);
        assertThat(xml(true, false)).contains("<spinlocks state='on' retries='8191'/></hyperv>");
    }

    @Test
    void aFastVmHasQueuesOneSocketAndItsBalloonAtItsSlot() throws Exception {
        start.getHardwareBuilder().getTuningBuilder().setFast(true);
        Slot balloon =
                Slot.newBuilder().setDevice("balloon").setPci(7).setUnit(-1).build();
        start.getLayoutBuilder().addSlots(balloon);

        String given = defined(xml(false, false));

        assertThat(given).contains("<driver queues='4'/>", "freePageReporting='on'", "<stats period='10'/>");
        assertThat(given)
                .containsPattern("virtio-scsi'>\\s*<driver queues='4'")
                .containsPattern("sockets='1'.* cores='4'");
        LiveLayout layout = new LiveLayout(Dom.parse(given));
        assertThat(layout.read(List.of(STORE)).getSlotsList()).contains(balloon);
        assertThat(layout.freeAddress(7).toString()).isEmpty();
    }

    @Test
    void aQ35WithoutAFreePortSaysWhatToDo() throws Exception {
        String domain = """
                <domain><os><type machine='pc-q35-7.2'/></os><devices>
                <controller index='0' model='pcie-root'/>
                <controller index='1' model='pcie-root-port'><address type='pci' bus='0x00' slot='0x02' function='0x0'/></controller>
                %s</devices></domain>""";
        String adapter = "<interface><address type='pci' bus='0x01' slot='0x00' function='0x0'/></interface>";
        LiveLayout full = new LiveLayout(Dom.parse(domain.formatted(adapter)));

        assertThatThrownBy(() -> full.freeAddress(2)).hasMessageContaining("no free slot; stop it");
        assertThat(new LiveLayout(Dom.parse(domain.formatted("")))
                        .freeAddress(2)
                        .toString())
                .isEmpty();
    }

    @Test
    void virtioBlkGetsQueuesButNoThread() {
        start.getHardwareBuilder().getTuningBuilder().setFast(true);
        start.getHardwareBuilder().getDevicesBuilder().setDiskBus(DiskBus.VIRTIO_BLK);

        assertThat(xml(true, false)).contains("error_policy='stop' queues='4'>").doesNotContain("iothread");
    }

    @Test
    void virtioScsiGetsNoThreadEither() {
        start.getHardwareBuilder().getTuningBuilder().setFast(true);

        assertThat(xml(true, false)).contains("virtio-scsi").doesNotContain("iothread");
    }

    @Test
    void windowsIsEnlightenedOnlyUnderKvm() throws Exception {
        start.getHardwareBuilder().getTuningBuilder().setFast(true);
        start.getHardwareBuilder().getDevicesBuilder().setWindows(true);

        assertThat(xml(false, false)).doesNotContain("hyperv");
        // Libvirt defines no KVM domain on a machine without it.
        assertThat(defined(xml(true, false).replace("type='kvm'", "type='qemu'")))
                .contains("<vpindex ", "<synic ", "<stimer ", "<tlbflush ", "<ipi ", "hypervclock");
    }

    @Test
    void coresAndMemoryGoToTheNodesInTurn() throws Exception {
        start.setCpuCores(3)
                .getHardwareBuilder()
                .getTuningBuilder()
                .setNumaNodes(2)
                .setMaxCpuCores(8)
                .setMaxMemoryBytes(4096 * MIB);

        String given = defined(xml(true, false).replace("type='kvm'", "type='qemu'"));
        LiveShape live = new LiveShape(Dom.parse(given.replace("<domain type='qemu'", "<domain type='kvm'")));

        assertThat(live.missingCores(5)).containsExactly(5, 2);
        assertThat(live.missingMemory(1408 * MIB))
                .map(module -> module.toString().replaceAll("<[^>]*>", " ").strip())
                .containsExactly(256 * MIB + "  0", 128 * MIB + "  1");
    }

    @Test
    void anEmulatedGuestHasNoGapAmongItsCores() throws Exception {
        start.setCpuCores(2)
                .getHardwareBuilder()
                .getTuningBuilder()
                .setNumaNodes(2)
                .setMaxCpuCores(6);

        assertThat(xml(false, false)).doesNotContain("topology");
        assertThat(live().missingCores(4)).containsExactly(2, 3);
    }

    @Test
    void aGuestNeitherShrinksNorGrowsBeyondItsRoom() throws Exception {
        start.getHardwareBuilder().getTuningBuilder().setMaxCpuCores(6).setMaxMemoryBytes(2048 * MIB);

        LiveShape live = live();

        assertThat(live.missingCores(6)).containsExactly(4, 5);
        assertThat(live.missingCores(2)).isEmpty();
        assertThat(live.missingMemory(1024 * MIB)).isEmpty();
        assertThatThrownBy(() -> live.missingCores(7)).hasMessageContaining("room for 6 cores");
        assertThatThrownBy(() -> live.missingMemory(2176 * MIB)).hasMessageContaining("room for 2048 MiB");
        assertThatThrownBy(() -> live.missingMemory(1088 * MIB)).hasMessageContaining("steps of 128 MiB");
    }

    @Test
    void memoryBeyondQemusFortyBitsGetsMoreOfThem() {
        start.getHardwareBuilder().getTuningBuilder().setMaxMemoryBytes(900L << 30);
        assertThat(xml(true, false)).doesNotContain("maxphysaddr");
        start.getHardwareBuilder().getTuningBuilder().setMaxMemoryBytes(16L << 40);
        assertThat(xml(true, false)).contains("<maxphysaddr mode='emulate' bits='45'/>");
    }

    @Test
    void hugePagesAreNeverReportedFreeAndFollowWhatTheTargetHas() throws Exception {
        start.getHardwareBuilder().getTuningBuilder().setFast(true).setHugePages(true);
        assertThat(xml(false, false)).doesNotContain("freePageReporting");
        Document moving = Dom.parse(defined(xml(false, true)));
        assertThat(new LiveShape(moving).withoutHugePages()).isFalse();

        Shape.movedTo(moving, false);
        assertThat(new LiveShape(moving).withoutHugePages()).isTrue();

        Shape.movedTo(moving, true);
        assertThat(defined(Dom.text(moving))).contains("<page size='2048' unit='KiB'/>");
    }

    @Test
    void limitsAreFoundAgainInWhatLibvirtMakesOfThem() throws Exception {
        start.getLimitsBuilder().setDiskIops(500).setDiskBytesPerSecond(MIB).setNetworkBytesPerSecond(2_000_000);

        String given = defined(xml(false, false));

        var domain = Dom.parse(given).getDocumentElement();
        assertThat(given).contains("<inbound average='2000'/>", "<outbound average='2000'/>");
        assertThat(IoXml.diskHas(Dom.elements(domain, "disk").getFirst(), start.getLimits()))
                .isTrue();
        assertThat(IoXml.cardHas(Dom.elements(domain, "interface").getFirst(), start.getLimits()))
                .isTrue();
        String without = defined(IoXml.withoutCardLimits(xml(false, false)));
        assertThat(without).contains("iotune").doesNotContain("bandwidth");
        assertThat(new LiveShape(Dom.parse(without)).withoutNetworkLimit()).isTrue();
        assertThat(new LiveShape(Dom.parse(given)).withoutNetworkLimit()).isFalse();
    }

    @Test
    void theCacheCoversTheTablesOfALargeDiskAlsoForQemuImg() throws Exception {
        start.getDisksBuilder(0).setSizeBytes(256L << 30);

        assertThat(defined(xml(false, false))).contains("<max_size unit='bytes'>" + 64 * MIB + "<");
        assertThat(DiskWork.cached(start.getDisks(0), DiskWork.image(start.getDisks(0), Map.of("store", STORE)))
                        .argument())
                .contains("\"cache-size\":" + 64 * MIB, "\"pass-discard-snapshot\":false");
    }

    @Test
    void libvirtLeavesTheOwnerOfSharedUefiVariablesAlone() throws Exception {
        start.getHardwareBuilder().setUefi(true);

        assertThat(defined(xml(false, false)))
                .containsPattern(
                        "<nvram [^>]*type='file'[^>]*>\\s*<source file='/srv/[^']*'>\\s*<seclabel model='dac' relabel='no'/>");
    }
}
