package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.lab.system.Programs;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command builds its own lab, so this test begins outside of one. */
final class DailyTasksTest {

    @Test
    void allButTheUpdateIsDoneInTheConsole(@TempDir Path folder) throws Exception {
        Path home = Programs.here().home();
        Path file = folder.resolve("daily.json");
        String shots = home.resolve("lab/target/console-shots").toString();

        LabCommand.run(home, Stream.of("run", "daily-tasks", "--json", file.toString(), "--steps", shots));

        JsonNode report = new ObjectMapper().readTree(file.toFile());
        assertThat(report.path("tasks"))
                .hasSize(43)
                .allMatch(task -> task.path("done").asBoolean());
        assertThat(report.path("otherTasks"))
                .hasSize(17)
                .filteredOn(task -> !task.path("done").asBoolean())
                .extracting(task -> task.path("name").asText())
                .containsExactly("update");
        assertThat(report.path("commonest"))
                .hasSize(6)
                .allSatisfy(part -> assertThat(part.path("clicks").asInt()).isBetween(1, 4));
    }
}
