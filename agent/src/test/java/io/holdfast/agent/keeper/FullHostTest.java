package io.holdfast.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.MemoryLeaseArea;
import io.holdfast.agent.state.StatusBoard;
import io.holdfast.agent.system.Freezer;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.system.WatchdogDevice;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.FrozenRun;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The whole keeper parks 200 guests at once. Shells in control groups like libvirt's stand in for QEMU, each with a
 * connection to the storage. The test plays the agent, and puts the clock forward. Needs root.
 */
class FullHostTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int GUESTS = 200;
    private static final int LOSS_MILLIS = 600_000;

    @TempDir
    Path directory;

    private final String hostId = "test-" + UUID.randomUUID();
    private final AtomicLong ahead = new AtomicLong();
    private final List<Process> guests = new ArrayList<>();
    private final List<Socket> connections = new ArrayList<>();
    private final List<GuardedRun> runs = new ArrayList<>();
    private final List<AutoCloseable> cleanUp = new ArrayList<>();
    private final List<String> retaining = new ArrayList<>();
    private ServerSocket storage;
    private Path groups;

    @BeforeEach
    void start() throws IOException {
        Path unified = Path.of("/sys/fs/cgroup/unified");
        groups = Files.createDirectory(
                (Files.exists(unified) ? unified : Path.of("/sys/fs/cgroup")).resolve("holdfast-" + hostId));
        storage = new ServerSocket(0, GUESTS, InetAddress.ofLiteral("127.0.0.1"));
        storage.setSoTimeout((int) SOON.toMillis());
        cleanUp.add(storage);
    }

    @AfterEach
    void stop() throws Exception {
        guests.forEach(Program::reap);
        for (AutoCloseable each : cleanUp.reversed()) {
            each.close();
        }
        try (Stream<Path> all = Files.walk(groups)) {
            for (Path group : all.filter(Files::isDirectory).toList().reversed()) {
                Files.delete(group);
            }
        }
    }

    @Test
    void allGuestsOnSingleLunsOutlastAPause() throws Exception {
        Iscsi.Builder target = Iscsi.newBuilder().setPortal("127.0.0.1:" + storage.getLocalPort());
        assertThat(outlastAPause(Datastore.newBuilder().setIscsi(target), "/dev/null"))
                .as("the table of connections is asked")
                .isPositive();
    }

    @Test
    void allGuestsOnCephOutlastAPause() throws Exception {
        outlastAPause(Datastore.newBuilder().setCeph(CephPool.getDefaultInstance()), "/dev/null");
    }

    @Test
    void allGuestsOnNfsOutlastAPauseWhereTheirWritesAreRetained() throws Exception {
        retaining.add("d1");
        outlastAPause(onNfs(), Files.createFile(directory.resolve("disk")).toString());
    }

    @Test
    void aGuestThatIsParkedOnNfsIsKilledWhenItsWritesMayNoLongerBeRetained() throws Exception {
        Datastore.Builder datastore = onNfs().setDatastoreId("d1");
        retaining.add("d1");
        StatusBoard board = new StatusBoard(directory, hostId, "boot");
        board.post(agent(datastore));
        startKeeper(Files.createFile(directory.resolve("watchdog")));
        await().atMost(SOON).until(() -> new KeeperView(board, this::now).held("d1"));
        startGuest("vm", "/dev/null");
        board.post(agent(datastore).addAllRuns(runs));
        ahead.addAndGet(LOSS_MILLIS * 1_000_000L);
        await().atMost(SOON).until(() -> board.keeper().getFrozenList().stream().anyMatch(FrozenRun::getParked));
        assertThat(board.keeper().getFrozen(0).getRetainedList()).containsExactly("d1");

        retaining.clear();
        board.post(agent(datastore).addAllRuns(runs));

        await().atMost(SOON).until(() -> !guests.getFirst().isAlive());
    }

    private Datastore.Builder onNfs() {
        Datastore.Builder datastore = Datastore.newBuilder();
        datastore.getSharedPathBuilder().setPath(directory.toString());
        return datastore;
    }

    @Test
    void allGuestsOnASanOutlastAPause() throws Exception {
        Path image = Files.write(directory.resolve("lun"), new byte[1 << 20]);
        Program.Ended made = Program.of("losetup", "--find", "--show", image.toString())
                .mergeErrors()
                .run();
        assertThat(made.failed()).as(made.said()).isFalse();
        String device = made.said().strip();
        cleanUp.add(() -> Program.of("losetup", "--detach", device).run());
        // A device that has counted no read proves nothing.
        assertThat(Files.readAllBytes(Path.of(device))).isNotEmpty();
        Datastore.Builder san = Datastore.newBuilder();
        san.getSanBuilder();
        outlastAPause(san, device);
    }

    /** Gives how often the table of all connections was read for the proofs. */
    private long outlastAPause(Datastore.Builder datastore, String disk) throws Exception {
        datastore.setDatastoreId("d1");
        StatusBoard board = new StatusBoard(directory, hostId, "boot");
        KeeperView view = new KeeperView(board, this::now);
        board.post(agent(datastore));
        Path watchdog = Files.createFile(directory.resolve("watchdog"));
        LeaseKeeper keeper = startKeeper(watchdog);
        await().atMost(SOON).until(() -> view.held("d1"));
        for (int guest = 0; guest < GUESTS; guest++) {
            startGuest("vm" + guest, disk);
        }
        board.post(agent(datastore).addAllRuns(runs));

        Path reads = directory.resolve("reads.jfr");
        long passes;
        FutureTask<Long> hunger = new FutureTask<>(() -> longestGapMillis(watchdog, view));
        try (Recording recording = new Recording()) {
            recording
                    .enable("jdk.FileRead")
                    .withoutThreshold()
                    .withoutStackTrace()
                    .with("throttle", "off");
            recording.start();
            passes = keeper.passes();
            Thread.ofPlatform().daemon().start(hunger);
            ahead.addAndGet(LOSS_MILLIS * 1_000_000L);
            await("a new generation begins only when no guest writes")
                    .atMost(SOON)
                    .until(() -> view.held("d1") && view.lease("d1").getGeneration() == 2);
            // The last pass may not be counted yet.
            passes = keeper.passes() - passes + 1;
            recording.dump(reads);
        }

        assertThat(board.keeper().getFrozenList()).hasSize(GUESTS).allMatch(FrozenRun::getParked);
        assertThat(runs).allMatch(FullHostTest::frozen);
        for (Socket connection : connections) {
            assertThatThrownBy(connection.getInputStream()::read).hasMessageContaining("reset");
        }
        long fed = Files.size(watchdog);
        await("the watchdog is fed").atMost(SOON).until(() -> Files.size(watchdog) > fed);
        System.out.printf("%s: the watchdog waited %d ms at most%n", datastore.getLocationCase(), hunger.get());
        long tables = RecordingFile.readAllEvents(reads).stream()
                .filter(read -> "/proc/net/tcp".equals(read.getString("path")) && read.getBoolean("endOfFile"))
                .count();
        assertThat(tables).as("reads of the table of connections").isLessThanOrEqualTo(passes);

        LeaseGeneration.Builder wake =
                LeaseGeneration.newBuilder().setDatastoreId("d1").setGeneration(2);
        AgentStatus.Builder waking = agent(datastore);
        runs.forEach(run -> waking.addRuns(run.toBuilder().addWake(wake)));
        board.post(waking);
        await("all are woken").atMost(SOON).until(() -> board.keeper().getFrozenCount() == 0);
        assertThat(runs).noneMatch(FullHostTest::frozen);
        assertThat(guests).allMatch(Process::isAlive);
        assertThat(board.keeper().getKilledList()).isEmpty();
        return tables;
    }

    /** The longest time between two feeds, until the first one in the lease's second generation. */
    private static long longestGapMillis(Path watchdog, KeeperView view) throws IOException, InterruptedException {
        long longest = 0;
        for (boolean last = false; !last; ) {
            last = view.lease("d1").getGeneration() == 2;
            long begun = System.nanoTime();
            for (long fed = Files.size(watchdog); Files.size(watchdog) == fed; ) {
                Thread.sleep(5);
            }
            longest = Math.max(longest, System.nanoTime() - begun);
        }
        return TimeUnit.NANOSECONDS.toMillis(longest);
    }

    private LeaseKeeper startKeeper(Path watchdog) throws IOException {
        MemoryLeaseArea area = new MemoryLeaseArea(new MemoryLeaseArea.Disk());
        area.write(
                LeaseAreaLayout.HEADER_OFFSET,
                new LeaseHeader("c1", "d1", 1, 1, 1, 1, 1, 1, 1).encode(),
                LeaseArea.Durability.FLUSHED);
        LeaseKeeper keeper = new LeaseKeeper(
                new KeptLeases.Host(hostId, 77, "boot", directory, directory, this::now),
                (_, _) -> area,
                new WatchdogDevice(watchdog.toString(), 0),
                "");
        keeper.start();
        cleanUp.add(() -> {
            keeper.stop();
            Thread.sleep(300); // A renewal under way still writes into the directory.
        });
        return keeper;
    }

    private void startGuest(String vmId, String disk) throws IOException {
        Process guest = new ProcessBuilder(
                        "bash",
                        "-c",
                        "exec 3<>\"$0\" 4<>/dev/tcp/127.0.0.1/$1; read end",
                        disk,
                        Integer.toString(storage.getLocalPort()),
                        "-uuid",
                        vmId,
                        "-name",
                        "guest=" + vmId,
                        "name=opt/io.holdfast/placement,string=" + hostId + " " + vmId + " 1 d1")
                .start();
        guests.add(guest);
        Socket connection = storage.accept();
        connection.setSoTimeout((int) SOON.toMillis());
        connections.add(connection);
        cleanUp.add(connection);
        int pid = (int) guest.pid();
        Path group = Files.createDirectory(groups.resolve("machine-qemu-" + vmId + ".scope"));
        Files.writeString(group.resolve("cgroup.procs"), Integer.toString(pid));
        runs.add(GuardedRun.newBuilder()
                .setVmId(vmId)
                .setRun(1)
                .addDatastores("d1")
                .setParkable(true)
                .setProcess(ProcessId.newBuilder()
                        .setPid(pid)
                        .setStartTicks(QemuProcesses.startTicks(pid).orElseThrow()))
                .build());
    }

    private static boolean frozen(GuardedRun run) {
        return Freezer.frozen(run.getProcess().getPid(), run.getProcess().getStartTicks());
    }

    private long now() {
        return LibC.bootNanos() + ahead.get();
    }

    private AgentStatus.Builder agent(Datastore.Builder datastore) {
        return AgentStatus.newBuilder()
                .setWrittenNanos(now())
                .addAllRetainingExports(retaining)
                .setWelcome(Welcome.newBuilder()
                        .setClusterId("c1")
                        .addDatastores(datastore)
                        .setLease(LeaseProfile.newBuilder()
                                .setRenewMillis(100)
                                .setLossMillis(LOSS_MILLIS)
                                .setKillMillis(500)
                                .setWatchdogMillis(3000)));
    }
}
