package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.BuiltCommandLine.Said;
import io.holdfast.manager.frame.tasks.TaskKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** VMs that rules, services or recovery plans tie together change their cluster at once, and keep those. */
class TiedVmsClusterChangeTest {
    private static final String TOGETHER = "{'cluster': 'gen2', 'withPartners': true}";
    private static final String CHANGE = "/vms/web/actions/change-cluster";
    private static final String SERVICE = "{'vms': [%s], 'probe': {'kind': 'tcp', 'port': 443}}";

    private TaskWorld world;

    @BeforeEach
    void runTwoVms(@TempDir Path directory) {
        world = new TaskWorld(directory);
        world.addSecondCluster();
        for (String name : List.of("db", "web")) {
            add(name, "default", "shared");
            world.finish("POST", "/vms/" + name + "/actions/start", "");
        }
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void add(String name, String cluster, String datastore) {
        world.must(
                "POST",
                "/vms",
                ("{'name': '%s', 'cluster': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, 'nics': [{'network':"
                                + " 'business'}], 'disks': [{'datastore': '%s', 'sizeBytes': 1048576}]}")
                        .formatted(name, cluster, datastore));
    }

    private void keepApart() {
        world.must("PUT", "/clusters/default/rules/spread", "{'kind': 'apart', 'strict': false, 'vms': ['web', 'db']}");
    }

    private String id(String vm) {
        return world.get("/vms/" + vm).path("id").asText();
    }

    private List<String> clusters() {
        return world.get("/vms")
                .path("items")
                .valueStream()
                .map(vm -> vm.at("/cluster/name").asText())
                .distinct()
                .toList();
    }

    private void assertBothRunIn(String cluster) {
        world.until(
                "the guests",
                () -> world.state("web").equals("running") && world.state("db").equals("running"));
        assertThat(clusters()).containsExactly(cluster);
        assertThat(world.agents.writers(id("web"))).hasSize(1);
        assertThat(world.agents.writers(id("db"))).hasSize(1);
        assertThat(world.agents.streams.losses).isEmpty();
    }

    private JsonNode items(String path) {
        return world.get(path).path("items");
    }

    @Test
    void oneCommandTakesRulesAndServicesAlongAndKeepsTheOrder() throws Exception {
        add("spare", "default", "shared");
        keepApart();
        world.must("PUT", "/clusters/default/rules/order", "{'kind': 'depends-on', 'vm': 'web', 'dependsOn': ['db']}");
        world.must("PUT", "/clusters/default/services/shop", SERVICE.formatted("{'vm': 'web'}, {'vm': 'spare'}"));
        String rules = rulesOf("default");

        Said said = type("vm migrate --in-cluster default --cluster gen2 --wait");

        assertThat(said.code()).as(said.err()).isZero();
        assertBothRunIn("gen2");
        assertThat(world.state("spare")).isEqualTo("stopped");
        assertThat(world.hostOf("web")).isNotEqualTo(world.hostOf("db"));
        assertThat(rulesOf("gen2")).isEqualTo(rules);
        assertThat(world.get("/clusters/gen2/services/shop").path("vms")).hasSize(2);
        assertThat(items("/clusters/default/rules")).isEmpty();
        assertThat(items("/clusters/default/services")).isEmpty();
        assertThat(eventId("db", "asked for a stop")).isGreaterThan(eventId("web", "began the last copy"));
        assertThat(world.agents.starts()).hasSize(4).last().asString().startsWith(id("web"));
    }

    private long eventId(String vm, String text) {
        return items("/events?vm=" + vm)
                .valueStream()
                .filter(event -> event.toString().contains(text))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asLong();
    }

    private String rulesOf(String cluster) {
        return items("/clusters/" + cluster + "/rules").toString().replaceAll("\"cluster\":\\{[^}]*}", "");
    }

    private Said type(String line) throws Exception {
        try (BuiltCommandLine commandLine = new BuiltCommandLine()) {
            Map<String, String> variables = Map.of(
                    "HOME",
                    world.directory.toString(),
                    "HOLDFAST_TOKEN",
                    RolesTest.sessionOf(world.manager, "li.na"),
                    "HOLDFAST_SERVER",
                    "http://127.0.0.1:" + world.manager.manager.restPort());
            return commandLine.run(world.agents.clock, variables, List.of(line.split(" ")));
        }
    }

    @Test
    void aVmDoesNotLeaveItsPartnersBehind() throws Exception {
        add("loner", "default", "shared");
        keepApart();

        Said said = type("vm migrate web loner --cluster gen2 --wait");

        assertThat(said.err()).contains("placement rule spread ties it to db. Migrate them together");
        assertThat(world.get("/vms/loner").at("/cluster/name").asText()).isEqualTo("gen2");
        assertThat(world.get("/vms/web/cluster-change?cluster=gen2")
                        .at("/partners/0/name")
                        .asText())
                .isEqualTo("db");
        assertThat(world.agents.starts()).hasSize(2);
    }

    @Test
    void aNameThatTheTargetUsesBlocks() {
        add("other", "gen2", "fresh");
        world.must("PUT", "/clusters/default/services/shop", SERVICE.formatted("{'vm': 'web'}"));
        world.must("PUT", "/clusters/gen2/services/shop", SERVICE.formatted("{'vm': 'other'}"));
        assertThat(world.send("POST", CHANGE, TOGETHER).body().toString()).contains("another service named shop");

        keepApart();
        world.must(
                "PUT",
                "/clusters/gen2/rules/spread",
                "{'kind': 'vm-host', 'strict': false, 'vms': ['other'], 'hosts': [{'host': 'new1'}]}");
        assertThat(world.send("POST", CHANGE, TOGETHER).body().toString()).contains("placement rule named spread");
    }

    private String hangInTheLastCopy() {
        TwinDiskStreams disks = world.agents.streams;
        disks.hangs = command -> command.getSendDiskState().getTag().isEmpty();
        String task = world.must("POST", CHANGE, TOGETHER).path("taskId").asText();
        world.until("the copy", () -> !disks.hanging.isEmpty());
        disks.hangs = _ -> false;
        return task;
    }

    @Test
    void aCancellationStartsAllAgainInTheirCluster() {
        keepApart();
        String task = hangInTheLastCopy();

        world.must("POST", "/tasks/" + task + "/actions/cancel", "");

        assertThat(world.ended(task).path("state").asText()).isEqualTo("cancelled");
        assertBothRunIn("default");
        assertThat(items("/clusters/default/rules")).hasSize(1);
    }

    @Test
    void theLeaderDiesAtEachStep() {
        keepApart();
        int step = 0;
        for (boolean killed = true; killed; ) {
            String target = clusters().contains("gen2") ? "default" : "gen2";
            world.killAt(TaskKind.CLUSTER_MOVE, step += 3);
            world.must("POST", CHANGE, TOGETHER.replace("gen2", target));
            String task = Objects.requireNonNull(world.task());
            world.until("its death", () -> world.killed() || world.endIsStored(task));
            killed = world.spare();
            world.replaceLeader();
            assertThat(clusters()).hasSize(1);

            assertThat(world.ended(task).path("state").asText())
                    .as("step %d", step)
                    .isEqualTo("done");
            assertBothRunIn(target);
            assertThat(items("/clusters/" + target + "/rules")).hasSize(1);
        }
        assertThat(step).isGreaterThan(12);
    }
}
