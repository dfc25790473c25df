package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.RestClient.Answer;
import io.holdfast.protocol.agent.ChangeHostNetworks;
import io.holdfast.protocol.agent.NetworkPeer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The profile of the host networks over REST. Host 3 was set up by hand, and host 1 runs the VM. */
class HostNetworkRoutesTest {
    private static final String PATH = "/clusters/default/host-networks";
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String PROFILE = """
            {'bond': 'lacp', 'gateway': '10.0.0.254', 'networks': [
              {'role': 'storage', 'adapters': ['eno1', 'eno2'], 'vlan': 20, 'addresses': '10.0.2.11-10.0.2.12/24'},
              {'role': 'management', 'adapters': ['eno2', 'eno1'], 'addresses': '10.0.0.0/24'}]}""";

    @TempDir
    Path directory;

    private final TestManager.Panel panel = new TestManager.Panel();
    private final TwinAgents agents = new TwinAgents();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void build() {
        agents.movesEnd = true;
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 3, 1);
        cluster.gather("host1");
        host(1).installFromIso(1);
        host(2).installFromIso(2);
        host(3).setUpByHand(3);
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private TwinNetworks host(int number) {
        return cluster.host("host" + number).ownNetworks;
    }

    private Answer put(String body) {
        return manager.send("PUT", PATH, body.replace('\'', '"'));
    }

    private String begin(String body) {
        Answer answer = put(body);
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(202);
        return "/tasks/" + answer.body().path("taskId").asText();
    }

    private String ended(String task) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(manager.get(task).body().toString())
                        .containsPattern("\"state\":\"(done|failed|cancelled)"));
        assertThat(manager.get("/hosts").body().findValuesAsText("maintenance")).containsOnly("false");
        return manager.get(task).body().path("state").asText();
    }

    private List<String> states() {
        return manager.get(PATH).body().findValuesAsText("state");
    }

    @Test
    void eachHostIsEmptiedAndGetsItsAddressAndOneByHandStays() {
        assertThat(manager.get(PATH).body().path("profile").toString()).contains("10.0.0.0/24", "eno1");
        List<String> vmAtTrial = new CopyOnWriteArrayList<>();
        host(1).works = _ -> vmAtTrial.add(cluster.hostOf("vm1"));

        assertThat(ended(begin(PROFILE))).isEqualTo("done");

        assertThat(vmAtTrial).hasSize(1).doesNotContain("host1");
        assertThat(states()).containsExactly("applied", "applied", "manual");
        assertThat(host(3).trials).isEmpty();
        assertThat(host(1).trials.getFirst().getPeersList())
                .extracting(NetworkPeer::getAddress)
                .containsExactlyInAnyOrder("10.0.0.2", "10.0.0.3", "10.0.2.12");
        JsonNode shown = manager.get(PATH).body();
        assertThat(shown.path("hosts").findValuesAsText("addresses"))
                .containsExactly("10.0.0.1/24", "10.0.2.11/24", "10.0.0.2/24", "10.0.2.12/24");
        List<String> wrong = new ArrayList<>();
        new ApiDocument().check("HostNetworks", shown, wrong);
        assertThat(wrong).isEmpty();
    }

    @Test
    void aFailureStopsAtTheFirstHostAndItsAlarmOutlivesTheManager() {
        host(2).works = _ -> false;
        assertThat(ended(begin(PROFILE))).isEqualTo("failed");
        assertThat(host(1).trials).isEmpty();
        manager.close();
        manager = TestManager.start(directory, agents, panel);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(manager.get("/alarms").body().toString())
                        .contains("alarm-host-networks", "Host host2 has not kept the change: nobody answers"));
        await().atMost(SOON).until(() -> states().equals(List.of("differs", "differs", "manual")));

        host(2).works = _ -> true;
        String stored = manager.get(PATH).body().path("profile").toString();
        await().atMost(SOON).until(() -> put(stored).status() == 202);
        assertThat(ended(begin(stored))).isEqualTo("done");
        assertThat(manager.get("/alarms").body().toString()).doesNotContain("alarm-host-networks");
    }

    @Test
    void noHostSendsLargerPacketsBeforeTheOthersCanReceiveThem() {
        List<String> order = new CopyOnWriteArrayList<>();
        Stream.of(1, 2).forEach(number -> host(number).works = change -> order.add(number + " " + sizes(change)));

        assertThat(
                        ended(
                                begin(
                                        "{'networks': [{'role': 'management', 'adapters': ['eno1'], 'mtu': 9000, 'addresses': '10.0.0.0/24'}]}")))
                .isEqualTo("done");

        assertThat(order)
                .containsExactly("2 1500/9000 [1500, 1500]", "1 9000/9000 [1500, 9000]", "2 9000/9000 [1500, 9000]");
    }

    private static String sizes(ChangeHostNetworks change) {
        return change.getConfig().getNetworks(0).getMtu() + "/"
                + change.getConfig().getNetworks(0).getLinkMtu() + " "
                + change.getPeersList().stream()
                        .map(NetworkPeer::getMtu)
                        .sorted()
                        .toList();
    }

    @Test
    void noGuestReturnsDuringATrialAndANewLeaderGoesOn() {
        host(2).slow = true;
        String task = begin(PROFILE);
        await().atMost(SOON).until(() -> !host(2).trials.isEmpty());
        assertThat(manager.post("/hosts/host2/actions/maintenance", "{\"enabled\": false}")
                        .code())
                .isEqualTo("host-networks-being-changed");
        assertThat(put(PROFILE.replace("20", "21")).code()).isEqualTo("host-networks-under-way");

        manager.close();
        manager = TestManager.start(directory, agents, panel);
        cluster = cluster.on(manager);
        host(2).slow = false;

        assertThat(ended(task)).isEqualTo("done");
        assertThat(states()).containsExactly("applied", "applied", "manual");
    }

    @Test
    void aChangeWaitsForAGuestThatIsMigrating() {
        agents.movesEnd = false;
        assertThat(manager.post("/vms/vm1/actions/move", "{\"host\": \"host2\", \"live\": true}")
                        .status())
                .isEqualTo(202);

        String task = begin(PROFILE);

        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(manager.get(task).body().toString()).contains("host-networks-vms-return"));
        assertThat(host(1).trials).isEmpty();
        assertThat(host(2).trials).isEmpty();
    }

    @Test
    void aChangeDoesNotWaitForEverForAMigrationThatCannotBegin() {
        manager.post("/hosts/host2/actions/maintenance", "{\"enabled\": true}");
        String rule = "{'kind': 'vm-host', 'strict': true, 'vms': ['vm1'], 'hosts': [{'host': 'host2'}]}";
        assertThat(manager.send("PUT", "/clusters/default/rules/licence", rule.replace('\'', '"'))
                        .status())
                .isLessThan(300);

        begin(PROFILE);
        agents.advance(Duration.ofMinutes(3));

        await().atMost(SOON).until(() -> !host(2).trials.isEmpty());
    }

    @Test
    void aHostThatWasEmptiedByHandIsChangedThoughTheNextCannotBeEmptied() {
        manager.send("PATCH", "/vms/vm1", "{\"liveMigration\": false}");
        manager.post("/hosts/host2/actions/maintenance", "{\"enabled\": true}");

        String task = begin(PROFILE);

        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(manager.get(task).body().toString()).contains("Host host1 must be empty"));
        assertThat(states()).containsExactly("differs", "applied", "manual");
        assertThat(cluster.hostOf("vm1")).isEqualTo("host1");
    }

    @Test
    void aCancelledChangeReachesNoFurtherHost() {
        host(2).slow = true;
        String task = begin(PROFILE);
        await().atMost(SOON).until(() -> !host(2).trials.isEmpty());
        assertThat(manager.post(task + "/actions/cancel", "{}").status()).isEqualTo(202);
        host(2).slow = false;

        assertThat(ended(task)).isEqualTo("cancelled");
        assertThat(states()).containsExactly("differs", "applied", "manual");
    }

    @Test
    void theBridgeOfEachHostGetsItsUplinkAndStaysWhileItIsUsed() {
        assertThat(ended(begin(PROFILE.replace("[\n", "[{'role': 'guest', 'adapters': ['eno1', 'eno2']},"))))
                .isEqualTo("done");
        assertThat(manager.get("/hosts/host2").body().path("networks").toString())
                .contains("vmbr0", "bond0");
        assertThat(put(PROFILE).code()).isEqualTo("host-networks-bridge-used");
    }

    @Test
    void badInputIsRefusedAndStoresNothing() {
        for (String line : """
                'storage'|'management'|roles
                'eno2', 'eno1'|'eno2', 'a b'|adapter
                'eno2', 'eno1'|'eno2'|some-adapters
                'eno2', 'eno1'|'host2:eno3'|no-adapters
                eno2|eno7|host-refuses
                'vlan': 20|'vlan': 0|same-vlan
                2.12/24|3.12/24|addresses
                2.12/24|2.11/24|no-address
                10.0.2.11-10.0.2.12|10.0.0.128|same-subnet
                10.0.0.254|10.0.9.1|gateway
                10.0.0.|10.0.1.|management-moves
                'bond'|'revision': 4, 'bond'|changed""".lines().toList()) {
            String[] wrong = line.split("\\|", -1);
            assertThat(put(PROFILE.replace(wrong[0], wrong[1])).code()).as(line).isEqualTo("host-networks-" + wrong[2]);
        }
        manager.send("PATCH", "/vms/vm1", "{\"liveMigration\": false}");
        assertThat(put(PROFILE).code()).isEqualTo("host-networks-vm-stays");
        assertThat(manager.get(PATH).body().at("/profile/revision").asInt(-1)).isZero();
    }
}
