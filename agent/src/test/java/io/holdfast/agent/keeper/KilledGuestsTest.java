package io.holdfast.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.storage.nfs.FileWrites;
import io.holdfast.agent.system.Freezer;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real process has a disk on an export that retains writes, and one on an export that does not. The table of mounts
 * is played, and NfsCancelTest shows the kernel's part. Needs root.
 */
class KilledGuestsTest {
    private static final String GUEST = """
        use Fcntl;
        sysopen(my $first, "$ARGV[0]/retaining/disk", O_RDWR | O_CREAT | O_DIRECT) or die $!;
        sysopen(my $second, "$ARGV[0]/other/disk", O_RDWR | O_CREAT | ($ARGV[1] eq 'true' ? O_DIRECT : 0)) or die $!;
        syswrite(STDOUT, "\\n");
        sleep;
        """;

    @TempDir
    Path directory;

    private final List<Runnable> questions = new ArrayList<>();
    private Process guest;
    private GuardedRun run;
    private KilledGuests killed;

    @AfterEach
    void stop() {
        Program.reap(guest);
        questions.forEach(Runnable::run);
    }

    @Test
    void aKilledGuestIsSilentOnceTheKernelHasNoWriteForTheOtherExport() throws IOException {
        start("nfs4", true, true);
        awaitReadyToKill();
        assertThat(Freezer.frozen(run.getProcess().getPid(), run.getProcess().getStartTicks()))
                .isTrue();
        Program.reap(guest);
        assertThat(silent()).as("the kernel has not answered yet").isFalse();
        questions.removeFirst().run();
        assertThat(silent()).isTrue();
    }

    @Test
    void aGuestThatIsNotKilledYetIsNotSilent() throws IOException {
        start("nfs", true, true);
        awaitReadyToKill();
        questions.removeFirst().run();
        assertThat(silent()).isFalse();
    }

    @Test
    void aFileWithCachedWritesHasNoProof() throws IOException {
        start("nfs", false, true);
        assertKilledWithoutProof();
    }

    @Test
    void anotherNetworkFileSystemHasNoProof() throws IOException {
        start("ceph", true, true);
        assertKilledWithoutProof();
    }

    @Test
    void aRunThatCouldNeverBeParkedHasNoProof() throws IOException {
        start("nfs", true, false);
        assertKilledWithoutProof();
    }

    private void assertKilledWithoutProof() {
        awaitReadyToKill();
        Program.reap(guest);
        assertThat(questions).isEmpty();
        assertThat(silent()).isFalse();
    }

    private boolean silent() {
        return killed.silent(run, _ -> false);
    }

    private void awaitReadyToKill() {
        await().until(() -> killed.readyToKill(List.of(run)).contains(run));
    }

    private void start(String otherType, boolean direct, boolean parkable) throws IOException {
        Welcome.Builder welcome = Welcome.newBuilder();
        for (String id : List.of("retaining", "other")) {
            welcome.addDatastoresBuilder()
                    .setDatastoreId(id)
                    .getSharedPathBuilder()
                    .setPath(Files.createDirectory(directory.resolve(id)).toString());
        }
        guest = new ProcessBuilder("perl", "-e", GUEST, directory.toString(), Boolean.toString(direct)).start();
        assertThat(guest.getInputStream().read()).as("its disks are open").isEqualTo('\n');
        int pid = (int) guest.pid();
        run = GuardedRun.newBuilder()
                .addDatastores("retaining")
                .addDatastores("other")
                .setParkable(parkable)
                .setProcess(ProcessId.newBuilder()
                        .setPid(pid)
                        .setStartTicks(QemuProcesses.startTicks(pid).orElseThrow()))
                .build();
        AgentStatus agent =
                AgentStatus.newBuilder().addRetainingExports("retaining").build();
        String mounts = """
            1 0 8:1 / / rw - ext4 /dev/sda1 rw
            2 1 0:9 / %1$s/retaining rw - nfs one:/ rw
            3 1 0:10 / %1$s/other rw - %2$s two:/ rw
            """.formatted(directory, otherType);
        killed = new KilledGuests(
                new NfsRequests(() -> agent, welcome::build, _ -> false, () -> {}),
                () -> new FileWrites.Mounts(mounts),
                questions::add,
                () -> 0);
        killed.review(List.of(run));
    }
}
