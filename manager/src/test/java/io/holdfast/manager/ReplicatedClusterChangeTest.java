package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The VMs of a recovery plan change their cluster with the plan, and keep their replicas. */
class ReplicatedClusterChangeTest {
    private static final String TOGETHER = "{'cluster': 'gen2', 'withPartners': true}";
    private static final String CONFIRMED = "{'confirm': 'shop'}";

    private TaskWorld world;
    private TwoSites sites;
    private List<String> vms;
    private String change;

    @BeforeEach
    void replicateTwoVms(@TempDir Path directory) {
        world = new TaskWorld(directory);
        sites = world.sites();
        vms = List.of(sites.runningVm(world), sites.runningVm(world));
        change = "/vms/" + vms.getFirst() + "/actions/change-cluster";
        world.must(
                "PUT",
                "/recovery-plans/shop",
                "{'site': 'b', 'groups': [{'vms': ['" + String.join("', '", vms) + "']}]}");
        sites.awaitRpo("shop");
        world.addSecondCluster();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private List<String> clusters() {
        return vms.stream()
                .map(vm -> world.get("/vms/" + vm).at("/cluster/name").asText())
                .toList();
    }

    @Test
    void theReplicasGoOnAndThePlanSwitchesOverAndBack() {
        List<String> replicas = sites.b.get("/volumes").findValuesAsText("id");
        assertThat(world.send("POST", change, "{'cluster': 'gen2'}").body().toString())
                .contains("recovery plan shop ties it to " + vms.getLast());

        world.finish("POST", change, TOGETHER);

        assertThat(clusters()).containsOnly("gen2");
        assertThat(world.agents.streams.losses).isEmpty();
        // Longer than the RPO, so only a point from the new cluster can meet it.
        world.agents.advance(Duration.ofSeconds(70));
        sites.awaitRpo("shop");
        assertThat(sites.b.get("/volumes").findValuesAsText("id")).isEqualTo(replicas);

        world.replaceLeader();
        world.finish("POST", "/recovery-plans/shop/actions/switch-over", CONFIRMED);
        vms.forEach(vm -> sites.assertRunsOnlyAt(sites.b, vm));
        sites.awaitRpo("shop");
        world.finish("POST", "/recovery-plans/shop/actions/switch-over", CONFIRMED);
        vms.forEach(vm -> sites.assertRunsOnlyAt(world, vm));
        assertThat(clusters()).containsOnly("gen2");
    }

    @Test
    void aFailoverAfterwardsEndsTheGuestsInTheNewCluster() {
        world.finish("POST", change, TOGETHER);
        sites.awaitRpo("shop");

        failOver();

        vms.forEach(vm -> sites.assertRunsOnlyAt(sites.b, vm));
    }

    private void failOver() {
        sites.cutLink(true);
        sites.b.finish("POST", "/recovery-plans/shop/actions/failover", "{'confirm': 'shop', 'withoutProof': true}");
        sites.cutLink(false);
    }

    @Test
    void aSwitchOverWaitsAndAFailoverEndsTheMigration() {
        TwinDiskStreams disks = world.agents.streams;
        disks.hangs = _ -> true;
        String task = world.must("POST", change, TOGETHER).path("taskId").asText();
        world.until("the copy", () -> !disks.hanging.isEmpty());

        RestClient.Answer asked = world.send("POST", "/recovery-plans/shop/actions/switch-over", CONFIRMED);
        assertThat((asked.status() == 409
                                ? asked.body()
                                : world.ended(asked.body().path("taskId").asText()))
                        .toString())
                .contains("cluster gen2");
        failOver();

        assertThat(world.ended(task).path("state").asText()).isEqualTo("failed");
        vms.forEach(vm -> sites.assertRunsOnlyAt(sites.b, vm));
        assertThat(clusters()).containsOnly("default");
    }

    @Test
    void aNetworkOfAnotherNameBlocks() {
        assertThat(world.get("/vms/" + vms.getFirst() + "/cluster-change?cluster=gen2&networks=business=other")
                        .toString())
                .contains("its recovery plan knows its network as business");
    }
}
