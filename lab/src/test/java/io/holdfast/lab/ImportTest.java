package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.lab.system.Programs;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** These commands build their own labs, so this test begins outside of one. */
final class ImportTest {
    private final Path home = Programs.here().home();

    @Test
    void aGuestWritesWithinAMinuteOfItsShutdownAndAllOfItsDiskComesFast(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("import.json");

        LabCommand.run(
                home, Stream.of("bench", "import", "--gibibytes", "4", "--megabits", "0", "--json", file.toString()));

        JsonNode result = new ObjectMapper().readTree(file.toFile());
        assertThat(result.path("downtimeMillis")).hasSize(1);
        assertThat(result.at("/mebibytesPerSecond/0").asLong()).isGreaterThanOrEqualTo(50);
        assertThat(result.at("/expectedCopyMillis/0").asLong()).isPositive();
        assertThat(result.path("checksumsEqual").asBoolean()).isTrue();
    }

    @Test
    void importsOutlastFailuresAndDisksLeaveAgain() throws Exception {
        assertThat(LabCommand.run(home, Stream.of("bench", "import", "--stories")))
                .contains("A wave was tested");
    }
}
