package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.health.PowerState;
import io.holdfast.manager.frame.leadership.SupervisorWatch;
import io.holdfast.manager.frame.power.BmcAccess;
import io.holdfast.manager.frame.store.Database;
import io.holdfast.manager.frame.store.DatabaseCopy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drills of a whole manager. */
class DrillRoutesTest {
    private static final String DRILLS = "/clusters/default/drills";
    private static final String SCHEDULES = "/clusters/default/drill-schedules";
    private static final String VM = "{\"kind\": \"vm\", \"target\": \"vm1\"}";
    private static final Duration LONG = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private static JsonNode ended(RestClient manager, int count) {
        return await().atMost(LONG)
                .until(
                        () -> manager.get(DRILLS).body(),
                        body -> body.findValues("ended").size() == count
                                && body.path("schedules").isEmpty());
    }

    @Test
    void aDrillNeedsConsentAndActsOnceAcrossARestart() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents()) {
            try (TestManager manager = TestManager.start(directory, agents, panel)) {
                SmallCluster.build(manager, agents, panel, 3, 1);
                await().atMost(LONG)
                        .untilAsserted(
                                () -> assertThat(manager.post(DRILLS, VM).body().toString())
                                        .contains("allow-drill"));
                assertThat(manager.post(DRILLS, "{\"kind\": \"management\"}")
                                .body()
                                .toString())
                        .contains("No standby");
                assertThat(schedule(manager, agents, -60)).isEqualTo(422);
                await().atMost(LONG).until(() -> schedule(manager, agents, 1) == 201);
                assertThat(manager.get("/audit").body().toString()).contains("\"object\":\"drill-schedule ");
                assertThat(ended(manager, 1).at("/drills/0/result").asText()).isEqualTo("refused");
                assertThat(manager.get("/alarms").body().toString()).contains("alarm-drill");

                manager.send("PATCH", "/vms/vm1", "{\"tags\": [\"allow-drill\"]}");
                await().atMost(LONG)
                        .untilAsserted(() -> assertThat(manager.post(DRILLS, VM, "Idempotency-Key", "once")
                                        .body()
                                        .toString())
                                .contains("\"running\""));
            }
            agents.detach();
            try (TestManager manager = TestManager.start(directory, agents, panel)) {
                JsonNode all = ended(manager, 2);
                assertThat(all.at("/drills/0/result").asText()).as("%s", all).isEqualTo("passed");
                assertThat(manager.get("/failovers/latest").body().path("drill").asBoolean())
                        .isTrue();
                ObjectNode again = manager.post(DRILLS, VM, "Idempotency-Key", "once")
                        .body()
                        .deepCopy();
                assertThat(again.remove("taskId")).isEqualTo(again.get("id"));
                assertThat(again).isEqualTo(all.at("/drills/0"));
                assertThat(manager.get("/failovers").items()).hasSize(1);
                assertThat(manager.get("/alarms").body().toString()).doesNotContain("alarm-drill");
                assertThat(manager.get("/clusters/default/availability").body().findValuesAsText("cause"))
                        .allMatch("drill"::equals);
                List<String> wrong = new ArrayList<>();
                new ApiDocument().check("Drills", all, wrong);
                assertThat(wrong).isEmpty();
            }
        }
    }

    @Test
    void theNewLeaderFinishesTheReportOfASwitchOver() throws Exception {
        Database file = Database.sqlite(directory.resolve("shared.db"));
        DatabaseCopy.begin(file);
        try (TestPair pair = new TestPair(directory, file)) {
            pair.sight = new SupervisorWatch.Sight(new ObjectMapper().readTree("""
                    {"database": {"primary": true, "members": 3},
                     "peer": {"primary": true, "fit": true, "role": "standby"}}"""), 1, "");
            RestClient.Answer begun = pair.first.post(DRILLS, "{\"kind\": \"management\"}");
            assertThat(begun.status()).as("%s", begun.body()).isEqualTo(202);
            Awaitility.await().atMost(LONG).until(pair.second::leads);
            assertThat(ended(pair.second, 1).at("/drills/0/result").asText()).isEqualTo("passed");
        }
    }

    @Test
    void aHostIsSwitchedOffAndOnAndTakesVmsAgain() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 3, 1);
            String name = cluster.hostOf("vm1");
            TwinHost host = cluster.host(name);
            BmcAccess bmc = new BmcAccess(cluster.bmc(name), 623, "", "");
            panel.guids.put(bmc.address(), host.id().replace("-", ""));
            panel.afterPowerOff = host::powerOff;
            manager.send("PATCH", "/vms/vm1", "{\"tags\": [\"allow-drill\"]}");
            String drill = "{\"kind\": \"host\", \"target\": \"" + name + "\"}";
            await().atMost(LONG)
                    .untilAsserted(
                            () -> assertThat(manager.post(DRILLS, drill).body().toString())
                                    .contains("\"running\""));
            await().atMost(LONG).until(() -> !host.powered() && panel.read(bmc).state() == PowerState.ON);
            host.powerOn();
            JsonNode report = ended(manager, 1).at("/drills/0");
            assertThat(report.path("result").asText()).as("%s", report).isEqualTo("passed");
            assertThat(cluster.hostOf("vm1")).isNotEqualTo(name);
            assertThat(cluster.hostState(name)).contains("\"maintenance\":false");
            assertThat(manager.get("/clusters/default/forecast")
                            .body()
                            .at("/causes/0/seen")
                            .asInt(-1))
                    .isZero();
        }
    }

    @Test
    void aSecondClickDoesNotBookADrillTwice(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 1);
            Instant tomorrow = Instant.ofEpochMilli(agents.clock.wallMillis()).plus(Duration.ofDays(1));
            String drill = VM.replace("}", ", \"first\": \"" + tomorrow + "\"}");
            assertThat(manager.post(SCHEDULES, drill).status()).isEqualTo(201);
            assertThat(manager.post(SCHEDULES, drill).code()).isEqualTo("drill-scheduled");
            assertThat(manager.get(DRILLS).body().path("schedules")).hasSize(1);
        }
    }

    private static int schedule(RestClient manager, TwinAgents agents, int seconds) {
        return manager.post(
                        SCHEDULES,
                        VM.replace(
                                "}",
                                ", \"first\": \""
                                        + Instant.ofEpochMilli(agents.clock.wallMillis())
                                                .plusSeconds(seconds) + "\"}"))
                .status();
    }
}
