package io.holdfast.cli.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifyCommandTest {
    @Test
    void soundRecordOfAnOlderReleaseDoesNotEndLikeAForgery(@TempDir Path folder) throws Exception {
        Path record = folder.resolve("old.hfr");
        Process tar = new ProcessBuilder(
                        "tar",
                        "-xzOf",
                        "../compatibility/releases/0.2.0-83c5c515/manager.tar.gz",
                        "--wildcards",
                        "--occurrence",
                        "*.hfr")
                .redirectOutput(record.toFile())
                .start();
        assertThat(tar.waitFor()).isZero();
        Run sound = Run.with(Map.of(), "verify", record.toString());
        assertThat(sound.out()).contains("The signature is right", "0.2.0");
        assertThat(sound.exitCode()).isEqualTo(7);

        byte[] changed = Files.readAllBytes(record);
        changed[changed.length / 2] ^= 1;
        Files.write(record, changed);
        assertThat(Run.with(Map.of(), "verify", record.toString()).exitCode()).isEqualTo(6);
    }
}
