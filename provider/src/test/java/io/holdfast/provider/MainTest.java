package io.holdfast.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MainTest {
    @Test
    void trainingRunWhoseHandshakeFailsEndsItsProcess(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        Process training = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        // No certificate of the run can be signed for in this way.
                        "-Djdk.tls.client.SignatureSchemes=ed448",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "--train")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(training.waitFor(50, TimeUnit.SECONDS))
                    .as("%s", Files.readString(log))
                    .isTrue();
            assertThat(training.exitValue()).isEqualTo(1);
            assertThat(log).content().contains("UNAVAILABLE");
        } finally {
            training.destroyForcibly();
        }
    }
}
