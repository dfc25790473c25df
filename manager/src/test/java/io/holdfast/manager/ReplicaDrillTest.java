package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.StartVm;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Drills on replicas, between two managers. All but the last leave the one plan as they have found it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class ReplicaDrillTest {
    private static final String DRILL = "/recovery-plans/shop/actions/test-failover";

    private TwoSites sites;
    private TaskWorld b;
    private TwinReplication hosts;
    private String db;
    private String web;

    @BeforeAll
    void replicate(@TempDir Path directory) {
        sites = new TaskWorld(directory).sites();
        b = sites.b;
        hosts = sites.a.agents.replication;
        for (String host : List.of("host1", "host2")) {
            b.must(
                    "PATCH",
                    "/hosts/" + host,
                    "{'networks': [{'name': 'business', 'bridge': 'vmbr0', 'uplinks': ['b0']}, {'name': 'island', 'bridge': 'vmbr1', 'uplinks': ['b0']}]}");
        }
        db = sites.runningVm(sites.a);
        web = sites.runningVm(sites.a);
        drillIn("island");
        sites.awaitRpo("shop");
    }

    private void drillIn(String network) {
        // Only a plan that could not be checked names a missing network.
        sites.cutLink(network.equals("nowhere"));
        sites.a.must(
                "PUT",
                "/recovery-plans/shop",
                "{'site': 'b', 'drillNetwork': '%s', 'groups': [{'vms': ['%s']}, {'vms': ['%s']}]}"
                        .formatted(network, db, web));
        sites.cutLink(false);
        b.until(
                "the plan",
                () -> b.get("/recovery-plans")
                        .at("/items/0/drillNetwork")
                        .asText()
                        .equals(network));
    }

    @AfterEach
    void nothingIsLeft() {
        b.agents.refuses = _ -> false;
        b.until("the removal", () -> copies().isEmpty());
    }

    @AfterAll
    void close() {
        sites.a.close();
    }

    private List<String> copies() {
        return b.get("/vms")
                .path("items")
                .valueStream()
                .map(vm -> vm.path("name").asText())
                .filter(name -> name.startsWith("drill-"))
                .toList();
    }

    private String begin(String body) {
        hosts.guests.clear();
        return b.must("POST", DRILL, body).path("id").asText();
    }

    private String kept(int seconds) {
        String task = begin("{'keepSeconds': " + seconds + "}");
        b.until("the guests", () -> b.get("/tasks/" + task).toString().contains("site-keeping"));
        return task;
    }

    private String ends(String task, String state) {
        JsonNode ended = b.ended(task);
        assertThat(ended.path("state").asText()).as("%s", ended).isEqualTo(state);
        return ended.toString();
    }

    @Test
    void copiesRunInOrderAndIsolatedOnHeldPointsAndTakeNoVolumeWithThem() {
        List<String> files = List.copyOf(b.agents.files);
        String task = kept(600);

        assertThat(hosts.guests)
                .extracting(start -> start.getVmName().substring(13))
                .containsExactly(db, web);
        StartVm start = hosts.guests.getFirst();
        JsonNode replica = b.get("/vms/" + db);
        assertThat(start.getNics(0).getNetwork()).isEqualTo("island");
        assertThat(start.getNics(0).getMac())
                .isEqualTo(replica.at("/nics/0/mac").asText());
        assertThat(start.getDisksList()).singleElement().satisfies(disk -> {
            assertThat(disk.getFormat()).isEqualTo(DiskFormat.DISK_DRILL);
            assertThat(disk.getSnapshot().getVolume())
                    .isEqualTo(replica.at("/disks/0/volume").asText());
            assertThat(disk.getSnapshot().getTag()).isIn(hosts.held());
        });
        assertThat(b.send("POST", DRILL, "{}").toString()).contains("site-busy");
        String copy = "/vms/" + start.getVmName();
        assertThat(List.of(
                        b.send("POST", copy + "/backups", "{'repository': 'nas'}"),
                        b.send("POST", copy + "/snapshots", "{'name': 'one'}"),
                        b.send("POST", "/vms", "{'name': 'clone', 'copyOf': '" + start.getVmName() + "'}"),
                        b.send("POST", copy + "/actions/restart", "")))
                .allSatisfy(answer -> assertThat(answer.toString()).contains("is a test failover copy"));

        b.must("POST", "/tasks/" + task + "/actions/cancel", "");
        ends(task, "done");
        assertThat(copies()).isEmpty();
        b.until("the release", () -> hosts.held().isEmpty());
        assertThat(b.agents.files).containsExactlyInAnyOrderElementsOf(files);
        assertThat(TwoSites.replication(b, "shop").at("/runs/0/rtoMillis").asLong())
                .isPositive();
    }

    @Test
    void anEarlierInstantTakesAKeptPointOrFails() {
        assertThat(ends(begin("{'before': '2001-01-01T00:00:00Z'}"), "failed")).contains("no recovery point");
        hosts.keepPoints();
        b.agents.advance(Duration.ofSeconds(3));
        b.until(
                "the kept point",
                () -> TwoSites.replication(b, "shop").at("/vms/1/points/0").isTextual());
        String instant = TwoSites.replication(b, "shop").at("/vms/1/points/0").asText();
        ends(begin("{'keepSeconds': 1, 'before': '" + Instant.parse(instant).plusMillis(1500) + "'}"), "done");
        assertThat(TwoSites.replication(b, "shop").at("/runs/0/vms/1/pointAt").asText())
                .isEqualTo(instant);
    }

    @Test
    void aRealOrMissingNetworkTheWrongSiteAndBadInputAreRefused() {
        assertThat(sites.a.send("POST", DRILL, "{}").toString()).contains("site-at-standby");
        assertThat(b.send("POST", DRILL, "{'keepSeconds': 86401}").status()).isBetween(400, 422);
        drillIn("business");
        assertThat(b.send("POST", DRILL, "{}").toString()).contains("site-not-isolated");
        drillIn("nowhere");
        assertThat(b.send("POST", DRILL, "{}").toString()).contains("site-no-network");
        drillIn("island");
        sites.awaitRpo("shop");
    }

    @Test
    void aCopyThatNoHostStartsFailsTheDrillAndTheNextGroupIsStillTried() {
        b.agents.refuses = command -> command.getStartVm().getVmName().endsWith("-" + db);
        String task = kept(600);
        b.must("POST", "/tasks/" + task + "/actions/cancel", "");
        assertThat(ends(task, "failed")).contains(db + ": ").doesNotContain(web + ": ");
        assertThat(hosts.guests).hasSize(1);
    }

    @Test
    void aCancellationBeforeTheVerdictCountsAsOne() {
        b.agents.refuses = command -> command.hasReplicate();
        String task = begin("{}");
        b.must("POST", "/tasks/" + task + "/actions/cancel", "");
        ends(task, "cancelled");
        assertThat(hosts.guests).isEmpty();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aDeadHostTakesItsCopyWithItAndASwitchOverEndsTheDrill() {
        String task = kept(600);
        b.cluster.host(b.hostOf(copies().getFirst())).powerOff();
        b.until("the warning", () -> b.get("/tasks/" + task).toString().contains("has ended early"));
        assertThat(copies()).anyMatch(copy -> b.state(copy).equals("running"));

        sites.a.finish("POST", "/recovery-plans/shop/actions/switch-over", "{'confirm': 'shop'}");

        assertThat(ends(task, "done")).contains("has ended early");
        assertThat(hosts.guests)
                .filteredOn(start -> start.getVmName().startsWith("drill-"))
                .hasSize(2);
        sites.assertRunsOnlyAt(b, web);
    }
}
