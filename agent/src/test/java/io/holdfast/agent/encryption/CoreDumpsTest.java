package io.holdfast.agent.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CoreDumpsTest {
    @Test
    void onlyAProcessWithAnEncryptedDiskAndItsChildrenDumpNoMemory() throws IOException {
        assertThat(filterOfChild("{\"driver\":\"luks\"}")).isEqualTo("00000000");
        assertThat(filterOfChild("{\"driver\":\"raw\"}")).isEqualTo("00000033");
    }

    @Test
    void agentThatGetsAKeyDumpsNoMemory() throws IOException {
        Path filter = Files.writeString(Path.of("/proc/self/coredump_filter"), "0x33");
        VolumeKeys.add("hfk0000000000000000c0de", new byte[32]);
        assertThat(Files.readAllLines(filter)).containsExactly("00000000");
    }

    private static String filterOfChild(String disk) throws IOException {
        String script = "echo 0x33 >/proc/$$/coredump_filter; echo; read go; cat /proc/self/coredump_filter";
        Process process = new ProcessBuilder("sh", "-c", script, disk).start();
        assertThat(process.inputReader().readLine()).isEmpty();
        CoreDumps.omitMemoryIfEncrypted(process.pid());
        process.getOutputStream().close();
        return process.inputReader().readLine();
    }
}
