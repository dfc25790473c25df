package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.health.PowerState;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manager warns of what is wrong, and of nothing that somebody has asked for. */
class PlainWordsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    @Test
    void theCheckTellsOfEmulationAndLeavesAStoppedVmOut() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(folder, agents, panel)) {
            agents.accelerator = "tcg";
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 2);
            manager.post("/vms/vm2/actions/stop", "{\"force\": true}");
            await().atMost(PATIENCE)
                    .until(() -> cluster.vm("vm2").path("state").asText().equals("stopped"));

            await().atMost(PATIENCE).untilAsserted(() -> {
                JsonNode check = manager.get("/readiness").body();
                assertThat(check.toString()).contains("host-emulates");
                assertThat(check.at("/vms/total").asInt()).isEqualTo(1);
            });
        }
    }

    @Test
    void theRebootOfAnEmptyHostInMaintenanceLeavesNoWarning() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(folder, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 3, 0);
            manager.post("/hosts/host1/actions/maintenance", "{\"enabled\": true}");
            panel.set(cluster.bmc("host1"), PowerState.OFF);
            cluster.host("host1").powerOff();
            await().atMost(PATIENCE).until(() -> cluster.hostState("host1").contains("\"dead\""));
            panel.set(cluster.bmc("host1"), PowerState.ON);
            cluster.host("host1").powerOn();
            await().atMost(PATIENCE).until(() -> !cluster.hostState("host1").contains("\"dead\""));

            assertThat(manager.get("/events?host=host1").items())
                    .anyMatch(event -> event.path("code").asText().equals("host-away"))
                    .allMatch(event -> event.path("severity").asText().equals("info"));
        }
    }
}
