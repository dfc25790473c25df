package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manager's part of a self-test. The story {@code selftest} runs the command on real guests. */
class SelftestRoutesTest {
    private static final String PATH = "/clusters/default/selftest";
    private static final String LEFT = "'objects': [{'kind': 'vm', 'name': 'selftest-1', 'id': 'v'}]";

    @TempDir
    Path directory;

    private static String begin(TaskWorld world, String body) {
        return world.must("POST", PATH, body).path("id").asText();
    }

    private static JsonNode tell(TaskWorld world, String id, String news) {
        return world.must("PATCH", PATH, "{'id': '" + id + "', " + news + "}");
    }

    private static String step(int number, String result, String host) {
        return "'step': {'number': %d, 'title': {'en': 'start', 'zh': '启动'}, 'result': '%s', 'host': '%s', 'datastore': '%s'}"
                .formatted(number, result, host, host.isEmpty() ? "" : "shared");
    }

    private static String result(TaskWorld world, String... steps) {
        String id = begin(world, "");
        Stream.of(steps).forEach(step -> tell(world, id, step));
        return tell(world, id, "'end': 'finished'").path("result").asText();
    }

    @Test
    void itPassesOnlyIfEachHostWasTestedWithoutAFailure() {
        try (TaskWorld world = new TaskWorld(directory)) {
            assertThat(world.send("GET", PATH, "").code()).isEqualTo("selftest-none");
            String first = step(1, "passed", "host1");
            assertThat(result(world)).isEqualTo("incomplete");
            assertThat(result(world, first, step(2, "skipped", "host2"))).isEqualTo("incomplete");
            assertThat(result(world, first, step(2, "failed", ""))).isEqualTo("failed");
            assertThat(result(world, first, first, step(2, "skipped", ""))).isEqualTo("passed");
            JsonNode report = world.get(PATH);
            assertThat(report.at("/hosts/0/passed").asInt())
                    .as("a repeated step counts once")
                    .isOne();
            world.replaceLeader();
            assertThat(world.get(PATH)).isEqualTo(report);
            tell(world, begin(world, "{'cleanUp': true}"), "'end': 'finished'");
            assertThat(world.get(PATH).path("passed").asBoolean())
                    .as("after a clean-up")
                    .isTrue();
        }
    }

    @Test
    void whatAKilledOneHasLeftRaisesAnAlarmAndGoesToTheNext() {
        try (TaskWorld world = new TaskWorld(directory)) {
            String killed = begin(world, "");
            tell(world, killed, LEFT);
            world.replaceLeader();
            assertThat(world.send("POST", PATH, "").code()).isEqualTo("selftest-runs");
            world.agents.advance(Duration.ofSeconds(36));
            assertThat(world.get(PATH).path("result").asText()).isEqualTo("interrupted");
            assertThat(world.get("/alarms").toString()).contains("alarm-selftest-leftovers");
            String next = begin(world, "{'cleanUp': true}");
            assertThat(world.get(PATH).at("/objects/0/id").asText()).isEqualTo("v");
            assertThat(world.send("PATCH", PATH, "{'id': '" + killed + "'}").code())
                    .isEqualTo("selftest-over");
            assertThat(tell(world, next, "'objects': [], 'end': 'finished'")
                            .path("result")
                            .asText())
                    .isEqualTo("interrupted");
            world.agents.advance(Duration.ofSeconds(6));
            assertThat(world.get("/alarms").toString()).doesNotContain("alarm-selftest-leftovers");
        }
    }

    @Test
    void noPolicyBacksUpATestVmUntilSomebodyKeepsIt() {
        try (TaskWorld world = new TaskWorld(directory)) {
            tell(world, begin(world, ""), "'objects': [{'kind': 'vm', 'name': 'selftest-1'}]");
            for (String vm : List.of("selftest-1", "selftest-of-a-user")) {
                String disks = "'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]";
                world.must(
                        "POST",
                        "/vms",
                        "{'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, %s}".formatted(vm, disks));
            }
            world.addRepository();
            world.must("PUT", "/backup-policies/all", "{'repository': 'nas', 'everyHours': 1, 'windowHours': 1}");
            world.until("a backup", () -> world.get("/backup-jobs").toString().contains("selftest-of-a-user"));
            world.agents.advance(Duration.ofSeconds(10));
            assertThat(world.get("/backup-jobs").toString()).doesNotContain("selftest-1");

            world.must("PATCH", "/vms/selftest-1", "{'name': 'adopted'}");
            world.until("its backup", () -> world.get("/backup-jobs").toString().contains("adopted"));
        }
    }

    @Test
    void noneBeginsThatCouldNotDeleteItsVms() {
        try (TaskWorld world = new TaskWorld(directory)) {
            world.switchFourEyesOn();
            assertThat(world.send("POST", PATH, "").code()).isEqualTo("selftest-four-eyes");
            assertThat(world.send("POST", PATH + "?breakGlass=first-day", "").status())
                    .isEqualTo(201);
        }
    }

    @Test
    void aStartThatKeepsTheReserveIsRefusedWhereAnotherIsOnlyWarned() {
        try (TaskWorld world = new TaskWorld(directory)) {
            String vm = world.stoppedVm();
            String start = "/vms/" + vm + "/actions/start";
            world.must("PATCH", "/clusters/default", "{'reserve': {'hosts': 3}}");
            assertThat(world.send("POST", start, "{'keepReserve': true}").code())
                    .isEqualTo("start-needs-reserve");
            assertThat(world.state(vm)).isEqualTo("stopped");
            assertThat(world.must("POST", start, "").has("reserveWarning")).isTrue();
        }
    }
}
