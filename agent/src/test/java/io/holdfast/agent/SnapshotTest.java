package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.Welcomes;
import io.holdfast.protocol.agent.AcknowledgeEnded;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFinding;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.ExamineDisk;
import io.holdfast.protocol.agent.GrowDisk;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.MarkReplaced;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.ReplacedBy;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotRun;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.agent.WorkOnDisks;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.PlaneView;
import io.holdfast.protocol.lease.SlotRun;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots by the real agent, libvirt and QEMU: all disks at one instant, and whole files whoever is killed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SnapshotTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964aa";
    private static final List<String> FILES = List.of("one.qcow2", "two.qcow2");

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private Path store;
    private Path held;
    private FakeManager manager;
    private TestHost host;
    private AgentProcess agent;
    private long run;

    @BeforeAll
    void start() throws Exception {
        store = Files.createDirectories(directory.resolve("store"));
        held = directory.resolve("held");
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        manager = new FakeManager(authority, "127.0.0.1", welcome());
        host = new TestHost(directory.resolve("host"), manager.port());
        Path tool = Files.createDirectories(directory.resolve("agent/bin")).resolve("qemu-img");
        Files.writeString(
                tool,
                "#!/bin/bash\nwhile [ -e " + held
                        + " ]; do read -t 0.05 <> <(:); done\nexec /usr/bin/qemu-img \"$@\"\n");
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwxr-xr-x"));
        agent = new AgentProcess(directory.resolve("agent"), authority, "host-1", 7443, host.enter()).start();
        manager.awaitReport("linked", SOON, report -> report.getLeasesCount() == 1);
        manager.ask(
                Command.newBuilder()
                        .setProbeDatastore(ProbeDatastore.newBuilder()
                                .setDatastore(datastore())
                                .setInitialise(true)),
                SOON);
        usable();
        for (String file : FILES) {
            host.run(
                    "qemu-img",
                    "create",
                    "-q",
                    "-f",
                    "qcow2",
                    store.resolve(file).toString(),
                    "8M");
        }
    }

    @AfterAll
    void stop() throws Exception {
        agent.close();
        host.close();
        manager.close();
    }

    private void usable() {
        manager.awaitReport(
                "lease held, inventory read",
                SOON,
                report -> report.getInventoryComplete() && report.getLeases(0).getHeld());
    }

    private Datastore datastore() {
        return Datastore.newBuilder()
                .setDatastoreId("nfs-1")
                .setSharedPath(SharedPath.newBuilder().setPath(store.toString()))
                .build();
    }

    private Welcome welcome() {
        return Welcomes.ofOnlyHost(3).addDatastores(datastore()).build();
    }

    private StartVm.Builder nextRun() {
        run++;
        long generation = manager.awaitReport("a lease", SOON, report -> report.getLeasesCount() == 1)
                .getLeases(0)
                .getGeneration();
        StartVm.Builder vm = StartVm.newBuilder()
                .setVmId(VM)
                .setVmName("vm1")
                .setRun(run)
                .setCpuCores(1)
                .setMemoryBytes(32L << 20)
                .setOwnershipIndex(7)
                .addGenerations(
                        LeaseGeneration.newBuilder().setDatastoreId("nfs-1").setGeneration(generation));
        disks().forEach(vm::addDisks);
        return vm;
    }

    private static List<Disk> disks() {
        return FILES.stream()
                .map(file -> Disk.newBuilder()
                        .setDiskId(file)
                        .setDatastoreId("nfs-1")
                        .setVolume(file)
                        .setFormat(DiskFormat.DISK_QCOW2)
                        .build())
                .toList();
    }

    private static SnapshotWork work(SnapshotAction action, String tag) {
        return SnapshotWork.newBuilder()
                .setAction(action)
                .setTag(tag)
                .addAllDisks(disks())
                .build();
    }

    private void live(SnapshotAction action, String tag) {
        CommandResult result = manager.ask(
                Command.newBuilder()
                        .setSnapshotRun(
                                SnapshotRun.newBuilder().setVmId(VM).setRun(run).setWork(work(action, tag))),
                SOON);
        assertThat(result.getMessage()).isEmpty();
        assertThat(result.getOutcome()).isEqualTo(Outcome.DONE);
    }

    private Command.Builder off(SnapshotAction action, String tag) {
        return Command.newBuilder()
                .setWorkOnDisks(WorkOnDisks.newBuilder().setVm(nextRun()).addWork(work(action, tag)));
    }

    private VirtualMachine ended() {
        long its = run;
        Report report = manager.awaitReport(
                "the end of run " + its,
                SOON,
                r -> r.getVmsList().stream().anyMatch(vm -> vm.getRun() == its && vm.getState() == VmState.VM_ENDED));
        manager.ask(
                Command.newBuilder()
                        .setAcknowledgeEnded(
                                AcknowledgeEnded.newBuilder().setVmId(VM).setRun(its)),
                SOON);
        return report.getVmsList().stream()
                .filter(vm -> vm.getRun() == its)
                .findFirst()
                .orElseThrow();
    }

    private void guestRuns() {
        CommandResult started = manager.ask(Command.newBuilder().setStartVm(nextRun()), SOON);
        assertThat(started.getOutcome()).as(started.getMessage()).isEqualTo(Outcome.DONE);
    }

    private void guestEnds() {
        manager.ask(
                Command.newBuilder()
                        .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)),
                SOON);
        ended();
    }

    /** By the VM's own QEMU, as its guest would. */
    private void write(int pattern) throws Exception {
        for (int disk = 0; disk < FILES.size(); disk++) {
            String said = host.run(
                    "virsh",
                    "qemu-monitor-command",
                    VM,
                    "--hmp",
                    "qemu-io -d /machine/peripheral/virtio-disk" + disk + "/virtio-backend \"write -P " + pattern
                            + " 0 1M\"");
            assertThat(said).isBlank(); // What it wrote it says in QEMU's own log.
        }
    }

    private void allDisksHold(int pattern) throws Exception {
        for (String file : FILES) {
            String path = store.resolve(file).toString();
            assertThat(host.run("qemu-io", "-r", "-f", "qcow2", "-c", "read -P " + pattern + " 0 1M", path))
                    .contains("read 1048576")
                    .doesNotContain("failed");
            assertThat(host.run("qemu-img", "check", path)).contains("No errors were found");
        }
    }

    private String snapshots() throws Exception {
        return host.run(
                "qemu-img", "snapshot", "-l", store.resolve(FILES.getLast()).toString());
    }

    @Test
    void disksGoBackToOneInstantAlsoAfterSnapshotsBeforeAndAfterItWereDeletedUnderTheGuest() throws Exception {
        guestRuns();
        for (int pattern = 1; pattern <= 3; pattern++) {
            write(pattern);
            live(SnapshotAction.SNAPSHOT_CREATE, "a" + pattern);
        }
        write(4);
        live(SnapshotAction.SNAPSHOT_CREATE, "a1");
        live(SnapshotAction.SNAPSHOT_DELETE, "a1");
        live(SnapshotAction.SNAPSHOT_DELETE, "a1");
        live(SnapshotAction.SNAPSHOT_DELETE, "a3");
        guestEnds();
        allDisksHold(4);
        manager.ask(off(SnapshotAction.SNAPSHOT_REVERT, "a2"), SOON);
        assertThat(ended().getEndCause()).isEqualTo(EndCause.END_CAUSE_DISKS_DONE);
        allDisksHold(2);
        manager.ask(off(SnapshotAction.SNAPSHOT_REVERT, "a3"), SOON);
        VirtualMachine failed = ended();
        assertThat(failed.getEndCause()).isEqualTo(EndCause.END_CAUSE_DISKS_FAILED);
        assertThat(failed.getDetail()).contains("a3");
        manager.ask(off(SnapshotAction.SNAPSHOT_DELETE, "a2"), SOON);
        ended();
        assertThat(snapshots()).isEmpty();
    }

    /** QEMU collects such discards in a time that grows with the square of their number. */
    @Test
    void deletionUnderAGuestDiscardsNothingAndTheGuestUsesTheRoomAgain() throws Exception {
        Path file = store.resolve(FILES.getFirst());
        guestRuns();
        write('R');
        live(SnapshotAction.SNAPSHOT_CREATE, "d1");
        write(2);
        live(SnapshotAction.SNAPSHOT_DELETE, "d1");
        long kept = Files.readString(file, StandardCharsets.ISO_8859_1)
                .chars()
                .filter(each -> each == 'R')
                .count();
        long length = Files.size(file);
        live(SnapshotAction.SNAPSHOT_CREATE, "d2");
        write(3);
        live(SnapshotAction.SNAPSHOT_DELETE, "d2");
        host.run("virsh", "suspend", VM); // Flushes, so that the kill leaves whole files to the other tests.
        String disks = host.run("virsh", "qemu-monitor-command", VM, "--hmp", "info block");
        guestEnds();

        assertThat(kept).isGreaterThanOrEqualTo(1 << 20);
        assertThat(Files.size(file)).isLessThan(length + (1 << 19));
        assertThat(disks).contains("writeback, direct");
    }

    @Test
    void revertLooksAtAllDisksBeforeItWritesToOne() throws Exception {
        Path first = store.resolve(FILES.getFirst());
        host.run("qemu-img", "snapshot", "-c", "half", first.toString());
        host.run("qemu-io", "-f", "qcow2", "-c", "write -P 9 0 64k", first.toString());
        byte[] before = Files.readAllBytes(first);
        manager.ask(off(SnapshotAction.SNAPSHOT_REVERT, "half"), SOON);
        assertThat(ended().getDetail()).startsWith("nothing was changed: disk two.qcow2");
        assertThat(Files.readAllBytes(first)).isEqualTo(before);
        host.run("qemu-img", "snapshot", "-d", "half", first.toString());
    }

    private DiskFinding examine(Disk disk) {
        ExamineDisk.Builder ask =
                ExamineDisk.newBuilder().setVmId(VM).setOwnershipIndex(7).setDisk(disk);
        CommandResult result = manager.ask(Command.newBuilder().setExamineDisk(ask), SOON);
        assertThat(result.getMessage()).isEmpty();
        return result.getDiskFinding();
    }

    @Test
    void storageTellsSizeSnapshotsOwnerAndSuccessorOfADisk() {
        manager.ask(off(SnapshotAction.SNAPSHOT_CREATE, "c1"), SOON);
        ended();
        DiskFinding found = examine(disks().getLast());
        assertThat(found.getSizeBytes()).isEqualTo(8 << 20);
        assertThat(found.getSnapshotsMap()).containsKey("c1");
        assertThat(List.of(found.getOwnerVmId(), found.getOwnerRun())).containsExactly(VM, run);
        assertThat(found.hasReplacedBy()).isFalse();
        manager.ask(off(SnapshotAction.SNAPSHOT_DELETE, "c1"), SOON);
        ended();

        Disk gone = disks().getLast().toBuilder().setVolume("gone.qcow2").build();
        ReplacedBy by =
                ReplacedBy.newBuilder().setFile("new.qcow2").setWallMillis(1).build();
        manager.ask(
                Command.newBuilder()
                        .setMarkReplaced(MarkReplaced.newBuilder()
                                .setVmId(VM)
                                .setDisk(gone)
                                .setBy(by)),
                SOON);
        found = examine(gone);
        assertThat(found.getProblem()).contains("there is no file");
        assertThat(found.getReplacedBy()).isEqualTo(by);
    }

    private void write(long offset, byte[] record) throws IOException {
        try (RandomAccessFile leases =
                new RandomAccessFile(store.resolve(".holdfast-leases").toFile(), "rwd")) {
            leases.seek(offset);
            leases.write(record);
        }
    }

    private void strangerRenews(long sequence, boolean ended) throws IOException {
        List<SlotRun> runs = List.of(new SlotRun(VM, 1, ended));
        write(
                LeaseAreaLayout.slotOffset(200),
                new HostSlot("host-9", 1, sequence, PlaneView.FAULT, PlaneView.OK, 0, true, runs).encode());
    }

    @Test
    void vmThatAHostOutsideTheInventoryRunsIsReportedAndNotStarted() throws Exception {
        strangerRenews(1, false);
        write(LeaseAreaLayout.ownershipOffset(7), new OwnershipRecord(VM, 1, "host-9", 1).encode());
        await().atMost(SOON)
                .until(() -> examine(disks().getFirst()).getStrangersMap().containsKey(VM));
        CommandResult refused = manager.ask(Command.newBuilder().setStartVm(nextRun()), SOON);
        assertThat(refused.getOutcome()).isEqualTo(Outcome.REFUSED);
        assertThat(refused.getMessage()).contains("host-9");
        strangerRenews(2, false);
        manager.awaitReport(
                "the stranger",
                SOON,
                report -> report.getObservationsList().stream()
                        .anyMatch(slot -> slot.getHostId().equals("host-9") && slot.getVmsCount() == 1));

        strangerRenews(3, true);
        manager.ask(off(SnapshotAction.SNAPSHOT_DELETE, "none"), SOON);
        assertThat(ended().getEndCause()).isEqualTo(EndCause.END_CAUSE_DISKS_DONE);
    }

    @Test
    void diskGrowsUnderItsGuestAndBeforeAStart() throws Exception {
        guestRuns();
        Disk larger = disks().getFirst().toBuilder().setSizeBytes(10 << 20).build();
        CommandResult grown = manager.ask(
                Command.newBuilder()
                        .setGrowDisk(
                                GrowDisk.newBuilder().setVmId(VM).setRun(run).setDisk(larger)),
                SOON);
        assertThat(grown.getMessage()).isEmpty();
        assertThat(sizes()).contains("10 MiB");
        GrowDisk.Builder cut = GrowDisk.newBuilder()
                .setVmId(VM)
                .setRun(run)
                .setDisk(larger.toBuilder().setSizeBytes(9 << 20));
        assertThat(manager.ask(Command.newBuilder().setGrowDisk(cut), SOON).getOutcome())
                .isEqualTo(Outcome.REFUSED);
        assertThat(sizes()).contains("10 MiB");
        guestEnds();
        StartVm.Builder vm = nextRun().setDisks(0, larger.toBuilder().setSizeBytes(12 << 20));
        assertThat(manager.ask(Command.newBuilder().setStartVm(vm), SOON).getOutcome())
                .isEqualTo(Outcome.DONE);
        assertThat(sizes()).contains("12 MiB");
        guestEnds();
    }

    private String sizes() throws Exception {
        return host.run(
                "qemu-img", "info", "-U", store.resolve(FILES.getFirst()).toString());
    }

    @Test
    void roomOnTheDatastoreIsReported() {
        Report report = manager.awaitReport(
                "room", SOON, r -> r.getLeasesCount() == 1 && r.getLeases(0).getCapacityBytes() > 0);
        assertThat(report.getLeases(0).getFreeBytes())
                .isPositive()
                .isLessThan(report.getLeases(0).getCapacityBytes());
    }

    @Test
    void workOnDisksEndsWithItsAgentAndOnCommandAndCanBeDoneAgain() throws Exception {
        manager.ask(off(SnapshotAction.SNAPSHOT_CREATE, "b1"), SOON);
        ended();
        Files.writeString(held, "");
        manager.send(off(SnapshotAction.SNAPSHOT_REVERT, "b1")
                .setOperationId("held")
                .setEpoch(1)
                .build());
        await("work begun").atMost(SOON).until(() -> !tools().isEmpty());
        agent.kill();
        await("no work without an agent").atMost(SOON).until(() -> tools().isEmpty());
        manager.forgetReport();
        agent.start();
        assertThat(ended().getEndCause()).isEqualTo(EndCause.END_CAUSE_START_FAILED);
        usable();

        manager.send(off(SnapshotAction.SNAPSHOT_REVERT, "b1")
                .setOperationId("again")
                .setEpoch(1)
                .build());
        await("work begun").atMost(SOON).until(() -> !tools().isEmpty());
        guestEnds();
        assertThat(tools()).isEmpty();

        Files.delete(held);
        manager.ask(off(SnapshotAction.SNAPSHOT_REVERT, "b1"), SOON);
        assertThat(ended().getEndCause()).isEqualTo(EndCause.END_CAUSE_DISKS_DONE);
        manager.ask(off(SnapshotAction.SNAPSHOT_DELETE, "b1"), SOON);
        ended();
    }

    private String tools() throws IOException, InterruptedException {
        return host.run("pgrep", "-f", "bin/qemu-img snapshot");
    }
}
