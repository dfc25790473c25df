package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One request takes all that a cluster has to another one, and removes the rest. */
class RetirementTaskTest {
    private static final String RETIRE = "/clusters/default/actions/retire";
    private static final String TO_GEN2 = "{'to': 'gen2'}";

    private TaskWorld world;

    @BeforeEach
    void open(@TempDir Path directory) {
        world = new TaskWorld(directory);
        world.addSecondCluster();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void addVm(String name, String more) {
        world.must(
                "POST",
                "/vms",
                "{'name': '%s', 'cluster': 'default', 'cpuCores': 1, 'memoryBytes': 67108864,".formatted(name)
                        + " 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]" + more + "}");
    }

    private void upload(String datastore, String name, String content) {
        String image = "{'datastore': '%s', 'name': '%s', 'image': true, 'sizeBytes': %d}";
        String id = world.must("POST", "/volumes", image.formatted(datastore, name, content.length()))
                .path("id")
                .asText();
        assertThat(world.send("PUT", "/volumes/" + id + "/content", content, "Content-Type", "application/octet-stream")
                        .status())
                .isEqualTo(200);
    }

    private List<String> list(String path, String pointer) {
        return world.get(path)
                .path("items")
                .valueStream()
                .map(each -> each.at(pointer).asText())
                .toList();
    }

    private void scheduleDrill(String kind, String target) {
        Instant first = Instant.ofEpochMilli(world.agents.clock.wallMillis()).plusSeconds(86_400);
        world.must(
                "POST",
                "/clusters/default/drill-schedules",
                "{'kind': '%s', 'target': '%s', 'everyDays': 7, 'first': '%s'}".formatted(kind, target, first));
    }

    private JsonNode preview() {
        return world.get("/clusters/default/retirement?to=gen2");
    }

    private String begin() {
        return world.must("POST", RETIRE, TO_GEN2).path("taskId").asText();
    }

    @Test
    void everythingArrivesAndTheClusterIsGone() {
        upload("shared", "debian.iso", "data".repeat(1 << 18));
        world.must("POST", "/folders", "{'cluster': 'default', 'name': 'shop'}");
        addVm("db", ", 'folder': '/shop', 'hardware': {'disc': {'datastore': 'shared', 'volume': 'debian.iso'}}");
        addVm("web", ", 'cloudInit': {'userData': '#cloud-config'}");
        addVm("base", ", 'hardware': {'firmware': 'uefi'}");
        world.finish("POST", "/volumes", "{'name': 'gold', 'datastore': 'shared', 'templateOf': 'base'}");
        world.must("PUT", "/clusters/default/rules/pair", "{'kind': 'apart', 'vms': ['db', 'web']}");
        world.finish("PUT", "/clusters/default/switches/vms", "{'uplinks': ['eth1'], 'portGroups': []}");
        world.finish("POST", "/vms/db/actions/start", "");
        scheduleDrill("vm", "db");
        world.until("the template", () -> list("/volumes", "/stage").stream().allMatch("ready"::equals));
        List<String> volumes = list("/volumes", "/name");

        JsonNode preview = preview();
        assertThat(preview.path("blockers")).isEmpty();
        assertThat(preview.path("items")
                        .valueStream()
                        .map(item -> item.path("name").asText() + " "
                                + item.path("outcome").asText()))
                .containsExactly(
                        "debian.iso move",
                        "base move",
                        "db restart",
                        "web move",
                        "gold move",
                        "vms remove",
                        "shared remove",
                        "host1 remove",
                        "host2 remove",
                        "default remove");
        world.finish("POST", RETIRE, TO_GEN2);

        assertThat(list("/clusters", "/name")).containsExactly("gen2");
        assertThat(list("/hosts", "/name")).containsExactlyInAnyOrder("new1", "new2");
        assertThat(list("/volumes", "/name")).containsExactlyInAnyOrderElementsOf(volumes);
        assertThat(list("/vms", "/state")).containsExactlyInAnyOrder("running", "stopped", "stopped");
        assertThat(list("/folders", "/cluster/name")).containsOnly("gen2");
        assertThat(world.get("/volumes/debian.iso").path("format").asText()).isEqualTo("raw");
        assertThat(world.get("/clusters/gen2/rules/pair").toString()).contains("db", "web");
        assertThat(world.agents.streams.losses).isEmpty();
    }

    @Test
    void allBlockersAreNamedAndNothingChanges() {
        addVm("web", "");
        upload("shared", "debian.iso", "mine");
        upload("fresh", "debian.iso", "else");
        scheduleDrill("host", "host1");
        world.must("POST", "/volumes", "{'datastore': 'shared', 'name': 'spare', 'sizeBytes': 1048576}");

        assertThat(preview().path("blockers").findValuesAsText("en"))
                .satisfiesExactly(
                        iso -> assertThat(iso).contains("debian.iso too"),
                        loose -> assertThat(loose).contains("spare", "belongs to no virtual machine"),
                        drill -> assertThat(drill).contains("scheduled drills"));
        assertThat(world.send("POST", RETIRE, TO_GEN2).code()).isEqualTo("retirement-blocked");
        assertThat(world.send("POST", RETIRE, "{'to': 'default'}").status()).isEqualTo(400);
        assertThat(list("/vms", "/cluster/name")).containsExactly("default");
    }

    @Test
    void aClusterThatKeepsItsHostsLosesOnlyTheIsoThatTheTargetHas() {
        upload("shared", "debian.iso", "same");
        upload("fresh", "debian.iso", "same");

        world.finish("POST", RETIRE, "{'to': 'gen2', 'keepHosts': true}");

        assertThat(list("/volumes", "/datastore/name")).containsExactly("fresh");
        assertThat(list("/datastores", "/name")).contains("shared");
        assertThat(list("/hosts", "/name")).hasSize(4);
    }

    @Test
    void aVmThatStaysKeepsItsClusterWholeAndASecondRequestGoesOn() {
        addVm("web", "");
        world.agents.streams.hangs = _ -> true;
        String task = begin();
        world.until("the copy", () -> !world.agents.streams.hanging.isEmpty());
        assertThat(world.send("DELETE", "/clusters/default", "")
                        .body()
                        .path("detail")
                        .asText())
                .contains("the tasks \"Migrate web");
        assertThat(world.send("POST", "/clusters/gen2/actions/retire", "{'to': 'default'}")
                        .body()
                        .path("detail")
                        .asText())
                .contains("is under way");
        String migration = world.get("/tasks")
                .path("items")
                .valueStream()
                .filter(each -> each.path("kind").asText().equals("cluster-move"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();

        world.must("POST", "/tasks/" + migration + "/actions/cancel", "");

        assertThat(world.ended(task).at("/failure/text/en").asText()).contains("such as web");
        assertThat(list("/hosts", "/name")).hasSize(4);
        world.agents.streams.hangs = _ -> false;
        assertThat(world.ended(begin()).path("state").asText()).isEqualTo("done");
        assertThat(list("/clusters", "/name")).containsExactly("gen2");
    }

    @Test
    void aCancelledRetirementBeginsNothingMore() {
        List.of("a", "b", "c").forEach(name -> addVm(name, ""));
        world.agents.streams.hangs = _ -> true;
        String task = begin();
        world.until("the copy", () -> !world.agents.streams.hanging.isEmpty());

        world.must("POST", "/tasks/" + task + "/actions/cancel", "");
        world.agents.streams.hangs = _ -> false;
        world.replaceLeader();

        assertThat(world.ended(task).path("state").asText()).isEqualTo("cancelled");
        assertThat(world.get("/vms/c").at("/cluster/name").asText()).isEqualTo("default");
    }

    @Test
    void withoutANameTheClusterIsDefaultOrElseTheOnlyOne() {
        assertThat(world.get("/default-cluster").path("name").asText()).isEqualTo("default");
        world.must("PATCH", "/clusters/default", "{'name': 'old'}");
        assertThat(world.send("GET", "/default-cluster", "")
                        .body()
                        .path("detail")
                        .asText())
                .contains("--cluster: gen2, old");

        world.finish("POST", "/clusters/old/actions/retire", TO_GEN2);

        assertThat(world.get("/default-cluster").path("name").asText()).isEqualTo("gen2");
    }
}
