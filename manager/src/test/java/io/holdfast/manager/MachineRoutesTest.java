package io.holdfast.manager;

import static io.holdfast.manager.InventoryRig.done;
import static io.holdfast.manager.InventoryRig.refused;
import static io.holdfast.manager.InventoryRig.send;
import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HardwareFault;
import io.holdfast.core.health.PowerFacts;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.HostId;
import io.holdfast.manager.frame.power.BmcAccess;
import io.holdfast.manager.frame.view.InventoryView;
import io.holdfast.manager.frame.view.Sightings;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.HostHardware;
import io.holdfast.protocol.agent.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outlets, a host's own hardware, the network for moves, and NFS exports. */
class MachineRoutesTest {
    private static final TwinAgents AGENTS = new TwinAgents();
    private static final TestManager.Panel PANEL = new TestManager.Panel();
    private static final String OUTLET =
            "{'bmc': {'outlets': [{'agent': 'apc_snmp', 'address': '%s', 'plug': '%s'%s}]}}";

    @SuppressWarnings("NullAway.Init")
    private static TestManager manager;

    @SuppressWarnings("NullAway.Init")
    private static SmallCluster cluster;

    @BeforeAll
    static void begin(@TempDir Path directory) {
        manager = TestManager.start(directory, AGENTS, PANEL);
        cluster = SmallCluster.build(manager, AGENTS, PANEL, 2, 0);
    }

    @AfterAll
    static void end() {
        manager.close();
        AGENTS.close();
    }

    private static List<String> passwords(String host) {
        HostId id = new HostId(cluster.host(host).id());
        var hosts = manager.manager.clusters().of(id).orElseThrow().state().hosts();
        Bmc bmc = Objects.requireNonNull(Objects.requireNonNull(hosts.get(id)).bmc());
        return BmcAccess.references(bmc).stream()
                .map(each -> manager.ledger.secret(each).orElseThrow())
                .toList();
    }

    private static JsonNode promised(String schema, JsonNode answer) {
        List<String> wrong = new ArrayList<>();
        new ApiDocument().check(schema, answer, wrong);
        assertThat(wrong).isEmpty();
        return answer;
    }

    @Test
    void bmcAndOutletsChangeApartAndAPasswordGoesOnlyWhereItWent() {
        String host = "/hosts/host1";
        promised("Host", done(manager, "PATCH", host, OUTLET.formatted("pdu1", "7", ", 'password': 'community'")));
        done(manager, "PATCH", host, OUTLET.formatted("pdu1", "8", ""));
        assertThat(passwords("host1")).containsExactly("secret", "community");

        JsonNode bmc = done(
                        manager, "PATCH", host, "{'bmc': {'address': 'bmc-host1', 'username': 'a', 'password': 'new'}}")
                .path("bmc");
        assertThat(bmc.at("/outlets/0/plug").asText()).isEqualTo("8");
        assertThat(passwords("host1")).containsExactly("new", "community");
        assertThat(bmc + manager.get("/audit").body().toString())
                .contains("pdu1")
                .doesNotContain("community");
        refused("reject-outlet-taken", manager, "PATCH", "/hosts/host2", OUTLET.formatted("pdu1", "8", ""));

        done(manager, "PATCH", host, OUTLET.formatted("pdu2", "8", ""));
        assertThat(passwords("host1")).containsExactly("new", "");
        assertThat(done(manager, "PATCH", host, "{'bmc': {'kind': 'pdu'}}")
                        .at("/bmc/address")
                        .asText())
                .isEmpty();
    }

    @Test
    void wrongBmcIsRefusedBeforeItIsAsked() {
        String host = "/hosts/host2";
        refused("bmc-pdu-alone", manager, "PATCH", host, "{'bmc': {'kind': 'pdu', 'address': 'b'}}");
        refused("field-required", manager, "PATCH", host, "{'bmc': {'kind': 'redfish'}}");
        refused("reject-out-of-range", manager, "PATCH", host, "{'bmc': {'timeoutMillis': 1}}");
        refused(
                "field-value",
                manager,
                "PATCH",
                host,
                OUTLET.replace("apc_snmp", "virsh").formatted("p", "1", ""));
        refused("reject-outlet", manager, "PATCH", host, OUTLET.formatted("p", "", ""));
    }

    @Test
    void hostShowsItsSignOfLifeAndItsLastFence() {
        HostId id = new HostId(cluster.host("host1").id());
        JsonNode never = promised("Host", manager.get("/hosts/host1").body()).path("power");
        assertThat(never.path("signOfLife") + " " + never.path("fencedAt")).isEqualTo("false null");

        State state = manager.manager.clusters().of(id).orElseThrow().state();
        StepDraft draft = new StepDraft(state, new Now(1, 1));
        draft.put(Objects.requireNonNull(state.facts().get(id))
                .withPower(new PowerFacts(false, true, true, 0, 0, false).fenced(86_400_000)));
        JsonNode host = new InventoryView(new Sightings(() -> 1))
                .host(draft.done().state(), Objects.requireNonNull(state.hosts().get(id)));
        assertThat(promised("Host", host).at("/power/signOfLife").asBoolean()).isTrue();
        assertThat(host.at("/power/fencedAt").asText()).startsWith("1970-01-02T00:00:00");
    }

    @Test
    void powerOnSwitchesAndSaysWhenItHasNot() {
        PANEL.set("bmc-dark", PowerState.OFF);
        done(
                manager,
                "POST",
                "/hosts",
                "{'name': 'dark', 'address': '10.0.0.9', 'bmc': {'address': 'bmc-dark', 'username': 'a', 'password': 'b'}}");
        done(manager, "POST", "/hosts/dark/actions/power-on", "");
        assertThat(PANEL.read(new BmcAccess("bmc-dark", 623, "a", "b")).state()).isEqualTo(PowerState.ON);

        PANEL.set("bmc-dark", PowerState.UNREACHABLE);
        refused("power-on-failed", manager, "POST", "/hosts/dark/actions/power-on", "");
        done(manager, "DELETE", "/hosts/dark", "");
    }

    @Test
    void hostShowsItsAddressForMovesAndKeepsItsFiguresThroughAChange() {
        cluster.host("host2").hardware = Report.newBuilder()
                .setHardware(HostHardware.newBuilder()
                        .addAddresses("10.0.0.2")
                        .addAddresses("10.0.9.2")
                        .setCorrectedMemoryErrors(3))
                .build();
        done(manager, "PATCH", "/clusters/default", "{'moves': {'streams': 8}}");
        JsonNode changed = done(manager, "PATCH", "/clusters/default", "{'moves': {'network': '10.0.9.0/24'}}");
        assertThat(promised("Cluster", changed).at("/moves/streams").asInt()).isEqualTo(8);
        await().until(() ->
                manager.get("/hosts/host2").body().path("moveAddress").asText().equals("10.0.9.2"));

        manager.measured("host2");
        HostId id = new HostId(cluster.host("host2").id());
        List<HardwareFault> faults = List.of(new HardwareFault(HardwareFault.Kind.POWER_SUPPLY, "PSU 2"));
        manager.manager.clusters().of(id).orElseThrow().learn(now -> new Event.HardwareRead(now, id, faults));
        JsonNode host = promised("Host", done(manager, "PATCH", "/hosts/host2", "{'rack': 'a'}"));
        assertThat(host.at("/hardware/faults/0")).map(JsonNode::asText).containsExactly("power-supply", "PSU 2");
        assertThat(host.at("/hardware/correctedMemoryErrors").asInt()).isEqualTo(3);
        assertThat(host.at("/qualification/bmcAnswerMillis").asInt()).isEqualTo(300);
        assertThat(host.path("qualification").has("powerOffMillis")).isFalse();
    }

    private static String nfsVersion() {
        return manager.get("/datastores/nas").body().at("/nfs/version").asText();
    }

    @Test
    void exportIsMountedUnderItsDatastoresIdAlsoAfterAnImport() {
        String nas = "{'name': 'nas', 'nfs': {'server': 'nas1', 'export': '/vms'}%s}";
        AGENTS.mountFailure = "datastore x: nfs-squash: nas1 squashes root.";
        JsonNode refusal = manager.post("/datastores", nas.formatted("").replace('\'', '"'), "Accept-Language", "zh")
                .body();
        assertThat(refusal.path("detail").asText()).contains("no_root_squash").doesNotContain("nfs-squash");
        assertThat(refusal.path("field").asText()).isEqualTo("nfs");

        AGENTS.mountFailure = "";
        JsonNode added = done(manager, "POST", "/datastores", nas.formatted(""));
        assertThat(added.at("/sharedPath/path").asText())
                .endsWith("/" + added.path("id").asText());
        refused(
                "location-taken",
                manager,
                "POST",
                "/datastores",
                nas.formatted("").replace("'nas'", "'twice'"));
        assertThat(promised("Datastore", manager.get("/datastores/nas").body()).findValuesAsText("lockMillis"))
                .contains("90000");
        // The twins do not say that they recover locks, like an older agent.
        assertThat(manager.get("/datastores/nas").body().findValuesAsText("flaw"))
                .containsOnly("lost-locks");

        OnTheClock.await().until(() -> nfsVersion().equals("4.2"));
        AGENTS.mountFailure = "datastore x: nfs-silent-3: nas1 is silent.";
        refused("nfs-version-refused", manager, "PATCH", "/datastores/nas", "{'nfs': {'version': '3'}}");
        AGENTS.mountFailure = "";
        refused("nfs-version-unknown", manager, "PATCH", "/datastores/nas", "{'nfs': {'version': '5'}}");
        refused("version-needs-nfs", manager, "PATCH", "/datastores/shared", "{'nfs': {'version': '3'}}");
        assertThat(nfsVersion()).isEqualTo("4.2");
        JsonNode changed = done(manager, "PATCH", "/datastores/nas", "{'nfs': {'version': '3'}}");
        assertThat(changed.path("sharedPath")).isEqualTo(added.path("sharedPath"));
        assertThat(nfsVersion()).isEqualTo("3");

        done(manager, "DELETE", "/datastores/nas", "");
        JsonNode imported = done(manager, "POST", "/datastore-imports", nas.formatted(", 'formerHostsOff': true"));
        assertThat(imported.at("/datastore/sharedPath")).isEqualTo(added.path("sharedPath"));
    }

    @Test
    void diskOnASlowExportIsAwaitedForAsLongAsTheHostsToolsMayTake(@TempDir Path directory) {
        try (TwinAgents agents = new TwinAgents();
                TestManager other = TestManager.start(directory, agents, PANEL)) {
            SmallCluster.build(other, agents, PANEL, 1, 0);
            done(other, "POST", "/datastores", "{'name': 'nas', 'nfs': {'server': 'nas1', 'export': '/vms'}}");
            agents.slow = Command::hasInspectDisk;
            String vm = """
                    {'name': 'web', 'cpuCores': 1, 'memoryBytes': 67108864,
                     'disks': [{'datastore': 'nas', 'volume': 'image.qcow2', 'sizeBytes': 1048576}]}""";
            var created = CompletableFuture.supplyAsync(() -> done(other, "POST", "/vms", vm));
            Awaitility.await().until(() -> !agents.slowAnswers.isEmpty());

            agents.advance(Duration.ofSeconds(15));
            agents.finishSlowWork();

            assertThat(created.join().at("/disks/0/format").asText()).isEqualTo("qcow2");
        }
    }

    @Test
    void hostJoinsTheOnlyClusterWhateverItsNameAndIsAskedAmongSeveral(@TempDir Path directory) {
        try (TwinAgents agents = new TwinAgents();
                TestManager other = TestManager.start(directory, agents, PANEL)) {
            done(other, "PATCH", "/clusters/default", "{'name': 'north'}");
            done(other, "POST", "/hosts", "{'name': 'one', 'address': '10.0.0.1'}");
            done(other, "POST", "/clusters", "{'name': 'south'}");
            JsonNode refusal = send(other, "POST", "/hosts", "{'name': 'two', 'address': '10.0.0.2'}")
                    .body();
            assertThat(refusal.path("detail").asText()).contains("--cluster", "north, south");
        }
    }
}
