package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a whole manager does while it is behind with the reports. */
class BacklogTest {
    @Test
    void itShedsTheSearchOfALargeSiteAndRaisesAnAlarm(@TempDir Path folder) throws Exception {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(folder, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 0);
            agents.unread = Duration.ofSeconds(2);
            agents.advance(Duration.ofSeconds(3));
            assertThat(manager.get("/alarms").body().toString()).doesNotContain("alarm-manager-behind");
            assertThat(manager.get("/search?q=host").status())
                    .as("a small site")
                    .isEqualTo(200);

            for (int host = 10; host < 50; host++) {
                String body = "{\"name\": \"more%1$d\", \"address\": \"127.0.1.%1$d\"}".formatted(host);
                assertThat(manager.post("/hosts", body).status()).isEqualTo(201);
            }
            agents.advance(Duration.ofSeconds(15));
            assertThat(manager.get("/alarms").body().toString()).contains("alarm-manager-behind");
            assertThat(manager.get("/search?q=host").status()).isEqualTo(503);

            agents.unread = Duration.ZERO;
            agents.advance(Duration.ofSeconds(15));
            assertThat(manager.get("/alarms").body().toString()).doesNotContain("alarm-manager-behind");
            assertThat(manager.get("/search?q=host").status()).isEqualTo(200);
        }
    }
}
