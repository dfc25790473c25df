package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.health.PowerState;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New hardware takes a host's place, over REST. */
class HostReplacementTest {
    private static final String REPLACE = "/hosts/host1/actions/replace";
    private static final String NEW_MACHINE = "{\"address\": \"10.0.0.91\"}";

    @TempDir
    private Path directory;

    @Test
    void aDeadHostKeepsItsIdentityAndNetworksButNotItsBmc() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 3, 0);
            JsonNode before = manager.get("/hosts/host1").body();

            assertThat(manager.post(REPLACE, NEW_MACHINE).status()).isEqualTo(409);
            assertThat(cluster.hostState("host1")).contains("bmc-host1").doesNotContain("10.0.0.91");

            panel.set(cluster.bmc("host1"), PowerState.OFF);
            cluster.host("host1").powerOff();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> manager.post(REPLACE, NEW_MACHINE).status() == 200);

            assertThat(cluster.hostState("host1"))
                    .contains(before.path("id").asText(), "10.0.0.91", "vmbr0")
                    .doesNotContain("bmc-host1");
        }
    }
}
