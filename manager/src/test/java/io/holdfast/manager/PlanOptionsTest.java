package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.protocol.agent.Sending;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The history, pauses, excluded disks and seeds, with two managers and played hosts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class PlanOptionsTest {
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

    @BeforeEach
    void mend() {
        hosts.historyBytes = 1 << 20;
        hosts.comparesWhenOff = false;
    }

    @AfterAll
    void close() {
        a.close();
    }

    private RestClient.Answer set(String vm, String more) {
        return a.send(
                "PUT", "/recovery-plans/" + vm, "{'site': 'b', 'groups': [{'vms': ['%s']}]%s}".formatted(vm, more));
    }

    private static String action(String plan, String name) {
        return "/recovery-plans/" + plan + "/actions/" + name;
    }

    private static String confirm(String plan) {
        return "{'confirm': '" + plan + "'}";
    }

    private static JsonNode volume(TaskWorld site, String prefix) {
        return site.get("/volumes")
                .path("items")
                .valueStream()
                .filter(its -> its.path("name").asText().startsWith(prefix))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private Sending sending(TaskWorld site, String vm) {
        return hosts.sendings.getOrDefault(site.get("/vms/" + vm).path("id").asText(), Sending.getDefaultInstance());
    }

    @Test
    void aDiskThatWasLentOutsideThePlanIsComparedUntilTheNextRun() {
        String vm = sites.replicated(a);
        String borrower = sites.runningVm(a);
        a.finish("POST", "/vms/" + borrower + "/actions/stop", "{'force': true}");
        a.finish("POST", "/vms/" + vm + "/actions/stop", "{'force': true}");
        a.until("the order for a VM that is off", () -> sending(a, vm).getOff());
        assertThat(sending(a, vm).getPluggedWallMillisMap()).isEmpty();
        String lend = "/vms/" + vm + "/disks/disk0/actions/lend";
        assertThat(a.send("POST", lend, "{'to': '" + borrower + "'}").code()).isEqualTo("reject-loan-unfit");

        a.must("DELETE", "/recovery-plans/" + vm, "");
        a.until(
                "the loan",
                () -> a.send("POST", lend, "{'to': '" + borrower + "'}").status() < 300);
        a.must("DELETE", "/vms/" + borrower + "/disks/lent0", "");
        hosts.sendings.clear();
        a.until("the new plan", () -> set(vm, "").status() < 300);
        a.until("its order", () -> sending(a, vm).getOff());
        assertThat(sending(a, vm).getPluggedWallMillisMap()).containsOnlyKeys("disk0");

        a.finish("POST", "/vms/" + vm + "/actions/start", "");
        a.until("the order for a VM that runs", () -> !sending(a, vm).getOff());
        a.finish("POST", "/vms/" + vm + "/actions/stop", "{'force': true}");
        a.until("the order for a VM that is off", () -> sending(a, vm).getOff());
        assertThat(sending(a, vm).getPluggedWallMillisMap()).isEmpty();

        a.must("POST", "/vms/" + vm + "/disks", "{'datastore': 'shared', 'sizeBytes': 1048576}");
        a.until("the order with the added disk", () -> sending(a, vm).getDisksCount() == 2);
        assertThat(sending(a, vm).getPluggedWallMillisMap()).containsOnlyKeys("disk1");
    }

    @Test
    void anyRecentPointIsTestedAndOutlivesASwitchOverUntilItsSnapshotGoes() {
        String vm = sites.replicated(a);
        a.agents.advance(Duration.ofSeconds(3));
        String at = TwoSites.replication(b, vm).at("/vms/0/pointAt").asText();
        a.agents.advance(Duration.ofSeconds(3));
        b.finish(
                "POST",
                action(vm, "test-failover"),
                "{'before': '" + Instant.parse(at).plusMillis(1) + "'}");
        assertThat(TwoSites.replication(b, vm).at("/runs/0/vms/0/pointAt").asText())
                .isEqualTo(at);
        assertThat(hosts.guests.getLast().getDisksList().getLast().getDiskId()).isEqualTo("journal");

        b.finish("POST", action(vm, "switch-over"), confirm(vm));
        String snapshot = "/vms/" + vm + "/snapshots/"
                + b.get("/vms/" + vm + "/snapshots").at("/items/0/name").asText();
        assertThat(b.send(
                                "DELETE",
                                "/volumes/"
                                        + volume(b, vm + "-journal").path("id").asText(),
                                "")
                        .code())
                .isEqualTo("reject-snapshot-needs");
        String other =
                "{'name': 'other', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'shared', 'sizeBytes': 35433480192, 'volume': '%s'}]}";
        assertThat(b.send(
                                "POST",
                                "/vms",
                                other.formatted(
                                        volume(b, vm + "-journal").path("file").asText()))
                        .code())
                .isEqualTo("reject-snapshot-needs");
        String revert = snapshot + "/actions/revert?restart=true&before=";
        assertThat(b.send("POST", revert + "noon", "").status()).isEqualTo(400);
        assertThat(b.send("POST", revert + "2001-01-01T00:00:00Z", "").code()).isEqualTo("snapshot-no-point");
        assertThat(b.state(vm)).isEqualTo("running");
        b.finish("POST", revert + at, "");
        b.finish("POST", snapshot + "/actions/revert?restart=true", "");
        assertThat(b.agents.snapshots).endsWith("SNAPSHOT_REWIND of 1", "SNAPSHOT_REVERT of 1");
        b.must("DELETE", snapshot, "");
        b.until("the journal's end", () -> volume(b, vm + "-journal").isMissingNode());
    }

    @Test
    void aJournalGrowsWithItsHistory() {
        hosts.historyBytes = 0;
        String vm = sites.replicated(a);
        b.until(
                "room for a history",
                () -> volume(b, vm + "-journal").path("sizeBytes").asLong() == 33L << 30);
        hosts.historyBytes = 17L << 30;
        b.until(
                "a receiver with more",
                () -> hosts.works.stream()
                        .anyMatch(run -> run.getVm().getVmName().equals(vm)
                                && run.getVm().getDisksList().getLast().getSizeBytes() == 65L << 30));
    }

    @Test
    void aPauseShowsAtBothSitesAndInTheHistoryOfTheRpo() {
        String vm = sites.replicated(a);
        assertThat(b.send("POST", action(vm, "pause"), "").code()).isEqualTo("site-at-primary");
        a.must("POST", action(vm, "pause"), "");
        assertThat(set(vm, ", 'rpoSeconds': 15").body().path("paused").asBoolean())
                .isTrue();
        a.agents.advance(Duration.ofSeconds(320));
        assertThat(b.get("/alarms").toString()).contains("recovery-plan resume " + vm, "alarm-rpo");
        assertThat(b.send("POST", action(vm, "switch-over"), confirm(vm)).code())
                .isEqualTo("site-paused");
        String history = "/recovery-plans/" + vm + "/rpo-history";
        assertThat(b.get(history).findValues("missedMillis").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum())
                .isGreaterThan(290_000);
        assertThat(b.manager.ledger.access(List.of("site-rpo"))).isNotEmpty();
        a.must("POST", action(vm, "resume"), "");
        sites.awaitRpo(vm);
    }

    @Test
    void anExcludedDiskStaysExcludedOnTheWayBack() {
        String vm = a.name();
        a.must(
                "POST",
                "/vms",
                "{'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [%s, %<s]}"
                        .formatted(vm, "{'datastore': 'shared', 'sizeBytes': 1048576}"));
        assertThat(set(vm, ", 'excludedDisks': ['disk1']").code()).isEqualTo("site-no-such-disk");
        assertThat(set(vm, ", 'excludedDisks': ['%s:disk0', '%<s:disk1']".formatted(vm))
                        .code())
                .isEqualTo("site-all-excluded");
        set(vm, ", 'excludedDisks': ['" + vm + ":disk1']");
        assertThat(set(vm, "").body().path("warnings").toString()).contains(vm + ":disk1");
        sites.awaitRpo(vm);
        a.finish("POST", action(vm, "switch-over"), confirm(vm));
        sites.awaitRpo(vm);
        assertThat(sending(b, vm).getExcludedDiskIdsList()).containsExactly("disk1");
        assertThat(hosts.works).anyMatch(run -> run.getWork().getBase().endsWith(" disk1"));
    }

    @Test
    void aSwitchOverWaitsForAnExportAndGoesBackBeforeALongSync() {
        String vm = sites.replicated(a);
        String exports = "/vms/" + vm + "/disk-exports";
        String export =
                a.must("POST", exports, "{'client': 'other'}").path("taskId").asText();
        String task = a.must("POST", action(vm, "switch-over"), confirm(vm))
                .path("taskId")
                .asText();
        a.until("its wait", () -> a.get("/tasks/" + task).toString().contains("site-awaits-backup"));
        assertThat(a.state(vm)).isEqualTo("running");
        hosts.comparesWhenOff = true;
        a.must("POST", "/tasks/" + export + "/actions/cancel", "");
        a.agents.advance(Duration.ofSeconds(60));
        assertThat(a.ended(task).toString()).contains("needs a full sync");
        sites.assertRunsOnlyAt(a, vm);
    }

    @Test
    void onlyABackupOfItsOriginalSeedsABlankReplica() {
        List<String> bodies = new ArrayList<>();
        for (String vm : List.of("seeded", "stranger")) {
            b.must(
                    "POST",
                    "/vms",
                    "{'name': '" + vm
                            + "', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
            bodies.add("{'repository': 'nas', 'backup': '" + b.backUp(vm).replaceFirst(".*/", "") + "'}");
        }
        // The played repository is of one site, so the original moves to the other, and leaves no replica.
        b.must("PUT", "/recovery-plans/away", "{'site': 'a', 'groups': [{'vms': ['seeded']}]}");
        sites.awaitRpo("away");
        b.finish("POST", action("away", "switch-over"), confirm("away"));
        a.must("DELETE", "/recovery-plans/away", "");
        b.must("DELETE", "/vms/seeded?disks=true", "");

        set("seeded", ", 'paused': true");
        String seed = "/vms/seeded/actions/seed";
        b.until("a refusal", () -> b.send("POST", seed, bodies.getLast()).code().equals("site-other-backup"));
        String blank = volume(b, "seeded-disk0").path("name").asText();
        b.finish("POST", seed, bodies.getFirst());
        b.until("the end of the blank volume", () -> volume(b, blank).isMissingNode());
        a.must("POST", action("seeded", "resume"), "");
        sites.awaitRpo("seeded");
        assertThat(b.send("POST", seed, bodies.getFirst()).code()).isEqualTo("site-needs-no-seed");
    }

    @Test
    void aGuestGetsTheAddressesOfEachSite() {
        String vm = sites.runningVm(a);
        for (String wrong :
                List.of("other:10.1.0.5=10.2.0.5", vm + ":10.1.0.5=10.1.0.5", vm + ":10.1.0.5=::1", vm + ":a=b")) {
            assertThat(set(vm, ", 'ipAddresses': ['" + wrong + "']").code()).isEqualTo("site-ip-form");
        }
        set(vm, ", 'ipAddresses': ['" + vm + ":10.1.0.5=10.2.0.5']");
        for (TaskWorld target : List.of(b, a)) {
            sites.awaitRpo(vm);
            target.finish("POST", action(vm, "switch-over"), confirm(vm));
            assertThat(List.copyOf(target.agents.guestCommands).getLast())
                    .endsWith(target == b ? "10.1.0.5=10.2.0.5" : "10.2.0.5=10.1.0.5");
        }
    }

    @Test
    void aChangeNamesTheMembersThatAreGone() {
        String vm = sites.runningVm(a);
        String gone = sites.runningVm(a);
        String both = "{'site': 'b', 'groups': [{'vms': ['%s', '%s']}]}".formatted(vm, gone);
        a.must("PUT", "/recovery-plans/" + vm, both);
        a.finish("POST", "/vms/" + gone + "/actions/stop", "{'force': true}");
        a.must("DELETE", "/vms/" + gone + "?disks=true", "");

        assertThat(a.send("PUT", "/recovery-plans/" + vm, both).body().toString())
                .contains("remove-vm " + vm + " " + gone);
        assertThat(set(vm, "").status()).isEqualTo(200);
    }

    @Test
    void aPlanShowsThePresentNameOfARenamedVm() {
        String vm = a.stoppedVm();
        set(vm, ", 'stayOff': ['" + vm + "']");
        a.must("PATCH", "/vms/" + vm, "{'name': 'retired'}");

        JsonNode shown = a.get("/recovery-plans")
                .path("items")
                .valueStream()
                .filter(its -> its.path("name").asText().equals(vm))
                .findFirst()
                .orElseThrow();

        assertThat(shown.at("/groups/0/vms/0").asText()).isEqualTo("retired");
        assertThat(shown.at("/stayOff/0").asText()).isEqualTo("retired");
    }
}
