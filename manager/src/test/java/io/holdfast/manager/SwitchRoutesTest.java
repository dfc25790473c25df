package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.manager.RestClient.Answer;
import io.holdfast.protocol.agent.ChangeSwitch;
import io.holdfast.protocol.agent.Network;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Distributed switches over REST: what is refused, and how the rollout goes. */
class SwitchRoutesTest {
    private static final String SWITCH = "/clusters/default/switches/vms";
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String DEFINITION = """
            {'uplinks': ['eno3'], 'hostUplinks': [{'host': 'host2', 'uplinks': ['eth7']}], 'portGroups': [
              {'name': 'all', 'trunk': '5,7-9'},
              {'name': 'office', 'vlan': 20, 'antiSpoofing': true, 'addresses': [{'vm': 'vm1', 'address': '::1/64'}],
               'firewall': [{'action': 'deny', 'direction': 'in', 'protocol': 'tcp', 'ports': '1-22'}]}]}""";

    @TempDir
    Path directory;

    private final TestManager.Panel panel = new TestManager.Panel();

    private static Answer put(TestManager manager, String path, String body) {
        return manager.send("PUT", path, body.replace('\'', '"'));
    }

    private static void awaitApplied(TestManager manager) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(manager.get(SWITCH).body().findValuesAsText("state"))
                        .containsOnly("applied"));
    }

    @Test
    void aPlayedLossOfASwitchSparesOtherNetworks() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 1);
            String play = "/clusters/default/what-if/preview";
            String loss = "{\"plane\": \"business\", \"switch\": \"vms\"}";
            assertThat(manager.post(play, loss).status()).isEqualTo(404);
            put(manager, SWITCH, DEFINITION);
            awaitApplied(manager);
            manager.post("/vms", """
                    {"name": "desk", "cpuCores": 1, "memoryBytes": 67108864, "nics": [{"network": "office"}],
                     "disks": [{"datastore": "shared", "volume": "desk.img", "sizeBytes": 1048576}]}""");
            await().atMost(SOON)
                    .until(() -> manager.post("/vms/desk/actions/start", "").status() == 202);
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(
                                    manager.post(play, loss).body().path("vms").toString())
                            .contains("desk")
                            .doesNotContain("vm1"));
        }
    }

    @Test
    void newNetworksOfBothKindsHaveAntiSpoofingAndOthersKeepTheirSetting() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 1);
            String groups = "{'uplinks': ['eno3'], 'portGroups': [{'name': 'all', 'trunk': '5'}, {'name': 'new'}, %s]}";
            put(manager, SWITCH, groups.formatted("{'name': 'open', 'vlan': 3, 'antiSpoofing': false}"));
            awaitApplied(manager);
            String revision = "{'revision': " + manager.get(SWITCH).body().at("/definition/revision") + ",";
            Answer again =
                    put(manager, SWITCH, revision + groups.substring(1).formatted("{'name': 'open', 'vlan': 4}"));
            assertThat(again.body().findValuesAsText("antiSpoofing")).containsExactly("false", "true", "false");
            awaitApplied(manager);

            String path = "/clusters/default";
            Supplier<List<String>> filtered =
                    () -> Objects.requireNonNull(cluster.host("host1").welcome).getNetworksList().stream()
                            .filter(Network::getAntiSpoofing)
                            .map(Network::getName)
                            .toList();
            assertThat(manager.get(path).body().path("antiSpoofing")).hasToString("{\"business\":true}");
            assertThat(filtered.get()).containsExactly("business");
            String off = "{\"antiSpoofing\": {\"%s\": false}}";
            assertThat(manager.send("PATCH", path, off.formatted("none")).code())
                    .isEqualTo("reject-unknown-network");
            assertThat(manager.send("PATCH", path, off.formatted("new")).code()).isEqualTo("reject-port-group-setting");
            assertThat(manager.send("PATCH", path, off.formatted("business"))
                            .body()
                            .path("antiSpoofing"))
                    .hasToString("{\"business\":false}");
            await().atMost(SOON).until(() -> filtered.get().isEmpty());
        }
    }

    @Test
    void badInputIsRefusedAndStoresNothing() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 1);
            for (String line : """
                    20|4095|out-of-range
                    7-9|7-4095|switch-form
                    ::1/64|10.1|switch-form
                    ::1/64|10.0.0.0/33|switch-form
                    tcp|icmp|switch-ports
                    true|false|switch-unguarded
                    'all'|'all', 'vlan': 3|switch-trunk
                    office|business|name-taken
                    office|all|name-taken
                    eth7|b0|switch-card-taken
                    eno3|a b|switch-uplinks
                    ['eno3']|['eno3'], 'bond': 'lacp'|switch-uplinks
                    ['eno3']|['eno3'], 'revision': 5|switch-changed""".lines().toList()) {
                String[] wrong = line.split("\\|", -1);
                assertThat(put(manager, SWITCH, DEFINITION.replace(wrong[0], wrong[1]))
                                .code())
                        .as(line)
                        .isEqualTo("reject-" + wrong[2]);
            }
            cluster.host(cluster.hostOf("vm1")).switches.failsAt = ChangeSwitch.Step.CHECK;
            assertThat(put(manager, SWITCH, DEFINITION).body().toString()).contains("eno3 is broken");
            assertThat(manager.get(SWITCH).status()).isEqualTo(404);
        }
    }

    @Test
    void aRolloutStopsAtTheFirstFailureAndGoesOnWhenAsked() {
        try (TwinAgents agents = new TwinAgents()) {
            SmallCluster cluster;
            TwinSwitches first;
            try (TestManager manager = TestManager.start(directory, agents, panel)) {
                cluster = SmallCluster.build(manager, agents, panel, 2, 1);
                first = cluster.host(cluster.hostOf("vm1").equals("host1") ? "host2" : "host1").switches;
                first.failsAt = ChangeSwitch.Step.CONFIRM;
                assertThat(put(manager, SWITCH, DEFINITION).status()).isEqualTo(202);
                await().atMost(SOON).until(() -> manager.get(SWITCH).body().has("failure"));
                assertThat(manager.post("/vms/vm1/nics", "{\"network\": \"office\"}")
                                .code())
                        .isEqualTo("reject-plug-network");
                assertThat(put(manager, SWITCH + "2", "{'uplinks': ['eno3']}").code())
                        .isEqualTo("reject-switch-card-taken");
            }
            try (TestManager manager = TestManager.start(directory, agents, panel)) {
                first.failsAt = null;
                await().during(Duration.ofSeconds(2)).atMost(SOON).until(first.confirmed::isEmpty);
                String shown = manager.get(SWITCH).body().path("definition").toString();
                assertThat(shown).contains("5,7-9", "1-22", "::1/64");
                assertThat(put(manager, SWITCH, shown).status()).isEqualTo(202);
                awaitApplied(manager);
                List<String> wrong = new ArrayList<>();
                new ApiDocument().check("Switch", manager.get(SWITCH).body(), wrong);
                assertThat(wrong).isEmpty();
                assertThat(manager.get(SWITCH)
                                .body()
                                .at("/hosts/1/uplinks/0/name")
                                .asText())
                        .isEqualTo("eth7");

                first.confirmed.clear();
                first.silent = true;
                await("a reinstalled host gets the switch again")
                        .atMost(SOON)
                        .until(() -> manager.get(SWITCH)
                                .body()
                                .findValuesAsText("verdict")
                                .contains("isolated"));
                assertThat(manager.send("DELETE", SWITCH, null).status()).isEqualTo(202);
                await().atMost(SOON).until(() -> manager.get(SWITCH).status() == 404);
                assertThat(first.confirmed).isEmpty();
                assertThat(manager.get("/hosts").body().toString()).doesNotContain("hfp-");
            }
        }
    }
}
