package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.state.StateFormat;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.testing.Releases;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files that the agent of each release has really written, on the host to which vm1 failed over, open whole. */
class ReleasedFilesTest {
    @TempDir
    private Path folder = Path.of("");

    static List<Path> hosts() throws IOException {
        return Releases.archives("agent.tar.gz");
    }

    @ParameterizedTest
    @MethodSource("hosts")
    void nothingIsForgotten(Path archive) throws Exception {
        Path state = Releases.unpack(archive, folder).resolve("state");
        StateFormat.claim(state);

        assertThat(AgentConfiguration.read(folder.resolve("agent.properties")).managers())
                .isNotEmpty();
        assertThat(new EpochMemory(state).highest())
                .isPositive()
                .hasToString(Files.readString(state.resolve("epoch")).strip());
        assertThat(new RunJournal(state).entries())
                .hasSize(Files.readAllLines(state.resolve("runs")).size() - 1)
                .anyMatch(entry ->
                        entry.name().equals("vm1") && entry.run() > 1 && entry.phase() == RunJournal.Phase.RUNNING);
        Welcome welcome = new WelcomeMemory(state).last();
        assertThat(welcome.toString()).as("fields that have lost their name").doesNotContainPattern("(?m)^ *\\d+[: ]");
        assertThat(welcome.getDatastoresList()).hasSize(2);
        for (var datastore : welcome.getDatastoresList()) {
            assertThat(new LeaseMemory(state, folder, datastore.getDatastoreId(), "boot").generation())
                    .isPositive();
        }
    }

    @Test
    void aFolderOfANewerVersionIsRefusedAndKept() throws Exception {
        Path state = Releases.unpack(hosts().getLast(), folder).resolve("state");
        StateFormat.claim(state);
        assertThat(state.resolve("format")).hasContent("1");
        Files.writeString(state.resolve("format"), "2\n");

        assertThatThrownBy(() -> StateFormat.claim(state)).hasMessageContaining("a newer version has used this folder");
        assertThat(state.resolve("format")).hasContent("2");
        Path settings = folder.resolve("agent.properties");
        Files.writeString(settings, Files.readString(settings) + "\nstate.dir=" + state + "\n");
        assertThat(ConfigurationCheck.problems(settings))
                .as("before an installation ends the agent that runs")
                .anyMatch(problem -> problem.contains("install that version again"));
    }
}
