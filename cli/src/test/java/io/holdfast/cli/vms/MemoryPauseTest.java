package io.holdfast.cli.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryPauseTest {
    @ParameterizedTest
    @ValueSource(strings = {"vm suspend db", "snapshot create db warm --memory"})
    void onlyALongPauseIsAnnouncedAndNeverInJson(String command) {
        assertThat(output(command, 64)).contains("paused for about 10 minutes", "about 21 minutes");
        assertThat(output(command, 2)).doesNotContain("paused");
        assertThat(output(command + " --json", 64)).doesNotContain("paused");
    }

    private static String output(String command, long gibibytes) {
        try (RecordedServer server = new RecordedServer()) {
            server.text("GET /vms/db", 200, "{\"memoryBytes\": " + (gibibytes << 30) + "}")
                    .on("POST /vms/db/actions/suspend", 409, "problem")
                    .on("POST /vms/db/snapshots", 409, "problem");
            return Run.of(server, command).out();
        }
    }
}
