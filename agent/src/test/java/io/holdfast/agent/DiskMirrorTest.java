package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.Welcomes;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.MirrorDisk;
import io.holdfast.protocol.agent.MirrorDisk.Step;
import io.holdfast.protocol.agent.MirrorStatus;
import io.holdfast.protocol.agent.MirrorStatus.Found;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.ReleaseLeases;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotHistory;
import io.holdfast.protocol.agent.SnapshotRun;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.PlaneView;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A disk moves under a writing guest, by the real agent, libvirt and QEMU, whoever dies at whichever step. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DiskMirrorTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964ab";
    private static final List<String> STORES = List.of("one", "two");
    private static final int SLOT = 3;
    private static final Pattern DUMP = Pattern.compile("00000200: +(..) (..) (..) (..)");

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private FakeManager manager;
    private TestHost host;
    private AgentProcess agent;
    private long run;
    private int moves;
    /** As the manager has stored it. */
    private Disk disk;

    private Disk target = Disk.getDefaultInstance();

    @BeforeAll
    void start() throws Exception {
        Welcome.Builder welcome = Welcomes.ofOnlyHost(SLOT);
        for (String store : STORES) {
            String path = Files.createDirectories(directory.resolve(store)).toString();
            welcome.addDatastoresBuilder()
                    .setDatastoreId(store)
                    .setSharedPath(SharedPath.newBuilder().setPath(path));
        }
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        manager = new FakeManager(authority, "127.0.0.1", welcome.build());
        host = new TestHost(directory.resolve("host"), manager.port());
        agent = new AgentProcess(directory.resolve("agent"), authority, "host-1", 7443, host.enter()).start();
        manager.awaitReport("linked", SOON, report -> report.getLeasesCount() == 2);
        for (Datastore store : welcome.getDatastoresList()) {
            done(Command.newBuilder()
                    .setProbeDatastore(
                            ProbeDatastore.newBuilder().setDatastore(store).setInitialise(true)));
        }
        disk = Disk.newBuilder()
                .setDiskId("disk0")
                .setDatastoreId("one")
                .setVolume("first.raw")
                .build();
        // Sparse, so that a write to the copy needs a new entry in its tables.
        host.run("cp", "--sparse=always", directory.resolve("host/disk.img").toString(), file(disk));
    }

    private void stopGuest() {
        done(Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)));
    }

    @AfterAll
    void stop() throws Exception {
        agent.close();
        host.close();
        manager.close();
    }

    @Test
    @Order(1)
    void afterAPowerCutAtAnyStepTheStoredDiskHasEveryWrite() throws Exception {
        for (int steps = 1; steps <= 4; steps++) {
            guestRuns();
            reach(Step.COPY, Found.CAUGHT_UP);
            if (steps == 3) {
                hold(); // So only the switch itself flushes the target's tables.
            }
            String pattern = "-P " + steps + " " + steps + "M 64k";
            writeAndFlush(pattern);
            long acknowledged = count(disk);
            if (steps >= 2) {
                reach(Step.SWITCH, Found.SWITCHED);
                acknowledged = count(disk);
                assertThat(count(target)).isEqualTo(acknowledged);
            }
            Disk stored = steps >= 3 ? target : disk;
            if (steps >= 4) {
                reach(Step.RESUME, Found.OVER);
                awaitWrites(target);
                assertThat(count(disk)).as("the old volume stands still").isEqualTo(acknowledged);
                acknowledged = count(target);
            }
            host.run("kill", "-KILL", host.qemu().getFirst().toString());
            stopGuest();
            assertThat(count(stored)).isGreaterThanOrEqualTo(Math.max(acknowledged, count(target)));
            assertThat(read(stored, pattern)).contains("read 65536").doesNotContain("failed");
            assertThat(manager.ask(command(Step.RESUME), SOON).getReasonCode()).isEqualTo("not-here");
            disk = stored;
        }
    }

    @Test
    @Order(2)
    void aCancelledOrBrokenMoveLeavesTheGuestOnItsDiskAndNeverComesBack() throws Exception {
        guestRuns();
        reach(Step.COPY, Found.CAUGHT_UP);
        reach(Step.CANCEL, Found.OVER);
        nothingHappensAnyMore(disk);

        nextTarget();
        reach(Step.COPY, Found.CAUGHT_UP);
        hold();
        host.run("virsh", "blockjob", VM, "sdc", "--abort");
        assertThat(reach(Step.SWITCH, Found.OVER).getProblem()).contains("given the copy up");
        nothingHappensAnyMore(disk);

        nextTarget();
        reach(Step.COPY, Found.CAUGHT_UP);
        host.run("virsh", "suspend", VM);
        assertThat(reach(Step.SWITCH, Found.OVER).getProblem()).contains("another reason");
        assertThat(state()).isEqualTo("paused");
        stopGuest();
    }

    @Test
    @Order(3)
    void anotherAgentGoesOnAtEachStepAndTheKeeperGuardsTheNewDatastoreAlone() throws Exception {
        guestRuns();
        long generation = reach(Step.COPY, Found.CAUGHT_UP).getGeneration();
        assertThat(generation).isEqualTo(generation(target));
        restartAgent();
        assertThat(reach(Step.SWITCH, Found.SWITCHED).getSizeBytes()).isEqualTo(8 << 20);
        restartAgent();
        assertThat(reach(Step.SWITCH, Found.SWITCHED).getGeneration()).isEqualTo(generation);
        assertThat(step(Step.CANCEL).getFound()).isEqualTo(Found.SWITCHED);
        assertThat(state()).as("until the manager has stored the switch").isEqualTo("paused");
        reach(Step.RESUME, Found.OVER);
        nothingHappensAnyMore(target);
        assertThat(host.run("virsh", "qemu-monitor-command", VM, "--hmp", "info block"))
                .contains(target.getVolume(), "direct");

        agent.kill();
        byte[] later =
                new HostSlot("host-1", generation + 5, 1, PlaneView.OK, PlaneView.OK, 0, true, List.of()).encode();
        try (RandomAccessFile leases = leaseArea(target)) {
            await("the keeper kills the guest").atMost(SOON).until(() -> {
                leases.seek(LeaseAreaLayout.slotOffset(SLOT));
                leases.write(later);
                return host.qemu().isEmpty();
            });
        }
    }

    @Test
    @Order(0)
    void aRunThatHasGivenItsFormerDatastoreBackOutlivesThatLeaseAlsoUnderAnotherAgent() throws Exception {
        guestRuns();
        long beforeTheMove = usable().getSentNanos();
        reach(Step.COPY, Found.CAUGHT_UP);
        assertThat(release(disk, reportOfNow())).as("while the disk is copied").isEqualTo("lease-needed");
        reach(Step.SWITCH, Found.SWITCHED);
        reach(Step.RESUME, Found.OVER);
        assertThat(release(disk, reportOfNow())).as("by an old record").isEqualTo("lease-needed");
        assertThat(release(target, beforeTheMove)).as("late").isEqualTo("lease-needed");

        assertThat(release(target, reportOfNow())).isEmpty();
        restartAgent();
        long former = generation(disk);
        byte[] later = new HostSlot("host-1", former + 5, 1, PlaneView.OK, PlaneView.OK, 0, true, List.of()).encode();
        try (RandomAccessFile leases = leaseArea(disk)) {
            await("the lease is lost").atMost(SOON).until(() -> {
                leases.seek(LeaseAreaLayout.slotOffset(SLOT));
                leases.write(later);
                return manager.awaitReport("any", SOON, any -> true).getLeasesList().stream()
                        .anyMatch(lease -> lease.getDatastoreId().equals(disk.getDatastoreId())
                                && (!lease.getHeld() || lease.getGeneration() > former));
            });
        }

        assertThat(generation(disk)).isGreaterThan(former);
        awaitWrites(target);
        assertThat(usable().getVms(0).getLeasedDatastoresList()).containsExactly(target.getDatastoreId());
        stopGuest();
    }

    @Test
    @Order(2)
    void snapshotsAndAReadOnlyDiskMoveUnderTheGuest() throws Exception {
        Disk first = disk;
        disk = disk.toBuilder()
                .setVolume("kept.qcow2")
                .setFormat(DiskFormat.DISK_QCOW2)
                .build();
        host.run("qemu-img", "convert", "-O", "qcow2", file(first), file(disk));
        Disk seed = first.toBuilder()
                .setDiskId("seed")
                .setVolume("seed.raw")
                .setFormat(DiskFormat.DISK_RAW)
                .setReadOnly(true)
                .build();
        host.run("qemu-img", "create", "-q", file(seed), "1M");
        host.run("qemu-io", "-f", "raw", "-c", "write -P 7 0 64k", file(seed));
        guestRuns(seed);
        List<String> tags = List.of("s1", "s2");
        for (String tag : tags) {
            writeAndFlush("-P " + tag.substring(1) + " 6M 64k");
            done(Command.newBuilder()
                    .setSnapshotRun(SnapshotRun.newBuilder()
                            .setVmId(VM)
                            .setRun(run)
                            .setWork(SnapshotWork.newBuilder()
                                    .setAction(SnapshotAction.SNAPSHOT_CREATE)
                                    .setTag(tag)
                                    .addDisks(disk))));
        }
        writeAndFlush("-P 0 6M 64k");

        done(Command.newBuilder()
                .setCopyVolume(CopyVolume.newBuilder()
                        .setSourceDatastore(datastore(disk))
                        .setSourceFormat(DiskFormat.DISK_QCOW2)
                        .setDatastore(datastore(target))
                        .setFile(target.getVolume())
                        .setHistory(SnapshotHistory.newBuilder()
                                .setVolume(disk.getVolume())
                                .addAllTags(tags)
                                .setSnapshotsOnly(true))));
        Disk old = disk;
        Disk moved = moveWholly();
        awaitWrites(moved);
        disk = seed;
        nextTarget();
        Disk movedSeed = moveWholly();
        assertThat(host.run("virsh", "dumpxml", VM))
                .containsPattern("(?s)" + movedSeed.getVolume() + "((?!</disk>).)*<readonly/>");
        assertThat(read(movedSeed, "-P 7 0 64k")).contains("read 65536").doesNotContain("failed");
        stopGuest();

        assertThat(read(moved, "-P 0 6M 64k")).contains("read 65536").doesNotContain("failed");
        for (String tag : tags) {
            host.run("qemu-img", "snapshot", "-a", tag, file(old));
            host.run("qemu-img", "snapshot", "-a", tag, file(moved));
            assertThat(host.run("qemu-img", "compare", file(old), file(moved))).contains("identical");
            assertThat(read(moved, "-P " + tag.substring(1) + " 6M 64k"))
                    .contains("read 65536")
                    .doesNotContain("failed");
        }
        disk = first;
    }

    private Disk moveWholly() {
        reach(Step.COPY, Found.CAUGHT_UP);
        reach(Step.SWITCH, Found.SWITCHED);
        reach(Step.RESUME, Found.OVER);
        return target;
    }

    private static Datastore datastore(Disk on) {
        return Datastore.newBuilder()
                .setDatastoreId(on.getDatastoreId())
                .setSharedPath(SharedPath.newBuilder()
                        .setPath(directory.resolve(on.getDatastoreId()).toString()))
                .build();
    }

    private long reportOfNow() {
        manager.forgetReport();
        long underWay = usable().getSentNanos();
        return manager.awaitReport("the next", SOON, report -> report.getSentNanos() > underWay)
                .getSentNanos();
    }

    /** Gives the code of the refusal. */
    private String release(Disk only, long reportSentNanos) {
        ReleaseLeases.Builder release = ReleaseLeases.newBuilder()
                .setVmId(VM)
                .setRun(run)
                .addDisks(only)
                .setReportSentNanos(reportSentNanos);
        return manager.ask(Command.newBuilder().setReleaseLeases(release), SOON).getReasonCode();
    }

    private static RandomAccessFile leaseArea(Disk on) throws Exception {
        return new RandomAccessFile(
                directory.resolve(on.getDatastoreId() + "/.holdfast-leases").toFile(), "rwd");
    }

    /** Commands that come late. */
    private void nothingHappensAnyMore(Disk written) throws Exception {
        step(Step.COPY);
        step(Step.SWITCH);
        assertThat(host.run("virsh", "dumpxml", VM)).doesNotContain("<mirror");
        awaitWrites(written);
    }

    private void restartAgent() throws Exception {
        agent.kill();
        manager.forgetReport();
        agent.start();
        usable();
    }

    private Report usable() {
        return manager.awaitReport(
                "leases held, inventory read",
                SOON,
                report -> report.getInventoryComplete()
                        && report.getLeasesList().stream()
                                        .filter(LeaseStatus::getHeld)
                                        .count()
                                == 2);
    }

    private long generation(Disk on) {
        return usable().getLeasesList().stream()
                .filter(lease -> lease.getDatastoreId().equals(on.getDatastoreId()))
                .findFirst()
                .orElseThrow()
                .getGeneration();
    }

    private void guestRuns(Disk... others) throws Exception {
        done(Command.newBuilder()
                .setStartVm(StartVm.newBuilder()
                        .setVmId(VM)
                        .setVmName("vm1")
                        .setRun(++run)
                        .setMemoryBytes(32L << 20)
                        // The BIOS switches the write cache of virtio-blk off, so each write would flush the copy.
                        .setHardware(Hardware.newBuilder()
                                .setDevices(GuestDevices.newBuilder().setDiskBus(GuestDevices.DiskBus.VIRTIO_SCSI)))
                        .addDisks(disk)
                        .addAllDisks(List.of(others))
                        .addGenerations(LeaseGeneration.newBuilder()
                                .setDatastoreId(disk.getDatastoreId())
                                .setGeneration(generation(disk)))));
        awaitWrites(disk);
        nextTarget();
    }

    private void nextTarget() {
        target = disk.toBuilder()
                .setDatastoreId(STORES.get(1 - STORES.indexOf(disk.getDatastoreId())))
                .setVolume("move" + ++moves + ".qcow2")
                .setFormat(DiskFormat.DISK_QCOW2)
                .build();
    }

    private Command.Builder command(Step step) {
        return Command.newBuilder()
                .setMirrorDisk(MirrorDisk.newBuilder()
                        .setVmId(VM)
                        .setRun(run)
                        .setSource(disk)
                        .setTarget(target)
                        .setStep(step));
    }

    private MirrorStatus step(Step step) {
        return done(command(step)).getMirror();
    }

    private MirrorStatus reach(Step step, Found found) {
        MirrorStatus status = await().atMost(SOON)
                .pollDelay(Duration.ZERO)
                .until(() -> step(step), now -> now.getFound() != Found.WORKING);
        assertThat(status.getFound()).as(status.getProblem()).isEqualTo(found);
        return status;
    }

    private CommandResult done(Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        return result;
    }

    /** As the guest would. Its flush does not reach the copy. */
    private void writeAndFlush(String pattern) throws Exception {
        for (String request : List.of("write " + pattern, "flush")) {
            String command = "qemu-io -d scsi0-0-0-0 \"" + request + "\"";
            assertThat(host.run("virsh", "qemu-monitor-command", VM, "--hmp", command))
                    .isBlank();
        }
    }

    /** What an agent leaves that dies just after it has paused the guest. */
    private void hold() throws Exception {
        Files.writeString(directory.resolve("agent/run/mirrors/to-" + target.getVolume()), "held");
        host.run("virsh", "suspend", VM);
    }

    private String state() throws Exception {
        return host.run("virsh", "domstate", VM).strip();
    }

    private void awaitWrites(Disk written) throws Exception {
        long before = count(written);
        await("the guest writes").atMost(SOON).until(() -> count(written) != before);
    }

    /** The number that the guest counts up. */
    private long count(Disk on) throws Exception {
        String dump = read(on, "-v 512 4");
        Matcher bytes = DUMP.matcher(dump);
        assertThat(bytes.find()).as(dump).isTrue();
        return Long.parseLong(bytes.group(4) + bytes.group(3) + bytes.group(2) + bytes.group(1), 16);
    }

    private String read(Disk on, String what) throws Exception {
        String format = on.getFormat() == DiskFormat.DISK_QCOW2 ? "qcow2" : "raw";
        return host.run("qemu-io", "-r", "-U", "-f", format, "-c", "read " + what, file(on));
    }

    private static String file(Disk on) {
        return directory.resolve(on.getDatastoreId()).resolve(on.getVolume()).toString();
    }
}
