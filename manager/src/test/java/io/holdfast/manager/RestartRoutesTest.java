package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The restart of a guest and the start on a chosen host, over REST. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestartRoutesTest {
    @TempDir
    static Path directory;

    private TaskWorld world;

    @BeforeAll
    void start() {
        world = new TaskWorld(directory);
    }

    @AfterAll
    void stop() {
        world.close();
    }

    @AfterEach
    void tidy() {
        world.agents.guestsShutDown = true;
        world.must("PATCH", "/clusters/default", "{'reserve': {'hosts': 0, 'admission': 'warn'}}");
        new TaskTrials(world).tidy();
    }

    @Test
    void theTaskSaysThatAGuestHasIgnoredItsRestartAndKillsOnlyWhenAsked() {
        String vm = "/vms/" + world.runningVm();
        world.agents.guestsShutDown = false;

        JsonNode task = world.ended(world.must("POST", vm + "/actions/restart", "{'graceMillis': 1000}")
                .path("taskId")
                .asText());

        assertThat(task.at("/failure/text/en").asText()).contains("within 1 s", "power was not cut");
        assertThat(world.get(vm).path("run").asInt()).isOne();
        assertThat(world.get(vm).path("desired").asText()).isEqualTo("started");
        assertThat(world.get(vm).at("/shutdown/restart").asBoolean()).isTrue();

        world.finish("POST", vm + "/actions/restart", "{'graceMillis': 0, 'kill': true}");
        assertThat(world.get(vm).path("run").asInt()).isEqualTo(2);
    }

    @Test
    void aStopCancelsTheTask() {
        String vm = "/vms/" + world.runningVm();
        world.agents.guestsShutDown = false;
        String task =
                world.must("POST", vm + "/actions/restart", "").path("taskId").asText();

        world.finish("POST", vm + "/actions/stop", "{'force': true}");

        assertThat(world.ended(task).path("state").asText()).isEqualTo("cancelled");
        assertThat(world.send("POST", vm + "/actions/restart", "").code()).isEqualTo("reject-restart-off");
    }

    @Test
    void admissionControlRefusesOnlyARestartThatNeedsMoreRoom() {
        String vm = "/vms/" + world.runningVm();
        world.must("PATCH", "/clusters/default", "{'reserve': {'hosts': 1, 'admission': 'refuse'}}");
        String idle = world.get(vm).at("/host/name").asText().equals("host1") ? "host2" : "host1";
        world.finish("POST", "/hosts/" + idle + "/actions/maintenance", "{'enabled': true}");

        world.finish("POST", vm + "/actions/restart", "");
        world.must("PATCH", vm, "{'memoryBytes': 134217728}");
        String refusal = world.send("POST", vm + "/actions/restart", "").code();

        world.must("POST", "/hosts/" + idle + "/actions/maintenance", "{'enabled': false}");
        assertThat(refusal).isEqualTo("reject-reserve");
        assertThat(world.get(vm).path("run").asInt()).isEqualTo(2);
    }

    @Test
    void aStartGoesToTheChosenHostAndTheListSaysWhyAnotherDoesNotFit() {
        String name = world.stoppedVm();
        String vm = "/vms/" + name;
        world.finish("POST", vm + "/actions/start", "{'host': 'host2'}");
        assertThat(world.hostOf(name)).isEqualTo("host2");
        world.finish("POST", vm + "/actions/stop", "{'force': true}");
        world.must(
                "PUT",
                "/clusters/default/rules/pinned",
                "{'kind': 'vm-host', 'strict': true, 'vms': ['" + name + "'], 'hosts': [{'host': 'host2'}]}");

        JsonNode targets = world.get(vm + "/start-targets").path("items");

        assertThat(targets.findValuesAsText("fits")).containsExactly("true", "false");
        assertThat(targets.at("/1/reason/code").asText()).isEqualTo("target-against-rule");
        assertThat(world.send("POST", vm + "/actions/start", "{'host': 'host1'}")
                        .code())
                .isEqualTo("reject-start-on");
        assertThat(world.state(name)).isEqualTo("stopped");
    }
}
