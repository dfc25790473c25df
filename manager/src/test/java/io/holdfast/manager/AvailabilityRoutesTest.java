package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.health.PowerState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failover of a whole manager stands in the report of its month. */
class AvailabilityRoutesTest {
    private static final String REPORT = "/clusters/default/availability";

    @TempDir
    Path directory;

    @Test
    void aDeadHostIsReportedAndAMonthWithoutRecordsHasNoFigure() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            // A zone in which midnight is hours away: the month must not end during the test.
            String query =
                    "?zone=" + (Instant.now().atZone(ZoneId.of("UTC")).getHour() < 12 ? "Etc/GMT-6" : "Etc/GMT%2B6");
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 3, 1);
            String victim = cluster.hostOf("vm1");
            panel.set(cluster.bmc(victim), PowerState.OFF);
            cluster.host(victim).powerOff();
            JsonNode report = await().atMost(Duration.ofSeconds(60))
                    .until(
                            () -> manager.get(REPORT + query).body(),
                            body -> body.findValuesAsText("ending").contains("running"));
            assertThat(report.at("/downtimes/0/cause").asText()).isEqualTo("host-failed");
            assertThat(manager.get("/failovers/"
                                    + report.at("/downtimes/0/failover").asText())
                            .status())
                    .isEqualTo(200);
            assertThat(report.at("/sum/unplannedMillis").asLong()).isPositive();
            assertThat(report.path("wholeMonth").asBoolean()).isFalse();
            List<String> wrong = new ArrayList<>();
            new ApiDocument().check("Availability", report, wrong);
            JsonNode forecast = await().atMost(Duration.ofSeconds(60))
                    .until(() -> manager.get("/clusters/default/forecast").body(), body -> body.has("year"));
            assertThat(forecast.at("/causes/0/seen").asInt()).isPositive();
            assertThat(forecast.at("/causes/0/perYear").asDouble()).isGreaterThan(0.1);
            new ApiDocument().check("Forecast", forecast, wrong);
            assertThat(wrong).isEmpty();

            manager.post("/clusters", "{\"name\": \"east\"}");
            for (String empty :
                    List.of(REPORT + "?month=2001-01", REPORT + "?month=2999-01", "/clusters/east/availability")) {
                assertThat(manager.get(empty).body().toString())
                        .contains("serviceMillis")
                        .doesNotContain("percent", "vm1");
            }
            assertThat(manager.get(REPORT + "?month=2026-13").status()).isEqualTo(400);
            assertThat(manager.get(REPORT + "?zone=Mars").status()).isEqualTo(400);
        }
    }
}
