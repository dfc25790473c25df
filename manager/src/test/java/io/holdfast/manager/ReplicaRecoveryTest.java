package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.Receiving;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Whole disks can always be started somewhere, by the product's own advice. Each test has plans of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class ReplicaRecoveryTest {
    private static final String WORD = ", 'withoutProof': true";

    private TwoSites sites;
    private TaskWorld a;
    private TaskWorld b;
    private TwinReplication hosts;

    @BeforeAll
    void pair(@TempDir Path directory) {
        a = new TaskWorld(directory);
        sites = a.sites();
        b = sites.b;
        hosts = a.agents.replication;
    }

    @AfterEach
    void mend() {
        hosts.settleFailure = "";
        sites.cutLink(false);
    }

    @AfterAll
    void close() {
        a.close();
    }

    /** The plan has the name of its first VM. */
    private void set(TaskWorld site, String more, String... vms) {
        site.must(
                "PUT",
                "/recovery-plans/" + vms[0],
                "{'site': '%s', 'groups': [{'vms': ['%s']}]%s}"
                        .formatted(site == a ? "b" : "a", String.join("', '", vms), more));
    }

    private String[] twoReplicated() {
        String[] vms = {sites.runningVm(a), sites.runningVm(a)};
        set(a, "", vms);
        sites.awaitRpo(vms[0]);
        return vms;
    }

    /** Gives "done", or why it is not. */
    private static String outcome(TaskWorld site, String path, String body) {
        JsonNode task = site.ended(site.must("POST", path, body).path("taskId").asText());
        return task.at("/failure/text/en").asText(task.path("state").asText());
    }

    private static String recover(TaskWorld site, String vm, String more) {
        return outcome(site, "/vms/" + vm + "/actions/recover", "{'start': true" + more + "}");
    }

    private static String run(TaskWorld site, String plan, String action, String more) {
        return outcome(
                site, "/recovery-plans/" + plan + "/actions/" + action, "{'confirm': '" + plan + "'" + more + "}");
    }

    private static JsonNode replica(TaskWorld site, String vm) {
        return site.get("/replicas")
                .path("items")
                .valueStream()
                .filter(its -> its.path("name").asText().equals(vm))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitAlarm(TaskWorld site, String text, boolean active) {
        site.until(
                text,
                () -> site.get("/alarms")
                                .path("items")
                                .valueStream()
                                .anyMatch(alarm -> alarm.path("active").asBoolean()
                                        && alarm.toString().contains(text))
                        == active);
    }

    private void delete(String vm) {
        a.finish("POST", "/vms/" + vm + "/actions/stop", "{}");
        a.must("DELETE", "/vms/" + vm + "?disks=true", "");
    }

    private String keepPoint(String vm) {
        hosts.keepPoints();
        b.until("a newer point", () -> replica(b, vm).path("points").size() == 2);
        return ", 'before': '" + replica(b, vm).at("/points/0").asText() + "'";
    }

    @Test
    void oneDeletedVmComesBackWhileTheRestReplicates() {
        String[] vms = twoReplicated();
        assertThat(recover(b, vms[1], WORD)).contains("still runs at a");
        a.finish("POST", "/vms/" + vms[1] + "/actions/stop", "{}");
        assertThat(recover(b, vms[1], "")).contains("could start", "or delete it");
        a.must("DELETE", "/vms/" + vms[1] + "?disks=true", "");
        assertThat(TwoSites.replication(a, vms[0]).toString()).contains("holdfast replica recover");
        assertThat(recover(b, vms[1], "")).isEqualTo("done");
        sites.awaitRpo(vms[0]);
        sites.assertRunsOnlyAt(a, vms[0]);

        set(b, "", vms[1]);
        sites.awaitRpo(vms[1]);
        assertThat(run(b, vms[1], "switch-over", "")).isEqualTo("done");
        sites.assertRunsOnlyAt(a, vms[1]);
    }

    @Test
    void pointsAndTheirSettingsOutliveTheRemovalOfVmAndPlanAndAFailedTry() {
        String vm = sites.replicated(a);
        String clean = keepPoint(vm);
        a.must("PATCH", "/vms/" + vm, "{'cpuCores': 2}");
        b.until("the change", () -> b.get("/vms/" + vm).path("cpuCores").asInt() == 2);
        delete(vm);
        a.must("DELETE", "/recovery-plans/" + vm, "");
        b.replaceLeader();
        a.agents.advance(Duration.ofSeconds(61));
        awaitAlarm(b, "alarm-replica-without-plan", true);
        assertThat(recover(b, vm, ", 'before': '2001-01-01T00:00:00Z'")).contains("no known point");
        hosts.settleFailure = "input/output error";
        assertThat(recover(b, vm, clean)).contains(hosts.settleFailure);
        hosts.settleFailure = "";
        assertThat(recover(b, vm, clean)).isEqualTo("done");
        assertThat(b.get("/vms/" + vm).path("cpuCores").asInt()).isOne();
    }

    @Test
    void aNewVmIsDisconnectedAndItsOriginalGetsAnotherReplica() {
        String vm = sites.replicated(a);
        assertThat(b.send("POST", "/vms/" + vm + "/actions/recover", "{'newName': '" + vm + "'}")
                        .code())
                .isEqualTo("site-vm-name-taken");
        assertThat(recover(b, vm, keepPoint(vm) + ", 'newName': 'friday'")).isEqualTo("done");
        assertThat(b.get("/vms/friday").at("/nics/0/connected")).hasToString("false");
        assertThat(b.get("/vms/friday/snapshots").path("items")).hasSize(1);
        sites.awaitRpo(vm);
        sites.assertRunsOnlyAt(a, vm);
        assertThat(b.state("friday")).isEqualTo("running");
    }

    @Test
    void aNewVmGetsCloudInitDataForItsMacAddresses() {
        String vm = a.name();
        a.must("POST", "/vms", """
                {'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, 'nics': [{'network': 'business'}],
                 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}], 'cloudInit': {'userData': '#!/bin/sh'}}""".formatted(vm));
        a.finish("POST", "/vms/" + vm + "/actions/start", "");
        set(a, "", vm);
        sites.awaitRpo(vm);

        assertThat(recover(b, vm, keepPoint(vm) + ", 'newName': 'monday'")).isEqualTo("done");

        JsonNode recovered = b.get("/vms/monday");
        assertThat(recovered.at("/disks/1/volume").asText()).startsWith("monday-seed");
        assertThat(b.agents.seeds.get("network-config"))
                .contains(recovered.at("/nics/0/mac").asText(), "dhcp4");
        assertThat(b.state("monday")).isEqualTo("running");
        sites.awaitRpo(vm);
    }

    @Test
    void onlyTheStandbyDecidesWhatIsKeptAndANameOutlivesThePlan() {
        String vm = sites.replicated(a);
        String points = "/vms/" + vm + "/points";
        String clean = keepPoint(vm);
        b.must("PATCH", "/replica-retention", "{'days': 7}");
        a.must("PATCH", "/replica-retention", "{'hours': 1}");
        assertThat(b.send("PATCH", "/replica-retention", "{'hours': 0}").status())
                .isEqualTo(400);
        assertThat(a.send("POST", points, "{'name': 'clean'}").code()).isEqualTo("site-no-replica");
        String id = replica(b, vm).path("id").asText();
        b.until(
                "the order",
                () -> hosts.receivings.get(id) instanceof Receiving its
                        && its.getKeepDays() == 7
                        && its.getKeep() == 24);
        b.must(
                "POST",
                points,
                "{'name': 'clean', 'point': '" + replica(b, vm).at("/kept/0/id").asText() + "'}");
        assertThat(b.send("POST", points, "{'name': 'clean'}").code()).isEqualTo("site-point-name-taken");

        delete(vm);
        a.must("DELETE", "/recovery-plans/" + vm, "");
        b.until("its leaving", () -> replica(b, vm).path("plan").asText().isEmpty());
        b.replaceLeader();
        assertThat(b.get("/replica-retention").path("days").asInt()).isEqualTo(7);
        assertThat(replica(b, vm).at("/kept/0/name").asText()).isEqualTo("clean");
        assertThat(recover(b, vm, clean)).isEqualTo("done");
    }

    @Test
    void aTimeToTheSecondFindsThePointOfThatSecond() {
        String vm = sites.replicated(a);
        String before = keepPoint(vm).replaceFirst("\\.\\d+Z", "Z");
        String point = replica(b, vm).at("/points/0").asText();
        assertThat(recover(b, vm, before + ", 'newName': 'monday'")).isEqualTo("done");
        assertThat(b.get("/tasks").findValues("result").toString()).contains("its point of " + point);
    }

    @Test
    void aWrongWordIsAnErrorAtBothSitesUntilTheOriginalIsStopped() {
        String vm = sites.replicated(a);
        sites.cutLink(true);
        assertThat(b.send("DELETE", "/recovery-plans/" + vm, "").code()).isEqualTo("site-standby-alone");
        assertThat(recover(b, vm, "")).contains("--without-proof");
        assertThat(recover(b, vm, WORD)).isEqualTo("done");
        sites.cutLink(false);
        List.of(a, b).forEach(site -> awaitAlarm(site, vm + " runs here and at", true));
        a.must("POST", "/vms/" + vm + "/actions/stop", "{}");
        List.of(a, b).forEach(site -> awaitAlarm(site, vm + " runs here and at", false));
        sites.assertRunsOnlyAt(b, vm);
    }

    @Test
    void anOriginalBecomesAReplicaAlsoAfterItsPlanWasRemovedByForce() {
        String[] vms = twoReplicated();
        sites.cutLink(true);
        a.finish("POST", "/vms/" + vms[1] + "/actions/stop", "{}");
        b.must("DELETE", "/recovery-plans/" + vms[0] + "?force=true", "");
        assertThat(recover(b, vms[1], WORD)).isEqualTo("done");

        sites.cutLink(false);

        sites.assertRunsOnlyAt(b, vms[1]);
        sites.awaitRpo(vms[0]);
        sites.assertRunsOnlyAt(a, vms[0]);
    }

    @Test
    void aVmWithoutAPointGoesOnAtItsFormerSite() {
        String plan = sites.replicated(a);
        String vm = sites.runningVm(a);
        hosts.cut = true;
        set(a, "", plan, vm);
        b.until("its replica", () -> b.get("/vms/" + vm).has("disks"));
        String labels = "{plan=\"" + plan + "\",role=\"standby\",vm=\"" + vm + "\"} ";
        assertThat(b.manager.metrics())
                .contains("point_age_seconds" + labels + "+Inf", "rpo_seconds" + labels + "60")
                .containsPattern("point_age_seconds.*vm=\"" + plan + "\".* \\d+\\.\\d+\n");
        sites.cutLink(true);
        assertThat(run(b, plan, "failover", WORD)).contains(vm);
        assertThat(TwoSites.replication(b, plan).at("/runs/0/lostMillis").isNumber())
                .isTrue();
        sites.cutLink(false);
        sites.assertRunsOnlyAt(b, plan);
        assertThat(run(b, plan, "switch-over", "")).contains("take it out of the plan, and recover it at a");
        // The peer takes part in a switch-over, and hears of its end a little later.
        a.agents.advance(Duration.ofSeconds(3));
        a.until(
                "its end at the peer",
                () -> !TwoSites.replication(a, plan)
                        .path("runs")
                        .findValuesAsText("state")
                        .contains("running"));
        assertThat(recover(a, vm, "")).contains("recovery-plan remove-vm " + plan + " " + vm);
        set(b, "", plan);
        b.until("its leaving", () -> replica(b, vm).path("plan").asText().isEmpty());
        assertThat(recover(a, vm, "")).isEqualTo("done");
        sites.assertRunsOnlyAt(a, vm);
        assertThat(run(b, plan, "switch-over", "")).isEqualTo("done");
    }

    @Test
    void aFailedSwitchOverHasAWayBackWhichOnlyOneSiteTakes() {
        String vm = sites.replicated(a);
        hosts.settleFailure = "input/output error";
        assertThat(run(a, vm, "switch-over", "")).contains(hosts.settleFailure);
        hosts.settleFailure = "";
        b.must("DELETE", "/recovery-plans/" + vm, "");
        List<String> tasks = Stream.of(a, b)
                .map(site -> site.must("POST", "/vms/" + vm + "/actions/recover", "{'start': true}")
                        .path("taskId")
                        .asText())
                .toList();
        long done = Stream.of(a.ended(tasks.getFirst()), b.ended(tasks.getLast()))
                .filter(task -> task.path("state").asText().equals("done"))
                .count();
        if (done == 0) {
            assertThat(recover(a, vm, "")).isEqualTo("done");
        }
        assertThat(List.of(a.state(vm), b.state(vm))).containsExactlyInAnyOrder("running", "stopped");
    }

    @Test
    void aFailoverLeavesOffWhatIsToStayOffAndPassesOverWhatIsRecovered() {
        String[] vms = {sites.runningVm(a), a.stoppedVm(), a.stoppedVm()};
        set(a, ", 'stayOff': ['" + vms[1] + "']", vms);
        set(a, "", vms);
        sites.awaitRpo(vms[0]);
        sites.cutLink(true);
        assertThat(recover(b, vms[2], WORD)).isEqualTo("done");
        assertThat(run(b, vms[0], "failover", WORD)).isEqualTo("done");
        assertThat(Stream.of(vms).map(b::state)).containsExactly("running", "stopped", "running");
        sites.cutLink(false);
        sites.awaitRpo(vms[0]);
        sites.assertRunsOnlyAt(b, vms[2]);
    }

    @Test
    void theAuditTellsHowAnOrderEndedAndItsReportOutlivesThePlan() {
        String vm = sites.replicated(a);
        assertThat(run(b, vm, "failover", WORD)).contains("still runs");
        delete(vm);
        a.must("DELETE", "/recovery-plans/" + vm, "");
        assertThat(recover(b, vm, "")).isEqualTo("done");
        a.agents.advance(Duration.ofSeconds(61));
        JsonNode recovery = b.get("/recovery-reports?plan=" + vm).at("/items/0");
        assertThat(recovery.path("kind").asText()).isEqualTo("recovery");
        assertThat(recovery.path("state").asText()).isEqualTo("done");
        assertThat(recovery.at("/vms/0/pointAt").asText()).isNotEmpty();
        assertThat(recovery.path("lostMillis").asLong()).isPositive();
        JsonNode report = b.get("/recovery-reports?plan=" + vm).at("/items/1");
        assertThat(report.path("state").asText()).isEqualTo("failed");
        String actor = report.path("actor").asText();
        assertThat(b.get("/audit")
                        .path("items")
                        .valueStream()
                        .map(entry -> entry.path("outcome").asText() + ": "
                                + entry.at("/text/en").asText())
                        .filter(line -> line.endsWith(" " + vm)))
                .containsExactly(
                        "done: " + actor + " recovered the replica " + vm,
                        "done: " + actor + " ordered the recovery of the replica " + vm,
                        "failed: " + actor + " tried to complete a failover of the recovery plan " + vm,
                        "done: " + actor + " ordered a failover of the recovery plan " + vm);
    }
}
