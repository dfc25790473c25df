package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.lab.system.Programs;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** These commands build their own labs, so this test begins outside of one. */
final class GuestProofsTest {
    private final Path home = Programs.here().home();

    @Test
    void aStandbyWithTheProofCommitsAndNothingIsLost(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("service.json");

        LabCommand.run(home, Stream.of("bench", "service", "--trials", "1", "--json", file.toString()));

        assertThat(new ObjectMapper().readTree(file.toFile())).hasSize(2).allSatisfy(result -> {
            assertThat(result.path("millis")).hasSize(1);
            assertThat(result.path("lostCommits").asInt(-1)).isZero();
            assertThat(result.path("twoPrimaries").asInt(-1)).isZero();
        });
    }

    @Test
    void pacemakerFencesAGuestOfADeadHost() throws Exception {
        assertThat(LabCommand.run(home, Stream.of("bench", "guest-fence"))).contains("Pacemaker has fenced vm1");
    }
}
