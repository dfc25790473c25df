package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tasks as people see and cancel them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TaskRoutesTest {
    @TempDir
    static Path directory;

    private TaskWorld world;

    @BeforeAll
    void begin() {
        world = new TaskWorld(directory);
    }

    @AfterAll
    void end() {
        world.close();
    }

    @AfterEach
    void tidy() {
        world.agents.repository.slow = false;
        world.agents.movesEnd = true;
        world.agents.guestsShutDown = true;
        new TaskTrials(world).tidy();
    }

    @Test
    void aSnapshotThatIsDeletedAtOnceWasStillTaken() {
        String snapshots = "/vms/" + world.runningVm() + "/snapshots";
        String task = begin(snapshots, "{'name': 'brief'}");

        world.must("DELETE", snapshots + "/brief", "");

        assertThat(world.ended(task).path("state").asText()).isEqualTo("done");
    }

    private String begin(String path, String body) {
        return world.must("POST", path, body).path("taskId").asText();
    }

    private RestClient.Answer cancel(String task) {
        return world.send("POST", "/tasks/" + task + "/actions/cancel", "");
    }

    private void isCancelled(String task) {
        JsonNode ended = world.ended(task);
        assertThat(ended.path("state").asText()).as("%s", ended).isEqualTo("cancelled");
        assertThat(ended.at("/failure/text/en").asText()).containsIgnoringCase("cancelled by root");
    }

    private String token(String role) {
        return world.must("POST", "/tokens", "{'name': '" + world.name() + "', 'roles': ['" + role + "']}")
                .path("token")
                .asText();
    }

    private RestClient as(String role) {
        return new RestClient(world.manager.manager.restPort(), token(role));
    }

    @Test
    void aCancelledRestoreAndACancelledDiskMoveLeaveNothingAlsoUnderANewLeader() {
        world.must(
                "POST",
                "/vms",
                "{'name': 'uefi', 'cpuCores': 1, 'memoryBytes': 67108864, 'hardware': {'firmware': 'uefi'}, "
                        + "'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        world.until("the firmware", () -> !world.get("/volumes").toString().contains("creating"));
        String backup = world.backUp("uefi");
        String vm = world.runningVm();
        Set<String> files = Set.copyOf(world.agents.files);
        JsonNode volumes = world.get("/volumes");
        world.agents.repository.slow = true;
        world.agents.mirrorsCatchUp = false;
        String restore = begin(backup + "/actions/restore", "{'name': 'copy'}");
        String move = begin(
                "/volumes",
                "{'datastore': 'shared', 'name': 'moved', 'replaces': {'vm': '" + vm + "', 'disk': 'disk0'}}");
        world.until(
                "progress",
                () -> world.get("/tasks/" + move).path("percent").asInt() == 40
                        && world.agents.files.size() == files.size() + 3);

        assertThat(cancel(restore).status()).isEqualTo(202);
        assertThat(cancel(move).status()).isEqualTo(202);
        assertThat(cancel(move).body().at("/step/code").asText()).isEqualTo("task-cancelling");

        world.replaceLeader();

        isCancelled(restore);
        isCancelled(move);
        assertThat(world.manager.get("/vms/copy").status()).isEqualTo(404);
        assertThat(world.get("/volumes")).isEqualTo(volumes);
        assertThat(world.agents.files).isEqualTo(files);
        assertThat(world.state(vm)).isEqualTo("running");
    }

    @Test
    void aRestoreWhoseGuestHasRunIsNotCancelled() {
        String backup = world.backUp(world.stoppedVm());
        world.agents.repository.slow = true;
        String name = world.name();
        String task = begin(backup + "/actions/restore", "{'name': '" + name + "', 'startAtOnce': true}");
        world.until("the guest", () -> world.state(name).equals("running"));
        world.finish("POST", "/vms/" + name + "/actions/stop", "{'force': true}");

        assertThat(world.get("/tasks/" + task).path("cancellable").asBoolean()).isFalse();
        assertThat(cancel(task).code()).isEqualTo("task-not-cancellable");
        world.agents.repository.slow = false;
        world.must("POST", "/vms/" + name + "/actions/start", "");
        assertThat(world.ended(task).path("state").asText()).isEqualTo("done");
    }

    @Test
    void cancelledMaintenanceEnablesItsHostAndHoldfastsOwnMoveIsATask() {
        String vm = world.runningVm();
        String host = world.hostOf(vm);
        world.agents.movesEnd = false;
        String task = begin("/hosts/" + host + "/actions/maintenance", "{'enabled': true}");
        world.until(
                "the move",
                () -> world.get("/tasks?kind=move&active=true")
                        .at("/items/0/actor")
                        .asText()
                        .equals("Holdfast"));
        assertThat(world.get("/tasks/" + task).at("/step/text/en").asText()).endsWith(": 1");

        assertThat(cancel(task).status()).isEqualTo(202);
        isCancelled(task);
        assertThat(world.get("/hosts/" + host).path("maintenance").asBoolean()).isFalse();

        // The source hears the command again, and the move that was under way ends.
        world.agents.movesEnd = true;
        world.replaceLeader();
        world.until(
                "the way back",
                () -> world.get("/vms/" + vm).path("run").asInt() == 3
                        && world.get("/vms/" + vm).path("move").isNull());
        assertThat(world.hostOf(vm)).isEqualTo(host);
    }

    @Test
    void aRepeatedShutdownIsOneTaskThatFailsWhenTheGuestIgnoresIt() {
        String stop = "/vms/" + world.runningVm() + "/actions/stop";
        world.agents.guestsShutDown = false;
        RestClient.Answer first = world.send("POST", stop, "{'kill': false}");
        String task = first.headers().firstValue("Holdfast-Task").orElseThrow();
        assertThat(cancel(task).code()).isEqualTo("task-not-cancellable");
        assertThat(begin(stop, "{'kill': false, 'graceMillis': 100}")).isEqualTo(task);

        assertThat(world.ended(task).at("/failure/code").asText()).isEqualTo("alarm-shutdown-ignored");
        assertThat(world.finish("POST", stop, "{'force': true}").path("id").asText())
                .isNotEqualTo(task);
    }

    @Test
    void aColdMigrationFailsWhenTheGuestIgnoresItsShutdown() {
        String vm = world.runningVm();
        String host = world.hostOf(vm);
        world.must("PATCH", "/vms/" + vm, "{'shutdownGraceMillis': 1000}");
        world.agents.guestsShutDown = false;

        String task = begin(
                "/vms/" + vm + "/actions/move",
                "{'live': false, 'host': '" + (host.equals("host1") ? "host2" : "host1") + "'}");

        assertThat(world.ended(task).at("/failure/code").asText()).isEqualTo("alarm-shutdown-ignored");
        assertThat(world.hostOf(vm)).isEqualTo(host);
    }

    @Test
    void tasksEndThoughAHostNeverComesBack() {
        world.finish("POST", "/clusters/default/actions/shutdown", "{'confirm': 'default'}");
        world.cluster.host("host2").powerOff();
        world.agents.advance(Duration.ofSeconds(10));
        String start = begin("/clusters/default/actions/start", "");
        String rollout = world.send("PUT", "/clusters/default/switches/vms", "{'uplinks': ['eno3'], 'portGroups': []}")
                .headers()
                .firstValue("Holdfast-Task")
                .orElseThrow();

        world.agents.advance(Duration.ofMinutes(15));

        assertThat(List.of(world.ended(start), world.ended(rollout)))
                .allSatisfy(task -> assertThat(task.path("failure").toString()).contains("hosts-missing", "host2"));
    }

    @Test
    void aCallerSeesAndCancelsOnlyWhatItsRoleCovers() throws IOException {
        String own = world.stoppedVm();
        String other = world.stoppedVm();
        world.must("PATCH", "/vms/" + own, "{'tags': ['shop']}");
        world.addRepository();
        world.agents.repository.slow = true;
        URLConnection stream = URI.create(
                        "http://127.0.0.1:" + world.manager.manager.restPort() + "/api/v1/events/stream")
                .toURL()
                .openConnection();
        stream.setReadTimeout(30_000);
        stream.setRequestProperty("Authorization", "Bearer " + token("viewer@default/shop"));
        try (var events = new BufferedReader(new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8));
                RestClient shop = as("operator@default/shop");
                RestClient mixed = as("operator@default");
                RestClient viewer = as("viewer")) {
            String backup = begin("/vms/" + other + "/backups", "{'repository': 'nas'}");
            String hidden = begin("/vms/" + world.stoppedVm() + "/actions/start", "");
            String shown = world.finish("POST", "/vms/" + own + "/actions/start", "")
                    .path("id")
                    .asText();

            String created = world.get("/vms/" + own).path("id").asText();
            assertThat(shop.get("/tasks").items())
                    .extracting(task -> task.path("id").asText())
                    .containsExactly(shown, created);
            assertThat(shop.get("/tasks").body().path("active").asInt()).isZero();
            assertThat(shop.get("/tasks/" + hidden).status()).isEqualTo(404);
            assertThat(shop.get("/tasks/nothing").body().path("detail").asText())
                    .startsWith("There is no task");
            assertThat(shop.get("/tasks/nothing", "Accept-Language", "zh")
                            .body()
                            .path("detail")
                            .asText())
                    .contains("任务");
            assertThat(mixed.get("/tasks").body().toString()).contains(hidden).doesNotContain(backup);
            assertThat(mixed.post("/tasks/" + backup + "/actions/cancel", "").status())
                    .isEqualTo(404);
            assertThat(viewer.post("/tasks/" + backup + "/actions/cancel", "").status())
                    .isEqualTo(403);
            assertThat(viewer.get("/tasks/" + backup).body().path("cancellable").asBoolean())
                    .isTrue();
            assertThat(cancel(backup).status()).isEqualTo(202);
            isCancelled(backup);
            assertThat(world.agents.repository.backups).doesNotContainKey(backup);

            String last = begin("/vms/" + own + "/actions/stop", "");
            List<String> lines = events.lines()
                    .limit(500)
                    .takeWhile(line -> !line.contains(last))
                    .toList();
            assertThat(lines).hasSizeLessThan(500).last().isEqualTo("event: task");
            assertThat(String.join("\n", lines)).doesNotContain(hidden, backup);
        }
    }

    @Test
    void aCommandAnnouncesAndAdvancesItsTaskAndNoOther() {
        String path = "/tasks/"
                + world.must("POST", "/tasks", "{'kind': 'upgrade', 'detail': '0.3.0'}")
                        .path("id")
                        .asText();
        assertThat(world.send("POST", "/tasks", "{'kind': 'backup'}").status()).isEqualTo(400);
        assertThat(world.send("PATCH", path, "{'percent': 101}").status()).isEqualTo(400);
        world.must("PATCH", path, "{'step': {'en': 'host1', 'zh': '主机一'}, 'percent': 30}");
        assertThat(world.must("PATCH", path, "{}").toString())
                .contains("Upgrade Holdfast 0.3.0", "主机一", "\"percent\":30");

        world.must("PATCH", path, "{'state': 'failed', 'failure': {'en': 'no room', 'zh': '空间不足'}}");
        assertThat(world.must("PATCH", path, "{'state': 'done'}").toString()).contains("\"failed\"", "空间不足");
        String start = begin("/vms/" + world.stoppedVm() + "/actions/start", "");
        assertThat(world.send("PATCH", "/tasks/" + start, "{'state': 'done'}").code())
                .isEqualTo("task-not-announced");
    }
}
