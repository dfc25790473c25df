package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.frame.tasks.TaskKind;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Templates change their cluster, and a cluster is removed once it is empty. */
class ClusterRetirementTest {
    private static final String TO_GEN2 = "{'cluster': 'gen2'}";
    private static final String CHANGE = "/volumes/base/actions/change-cluster";

    private TaskWorld world;

    @BeforeEach
    void makeATemplateOfTwoDisks(@TempDir Path directory) {
        world = new TaskWorld(directory);
        world.addSecondCluster();
        String disk = "{'datastore': 'shared', 'sizeBytes': 1048576}";
        world.must(
                "POST",
                "/vms",
                "{'name': 'web', 'cluster': 'default', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [" + disk + ", "
                        + disk + "], 'nics': [{'network': 'business'}]}");
        world.finish(
                "POST", "/volumes", "{'name': 'base', 'datastore': 'shared', 'templateOf': 'web', 'version': '7'}");
        awaitVolumes(4);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void awaitVolumes(int count) {
        world.until("the volumes", () -> {
            List<String> stages = world.get("/volumes").findValuesAsText("stage");
            return stages.size() == count && stages.stream().allMatch("ready"::equals);
        });
    }

    private JsonNode template() {
        return world.get("/volumes/base");
    }

    private List<String> namesAndIds() {
        return world.get("/volumes")
                .path("items")
                .valueStream()
                .map(volume ->
                        volume.path("name").asText() + " " + volume.path("id").asText())
                .sorted()
                .toList();
    }

    private String refusal(String method, String path, String body) {
        RestClient.Answer answer = world.send(method, path, body);
        assertThat(answer.status()).isEqualTo(409);
        return answer.body().path("detail").asText();
    }

    @Test
    void aTemplateKeepsItsDisksAndItsNameAndIsDeployedThere() {
        world.must(
                "PATCH",
                "/hosts/new1",
                "{'networks': [{'name': 'business', 'bridge': 'vmbr0'}, {'name': 'prod', 'bridge': 'vmbr1'}]}");
        List<String> before = namesAndIds();
        world.agents.streams.contents.put(template().path("file").asText(), 42L);

        world.finish("POST", CHANGE, "{'cluster': 'gen2', 'networks': ['business=prod']}");

        awaitVolumes(4);
        assertThat(namesAndIds()).isEqualTo(before);
        assertThat(world.agents.files).hasSize(4);
        assertThat(template().at("/datastore/name").asText()).isEqualTo("fresh");
        assertThat(world.agents.streams.contents)
                .containsEntry(template().path("file").asText(), 42L);
        JsonNode vm = world.must("POST", "/vms", "{'name': 'next', 'cluster': 'gen2', 'template': 'base'}");
        assertThat(vm.path("disks")).hasSize(2);
        assertThat(vm.at("/nics/0/network").asText()).isEqualTo("prod");
        assertThat(vm.at("/template/version").asText()).isEqualTo("7");
    }

    @Test
    void aRefusedTemplateChangesNothing() {
        List<String> before = namesAndIds();
        String disk = world.get("/vms/web").at("/disks/0/volume").asText();
        String volume = world.get("/volumes")
                .path("items")
                .valueStream()
                .filter(each -> each.path("file").asText().equals(disk))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();

        assertThat(refusal("POST", CHANGE, "{'cluster': 'gen2', 'networks': ['business=lacking']}"))
                .contains("has no network lacking");
        assertThat(refusal("POST", CHANGE, "{'cluster': 'default'}")).contains("already");
        assertThat(refusal("POST", "/volumes/" + volume + "/actions/change-cluster", TO_GEN2))
                .contains("is no template");
        assertThat(namesAndIds()).isEqualTo(before);
    }

    @Test
    void aCancelledTemplateStays() {
        List<String> before = namesAndIds();
        world.agents.streams.hangs = _ -> true;
        String task = world.must("POST", CHANGE, TO_GEN2).path("taskId").asText();
        world.until("the copy", () -> !world.agents.streams.hanging.isEmpty());

        world.must("POST", "/tasks/" + task + "/actions/cancel", "");

        assertThat(world.ended(task).path("state").asText()).isEqualTo("cancelled");
        awaitVolumes(4);
        assertThat(namesAndIds()).isEqualTo(before);
        assertThat(template().at("/datastore/name").asText()).isEqualTo("shared");
    }

    @Test
    void theLeaderDiesAtEachStepOfATemplate() {
        String id = template().path("id").asText();
        int step = 0;
        for (boolean killed = true; killed; ) {
            boolean back = template().at("/datastore/name").asText().equals("fresh");
            world.killAt(TaskKind.CLUSTER_MOVE, ++step);
            world.until(
                    "the request",
                    () -> world.send("POST", CHANGE, back ? "{'cluster': 'default'}" : TO_GEN2)
                                    .status()
                            != 409);
            String task = Objects.requireNonNull(world.task());
            world.until("its death", () -> world.killed() || world.endIsStored(task));
            killed = world.spare();
            world.replaceLeader();

            assertThat(world.ended(task).path("state").asText())
                    .as("step %d", step)
                    .isEqualTo("done");
            assertThat(template().path("id").asText()).isEqualTo(id);
            assertThat(template().at("/datastore/name").asText()).isEqualTo(back ? "shared" : "fresh");
            assertThat(template().at("/template/otherDisks/0/ready").asBoolean())
                    .isTrue();
        }
        assertThat(step).isGreaterThan(3);
    }

    @Test
    void aClusterIsRemovedOnlyWhenNothingIsLeft() {
        world.must("POST", "/folders", "{'cluster': 'default', 'name': 'shop'}");
        String wanted = "{'kind': 'host', 'target': 'host1', 'everyDays': 7, 'first': '"
                + Instant.ofEpochMilli(world.agents.clock.wallMillis()).plusSeconds(86_400) + "'}";
        String drill = world.must("POST", "/clusters/default/drill-schedules", wanted)
                .path("id")
                .asText();
        assertThat(refusal("DELETE", "/clusters/default", ""))
                .contains(
                        "virtual machines web;",
                        "volumes base,",
                        "datastores shared;",
                        "hosts host1, host2;",
                        "folders shop;",
                        "drills " + drill);

        world.finish("POST", "/vms/web/actions/change-cluster", TO_GEN2);
        world.finish("POST", CHANGE, TO_GEN2);
        awaitVolumes(4);
        world.must("DELETE", "/clusters/default/drill-schedules/" + drill, "");
        world.must("DELETE", "/datastores/shared", "");
        world.agents.tellsCommits = true;
        world.replaceLeader();
        for (String host : List.of("host1", "host2")) {
            world.must("POST", "/hosts/" + host + "/actions/change-cluster", TO_GEN2);
        }
        assertThat(refusal("DELETE", "/clusters/default", "")).contains("It has the folders shop. Move or remove");
        world.must(
                "DELETE",
                "/folders/"
                        + world.get("/folders?cluster=default")
                                .at("/items/0/id")
                                .asText(),
                "");

        assertThat(world.send("DELETE", "/clusters/default", "", "Idempotency-Key", "once")
                        .status())
                .isEqualTo(204);

        assertThat(world.send("DELETE", "/clusters/default", "", "Idempotency-Key", "once")
                        .status())
                .isEqualTo(204);
        assertOnlyGen2IsLeft();
        world.replaceLeader();
        assertOnlyGen2IsLeft();
        world.finish("POST", "/vms/web/actions/start", "");
        assertThat(refusal("DELETE", "/clusters/gen2", "")).contains("the only cluster");
        world.must("POST", "/clusters", "{'name': 'default'}");
    }

    private void assertOnlyGen2IsLeft() {
        assertThat(world.get("/clusters").path("items"))
                .singleElement()
                .asString()
                .contains("gen2");
        for (String path : List.of("/status", "/events", "/tasks", "/alarms", "/audit", "/report", "/failovers")) {
            assertThat(world.send("GET", path, "").status()).as(path).isEqualTo(200);
        }
        assertThat(world.get("/events?vm=web").toString()).contains("handed over to another cluster");
    }
}
