package io.holdfast.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.storage.nfs.FileWrites;
import io.holdfast.agent.system.FrozenProcess;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.system.StorageSockets;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real qemu-io is killed while the kernel holds its write, because the file system below its datastore is frozen. It
 * also has a disk on a second datastore. The table of mounts is played, and NfsCancelTest shows what the NFS client
 * does. Needs root.
 */
class KilledGuestsTest {
    private static final String DISKS = """
        mkdir below retaining other
        truncate -s 64M below.img && mkfs.ext4 -q below.img && mount -o loop below.img below
        truncate -s 32M below/image && mkfs.ext4 -q below/image && mount -o loop below/image retaining
        dd if=/dev/zero of=retaining/disk bs=1M count=1 conv=fsync status=none
        """;

    /** It sends what the socket takes, and the target reads none of it until the test does. */
    private static final String GUEST = """
        use Fcntl; use Socket; $^F = 100;
        my ($direct, $port) = @ARGV;
        sysopen(my $other, "other/disk", O_RDWR | O_CREAT | ($direct eq 'true' ? O_DIRECT : 0)) or die $!;
        socket(my $target, PF_INET, SOCK_STREAM, 0) or die $!;
        if ($port) {
            connect($target, sockaddr_in($port, INADDR_LOOPBACK)) or die $!;
            1 while defined send($target, 'x' x 65536, MSG_DONTWAIT);
        }
        exec qw(qemu-io -f raw -t none -i native retaining/disk);
        """;

    @TempDir
    Path directory;

    private final List<Runnable> questions = new ArrayList<>();
    private final Welcome.Builder welcome = Welcome.newBuilder();
    private final List<String> retaining = new ArrayList<>(List.of("retaining"));
    private String otherType = "nfs4";
    private boolean direct = true;
    private boolean parkable = true;
    private int port;

    @SuppressWarnings("NullAway.Init")
    private Process guest;

    private GuardedRun run = GuardedRun.getDefaultInstance();

    @SuppressWarnings("NullAway.Init")
    private KilledGuests killed;

    @BeforeEach
    void disks() throws IOException, InterruptedException {
        shell(DISKS);
        for (String id : List.of("retaining", "other")) {
            welcome.addDatastoresBuilder()
                    .setDatastoreId(id)
                    .getSharedPathBuilder()
                    .setPath(directory.resolve(id).toString());
        }
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        shell("fsfreeze -u below || true");
        Program.reap(guest);
        killed.review(List.of());
        killed.round();
        questions.forEach(Runnable::run);
        shell("umount -l retaining below");
    }

    @Test
    void aDeadGuestIsSilentOnceTheKernelHasNoWriteForTheOtherExport() throws Exception {
        start();
        killed.round();
        assertThat(questions).as("a living guest keeps O_DIRECT").isEmpty();
        die();
        killed.round();
        assertThat(silent()).as("the kernel has not answered yet").isFalse();
        assertThat(killed.silent(run, "other"::equals)).as("with that lease").isTrue();
        assertThat(killed.list()).isEmpty();

        await().until(this::proven);
        assertThat(silent()).isTrue();
        assertThat(killed.list().getFirst().getRetainedList()).containsExactly("retaining");
        retaining.clear();
        assertThat(silent()).as("without the permit").isFalse();
    }

    @Test
    void anOpenConnectionThatHoldsDataDelaysTheProof() throws Exception {
        try (ServerSocket target = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            port = target.getLocalPort();
            otherType = "ext4";
            welcome.getDatastoresBuilder(1).getIscsiBuilder().setPortal("127.0.0.1:" + port);
            start();
            killed.round();
            die();
            assertNoProof();
            try (Socket session = target.accept()) {
                Thread.ofVirtual()
                        .start(new FutureTask<>(
                                () -> session.getInputStream().transferTo(OutputStream.nullOutputStream())));
                await().until(this::proven);
            }
        }
    }

    @Test
    void aFileWithCachedWritesHasNoProof() throws Exception {
        direct = false;
        diesWithoutProof();
    }

    @Test
    void anotherNetworkFileSystemHasNoProof() throws Exception {
        otherType = "ceph";
        diesWithoutProof();
    }

    @Test
    void aRunThatCouldNeverBeParkedHasNoProof() throws Exception {
        parkable = false;
        diesWithoutProof();
    }

    @Test
    void aFileThatWasNotSeenWhileTheGuestLivedHasNoProof() throws Exception {
        start();
        die();
        assertNoProof();
    }

    private void diesWithoutProof() throws Exception {
        start();
        killed.round();
        die();
        assertNoProof();
    }

    /** A proof takes a round for the question, and two for the flush of the network's queues. */
    private void assertNoProof() {
        for (int round = 0; round < 10; round++) {
            assertThat(proven()).isFalse();
        }
        assertThat(silent()).isFalse();
    }

    private boolean proven() {
        while (!questions.isEmpty()) {
            questions.removeFirst().run();
        }
        killed.round();
        return !killed.list().isEmpty();
    }

    private boolean silent() {
        return killed.silent(run, _ -> false);
    }

    private void start() throws IOException {
        guest = new ProcessBuilder("perl", "-e", GUEST, Boolean.toString(direct), Integer.toString(port))
                .directory(directory.toFile())
                .start();
        ask("write 0 4k", "ops/sec)\nqemu-io> ");
        int pid = (int) guest.pid();
        run = GuardedRun.newBuilder()
                .addDatastores("retaining")
                .addDatastores("other")
                .setParkable(parkable)
                .setProcess(ProcessId.newBuilder()
                        .setPid(pid)
                        .setStartTicks(QemuProcesses.startTicks(pid).orElseThrow()))
                .build();
        String mounts = """
            1 0 8:1 / / rw - ext4 /dev/sda1 rw
            2 1 0:9 / %1$s/retaining rw - nfs one:/ rw
            3 1 0:10 / %1$s/other rw - %2$s two:/ rw
            """.formatted(directory, otherType);
        killed = new KilledGuests(
                welcome::build,
                new StorageSockets(),
                new NfsRequests(
                        () -> AgentStatus.newBuilder()
                                .addAllRetainingExports(retaining)
                                .build(),
                        welcome::build,
                        _ -> false,
                        () -> {}),
                () -> new FileWrites.Mounts(mounts),
                questions::add,
                () -> {});
        killed.review(List.of(run));
    }

    private void die() throws IOException, InterruptedException {
        shell("fsfreeze -f below");
        ask("aio_write 0 4k", "qemu-io> ");
        guest.toHandle().destroyForcibly();
        FrozenProcess process =
                new FrozenProcess(run.getProcess().getPid(), run.getProcess().getStartTicks());
        await().ignoreExceptions().until(() -> process.lastDescriptors().isPresent());
    }

    private void ask(String command, String answerEnd) throws IOException {
        guest.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
        guest.getOutputStream().flush();
        StringBuilder answer = new StringBuilder();
        while (!answer.toString().endsWith(answerEnd)) {
            int next = guest.getInputStream().read();
            assertThat(next).as(answer.toString()).isNotNegative();
            answer.append((char) next);
        }
    }

    private void shell(String script) throws IOException, InterruptedException {
        Program.Ended ended = Program.of("sh", "-ec", "cd \"$0\"\n" + script, directory.toString())
                .mergeErrors()
                .run();
        assertThat(ended.failed()).as(ended.said()).isFalse();
    }
}
