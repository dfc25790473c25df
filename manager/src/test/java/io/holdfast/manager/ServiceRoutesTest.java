package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.health.PowerState;
import io.holdfast.replay.RecordFile;
import io.holdfast.replay.Verification;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service through a failover of a whole manager, and the record of that failover. */
class ServiceRoutesTest {
    private static final String PAY = "/clusters/default/services/pay";
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private final TestManager.Panel panel = new TestManager.Panel();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void start() {
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 3, 2);
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private JsonNode until(String path, Predicate<JsonNode> fits) {
        return await().atMost(LONG).until(() -> manager.get(path).body(), fits);
    }

    private void switchOffHostOf(String vm) {
        String host = cluster.hostOf(vm);
        panel.set(cluster.bmc(host), PowerState.OFF);
        cluster.host(host).powerOff();
    }

    @Test
    void aFailoverLastsUntilTheServiceAnswersAndItsRecordHolds() throws Exception {
        String service = """
                {"vms": [{"vm": "vm1"}], "probe": {"kind": "tcp", "port": 5432}, "recoveryMillis": 600000}""";
        assertThat(manager.send("PUT", PAY, service.replace("5432", "0")).status())
                .isEqualTo(422);
        assertThat(manager.send("PUT", PAY, service).status()).isEqualTo(200);
        until(PAY, pay -> pay.path("state").asText().equals("up"));

        agents.probesFail = true;
        switchOffHostOf("vm1");
        until(PAY, pay -> pay.at("/vms/0/why/text/en").asText().contains("connection refused"));
        JsonNode running = until("/failovers/latest", story -> story.hasNonNull("endedAt"));
        assertThat(running.at("/services/0").toString()).contains("pay").doesNotContain("downMillis");

        agents.probesFail = false;
        JsonNode story =
                until("/failovers/latest", each -> each.at("/services/0").has("downMillis"));
        JsonNode month = manager.get("/clusters/default/availability").body();
        assertThat(month.at("/services/0/downMillis")).isEqualTo(story.at("/services/0/downMillis"));
        List<String> wrong = new ArrayList<>();
        new ApiDocument().check("Service", until(PAY, pay -> pay.has("predictedMillis")), wrong);
        assertThat(wrong).isEmpty();
        assertThat(manager.get("/readiness").body().findValuesAsText("topic")).contains("service");

        String id = until("/failover-records", records -> !records.path("items").isEmpty())
                .at("/items/0/id")
                .asText();
        byte[] record = Files.readAllBytes(directory.resolve("failover-records/" + id + RecordFile.SUFFIX));
        assertThat(Verification.of(record).result()).isEqualTo(Verification.Result.SOUND);
        assertThat(Verification.of(record).starts())
                .extracting(start -> start.vm())
                .contains("vm1");
        assertThat(SupportBundleTest.bundle(manager, directory).keySet())
                .anyMatch(name -> name.endsWith(id + RecordFile.SUFFIX));
    }

    @Test
    void aFailoverStillNamesItsHostAndItsVmWhenTheyAreRemoved() {
        String host = cluster.hostOf("vm1");
        switchOffHostOf("vm1");
        until("/failovers/latest", story -> story.hasNonNull("endedAt"));
        manager.post("/vms/vm1/actions/stop", "{\"force\": true}");
        await().atMost(LONG)
                .until(() -> manager.send("DELETE", "/vms/vm1", null).status() == 204);
        await().atMost(LONG)
                .until(() -> manager.send("DELETE", "/hosts/" + host, null).status() == 204);

        JsonNode story = manager.get("/failovers").items().get(0);

        assertThat(story.at("/host/name").asText()).isEqualTo(host);
        assertThat(story.path("vms").findValuesAsText("name")).contains("vm1", host);
    }
}
