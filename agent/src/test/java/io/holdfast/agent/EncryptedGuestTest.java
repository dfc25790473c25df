package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.agent.testing.Welcomes;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.FirmwareSource;
import io.holdfast.protocol.agent.GrowDisk;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.MirrorDisk;
import io.holdfast.protocol.agent.MirrorDisk.Step;
import io.holdfast.protocol.agent.MirrorStatus;
import io.holdfast.protocol.agent.MirrorStatus.Found;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.PrepareIncoming;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.ResumeVm;
import io.holdfast.protocol.agent.SaveMemory;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotRun;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.UnplugDevice;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.agent.WorkOnDisks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A guest with encrypted disks on two real hosts with a shared directory. The tests build on each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EncryptedGuestTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String VM = "8b9619ff-8b86-4d01-b42d-00c04fc964ff";
    private static final String KEY = "hfk000000000000000000d1";
    private static final byte[] SECRET = "0123456789abcdefghijklmnopqrstuv".getBytes(StandardCharsets.US_ASCII);
    private static final String WORKING_COPIES = "/var/lib/libvirt/swtpm/";
    private static final Disk FIRST = disk("disk0", "first", DiskFormat.DISK_QCOW2);
    private static final Disk MOVED = disk("disk0", "moved", DiskFormat.DISK_QCOW2);

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private Datastore store;
    private MigrationSide one;
    private MigrationSide two;

    @BeforeAll
    void start() throws Exception {
        VolumeKeys.add(KEY, SECRET);
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        authority.issueAgent("host-2");
        TestNetwork network = open(new TestNetwork(directory.resolve("net"), "guest.bin"));
        store = Datastore.newBuilder()
                .setDatastoreId("store")
                .setSharedPath(
                        SharedPath.newBuilder().setPath(directory.resolve("net").toString()))
                .build();
        one = side(1, authority, network);
        two = side(2, authority, network);
        one.manager().sendKey(KEY, SECRET);
        done(one, Command.newBuilder().setCopyVolume(copy(FIRST).setSourceVolume("disk.img")));
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    @Order(1)
    void onlyAHostWithTheKeyStartsItAndNoFileThereHoldsTheKey() throws Exception {
        CommandResult refused = two.ask(Command.newBuilder().setStartVm(vm(two, 1, FIRST)));
        assertThat(refused.getReasonCode()).isEqualTo("no-key");
        assertThat(refused.getNothingRunning()).isTrue();
        two.manager().sendKey(KEY, SECRET);

        one.host().run("touch", "/var/log/libvirt/qemu/plain-" + VM + "-console.log.0");
        done(one, Command.newBuilder().setStartVm(vm(one, 2, FIRST)));
        awaitWrites(FIRST);
        consoleIsOnlyInMemory(one);
        String log = "/var/log/libvirt/qemu/vm1-" + VM + ".log";
        assertThat(one.host().run("cat", log)).contains("key-secret").doesNotContain(VolumeKeys.passphrase(KEY));
        noFileHoldsTheKey(one);
    }

    private static void consoleIsOnlyInMemory(MigrationSide side) throws Exception {
        assertThat(side.host()
                        .run("find", "/var/log/libvirt", "/run/libvirt", "-name", "*-console.log*")
                        .lines())
                .singleElement()
                .asString()
                .startsWith("/run/libvirt/holdfast-consoles/");
    }

    /** Neither plain, nor wrapped by libvirt's master key, which lies on the disk. */
    private static void noFileHoldsTheKey(MigrationSide side) throws Exception {
        assertThat(side.host()
                        .run(
                                "grep",
                                "-rl",
                                "-e",
                                "masterKey0",
                                "-e",
                                VolumeKeys.passphrase(KEY),
                                "/var/log/libvirt/qemu",
                                "/var/lib/libvirt/qemu",
                                "/etc/libvirt",
                                directory + "/a" + side.number()))
                .isEmpty();
    }

    @Test
    @Order(2)
    void itsDisksGrowAreAddedAndMoveAlsoUnderAnotherAgent() throws Exception {
        one.restartAgent();
        one.manager().sendKey(KEY, SECRET);
        one.generation();
        done(
                one,
                Command.newBuilder()
                        .setGrowDisk(GrowDisk.newBuilder()
                                .setVmId(VM)
                                .setRun(2)
                                .setDisk(FIRST.toBuilder().setSizeBytes(9 << 20))));
        String other = "hfk000000000000000000d2";
        one.manager().sendKey(other, new byte[32]);
        Disk more = disk("disk1", "more", DiskFormat.DISK_RAW).toBuilder()
                .setVolume("more." + other + ".raw")
                .build();
        done(
                one,
                Command.newBuilder()
                        .setCreateVolume(CreateVolume.newBuilder()
                                .setDatastore(store)
                                .setFile(more.getVolume())
                                .setSizeBytes(1 << 20)));
        done(
                one,
                Command.newBuilder()
                        .setPlugDevice(PlugDevice.newBuilder()
                                .setVmId(VM)
                                .setRun(2)
                                .setDevices(scsi())
                                .setDisk(more)));
        done(
                one,
                Command.newBuilder()
                        .setUnplugDevice(
                                UnplugDevice.newBuilder().setVmId(VM).setRun(2).setDisk(more)));
        reach(Step.COPY, Found.CAUGHT_UP);
        assertThat(reach(Step.SWITCH, Found.SWITCHED).getSizeBytes()).isEqualTo(9 << 20);
        reach(Step.RESUME, Found.OVER);
        awaitWrites(MOVED);
    }

    @Test
    @Order(3)
    void itKeepsASnapshotButNotItsMemory() throws Exception {
        SaveMemory.Builder save = SaveMemory.newBuilder()
                .setVmId(VM)
                .setRun(2)
                .setCpuCores(1)
                .setMemoryBytes(32 << 20)
                .setDisks(1)
                .setWork(snapshot());
        assertThat(one.ask(Command.newBuilder().setSaveMemory(save)).getMessage())
                .contains("memory of an encrypted VM");
        done(
                one,
                Command.newBuilder()
                        .setSnapshotRun(
                                SnapshotRun.newBuilder().setVmId(VM).setRun(2).setWork(snapshot())));
        int kept = count(MOVED);
        await("the guest writes").atMost(SOON).until(() -> {
            // The guest never flushes, so the table of its new cluster would stay in QEMU.
            one.host().run("virsh", "qemu-monitor-command", VM, "--hmp", "qemu-io -d scsi0-0-0-0 flush");
            return count(MOVED) > kept;
        });
    }

    @Test
    @Order(4)
    void itMigratesLiveAndGoesBackToTheSnapshot() throws Exception {
        done(
                two,
                Command.newBuilder()
                        .setPrepareIncoming(PrepareIncoming.newBuilder()
                                .setVm(vm(two, 3, MOVED).setVmName("renamed"))
                                .setSourceHostId(one.id())));
        done(
                one,
                Command.newBuilder()
                        .setMigrateVm(MigrateVm.newBuilder()
                                .setVmId(VM)
                                .setRun(2)
                                .setTargetRun(3)
                                .setTargetHostId(two.id())
                                .setTargetAddress(two.address())
                                .addGenerations(lease(one))));
        done(
                two,
                Command.newBuilder()
                        .setResumeVm(ResumeVm.newBuilder().setVmId(VM).setRun(3).addGenerations(lease(two))));
        awaitWrites(MOVED);
        awaitNoWorkingCopy(one);
        kill(two, 3);
        noFileHoldsTheKey(two);
        consoleIsOnlyInMemory(two);
        int last = count(MOVED);
        done(
                two,
                Command.newBuilder()
                        .setWorkOnDisks(WorkOnDisks.newBuilder()
                                .setVm(vm(two, 4, MOVED))
                                .addWork(snapshot().setAction(SnapshotAction.SNAPSHOT_REVERT))));
        assertThat(two.awaitState(4, VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_DISKS_DONE);
        assertThat(count(MOVED)).isLessThan(last);
    }

    @Test
    @Order(5)
    void itsTpmWorksInMemoryAndIsSavedInItsVolume() throws Exception {
        Disk firmware = disk("firmware", "firmware", DiskFormat.DISK_FIRMWARE);
        done(one, Command.newBuilder().setCopyVolume(copy(firmware).setFirmware(FirmwareSource.getDefaultInstance())));
        StartVm.Builder vm = vm(one, 5, MOVED).setMemoryBytes(128 << 20).addDisks(firmware);
        vm.getHardwareBuilder().setUefi(true);
        done(one, Command.newBuilder().setStartVm(vm));

        assertThat(one.host().run("findmnt", "-no", "FSTYPE", WORKING_COPIES + VM))
                .contains("tmpfs");
        FirmwareVolume volume = new FirmwareVolume(image(firmware), store);
        await().atMost(SOON)
                .ignoreExceptions()
                .until(() -> !volume.read().content().tpm().isEmpty());
        kill(one, 5);
        awaitNoWorkingCopy(one);
    }

    @Test
    @Order(6)
    void twoGuestsShareAnEncryptedDisk() throws Exception {
        Disk shared = disk("disk0", "shared", DiskFormat.DISK_SHARED);
        done(
                one,
                Command.newBuilder()
                        .setCopyVolume(copy(shared).setSourceVolume("disk.img").setShared(true)));
        two.manager().sendKey(KEY, SECRET);
        done(
                one,
                Command.newBuilder()
                        .setStartVm(vm(one, 6, shared)
                                .setHardware(Hardware.newBuilder().setDevices(scsi()))));
        assertThat(one.host().run("virsh", "dumpxml", VM))
                .as("Debian 13 refuses it")
                .doesNotContain("<shareable/>");
        done(
                two,
                Command.newBuilder()
                        .setStartVm(vm(two, 1, shared)
                                .clearHardware()
                                .setVmId("partner")
                                .setOwnershipIndex(1)));
        plugsAgainOrSaysHow(shared);
        kill(one, 6);
        awaitWrites(shared);
    }

    /** While the partner writes to it. */
    private void plugsAgainOrSaysHow(Disk shared) throws Exception {
        done(
                one,
                Command.newBuilder()
                        .setUnplugDevice(
                                UnplugDevice.newBuilder().setVmId(VM).setRun(6).setDisk(shared)));
        Command.Builder plug = Command.newBuilder()
                .setPlugDevice(PlugDevice.newBuilder()
                        .setVmId(VM)
                        .setRun(6)
                        .setDevices(scsi())
                        .setDisk(shared));
        if (one.host().run("virsh", "--version").startsWith("9.")) {
            done(one, plug);
        } else {
            CommandResult refused = one.ask(plug);
            assertThat(refused.getOutcome()).isEqualTo(Outcome.REFUSED);
            assertThat(refused.getMessage()).contains("stop it, and add the disk then");
        }
    }

    private static void awaitNoWorkingCopy(MigrationSide side) {
        await().atMost(SOON).until(() -> side.host().run("ls", WORKING_COPIES).isEmpty());
    }

    private static SnapshotWork.Builder snapshot() {
        return SnapshotWork.newBuilder()
                .setAction(SnapshotAction.SNAPSHOT_CREATE)
                .setTag("kept")
                .addDisks(MOVED);
    }

    private MirrorStatus reach(Step step, Found found) {
        MirrorDisk.Builder move = MirrorDisk.newBuilder()
                .setVmId(VM)
                .setRun(2)
                .setSource(FIRST)
                .setTarget(MOVED)
                .setStep(step);
        MirrorStatus status = await().atMost(SOON)
                .until(
                        () -> done(one, Command.newBuilder().setMirrorDisk(move))
                                .getMirror(),
                        now -> now.getFound() != Found.WORKING);
        assertThat(status.getFound()).as(status.getProblem()).isEqualTo(found);
        return status;
    }

    private Image image(Disk disk) throws IOException {
        return Drivers.of(store)
                .image(disk.getVolume(), Sharing.shared(disk) ? disk.getFormat() : DiskFormat.DISK_QCOW2, "");
    }

    /** The number that the guest counts up. */
    private int count(Disk disk) throws Exception {
        Path sector = directory.resolve("sector");
        DiskTools.run(
                List.of("qemu-img", "convert", "-U", image(disk).slice(512, 512).argument(), sector.toString()), 120);
        return ByteBuffer.wrap(Files.readAllBytes(sector))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt();
    }

    private void awaitWrites(Disk disk) throws Exception {
        int before = count(disk);
        await("the guest writes").atMost(SOON).until(() -> count(disk) != before);
    }

    private static Disk disk(String id, String name, DiskFormat format) {
        return Disk.newBuilder()
                .setDiskId(id)
                .setDatastoreId("store")
                .setVolume(name + "." + KEY + (format == DiskFormat.DISK_SHARED ? ".raw" : ".qcow2"))
                .setFormat(format)
                .build();
    }

    private CopyVolume.Builder copy(Disk to) {
        return CopyVolume.newBuilder()
                .setDatastore(store)
                .setSourceDatastore(store)
                .setFile(to.getVolume())
                .setSizeBytes(8 << 20);
    }

    private static GuestDevices.Builder scsi() {
        return GuestDevices.newBuilder().setDiskBus(GuestDevices.DiskBus.VIRTIO_SCSI);
    }

    private static StartVm.Builder vm(MigrationSide side, long run, Disk disk) {
        return StartVm.newBuilder()
                .setVmId(VM)
                .setVmName("vm1")
                .setRun(run)
                .setCpuCores(1)
                .setMemoryBytes(32 << 20)
                .addDisks(disk)
                .setHardware(Hardware.newBuilder().setMachine(Machine.Q35_TPM).setDevices(scsi()))
                .addGenerations(lease(side));
    }

    private static LeaseGeneration.Builder lease(MigrationSide side) {
        return LeaseGeneration.newBuilder().setDatastoreId("store").setGeneration(side.generation());
    }

    private static void kill(MigrationSide side, long run) {
        done(
                side,
                Command.newBuilder()
                        .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)));
    }

    private static CommandResult done(MigrationSide side, Command.Builder command) {
        CommandResult result = side.manager().ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        return result;
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.add(part);
        return part;
    }

    private MigrationSide side(int number, TestAuthority authority, TestNetwork network) throws Exception {
        Welcome welcome = Welcomes.ofOneOfTwo(number).addDatastores(store).build();
        FakeManager manager = open(new FakeManager(authority, "127.0.0.1", welcome));
        TestHost host = open(new TestHost(directory.resolve("h" + number), manager.port(), network, number));
        AgentProcess agent = new AgentProcess(
                        directory.resolve("a" + number), authority, "host-" + number, 7443, host.enter())
                .with("migration.address", "0.0.0.0:7421");
        if (number == 2) {
            agent.with("tls.certificate", authority.file("host-2.pem").toString())
                    .with("tls.key", authority.file("host-2.key").toString());
        }
        MigrationSide side = new MigrationSide(number, manager, host, open(agent.start()));
        manager.awaitReport("linked", SOON, r -> r.getLeasesCount() == 1 && r.getInventoryComplete());
        done(
                side,
                Command.newBuilder()
                        .setProbeDatastore(
                                ProbeDatastore.newBuilder().setDatastore(store).setInitialise(true)));
        side.generation();
        return side;
    }
}
