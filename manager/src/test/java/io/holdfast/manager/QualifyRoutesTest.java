package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.health.PowerState;
import io.holdfast.manager.frame.power.BmcAccess;
import io.holdfast.manager.frame.power.PowerReading;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.protocol.lease.BmcTimer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QualifyRoutesTest {
    private static final Duration LONG = Duration.ofSeconds(90);
    private static final String QUALIFY = "/hosts/host2/qualify";
    private static final String MAINTENANCE = "/hosts/host2/actions/maintenance";
    private static final String POWER_OFF = "{\"powerOff\": true}";
    private static final BmcAccess BMC = new BmcAccess("bmc-host2", 623, "", "");

    @TempDir
    Path directory;

    private final TestManager.Panel panel = new TestManager.Panel();

    private static JsonNode ended(RestClient manager) {
        return await().atMost(LONG).until(() -> manager.get(QUALIFY).body(), report -> report.has("ended"));
    }

    private static void begin(RestClient manager, String body) {
        RestClient.Answer answer = manager.post(QUALIFY, body);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(202);
    }

    private static String refusal(RestClient manager, String path, String body) {
        RestClient.Answer answer = manager.post(path, body);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(409);
        return answer.body().toString();
    }

    private static void awaitLeases(RestClient manager) {
        await().atMost(LONG)
                .until(() -> manager.get("/datastores/shared")
                                .body()
                                .findValues("lastWriteMillis")
                                .size()
                        == 2);
    }

    @Test
    void nothingIsResetUnlessItIsSafe() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 0);
            AtomicInteger powerOffs = new AtomicInteger();
            panel.afterPowerOff = powerOffs::incrementAndGet;
            assertThat(manager.get(QUALIFY).status()).isEqualTo(404);
            assertThat(refusal(manager, QUALIFY, "{}")).contains("not in maintenance");
            manager.post(MAINTENANCE, "{\"enabled\": true}");
            awaitLeases(manager);

            assertThat(refusal(manager, QUALIFY, POWER_OFF)).as("no GUID").contains("qualify-foreign-bmc");
            panel.guids.put(BMC.address(), cluster.host("host1").id().replace("-", ""));
            assertThat(refusal(manager, QUALIFY, POWER_OFF))
                    .as("another host's")
                    .contains("qualify-foreign-bmc");
            panel.guids.put(BMC.address(), cluster.host("host2").id().replace("-", ""));
            manager.send("PATCH", "/hosts/host2", "{\"address\": \"127.0.0.1\"}");
            assertThat(refusal(manager, QUALIFY, "{\"watchdog\": true}")).contains("only manager");
            manager.send("PATCH", "/hosts/host2", "{\"address\": \"10.0.0.2\"}");

            // The host knows of a guest of which the manager does not.
            agents.refuses = command ->
                    command.getMeasure().hasBeEmpty() || command.getMeasure().hasStarveWatchdog();
            begin(manager, "{\"watchdog\": true, \"powerOff\": true}");
            JsonNode report = ended(manager);

            assertThat(report.path("steps").findValuesAsText("result"))
                    .as("%s", report)
                    .containsExactly("passed", "passed", "skipped", "passed", "failed", "failed");
            assertThat(powerOffs).hasValue(0);
            JsonNode stored = manager.get("/hosts/host2").body().path("qualification");
            assertThat(stored.at("/leaseWrites/0/worstMicros").asInt()).isEqualTo(2500);
            assertThat(stored.path("moveBytesPerSecond").asLong()).isEqualTo(1L << 30);
            assertThat(stored.has("powerOffMillis")).isFalse();
            List<String> wrong = new ArrayList<>();
            new ApiDocument().check("QualifyReport", report, wrong);
            assertThat(wrong).isEmpty();
        }
    }

    @Test
    void aWatchdogThatNeverResetsIsStoredAndMeanwhileTheHostStaysInMaintenance() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 0);
            AtomicBoolean never = new AtomicBoolean();
            cluster.host("host2").measures =
                    (_, result) -> result.getMeasuredBuilder().setNeverReset(never.get());
            manager.post(MAINTENANCE, "{\"enabled\": true}");
            awaitLeases(manager);

            begin(manager, "{\"watchdog\": true}");
            assertThat(refusal(manager, MAINTENANCE, "{\"enabled\": false}")).contains("being qualified");
            assertThat(refusal(manager, QUALIFY, "{}")).contains("being qualified");
            assertThat(manager.send("DELETE", "/hosts/host2", "").status()).isEqualTo(409);
            never.set(true);

            assertThat(ended(manager).path("result").asText()).isEqualTo("failed");
            assertThat(manager.get("/hosts/host2")
                            .body()
                            .at("/qualification/watchdogResetMillis")
                            .asInt())
                    .isEqualTo(-1);
            assertThat(manager.post(MAINTENANCE, "{\"enabled\": false}").status())
                    .as("the manual's next command, at once")
                    .isEqualTo(200);
        }
    }

    /** The instants are those of the trials' resets, in seconds; -1: none comes. The watchdog reports 6 s. */
    @ParameterizedTest
    @CsvSource({
        "6, qualify-reset, 6",
        "2 6, qualify-reset, 6",
        "12 12, qualify-reset-late, 12",
        "2 -1, qualify-never-reset, -1",
        "12 -1, qualify-never-reset, -1",
        "12 6, qualify-resets-differ, -1"
    })
    void aResetAtAnotherInstantThanReportedCountsOnlyIfItComesAgain(String instants, String finding, int stored) {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 0);
            List<Integer> resets =
                    Stream.of(instants.split(" ")).map(Integer::valueOf).toList();
            AtomicInteger trials = new AtomicInteger();
            cluster.host("host2").measures = (asked, result) -> {
                if (asked.hasStarveWatchdog()) {
                    trials.incrementAndGet();
                } else if (asked.hasWatchdogResult()) {
                    int reset = resets.get(trials.get() - 1);
                    result.getMeasuredBuilder().setNeverReset(reset < 0).setResetMillis(Math.max(0, reset * 1000L));
                }
            };
            manager.post(MAINTENANCE, "{\"enabled\": true}");
            awaitLeases(manager);

            begin(manager, "{\"watchdog\": true}");

            assertThat(ended(manager).at("/steps/4").toString()).contains('"' + finding + '"');
            assertThat(trials).hasValue(resets.size());
            assertThat(manager.get("/hosts/host2")
                            .body()
                            .at("/qualification/watchdogResetMillis")
                            .asInt())
                    .isEqualTo(stored < 0 ? -1 : stored * 1000);
        }
    }

    @Test
    void aLookBeforeTheWorkHasBegunDoesNotEndItsTask() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 0);
            Tasks tasks = manager.manager.tasks();
            Task.Subject subject = Task.Subject.MANAGEMENT;
            AtomicBoolean begun = new AtomicBoolean();
            NewTask task = NewTask.of(TaskKind.QUALIFY, subject, "")
                    .runBy(
                            "early",
                            (_, _) -> begun.get() ? Progress.RUNNING : Progress.interrupted(TaskText.INTERRUPTED.of()),
                            () -> {
                                tasks.lookAt(TaskKind.QUALIFY, subject);
                                begun.set(true);
                            });
            tasks.lookAt(TaskKind.QUALIFY, subject);
            assertThat(tasks.get(tasks.begin(task, "root", null)).orElseThrow().over())
                    .isFalse();
        }
    }

    @Test
    void theReportSaysWhetherTheSignOfLifeMovesAndWhyNot() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 0);
            manager.post(MAINTENANCE, "{\"enabled\": true}");
            awaitLeases(manager);
            AtomicInteger seconds = new AtomicInteger();

            assertThat(signStep(manager, () -> BmcTimer.sign(seconds.incrementAndGet() * 1_000_000_000L)))
                    .contains("\"passed\"", "qualify-sign-moves");
            assertThat(signStep(manager, () -> BmcTimer.sign(0))).contains("\"failed\"", "qualify-sign-stands");
            assertThat(signStep(manager, BmcTimer::noSign)).contains("\"skipped\"", "qualify-sign-not-left");
            assertThat(signStep(manager, () -> new BmcTimer(4, true, true, 900_000, 850_000)))
                    .contains("\"skipped\"", "qualify-sign-timer-taken");
        }
    }

    private String signStep(RestClient manager, Supplier<BmcTimer> timer) {
        panel.timer = () -> new PowerReading.Timer(timer.get(), 0, 0);
        begin(manager, "{}");
        JsonNode step = ended(manager).at("/steps/2");
        assertThat(step.path("kind").asText()).isEqualTo("sign-of-life");
        return step.toString();
    }

    /** In time it goes on, and the step fails: this host has run on without power. */
    @ParameterizedTest
    @CsvSource({"0, failed", "3, interrupted"})
    void theNextLeaderSwitchesTheHostOnAgain(int hoursLater, String result) {
        try (TwinAgents agents = new TwinAgents()) {
            try (TestManager manager = TestManager.start(directory, agents, panel)) {
                SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 0);
                panel.guids.put(BMC.address(), cluster.host("host2").id().replace("-", ""));
                manager.post(MAINTENANCE, "{\"enabled\": true}");
                awaitLeases(manager);
                // The host goes on reporting, so this leader waits, and has not switched it on when it ends.
                begin(manager, POWER_OFF);
                await().atMost(LONG).until(() -> panel.read(BMC).state() == PowerState.OFF);
            }
            agents.detach();
            agents.advance(Duration.ofHours(hoursLater));
            try (TestManager manager = TestManager.start(directory, agents, panel)) {
                assertThat(panel.read(BMC).state()).isEqualTo(PowerState.OFF);
                assertThat(refusal(manager, MAINTENANCE, "{\"enabled\": false}"))
                        .contains("being qualified");
                JsonNode report = ended(manager);
                assertThat(report.path("result").asText()).isEqualTo(result);
                assertThat(report.path("steps").findValuesAsText("kind")).doesNotHaveDuplicates();
                assertThat(panel.read(BMC).state()).isEqualTo(PowerState.ON);
            }
        }
    }
}
