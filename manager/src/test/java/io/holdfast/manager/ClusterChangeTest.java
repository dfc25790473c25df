package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.Report;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** VMs and hosts change their cluster, while guests write and the manager, the source or the target fails. */
class ClusterChangeTest {
    private static final String TO_GEN2 = "{'cluster': 'gen2'}";

    private TaskWorld world;
    private TwinDiskStreams disks;
    private String id;
    private long atSnapshot;

    @BeforeEach
    void runAVmWithASnapshot(@TempDir Path directory) {
        world = new TaskWorld(directory);
        disks = world.agents.streams;
        world.must("POST", "/folders", "{'name': 'shop'}");
        id = world.must(
                        "POST",
                        "/vms",
                        "{'name': 'web', 'cpuCores': 1, 'memoryBytes': 67108864, 'tags': ['gold'], 'folder': '/shop',"
                                + " 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}], 'nics': [{'network': 'business'}]}")
                .path("id")
                .asText();
        world.addSecondCluster();
        world.finish("POST", "/vms/web/actions/start", "");
        world.agents.advance(Duration.ofSeconds(2));
        world.must("POST", "/vms/web/snapshots", "{'name': 'before'}");
        atSnapshot = snapshotContent();
        assertThat(atSnapshot).isPositive();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private JsonNode vm() {
        return world.get("/vms/web");
    }

    private long snapshotContent() {
        String snapshot = world.get("/vms/web/snapshots").at("/items/0/id").asText();
        return disks.contents.getOrDefault(vm().at("/disks/0/volume").asText() + "@holdfast-" + snapshot, -1L);
    }

    private String begin() {
        return world.must("POST", "/vms/web/actions/change-cluster", TO_GEN2)
                .path("taskId")
                .asText();
    }

    /** The guest runs once, on a disk with all its writes, and nothing of the migration is left. */
    private void assertWholeIn(String cluster, int spareVolumes) {
        world.until("the guest", () -> world.state("web").equals("running"));
        world.until(
                "the clean-up",
                () -> world.get("/vms/web/snapshots").path("items").size() == 1
                        && world.get("/volumes")
                                .findValuesAsText("stage")
                                .equals(Collections.nCopies(1 + spareVolumes, "ready")));
        assertThat(vm().at("/cluster/name").asText()).isEqualTo(cluster);
        assertThat(world.agents.writers(id)).hasSize(1);
        assertThat(world.agents.files).hasSize(1 + spareVolumes);
        assertThat(disks.losses).isEmpty();
        assertThat(snapshotContent()).isEqualTo(atSnapshot);
    }

    private static List<Object> identity(JsonNode vm, JsonNode volumes) {
        return List.of(
                vm.path("id"),
                vm.at("/nics/0/mac"),
                vm.path("tags"),
                vm.at("/folder/path"),
                volumes.at("/items/0/id"),
                volumes.at("/items/0/name"));
    }

    @Test
    void aRunningVmRestartsOnceAndKeepsWhatItHasThereAndBack() {
        world.must("PUT", "/vms/web/snapshot-plan", "{'everyMinutes': 60000, 'keep': 2}");
        world.until(
                "the plan's snapshot",
                () -> world.get("/vms/web/snapshots").findValuesAsText("stage").equals(List.of("ready", "ready")));
        String planned = world.get("/vms/web/snapshots").at("/items/1/id").asText();
        List<Object> before = identity(vm(), world.get("/volumes"));

        world.finish("POST", "/vms/web/actions/change-cluster", TO_GEN2);

        assertThat(world.hostOf("web")).startsWith("new");
        assertThat(world.agents.starts()).hasSize(2);
        assertThat(world.get("/vms/web/snapshot-plan").path("keep").asInt()).isEqualTo(2);
        world.must("DELETE", "/vms/web/snapshot-plan", "");
        world.must("DELETE", "/vms/web/snapshots/" + planned, "");
        assertWholeIn("gen2", 0);
        assertThat(identity(vm(), world.get("/volumes"))).isEqualTo(before);
        assertThat(world.get("/events?vm=web").toString())
                .contains("on host", "on new", "took over from another cluster");

        world.replaceLeader();
        world.finish("POST", "/vms/web/actions/change-cluster", "{'cluster': 'default'}");

        assertWholeIn("default", 0);
        assertThat(identity(vm(), world.get("/volumes"))).isEqualTo(before);
        assertThat(world.get("/alarms").path("items"))
                .noneMatch(alarm -> alarm.toString().contains("alarm-old"));
    }

    @Test
    void aStoppedVmStaysStopped() {
        world.finish("POST", "/vms/web/actions/stop", "{'force': true}");

        world.finish("POST", "/vms/web/actions/change-cluster", TO_GEN2);

        assertThat(world.state("web")).isEqualTo("stopped");
        assertThat(world.agents.starts()).hasSize(1);
        world.finish("POST", "/vms/web/actions/start", "");
        assertWholeIn("gen2", 0);
    }

    @Test
    void thePreviewNamesEveryBlockerAndARefusalChangesNothing() {
        world.must("POST", "/vms/web/snapshots", "{'name': 'warm', 'memory': true}");
        world.until(
                "its memory", () -> !world.get("/vms/web/snapshots").toString().contains("creating"));
        world.must(
                "PUT",
                "/clusters/default/rules/pinned",
                "{'kind': 'vm-host', 'strict': false, 'vms': ['web'], 'hosts': [{'host': 'host1'}]}");

        JsonNode preview = world.get("/vms/web/cluster-change?cluster=gen2&networks=business=lacking");

        assertThat(preview.path("blockers")).hasSize(3);
        assertThat(preview.toString())
                .contains("placement rule pinned", "snapshot warm holds memory", "has no network lacking");
        assertThat(world.send("POST", "/vms/web/actions/change-cluster", TO_GEN2)
                        .code())
                .isEqualTo("reject-vm-in-rule");
        assertThat(world.send("POST", "/vms/web/actions/change-cluster", "{'cluster': 'default'}")
                        .code())
                .isEqualTo("same-cluster");
        assertThat(world.get("/volumes").path("items")).hasSize(1);
        assertThat(world.get("/folders?cluster=gen2").toString()).doesNotContain("shop");
    }

    @Test
    void firewallRulesGoAlongOrBlock() {
        String group = "{'uplinks': ['eth1'], 'portGroups': [{'name': 'dmz', 'vlan': 7, 'antiSpoofing': true%s}]}";
        world.must(
                "PUT",
                "/clusters/default/switches/sw",
                group.formatted(", 'firewall': [{'direction': 'in', 'action': 'deny', 'protocol': 'any'}]"));
        world.must("PUT", "/clusters/gen2/switches/sw", group.formatted(""));
        world.must("POST", "/vms/web/nics", "{'network': 'dmz'}");

        assertThat(world.get("/vms/web/cluster-change?cluster=gen2&networks=dmz=business")
                        .toString())
                .contains("no port group with anti-spoofing");
        world.finish("POST", "/vms/web/actions/change-cluster", TO_GEN2);

        assertThat(world.get("/clusters/gen2/switches/sw")
                        .at("/definition/portGroups/0/firewall")
                        .toString())
                .contains("deny", "web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "gen2"})
    void aNetworkThatFiltersOtherwiseBlocksUntilItIsNamed(String unfiltered) {
        world.must("PATCH", "/clusters/" + unfiltered, "{'antiSpoofing': {'business': false}}");

        assertThat(world.send("POST", "/vms/web/actions/change-cluster", TO_GEN2)
                        .body()
                        .path("detail")
                        .asText())
                .contains("anti-spoofing", "--network business=business");
        world.finish(
                "POST", "/vms/web/actions/change-cluster", "{'cluster': 'gen2', 'networks': ['business=business']}");
    }

    @Test
    void aNetworkThatAHostBringsAlongKeepsItsAntiSpoofing() {
        world.agents.tellsCommits = true;
        world.replaceLeader();
        String empty = world.hostOf("web").equals("host1") ? "host2" : "host1";
        String networks = Stream.of("business", "routers", "office")
                .map("{'name': '%1$s', 'bridge': 'br-%1$s'}"::formatted)
                .collect(Collectors.joining(", "));
        world.must("PATCH", "/hosts/" + empty, "{'networks': [" + networks + "]}");
        world.must("PATCH", "/clusters/default", "{'antiSpoofing': {'business': false, 'routers': false}}");

        world.must("POST", "/hosts/" + empty + "/actions/change-cluster", TO_GEN2);

        assertThat(world.get("/clusters/gen2").findValue("antiSpoofing").properties())
                .extracting(String::valueOf)
                .containsExactlyInAnyOrder("business=true", "routers=false", "office=true");
    }

    @Test
    void aScheduledDrillFollowsItsVm() {
        Instant first = Instant.ofEpochMilli(world.agents.clock.wallMillis()).plus(Duration.ofDays(2));
        world.must(
                "POST",
                "/clusters/default/drill-schedules",
                "{'kind': 'vm', 'target': 'web', 'everyDays': 7, 'first': '" + first + "'}");

        world.finish("POST", "/vms/web/actions/change-cluster", TO_GEN2);

        world.until(
                "the schedule",
                () -> world.get("/clusters/gen2/drills").path("schedules").size() == 1);
        assertThat(world.get("/clusters/default/drills").path("schedules")).isEmpty();
    }

    @Test
    void aStaticAddressIsTakenInEveryCluster() {
        String vm = "{'name': '%s', 'cluster': '%s', 'cpuCores': 1, 'memoryBytes': 67108864,"
                + " 'disks': [{'datastore': '%s', 'sizeBytes': 1048576}], 'nics': [{'network': 'business'}],"
                + " 'cloudInit': {'userData': '#cloud-config', 'network': {'address': '192.0.2.7/24'}}}";
        world.must("POST", "/vms", vm.formatted("first", "default", "shared"));

        assertThat(world.send("POST", "/vms", vm.formatted("second", "gen2", "fresh"))
                        .code())
                .isEqualTo("address-taken");
    }

    @Test
    void theSeedOfCloudInitKeepsItsName() {
        world.must(
                "POST",
                "/vms",
                "{'name': 'app', 'cpuCores': 1, 'memoryBytes': 67108864, 'cloudInit': {'userData': '#cloud-config'},"
                        + " 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        List<String> names = namesOfVolumes();

        world.finish("POST", "/vms/app/actions/change-cluster", TO_GEN2);

        world.until("the names", () -> namesOfVolumes().equals(names));
    }

    private List<String> namesOfVolumes() {
        return world.get("/volumes")
                .path("items")
                .valueStream()
                .map(volume -> volume.path("name").asText())
                .sorted()
                .toList();
    }

    private static boolean isLastCopy(Command command) {
        return command.getSendDiskState().getTag().isEmpty();
    }

    private String hangIn(boolean lastCopy) {
        disks.hangs = command -> isLastCopy(command) == lastCopy;
        String task = begin();
        world.until("the copy", () -> !disks.hanging.isEmpty());
        disks.hangs = _ -> false;
        return task;
    }

    /** Before the stop another attempt follows. After it the guest goes on in its own cluster. */
    @ParameterizedTest
    @CsvSource({"false, sender", "false, receiver", "true, sender", "true, receiver"})
    void aHostFailsDuringTheCopy(boolean lastCopy, String role) {
        String task = hangIn(lastCopy);
        TwinHost failing = world.agents.host(role.equals("sender") ? disks.hanging : disks.receivers.getLast());
        failing.powerOff();
        world.agents.hangUp(failing);
        failing.powerOn();

        assertThat(world.ended(task).path("state").asText()).isEqualTo(lastCopy ? "failed" : "done");
        assertWholeIn(lastCopy ? "default" : "gen2", 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelledVmGoesOnInItsCluster(boolean lastCopy) {
        String task = hangIn(lastCopy);
        assertThat(world.send("DELETE", "/vms/web/snapshots/before", "").code()).isEqualTo("reject-vm-leaves");
        assertThat(world.send("POST", "/vms/web/actions/start", "").code())
                .isEqualTo(lastCopy ? "reject-vm-leaves" : "");

        world.must("POST", "/tasks/" + task + "/actions/cancel", "");

        assertThat(world.ended(task).path("state").asText()).isEqualTo("cancelled");
        assertWholeIn("default", 0);
        assertThat(world.agents.starts()).hasSize(lastCopy ? 2 : 1);
    }

    @Test
    void aGuestThatIgnoresTheShutdownIsNotEnded() {
        world.agents.guestsShutDown = false;
        world.must("PATCH", "/vms/web", "{'shutdownGraceMillis': 5000}");

        assertThat(world.ended(begin()).path("state").asText()).isEqualTo("failed");

        world.until("the wish", () -> vm().path("desired").asText().equals("started"));
        assertThat(world.agents.starts()).hasSize(1);
        assertThat(world.agents.writers(id)).hasSize(1);
        assertThat(vm().at("/cluster/name").asText()).isEqualTo("default");
    }

    @Test
    void aGuestThatHasIgnoredAnEarlierShutdownFailsTheTaskAndBlocksTheNextOne() {
        world.agents.guestsShutDown = false;
        world.must("PATCH", "/vms/web", "{'shutdownGraceMillis': 5000}");
        world.must("POST", "/vms/web/actions/stop", "");

        assertThat(world.ended(begin()).toString()).contains("failed", "has not shut down");

        assertThat(world.get("/vms/web/cluster-change?cluster=gen2")
                        .path("blockers")
                        .toString())
                .contains("vm stop --force web");
        assertThat(world.agents.writers(id)).hasSize(1);
    }

    @Test
    void aMistypedFormerNetworkIsRefused() {
        String order = "{'cluster': 'gen2', 'networks': ['busines=business']}";

        assertThat(world.send("POST", "/vms/web/actions/change-cluster", order).code())
                .isEqualTo("network-unknown");
    }

    @Test
    void aMacAddressThatTheTargetHasIsABlockerWithAdviceThatWorks() {
        String mac = vm().at("/nics/0/mac").asText();
        world.must(
                "POST",
                "/vms",
                "{'cluster': 'gen2', 'name': 'twin', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore':"
                        + " 'fresh', 'sizeBytes': 1048576}], 'nics': [{'network': 'business', 'mac': '" + mac + "'}]}");
        String preview = "/vms/web/cluster-change?cluster=gen2";

        assertThat(world.get(preview).path("blockers").toString()).contains("twin", mac, "Remove that adapter");

        world.must("DELETE", "/vms/twin/nics/" + mac, "");
        assertThat(world.get(preview).path("blockers")).isEmpty();
    }

    @Test
    void aNewAdapterGetsNoMacAddressThatAnotherClusterUses() {
        String vm = "/vms/" + world.stoppedVm();
        String adapter = "{'network': 'business'}";
        String mac = world.must("POST", vm + "/nics", adapter).at("/nics/0/mac").asText();
        world.must("DELETE", vm + "/nics/" + mac, "");
        world.must(
                "POST",
                "/vms",
                "{'cluster': 'gen2', 'name': 'twin', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore':"
                        + " 'fresh', 'sizeBytes': 1048576}], 'nics': [{'network': 'business', 'mac': '" + mac + "'}]}");

        assertThat(world.must("POST", vm + "/nics", adapter).at("/nics/0/mac").asText())
                .startsWith("52:54:00:")
                .isNotEqualTo(mac);
    }

    /** Two clusters usually share their networks. */
    @Test
    void anImportKeepsNoMacAddressThatAnotherClusterUses() {
        String mac = vm().at("/nics/0/mac").asText();
        byte[] vmx = ("displayName = \"copy\"\nmemSize = \"64\"\nethernet0.present = \"TRUE\"\n"
                        + "ethernet0.networkName = \"business\"\nethernet0.generatedAddress = \"" + mac + "\"\n")
                .getBytes(StandardCharsets.UTF_8);
        String part = "{'file': 'a.vmx', 'sizeBytes': %d, 'data': '%s'}"
                .formatted(vmx.length, Base64.getEncoder().encodeToString(vmx));

        JsonNode card = world.must(
                        "POST",
                        "/imports/files/preview",
                        "{'cluster': 'gen2', 'files': ['a.vmx'], 'parts': [" + part + "]}")
                .at("/vms/0/cards/0");

        assertThat(card.path("network").asText()).isEqualTo("business");
        assertThat(card.toString()).doesNotContain(mac);
    }

    @Test
    void theGuestIsNotStoppedForATargetThatCannotStartIt() {
        world.agents.slow = Command::hasSnapshotRun;
        String task = begin();
        world.until("the snapshot", () -> !world.agents.slowAnswers.isEmpty());
        Stream.of("new1", "new2")
                .forEach(host -> world.must("POST", "/hosts/" + host + "/actions/maintenance", "{'enabled': true}"));
        world.agents.finishSlowWork();

        assertThat(world.ended(task).toString()).contains("failed", "could not start in cluster gen2");
        assertWholeIn("default", 0);
        assertThat(world.agents.starts()).hasSize(1);
    }

    /** A whole copy that a dead leader has not handed over stays: a database from a backup would look the same. */
    @Test
    void theLeaderDiesAtEachStep() {
        int step = 0;
        for (boolean killed = true; killed; ) {
            String target = vm().at("/cluster/name").asText().equals("gen2") ? "default" : "gen2";
            world.killAt(TaskKind.CLUSTER_MOVE, ++step);
            world.until(
                    "the request",
                    () -> world.send("POST", "/vms/web/actions/change-cluster", "{'cluster': '" + target + "'}")
                                    .status()
                            != 409);
            String task = Objects.requireNonNull(world.task());
            world.until("its death", () -> world.killed() || world.endIsStored(task));
            killed = world.spare();
            world.replaceLeader();

            assertThat(world.ended(task).path("state").asText())
                    .as("step %d", step)
                    .isEqualTo("done");
            world.until("the leftovers", () -> !world.get("/volumes").toString().matches(".*(creating|deleting).*"));
            world.get("/volumes")
                    .path("items")
                    .valueStream()
                    .filter(volume -> volume.path("name").asText().contains("-copy"))
                    .forEach(volume ->
                            world.must("DELETE", "/volumes/" + volume.path("id").asText(), ""));
            assertWholeIn(target, 0);
        }
        assertThat(step).isGreaterThan(8);
    }

    @Test
    void anEmptyHostChangesItsClusterAndTakesVmsThere() {
        world.agents.tellsCommits = true;
        world.replaceLeader();
        world.must(
                "PUT",
                "/clusters/default/switches/sw",
                "{'uplinks': ['eth1'], 'portGroups': [{'name': 'dmz', 'vlan': 7}]}");
        String busy = world.hostOf("web");
        String empty = busy.equals("host1") ? "host2" : "host1";
        world.until("the switch", () -> world.get("/hosts/" + empty).toString().contains("dmz"));
        assertThat(world.send("POST", "/hosts/" + busy + "/actions/change-cluster", TO_GEN2)
                        .code())
                .isEqualTo("reject-host-in-use");

        world.must("POST", "/hosts/" + empty + "/actions/change-cluster", TO_GEN2);

        assertThat(world.get("/hosts/" + empty).at("/cluster/name").asText()).isEqualTo("gen2");
        world.until("its old switch", () -> {
            Report.Builder report = Report.newBuilder();
            world.cluster.host(empty).switches.addTo(report);
            return report.getSwitches().getSwitchesCount() == 0;
        });
        world.finish("POST", "/vms/web/actions/change-cluster", TO_GEN2);
        world.finish(
                "POST",
                "/vms/web/actions/move",
                "{'host': '" + (world.hostOf("web").equals(empty) ? "new1" : empty) + "'}");
        world.replaceLeader();
        assertWholeIn("gen2", 0);
        assertThat(world.get("/alarms").toString()).doesNotContain("alarm-old");
    }
}
