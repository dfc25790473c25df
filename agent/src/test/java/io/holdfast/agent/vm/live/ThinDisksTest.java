package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.san.VolumeGroup;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.Datastore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real QEMU writes to a QCOW2 on a loop device, which stands for the logical volume. The time is played. */
class ThinDisksTest {
    private static final long S = 1_000_000_000L;
    private static final long MIB = 1 << 20;

    private final LocalRuns localRuns = new LocalRuns();
    private Path file;
    private Path device;
    private Process qemu;
    private Writer questions;
    private BufferedReader answers;
    private ThinDisks thin;
    private boolean groupFull;

    @BeforeEach
    void aDiskOf64MebibytesInEight(@TempDir Path folder) throws Exception {
        file = folder.resolve("volume");
        run("qemu-img", "create", "-f", "qcow2", file.toString(), "64M");
        run("truncate", "-s", "8M", file.toString());
        device = Path.of(run("losetup", "--find", "--show", file.toString()));
        String disk =
                "driver=qcow2,node-name=disk,file.driver=host_device,file.cache.direct=on,file.filename=" + device;
        qemu = new ProcessBuilder(
                        "qemu-system-x86_64", "-M", "none", "-display", "none", "-qmp", "stdio", "-blockdev", disk)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        questions = qemu.outputWriter(StandardCharsets.UTF_8);
        answers = qemu.inputReader(StandardCharsets.UTF_8);
        ask("{\"execute\":\"qmp_capabilities\"}");
        Hypervisor monitor = (Hypervisor) Proxy.newProxyInstance(
                Hypervisor.class.getClassLoader(),
                new Class<?>[] {Hypervisor.class},
                (_, _, arguments) -> ask((String) arguments[1]));
        Datastore san = Datastore.newBuilder().setDatastoreId("san").build();
        thin = new ThinDisks(localRuns, monitor, () -> Map.of(Path.of("/dev"), san), this::extend, Runnable::run);
        localRuns.add(
                LocalRun.starting("vm1", 7, "vm1", Set.of("san")).process(1, 1).in(Phase.RUNNING));
    }

    @AfterEach
    void detach() throws Exception {
        qemu.destroyForcibly().waitFor();
        run("losetup", "--detach", device.toString());
    }

    private static String run(String... command) throws IOException {
        try {
            return DiskTools.run(List.of(command), 120);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void extend(Datastore san, Path volume, long imageBytes, long sizeBytes) throws IOException {
        if (groupFull) {
            throw new IOException("the SAN is full");
        }
        try (RandomAccessFile backing = new RandomAccessFile(file.toFile(), "rw")) {
            backing.setLength(imageBytes + 2 * VolumeGroup.headroom(sizeBytes));
        }
        run("losetup", "--set-capacity", volume.toString());
    }

    /** The answer, behind what QEMU has printed before it. */
    private String talk(String question) {
        try {
            questions.write(question + "\n");
            questions.flush();
            StringBuilder said = new StringBuilder();
            for (String line = ""; !line.startsWith("{\"return") && !line.startsWith("{\"error"); ) {
                line = answers.readLine();
                said.append('\n').append(line);
            }
            return said.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String ask(String question) {
        return talk(question).lines().toList().getLast();
    }

    private void write(String range) {
        talk("{\"execute\":\"human-monitor-command\",\"arguments\":{\"command-line\":\"qemu-io disk \\\"write -P 7 "
                + range + "\\\"\"}}");
    }

    private long deviceMebibytes() throws IOException {
        return VolumeGroup.deviceBytes(device) / MIB;
    }

    @Test
    void aVolumeGrowsBeforeItIsFullButNotWhileItsGuestMovesToAnotherHost() throws IOException {
        write("0 3M");
        thin.round(0);
        assertThat(deviceMebibytes()).isEqualTo(8);
        assertThat(thin.lacksRoom("vm1", 7)).isFalse();

        write("3M 2M");
        localRuns.change("vm1", 7, run -> run.moving(Transfer.OUTGOING));
        thin.round(S);
        assertThat(deviceMebibytes()).isEqualTo(8);

        localRuns.change("vm1", 7, run -> run.moving(Transfer.NONE));
        thin.round(2 * S);
        assertThat(deviceMebibytes()).isEqualTo(13);
    }

    @Test
    void aSharedVolumeIsNeverExtended() throws IOException {
        ask("{'execute':'blockdev-del','arguments':{'node-name':'disk'}}");
        assertThat(ask("{'execute':'blockdev-add','arguments':{'node-name':'disk','driver':'raw','offset':4096,"
                        + "'file':{'driver':'host_device','filename':'" + device + "'}}}"))
                .contains("return");
        write("7M 4k");
        thin.round(0);
        assertThat(deviceMebibytes()).isEqualTo(8);
    }

    /** The only sign is a write that has failed, as for a guest that starts on a full volume. */
    @Test
    void aWriteBeyondTheEndWaitsForRoomUntilTheGroupHasSome() throws Exception {
        groupFull = true;
        write("0 12M");
        thin.round(0);
        thin.round(100 * S);
        assertThat(thin.lacksRoom("vm1", 7)).isTrue();
        assertThat(deviceMebibytes()).isEqualTo(8);

        groupFull = false;
        thin.round(110 * S);
        write("0 12M");
        thin.round(111 * S);
        assertThat(thin.lacksRoom("vm1", 7))
                .as("the guest does not count as running yet")
                .isTrue();
        thin.round(130 * S);
        assertThat(thin.lacksRoom("vm1", 7)).isFalse();

        ask("{\"execute\":\"blockdev-del\",\"arguments\":{\"node-name\":\"disk\"}}");
        assertThat(run("qemu-io", "-r", "-f", "qcow2", "-c", "read -P 7 0 12M", file.toString()))
                .doesNotContain("failed");
    }

    @Test
    void aFastWriterGetsItsRoomEarlyAndDoesNotCountAsWaiting() throws IOException {
        write("0 1M");
        thin.round(0);
        write("1M 1M");
        thin.round(S);
        assertThat(deviceMebibytes()).as("one jump is no speed").isEqualTo(8);
        write("2M 1M");
        thin.round(2 * S);
        assertThat(deviceMebibytes()).isEqualTo(17);
        assertThat(thin.lacksRoom("vm1", 7)).isFalse();
    }
}
