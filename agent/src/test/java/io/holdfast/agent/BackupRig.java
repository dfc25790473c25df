package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.protocol.agent.BackupProgress;
import io.holdfast.protocol.agent.BackupSignal;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.BrowseDisk;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.ListBackups;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.RepositoryAccess;
import io.holdfast.protocol.agent.RestoreDisk;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.StoredBackup;
import io.holdfast.protocol.agent.TakeBackup;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.disk.KeyIds;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A real agent with libvirt, QEMU and restic. Each test gets two new disks and an empty repository. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BackupRig {
    static final Duration SOON = Duration.ofMinutes(3);
    static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964bb";
    static final String SCRATCH = "/var/lib/libvirt/holdfast-scratch";
    static final String PASSWORD = "correct horse battery";
    static final String RESTIC = "RESTIC_PASSWORD='" + PASSWORD + "' restic -q --no-cache -r ../repository ";
    static final int MIB = 1 << 20;

    /** As it stands in the name of a volume. */
    static final String KEY = ".hfk0123456789abcdef0123.";

    /** For QEMU's tools. */
    static final String SECRET = " --object secret,id=key,data=" + "61".repeat(32) + " ";

    static final List<Disk> DISKS = List.of(disk("disk0", DiskFormat.DISK_QCOW2), disk("disk1", DiskFormat.DISK_RAW));

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    Path store;
    FakeManager manager;
    TestHost host;
    AgentProcess agent;
    long run;
    List<Disk> disks = DISKS;
    /** Told to the backups of a VM that is off. */
    long trackedRun;

    boolean running;
    private long backups;
    private TestAuthority authority;
    private @Nullable TestNetwork network;

    static Disk disk(String id, DiskFormat format) {
        return Disk.newBuilder()
                .setDiskId(id)
                .setDatastoreId("nfs-1")
                .setVolume(id)
                .setFormat(format)
                .build();
    }

    @BeforeAll
    void start() throws Exception {
        store = Files.createDirectories(directory.resolve("store"));
        authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        network = newNetwork();
        startHost(1);
    }

    /** Null: there is only one host. */
    @Nullable
    TestNetwork newNetwork() throws Exception {
        return null;
    }

    /** The host is there, and its datastore is still blank. */
    void beforeAgent() throws Exception {}

    /** Makes host 1 or 2 the one that is spoken to. */
    final void startHost(int number) throws Exception {
        String suffix = network == null ? "" : "-" + number;
        Welcome.Builder welcome = Welcome.newBuilder().setLeaseSlot(number - 1);
        if (network != null) {
            welcome.addPeersBuilder().setHostId("host-" + (3 - number)).setLeaseSlot(2 - number);
        }
        manager = new FakeManager(
                authority,
                "127.0.0.1",
                welcome.setClusterId("cluster-1")
                        .setReportIntervalMillis(500)
                        .setLease(LeaseProfile.newBuilder()
                                .setRenewMillis(500)
                                .setLossMillis(120_000)
                                .setKillMillis(500)
                                .setWatchdogMillis(3000)
                                .setInFlightMillis(1000)
                                .setExpiryMillis(240_000)
                                .setClockRateErrorPpm(10_000))
                        .addDatastores(datastore())
                        .build());
        host = new TestHost(directory.resolve("host" + suffix), manager.port(), network, number);
        beforeAgent();
        Path tools = Files.createDirectories(directory.resolve("agent" + suffix + "/bin"));
        for (String tool : List.of("restic", "virsh")) {
            Files.copy(Path.of("src/test/resources/backup-tools", tool), tools.resolve(tool));
            Files.setPosixFilePermissions(tools.resolve(tool), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        agent = new AgentProcess(directory.resolve("agent" + suffix), authority, "host-" + number, 7443, host.enter());
        if (network != null) {
            agent.with("migration.address", "0.0.0.0:7421");
        }
        if (number == 2) {
            authority.issueAgent("host-2");
            agent.with("tls.certificate", authority.file("host-2.pem").toString())
                    .with("tls.key", authority.file("host-2.key").toString());
        }
        agent.start();
        manager.awaitReport("linked", SOON, report -> report.getLeasesCount() == 1);
        manager.ask(
                Command.newBuilder()
                        .setProbeDatastore(ProbeDatastore.newBuilder()
                                .setDatastore(datastore())
                                .setInitialise(true)),
                SOON);
        generation();
        shell("mkdir -p " + SCRATCH + " && mount -t tmpfs -o size=2g tmpfs " + SCRATCH);
        shell("cd /var/lib/libvirt; mkdir -p holdfast-files && mount -t tmpfs -o size=3g tmpfs holdfast-files");
    }

    @BeforeEach
    void newDisksAndRepository() throws Exception {
        disks = DISKS;
        // The key of this empty repository has the cheapest scrypt parameters; a real one costs half a second for each
        // call.
        shell(
                "rm -rf ../repository ../agent/state/restic-cache ../held ../broken ../stalled ../slow new* disk0 disk1; cp -r "
                        + Path.of("src/test/resources/restic-repository").toAbsolutePath() + " ../repository");
        shell(
                "mkdir ../repository/{data,index,locks,snapshots}; qemu-img create -q -f qcow2 disk0 10G; truncate -s 8392704 disk1");
    }

    @AfterEach
    void guestEnds() {
        if (running) {
            running = false;
            manager.ask(
                    Command.newBuilder()
                            .setStopVm(
                                    StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)),
                    SOON);
            manager.awaitReport(
                    "the end",
                    SOON,
                    report -> report.getVmsList().stream()
                            .anyMatch(vm -> vm.getRun() == run && vm.getState() == VmState.VM_ENDED));
        }
    }

    @AfterAll
    void stop() throws Exception {
        agent.close();
        host.close();
        manager.close();
        if (network != null) {
            network.close();
        }
    }

    static BackupWork.Builder browse(BrowseDisk.Action action, String path) {
        return BackupWork.newBuilder()
                .setBrowse(BrowseDisk.newBuilder()
                        .setAction(action)
                        .setBackupId("a")
                        .setDiskId("disk1")
                        .setPath(path));
    }

    <T> List<T> messages(Parser<T> parser, BackupWork.Builder work) throws Exception {
        InputStream in = output(work).newInput();
        List<T> all = new ArrayList<>();
        for (T one = parser.parseDelimitedFrom(in); one != null; one = parser.parseDelimitedFrom(in)) {
            all.add(one);
        }
        return all;
    }

    ByteString output(BackupWork.Builder work) {
        BackupWork.Builder poll = BackupWork.newBuilder().setJobId(begin(work)).setSignal(BackupSignal.BACKUP_POLL);
        ByteString.Output all = ByteString.newOutput();
        await().atMost(SOON).pollInterval(Duration.ofMillis(30)).until(() -> {
            CommandResult result =
                    manager.ask(Command.newBuilder().setBackupWork(poll.setOutputBytes(all.size())), SOON);
            assertThat(result.getMessage()).isEmpty();
            result.getBackupProgress().getOutput().writeTo(all);
            return result.getBackupProgress().getFinished();
        });
        return all.toByteString();
    }

    Datastore datastore() {
        return Datastore.newBuilder()
                .setDatastoreId("nfs-1")
                .setSharedPath(SharedPath.newBuilder().setPath(store.toString()))
                .build();
    }

    long generation() {
        return manager.awaitReport(
                        "a lease",
                        SOON,
                        report -> report.getInventoryComplete()
                                && report.getLeases(0).getHeld())
                .getLeases(0)
                .getGeneration();
    }

    /** Has the agent make an empty volume. */
    Disk encrypted(String id, String stem, DiskFormat format, long sizeBytes) {
        sendKey();
        String file = stem + KEY + (format == DiskFormat.DISK_RAW ? "raw" : "qcow2");
        CreateVolume.Builder volume = CreateVolume.newBuilder()
                .setDatastore(datastore())
                .setFile(file)
                .setFormat(format)
                .setSizeBytes(sizeBytes);
        assertThat(manager.ask(Command.newBuilder().setCreateVolume(volume), SOON)
                        .getMessage())
                .isEmpty();
        return disk(id, format).toBuilder()
                .setVolume(file)
                .setSizeBytes(sizeBytes)
                .build();
    }

    /** The VM gets LUKS within QCOW2, and a LUKS container. */
    void encryptDisks() {
        disks = List.of(
                encrypted("disk0", "new0", DiskFormat.DISK_QCOW2, 10L << 30),
                encrypted("disk1", "new1", DiskFormat.DISK_RAW, 8L * MIB));
    }

    /** The options that open an encrypted volume. */
    static String opened(String volume) {
        return (volume.endsWith("raw") ? " driver=luks," : " driver=qcow2,encrypt.") + "key-secret=key,file.filename="
                + volume;
    }

    void sameContent(String encrypted, String other) throws Exception {
        shell("qemu-img compare -qU --image-opts" + SECRET + opened(encrypted) + opened(other));
    }

    /** These files exist, and none shows what {@code -P 77} has written. */
    void noPlainTextIn(String files) throws Exception {
        shell("! LC_ALL=C grep -lF " + "M".repeat(64) + " " + files);
    }

    void guestRuns() {
        assertThat(start(StartVm.newBuilder().addAllDisks(disks))).isEmpty();
    }

    /** Gives the complaint. */
    String start(StartVm.Builder disks) {
        run++;
        CommandResult started = manager.ask(Command.newBuilder().setStartVm(definition(disks)), SOON);
        running = started.getOutcome() == Outcome.DONE;
        return started.getMessage();
    }

    StartVm.Builder definition(StartVm.Builder disks) {
        return disks.setVmId(VM)
                .setVmName("vm1")
                .setRun(run)
                .setCpuCores(1)
                .setMemoryBytes(32L << 20)
                .setHardware(disks.getHardware().toBuilder()
                        .setDevices(GuestDevices.newBuilder().setDiskBus(bus())))
                .addGenerations(lease());
    }

    LeaseGeneration lease() {
        return LeaseGeneration.newBuilder()
                .setDatastoreId("nfs-1")
                .setGeneration(generation())
                .build();
    }

    /** Must succeed in silence. */
    void shell(String script) throws Exception {
        assertThat(host.run("bash", "-c", "cd " + store + "; " + script + " || echo failed"))
                .as(script)
                .isBlank();
    }

    void write(String what) throws Exception {
        write(0, what);
        write(1, what);
    }

    /** The runs take turns. */
    DiskBus bus() {
        return run % 2 == 1 ? DiskBus.VIRTIO_SCSI : DiskBus.VIRTIO_BLK;
    }

    /** By the VM's own QEMU, as its guest would. */
    void write(int disk, String what) throws Exception {
        shell("virsh qemu-monitor-command %s --hmp 'qemu-io -d %s \"write -f %s\"'".formatted(VM, device(disk), what));
    }

    String device(int disk) {
        return bus() == DiskBus.VIRTIO_SCSI
                ? "scsi0-0-0-" + disk
                : "/machine/peripheral/virtio-disk" + disk + "/virtio-backend";
    }

    void remember(String backup) throws Exception {
        shell("cp disk0 %1$s.disk0 && cp disk1 %1$s.disk1".formatted(backup));
    }

    void restores(String backup) throws Exception {
        for (Disk disk : DISKS) {
            restore(
                    backup,
                    disk.getDiskId(),
                    RestoreDisk.newBuilder().setFile("restored").setFirmwareFor(backup));
            shell("qemu-img compare -q restored " + backup + "." + disk.getDiskId() + " && rm restored");
        }
    }

    /** What a firmware volume holds that is restored from this backup. */
    FirmwareContent restoredFirmware(String backup) throws Exception {
        restore(backup, "firmware", RestoreDisk.newBuilder().setFile("fw"));
        shell("qemu-img convert -O raw fw ../fw.raw && rm fw");
        return FirmwareImage.newest(directory.resolve("fw.raw")).content();
    }

    void restore(String backup, String disk, RestoreDisk.Builder how) {
        done(begin(BackupWork.newBuilder()
                .setRestore(how.setBackupId(backup).setDiskId(disk).setDatastore(datastore()))));
    }

    void nothingIsLeft() throws Exception {
        await().atMost(SOON).until(() -> host.run("ls", SCRATCH).isBlank());
        assertThat(host.run("virsh", "domjobinfo " + VM + "; domstate " + VM)).contains("None", "running");
    }

    /** Begins a backup, and returns after its instant, while restic takes no data. */
    String held(String backup) throws Exception {
        shell("rm -f ../waiting; touch ../held");
        String job = take(backup);
        await().atMost(SOON).until(() -> {
            assertThat(signal(job, BackupSignal.BACKUP_POLL).getMessage()).isEmpty();
            return Files.exists(directory.resolve("waiting"));
        });
        return job;
    }

    void release() throws Exception {
        Files.delete(directory.resolve("held"));
    }

    StoredBackup backUp(String backup) {
        return done(take(backup)).getBackups(0);
    }

    List<StoredBackup> list() {
        return done(begin(BackupWork.newBuilder().setList(ListBackups.getDefaultInstance())))
                .getBackupsList();
    }

    String take(String backup) {
        return begin(BackupWork.newBuilder()
                .setTake(TakeBackup.newBuilder()
                        .setBackup(StoredBackup.newBuilder()
                                .setBackupId(backup)
                                .setVmId(VM)
                                .setVmName("vm1")
                                .setTakenWallMillis(++backups))
                        .setRestingMark(running ? "" : "after run " + run)
                        .setTrackedRun(trackedRun)
                        .setRun(running ? run : 0)
                        .addAllDisks(disks)
                        .setDefinition("{\"cpuCores\":1}")));
    }

    static RepositoryAccess.Builder repository() {
        return RepositoryAccess.newBuilder()
                .setLocation(directory + "/repository")
                .setPassword(PASSWORD);
    }

    String begin(BackupWork.Builder work) {
        work.setJobId(UUID.randomUUID().toString()).setRepository(repository());
        manager.ask(Command.newBuilder().setBackupWork(work), SOON);
        return work.getJobId();
    }

    CommandResult signal(String job, BackupSignal signal) {
        return manager.ask(
                Command.newBuilder()
                        .setBackupWork(BackupWork.newBuilder()
                                .setJobId(job)
                                .setSignal(signal)
                                .setSignature("signed")),
                SOON);
    }

    CommandResult end(String job) {
        return await().atMost(SOON)
                .until(
                        () -> signal(job, BackupSignal.BACKUP_COMMIT),
                        result -> result.getOutcome() != Outcome.DONE
                                || result.getBackupProgress().getFinished());
    }

    BackupProgress done(String job) {
        CommandResult result = end(job);
        assertThat(result.getMessage()).isEmpty();
        return result.getBackupProgress();
    }

    /** An agent forgets it with its process. */
    void sendKey() {
        manager.sendKey(KeyIds.of(KEY), "a".repeat(32).getBytes(StandardCharsets.US_ASCII));
    }
}
