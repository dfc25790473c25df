package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.InspectDisk;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.SaveMemory;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.UnplugDevice;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.Welcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Shared disks with the real agent, keeper, libvirt, QEMU and iSCSI. The tests build on each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SharedDiskTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Datastore LUNS = HostMessages.datastore();

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private FakeManager manager;
    private TestHost host;
    private AgentProcess agent;
    private Datastore files;

    @BeforeAll
    void start() throws Exception {
        Path folder = Files.createDirectories(directory.resolve("files"));
        files = Datastore.newBuilder()
                .setDatastoreId("files")
                .setSharedPath(SharedPath.newBuilder().setPath(folder.toString()))
                .build();
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        manager = new FakeManager(authority, "127.0.0.1", welcome(300_000));
        manager.granting(true);
        host = new TestHost(directory.resolve("host"), manager.port());
        host.command("freezer");
        // Not later: a new LUN fails one request of a passed-through guest, and this guest checks for no error.
        host.run(
                "sh",
                "-c",
                "truncate -s 1M /run/3; tgtadm --lld iscsi --mode logicalunit --op new --tid 1 --lun 3 -b /run/3");
        agent = new AgentProcess(directory.resolve("agent"), authority, "host-1", 7443, host.enter()).start();
        manager.awaitReport("linked", SOON, r -> r.getLeasesCount() == 2 && r.getInventoryComplete());
        for (Datastore store : List.of(LUNS, files)) {
            done(Command.newBuilder()
                    .setProbeDatastore(
                            ProbeDatastore.newBuilder().setDatastore(store).setInitialise(true)));
        }
    }

    private Welcome welcome(int lossMillis) {
        Welcome.Builder welcome = HostMessages.welcome().toBuilder().addDatastores(files);
        welcome.getLeaseBuilder().setLossMillis(lossMillis).setExpiryMillis(400_000);
        return welcome.build();
    }

    @AfterAll
    void stop() throws Exception {
        agent.close();
        host.close();
        manager.close();
    }

    private CommandResult done(Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        return result;
    }

    private void refused(Command.Builder command, String why) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getMessage()).contains(why);
        assertThat(result.getOutcome()).isEqualTo(Outcome.REFUSED);
    }

    private static Disk.Builder disk(Datastore store, String volume, DiskFormat format) {
        return Disk.newBuilder()
                .setDiskId("disk-" + volume)
                .setDatastoreId(store.getDatastoreId())
                .setVolume(volume)
                .setFormat(format);
    }

    private Command.Builder boot(String vm, DiskBus bus, Disk.Builder disk) {
        StartVm.Builder start = StartVm.newBuilder()
                .setVmId(vm)
                .setVmName(vm)
                .setRun(1)
                .setMemoryBytes(32L << 20)
                .setOwnershipIndex(vm.charAt(0))
                .addDisks(disk);
        start.getHardwareBuilder().getDevicesBuilder().setDiskBus(bus);
        manager.awaitReport("held", SOON, r -> r.getLeasesList().stream().allMatch(LeaseStatus::getHeld))
                .getLeasesList()
                .forEach(lease -> start.addGenerationsBuilder()
                        .setDatastoreId(lease.getDatastoreId())
                        .setGeneration(lease.getGeneration()));
        return Command.newBuilder().setStartVm(start);
    }

    private static Command.Builder plug(String vm, Disk.Builder disk) {
        return Command.newBuilder()
                .setPlugDevice(PlugDevice.newBuilder()
                        .setVmId(vm)
                        .setRun(1)
                        .setDisk(disk)
                        .setDevices(GuestDevices.newBuilder().setDiskBus(DiskBus.SATA)));
    }

    private void kill(String vm) {
        done(Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId(vm).setRun(1).setForce(true)));
    }

    private void awaitVm(String id, Predicate<VirtualMachine> fits) {
        manager.awaitReport(
                "VM " + id,
                SOON,
                r -> r.getVmsList().stream().anyMatch(vm -> vm.getVmId().equals(id) && fits.test(vm)));
    }

    private String monitor(String vm, String question) throws Exception {
        return host.run("virsh", "qemu-monitor-command", "--hmp", DomainXml.uuid(vm), question);
    }

    @Test
    @Order(1)
    void membersOpenOneFileUnderOneSerialNumberAndAnUndeclaredVmDoesNot() throws Exception {
        for (String name : List.of("data", "more", "own")) {
            done(Command.newBuilder()
                    .setCreateVolume(CreateVolume.newBuilder()
                            .setDatastore(files)
                            .setFile(name)
                            .setSizeBytes(1 << 20)
                            .setFormat(DiskFormat.DISK_SHARED)));
        }
        Disk.Builder data = disk(files, "data", DiskFormat.DISK_SHARED);
        done(boot("a", DiskBus.VIRTIO_BLK, data));
        done(boot("b", DiskBus.SATA, data.setDiskId("other")));
        // Guests store these names, so no release may change them.
        assertThat(monitor("a", "info qtree")).contains("serial = \"433da1c76d8f348bb459\"");
        assertThat(monitor("b", "info qtree")).contains("serial = \"433da1c76d8f348bb459\"", "(0x3433da1c76d8f348)");
        assertThat(manager.ask(boot("c", DiskBus.VIRTIO_BLK, disk(files, "data", DiskFormat.DISK_RAW)), SOON)
                        .getMessage())
                .contains("lock");
        assertThat(done(Command.newBuilder()
                                .setInspectDisk(InspectDisk.newBuilder()
                                        .setDatastore(files)
                                        .setDisk(data)
                                        .setBoots(true)))
                        .getDiskContent())
                .isEqualTo(Sharing.content(1 << 20));
        host.run("qemu-img", "create", "-f", "qcow2", directory + "/files/packed", "1M");
        assertThat(manager.ask(
                                Command.newBuilder()
                                        .setInspectDisk(InspectDisk.newBuilder()
                                                .setDatastore(files)
                                                .setDisk(data.setVolume("packed"))),
                                SOON)
                        .getMessage())
                .contains("is a QCOW2");
        kill("a");
    }

    @Test
    @Order(2)
    void aMemberGetsAndLosesDisksThatNeverPauseIt() throws Exception {
        Disk.Builder more = disk(files, "more", DiskFormat.DISK_SHARED);
        done(plug("b", more));
        done(plug("b", disk(files, "own", DiskFormat.DISK_RAW)));
        assertThat(monitor("b", "info qtree"))
                .contains("disk-own", "werror = \"report\"")
                .doesNotContain("werror = \"stop\"");
        done(Command.newBuilder()
                .setUnplugDevice(
                        UnplugDevice.newBuilder().setVmId("b").setRun(1).setDisk(more)));
        refused(
                Command.newBuilder()
                        .setSaveMemory(SaveMemory.newBuilder().setVmId("b").setRun(1)),
                "must not be paused");
        kill("b");
    }

    @Test
    @Order(3)
    void aWholeLunIsPassedThroughAndItsGuestRunsOnThroughErrors() throws Exception {
        Disk.Builder lun = disk(LUNS, "1", DiskFormat.DISK_SHARED_LUN);
        refused(boot("d", DiskBus.VIRTIO_BLK, lun), "SCSI disk bus");
        done(boot("e", DiskBus.VIRTIO_SCSI, lun));
        host.awaitGuestWrites(SOON);
        assertThat(monitor("e", "info qtree")).contains("dev: scsi-block");
        awaitVm(
                "e",
                vm -> vm.getLayout().getSlotsList().stream()
                        .anyMatch(slot -> slot.getDevice().startsWith("san-1/")));
        assertThat(done(Command.newBuilder()
                                .setInspectDisk(InspectDisk.newBuilder()
                                        .setDatastore(LUNS)
                                        .setDisk(lun)
                                        .setBoots(true)))
                        .getDiskContent()
                        .getBootRecord())
                .isTrue();
        host.diskIsReadOnly(true);
        await("the guest counts on in its memory").atMost(SOON).until(() -> {
            String word = monitor("e", "xp /1wd 0x8000").strip();
            return Integer.parseInt(word.substring(word.lastIndexOf(' ') + 1)) > host.guestCount() + 5;
        });
        host.diskIsReadOnly(false);
        host.awaitGuestWrites(SOON);
    }

    @Test
    @Order(4)
    void anAdoptedMemberIsKilledByAKeeperWithoutAgentWhileItsNeighbourIsParked() throws Exception {
        List<Long> member = host.qemu();
        done(boot("f", DiskBus.SATA, disk(LUNS, "3", DiskFormat.DISK_RAW)));
        refused(plug("f", disk(LUNS, "1", DiskFormat.DISK_SHARED_LUN)), "started without a shared disk");
        agent.kill();
        manager.forgetReport();
        agent.start();
        awaitVm("e", vm -> vm.getState() == VmState.VM_RUNNING);
        manager.welcome(welcome(4000));
        manager.awaitReport("shorter times", SOON, r -> r.getLeaseProfile().getLossMillis() == 4000);

        agent.kill();
        host.command("cut");
        await("the member ends")
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> !host.qemu().containsAll(member));
        int count = host.guestCount();
        manager.forgetReport();
        agent.start();
        awaitVm("f", vm -> vm.getState() == VmState.VM_PARKED);
        awaitVm("e", vm -> vm.getEndCause() == EndCause.END_CAUSE_SELF_FENCED);
        host.command("join");
        manager.awaitReport("held again", SOON, r -> r.getLeasesList().stream().allMatch(LeaseStatus::getHeld));
        assertThat(host.guestCount()).isEqualTo(count);
    }
}
