package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.vm.tuning.Shape;
import io.holdfast.protocol.agent.Boot;
import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disc;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.StartVm;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DomainXmlTest {
    private static String started(DiskFormat format) {
        Datastore store = Datastore.newBuilder()
                .setSharedPath(SharedPath.newBuilder().setPath("/srv"))
                .build();
        return DomainXml.of(
                StartVm.newBuilder()
                        .setVmId("vm1")
                        .setVmName("vm1")
                        .addDisks(Disk.newBuilder()
                                .setDatastoreId("d")
                                .setVolume("a")
                                .setFormat(format))
                        .build(),
                new DomainXml.Environment("h", true, "/qemu", "iqn", Map.of("d", store), Map.of()));
    }

    @Test
    void aDiskIsReadAsTheInventorySaysAndNeverLeadsToAnotherFile() {
        assertThat(started(DiskFormat.DISK_RAW)).contains("type='raw'", "<backingStore/>");
        assertThat(started(DiskFormat.DISK_QCOW2)).contains("type='qcow2'", "<backingStore/>");
    }

    @Test
    void aBiosThatFindsNothingToBootTriesAgain() {
        assertThat(started(DiskFormat.DISK_RAW)).contains("<bios rebootTimeout='30000'/>");
    }

    @Test
    void noGuestBootsTheHostsOwnFiles() {
        var environment = new DomainXml.Environment("h", true, "/qemu", "iqn", Map.of(), Map.of());
        for (String file : List.of("/var/lib/holdfast-manager/root.key", "/dev/zero")) {
            StartVm start = StartVm.newBuilder()
                    .setVmId("vm1")
                    .setVmName("vm1")
                    .setBoot(Boot.newBuilder().setKernel("/srv/vmlinuz").setInitrd(file))
                    .build();
            assertThatThrownBy(() -> DomainXml.of(start, environment))
                    .hasMessageContaining(file + " leads to the host's own files");
        }
    }

    @Test
    void windowsHasAllItsCoresInOneSocket() {
        Hardware.Builder windows =
                Hardware.newBuilder().setDevices(GuestDevices.newBuilder().setWindows(true));
        Shape shape = new Shape(
                StartVm.newBuilder().setCpuCores(4).setHardware(windows).build(), true);
        String topology = "<topology sockets='1' cores='4' threads='1'/>";
        assertThat(HardwareXml.cpu(windows.build(), shape, true).toString())
                .startsWith("<cpu mode='host-model'>" + topology);
        assertThat(HardwareXml.cpu(windows.setCpuModel("EPYC").build(), shape, true)
                        .toString())
                .contains("EPYC", topology);
    }

    @Test
    void aDiscThatThisHostCannotReachIsLeftOut() {
        Datastore store = Datastore.newBuilder()
                .setDatastoreId("d")
                .setSharedPath(SharedPath.newBuilder().setPath("/srv"))
                .build();
        Disc disc = Disc.newBuilder().setDatastoreId("d").setVolume("a.iso").build();
        assertThat(HardwareXml.drive(Machine.Q35, 0, disc, Map.of("d", store)).toString())
                .contains("<source file='/srv/a.iso' startupPolicy='optional'/>", "<readonly/>", "bus='sata'");
        assertThat(HardwareXml.drive(Machine.PC, 0, disc, Map.of()).toString())
                .doesNotContain("<source")
                .contains("bus='ide'");
    }

    @Test
    void aConsoleThatTalksWithoutEndDoesNotFillTheDisk(@TempDir Path folder) throws Exception {
        Path log = Files.write(folder.resolve("vm1-console.log"), new byte[100]);
        ConsoleLogs.bound(log);
        assertThat(log).hasSize(100);
        Files.write(log, new byte[(int) ConsoleLogs.LARGEST_BYTES + 1]);
        ConsoleLogs.bound(log);
        assertThat(log).hasSize(0);
        assertThat(folder.resolve("vm1-console.log.1")).hasSize(ConsoleLogs.LARGEST_BYTES + 1);
    }

    @Test
    void onlyThePlainConsoleLogsOfAnEncryptedVmAreDeleted(@TempDir Path disk, @TempDir Path memory) throws Exception {
        String vault = DomainXml.uuid("vault");
        String other = "web-" + DomainXml.uuid("web") + "-console.log";
        for (String name : List.of("old-" + vault + "-console.log", "vault-" + vault + "-console.log.1.gz", other)) {
            Files.writeString(disk.resolve(name), "login:");
        }

        ConsoleLogs.deletePlain(disk, memory, Set.of(vault));

        assertThat(disk.toFile().list()).containsExactly(other);
    }

    @Test
    void aKilledQemuLivesUntilItsWritesHaveEnded() {
        assertThat(started(DiskFormat.DISK_RAW)).contains("cache='none'", "io='native'");
    }

    @Test
    void aReadOnlyDiskNeedsALeaseOnlyIfTheManagerReliesOnIt() {
        StartVm.Builder start = StartVm.newBuilder()
                .addDisks(Disk.newBuilder().setDatastoreId("own"))
                .addDisks(Disk.newBuilder().setDatastoreId("iso").setReadOnly(true));
        start.addGenerationsBuilder().setDatastoreId("iso").setSpare(true);
        assertThat(Admission.leasedDatastores(start.build())).containsExactly("own");
        start.addGenerationsBuilder().setDatastoreId("iso");
        assertThat(Admission.leasedDatastores(start.build())).containsExactly("iso", "own");
    }

    @Test
    void discardsNeverReachAFileBecauseTheyCouldOutliveQemu() {
        DiskSlot scsi = new DiskSlot(DiskBus.VIRTIO_SCSI, 24);
        assertThat(scsi.discards(Datastore.newBuilder()
                        .setSharedPath(SharedPath.newBuilder())
                        .build()))
                .isFalse();
        assertThat(scsi.discards(
                        Datastore.newBuilder().setCeph(CephPool.newBuilder()).build()))
                .isTrue();
        assertThat(scsi.target()).isEqualTo("sdaa");
        assertThat(started(DiskFormat.DISK_RAW))
                .contains("<target dev='vda' bus='virtio'/>")
                .doesNotContain("scsi");
    }

    /** To open a pipe without a writer hangs, as a file on a dead mount does. */
    @Test
    void aVmStartsWithoutADiscThatHangs(@TempDir Path folder) throws Exception {
        Path pipe = folder.resolve("hangs.iso");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Files.createFile(folder.resolve("answers.iso"));
        Datastore isos = Datastore.newBuilder()
                .setSharedPath(SharedPath.newBuilder().setPath(folder.toString()))
                .build();
        StartVm.Builder start = StartVm.newBuilder().setVmId("vm1").setVmName("vm1");
        start.getHardwareBuilder()
                .setDrive(true)
                .setDevices(GuestDevices.newBuilder().setWindows(true))
                .setDisc(Disc.newBuilder().setDatastoreId("d").setVolume("hangs.iso"))
                .setDrivers(Disc.newBuilder().setDatastoreId("d").setVolume("answers.iso"));
        var environment = new DomainXml.Environment("h", true, "/qemu", "iqn", Map.of("d", isos), Map.of());
        try {
            assertThat(DomainXml.of(start.build(), environment))
                    .contains("answers.iso")
                    .doesNotContain("hangs.iso");
        } finally {
            new RandomAccessFile(pipe.toFile(), "rw").close();
        }
    }
}
