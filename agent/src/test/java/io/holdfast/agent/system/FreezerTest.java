package io.holdfast.agent.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.agent.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes in control groups below one of the test's own. Needs root. */
class FreezerTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();
    private Path top;

    @BeforeEach
    void makeGroup() throws IOException {
        Path unified = Path.of("/sys/fs/cgroup/unified");
        Path mount = Files.exists(unified) ? unified : Path.of("/sys/fs/cgroup");
        top = Files.createDirectory(mount.resolve("holdfast-test-" + UUID.randomUUID()));
    }

    @AfterEach
    void removeGroups() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        try (Stream<Path> all = Files.walk(top)) {
            for (Path group : all.filter(Files::isDirectory).toList().reversed()) {
                Files.delete(group);
            }
        }
    }

    private FrozenProcess start(Path group, String... command) throws IOException {
        Process process = new ProcessBuilder(command).start();
        processes.add(process);
        int pid = (int) process.pid();
        Files.writeString(group.resolve("cgroup.procs"), Integer.toString(pid));
        return new FrozenProcess(pid, QemuProcesses.startTicks(pid).orElseThrow());
    }

    private FrozenProcess writer(Path group, Path file) throws IOException {
        Files.createFile(file);
        return start(group, "sh", "-c", "while :; do echo >>\"$0\"; done", file.toString());
    }

    private static void awaitWrites(Path file) throws IOException {
        long size = Files.size(file);
        await().atMost(SOON).until(() -> Files.size(file) > size);
    }

    @Test
    void aProcessIsFrozenWithoutItsNeighboursAndThawsInItsFormerGroup() throws Exception {
        Path file = directory.resolve("own");
        FrozenProcess process = writer(top, file);
        writer(top, directory.resolve("neighbour"));

        Freezer.freeze(process.pid(), process.startTicks());
        await().atMost(SOON).until(process::still);

        long size = Files.size(file);
        awaitWrites(directory.resolve("neighbour"));
        assertThat(file).hasSize(size);
        Freezer.thaw(process.pid(), process.startTicks());
        awaitWrites(file);
        assertThat(Files.readAllLines(top.resolve("cgroup.procs"))).hasSize(2);
    }

    @Test
    void aGuestStaysInTheThreadedGroupsThatLibvirtHasMade() throws Exception {
        Path libvirt = top.resolve("machine-qemu\\x2d1\\x2dvm1.scope/libvirt");
        Path emulator = Files.createDirectories(libvirt.resolve("emulator"));
        Files.writeString(emulator.resolve("cgroup.type"), "threaded");
        Path file = directory.resolve("own");
        FrozenProcess process = writer(emulator, file);

        Freezer.freeze(process.pid(), process.startTicks());
        await().atMost(SOON).until(process::still);

        assertThat(libvirt.resolve("cgroup.freeze")).hasContent("1");
        assertThat(emulator.resolve("cgroup.threads")).hasContent(Integer.toString(process.pid()));
        assertThat(Freezer.frozen(process.pid(), process.startTicks())).isTrue();
        Freezer.thaw(process.pid(), process.startTicks());
        assertThat(Freezer.frozen(process.pid(), process.startTicks())).isFalse();
        awaitWrites(file);
    }

    @Test
    void aDeviceIsDrainedOnlyWhenItCountsHoldsNoWriteAndIsNotSuspended() throws IOException {
        assertThat(drained("9 0", "3 0", "0")).as("a read may hang").isTrue();
        assertThat(drained("9 0", "0 1", "0")).isFalse();
        assertThat(drained("9 0", "0 0", "1")).isFalse();
        assertThat(drained("0 0", "0 0", "0")).isFalse();
    }

    @Test
    void nothingIsProvenOfAProcessThatDrivesADevice() throws IOException {
        for (String folder : List.of("/dev/vfio", "/dev/bus/usb/001")) {
            String script = "mount -t tmpfs none /dev && mkdir -p $0 && exec 3>$0/7 && echo open && read end";
            FrozenProcess process = start(top, "unshare", "--mount", "sh", "-c", script, folder);
            assertThat(processes.getLast().inputReader().readLine()).isEqualTo("open");
            assertThatThrownBy(process.descriptors()::devices).hasMessageContaining(folder + "/7 works on");
        }
    }

    private boolean drained(String stat, String inflight, String suspended) throws IOException {
        Files.writeString(directory.resolve("stat"), "   " + stat);
        Files.writeString(directory.resolve("inflight"), "   " + inflight);
        Files.writeString(Files.createDirectories(directory.resolve("dm")).resolve("suspended"), suspended);
        return FrozenProcess.drained(List.of(directory));
    }

    @Test
    void aLargeQemuIsHarmlessBeforeItIsGoneUnlessItWritesFiles() throws Exception {
        DyingProcesses dying = new DyingProcesses();
        ProcessId proven = largeQemu();
        dying.kill(proven, true);
        List<ProcessId> harmless = dying.harmless();
        boolean gone = QemuProcesses.startTicks(proven.getPid()).isEmpty();
        assertThat(gone || harmless.contains(proven))
                .as("a busy machine may let it end first")
                .isTrue();
        await().atMost(SOON)
                .until(() -> !processes.getFirst().isAlive() && dying.harmless().isEmpty());

        dying.kill(largeQemu(), false);
        assertThat(dying.harmless()).isEmpty();
    }

    private ProcessId largeQemu() throws IOException {
        String command = "exec qemu-system-x86_64 -machine none -nodefaults -display none -qmp stdio"
                + " -object memory-backend-memfd,id=memory,size=1100M,prealloc=on";
        FrozenProcess qemu = start(top, "sh", "-c", command);
        assertThat(processes.getLast().inputReader().readLine()).contains("QMP");
        await().atMost(SOON)
                .until(() -> Long.parseLong(Files.readString(Path.of("/proc/" + qemu.pid() + "/statm"))
                                .split(" ", -1)[1])
                        > 1100 * 256);
        return ProcessId.newBuilder()
                .setPid(qemu.pid())
                .setStartTicks(qemu.startTicks())
                .build();
    }
}
