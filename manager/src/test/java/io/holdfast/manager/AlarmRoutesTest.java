package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.holdfast.manager.RestClient.Answer;
import io.holdfast.protocol.agent.GuestFacts;
import io.holdfast.protocol.agent.GuestFileSystem;
import io.holdfast.protocol.agent.GuestMemory;
import io.holdfast.protocol.agent.Usage;
import io.holdfast.protocol.agent.UsageSample;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Remedies, acknowledgements, silences and thresholds, at a whole manager with played hosts. */
class AlarmRoutesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String FREEZE = "/alarms/alarm-ha-freeze";

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private final TestManager.Panel panel = new TestManager.Panel();
    private TestManager root;
    private SmallCluster cluster;

    @BeforeEach
    void begin() {
        root = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(root, agents, panel, 2, 2);
    }

    @AfterEach
    void end() {
        root.close();
        agents.close();
    }

    private void newLeader() {
        root.close();
        agents.detach();
        root = TestManager.start(directory, agents, panel);
        cluster = cluster.on(root);
    }

    private static Answer ask(RestClient client, String method, String path, String body) {
        return client.send(method, path, body.replace('\'', '"'));
    }

    private JsonNode done(String method, String path, String body) {
        Answer answer = ask(root, method, path, body);
        assertThat(answer.status()).as("%s", answer.body()).isLessThan(300);
        return answer.body();
    }

    private JsonNode standing(String code) {
        return await(code)
                .atMost(PATIENCE)
                .until(() -> root.get("/alarms/" + code), answer -> answer.status() == 200)
                .body();
    }

    private void ended(String code) {
        await("the end of " + code)
                .atMost(PATIENCE)
                .until(() -> root.get("/alarms/" + code).status() == 404);
    }

    /** The host and both VMs use all that they have. */
    private void busy() {
        Usage all = Usage.newBuilder()
                .setCpuCores(8)
                .setMemoryBytes(8L << 30)
                .setGuestMemory(GuestMemory.newBuilder().setTotalBytes(100).setUsedBytes(99))
                .build();
        GuestFacts guest = GuestFacts.newBuilder()
                .setFullestFileSystem(
                        GuestFileSystem.newBuilder().setMountPoint("/var\n").setUsedPercent(97))
                .build();
        UsageSample.Builder sample = UsageSample.newBuilder().setHost(all);
        List.of("vm1", "vm2").forEach(vm -> sample.putVms(cluster.vmId(vm), all).putGuests(cluster.vmId(vm), guest));
        List.of("host1", "host2").forEach(host -> agents.sample(cluster.host(host), sample.build()));
    }

    @Test
    void anAcknowledgementOutlivesTheLeaderButNotItsAlarm() {
        done("PATCH", "/clusters/default", "{'haMode': 'freeze'}");
        JsonNode alarm = standing("alarm-ha-freeze");
        assertThat(alarm.at("/object/name").asText()).isEqualTo("default");
        assertThat(alarm.at("/remedy/en").asText()).contains("--ha-mode active");
        done("PUT", "/alarms/" + alarm.path("key").asText() + "/acknowledgement", "{'comment': 'Until noon'}");

        newLeader();
        await().during(Duration.ofSeconds(3))
                .until(() -> root.get(FREEZE)
                        .body()
                        .at("/acknowledgement/comment")
                        .asText()
                        .equals("Until noon"));
        List<String> wrong = new ArrayList<>();
        new ApiDocument().check("AlarmOverview", root.get("/alarm-overview").body(), wrong);
        assertThat(wrong).isEmpty();
        assertThat(root.get("/audit").body().toString()).contains("acknowledged", "alarm-ha-freeze");

        done("PATCH", "/clusters/default", "{'haMode': 'active'}");
        done("PATCH", "/clusters/default", "{'haMode': 'freeze'}");
        await().until(() -> !standing("alarm-ha-freeze").has("acknowledgement"));
    }

    @Test
    void aSilenceHoldsTheWebhookBackUntilItIsOverAndHidesNothing() throws IOException {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer hook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        hook.createContext("/", exchange -> {
            received.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        hook.start();
        try {
            done("POST", "/silences", "{'cluster': 'default', 'minutes': 1}");
            newLeader();
            done("PATCH", "/clusters/default", "{'haMode': 'freeze'}");
            String url = "http://127.0.0.1:" + hook.getAddress().getPort();
            done("PUT", "/receivers/chat", "{'webhook': {'url': '" + url + "'}}");
            Instant until = Instant.parse(
                    standing("alarm-ha-freeze").path("silencedUntil").asText());

            await().atMost(PATIENCE.multipliedBy(2))
                    .until(() -> received.toString().contains("alarm-ha-freeze"));
            assertThat(TestClock.ofThisTest().wallMillis()).isGreaterThan(until.toEpochMilli());
            assertThat(root.get("/silences").items()).isEmpty();
        } finally {
            hook.stop(0);
        }
    }

    @Test
    void thresholdsRaiseAlarmsThatOutliveTheLeaderAndLeaveTheCheckAlone() {
        busy();
        List.of("host1", "host2").forEach(host -> {
            cluster.host(host).datastoreBytes = 1000L << 20;
            cluster.host(host).takenBytes = 850L << 20;
        });
        done("PATCH", "/thresholds/vm-cpu", "{'lastingMinutes': 0}");
        done("PATCH", "/thresholds/vm-cpu", "{'object': 'vm2', 'enabled': false}");
        for (String each : List.of("host-cpu host1", "host-memory host1", "vm-memory vm1", "vm-file-system vm1")) {
            String[] words = each.split(" ", 2);
            done("PATCH", "/thresholds/" + words[0], "{'object': '" + words[1] + "', 'lastingMinutes': 0}");
            assertThat(standing("alarm-" + words[0]).at("/object/name").asText())
                    .isEqualTo(words[1]);
        }
        done("PATCH", "/thresholds/datastore-space", "{'lastingMinutes': 0}");
        assertThat(standing("alarm-datastore-space").at("/object/kind").asText())
                .isEqualTo("datastore");
        assertThat(standing("alarm-vm-file-system").at("/text/en").asText()).startsWith("File system /var? of vm1");
        assertThat(root.get("/readiness").body().toString()).doesNotContain("threshold");
        JsonNode cpu = done("PUT", "/alarms/alarm-vm-cpu/acknowledgement", "{}");
        assertThat(cpu.at("/object/name").asText()).isEqualTo("vm1");

        newLeader();
        assertThat(standing("alarm-vm-cpu")).isEqualTo(cpu);
        done("PATCH", "/thresholds/vm-cpu", "{'enabled': false}");
        ended("alarm-vm-cpu");
        done("POST", "/vms/vm1/actions/stop", "{'force': true}");
        ended("alarm-vm-memory");
    }

    @Test
    void anOldSnapshotIsAnAlarm() {
        done(
                "POST",
                "/vms",
                "{'name': 'db', 'cpuCores': 1, 'memoryBytes': 67108864,"
                        + " 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        await().until(() ->
                ask(root, "POST", "/vms/db/snapshots", "{'name': 'before'}").status() < 300);
        done("PATCH", "/thresholds/snapshot-age", "{'object': 'db', 'lastingMinutes': 0}");
        await().during(Duration.ofSeconds(3))
                .until(() -> root.get("/alarms/alarm-snapshot-age").status() == 404);

        root.close();
        TestClock.ofThisTest().setWrongBy(Duration.ofDays(8));
        agents.detach();
        root = TestManager.start(directory, agents, panel);

        assertThat(standing("alarm-snapshot-age").at("/text/en").asText())
                .isEqualTo("Snapshot before of db is older than 7 days.");
    }

    @Test
    void anOperatorOfAFolderActsOnlyOnItsVms() {
        done("POST", "/folders", "{'name': 'mine'}");
        done("PATCH", "/vms/vm1", "{'folder': 'mine'}");
        busy();
        done("PATCH", "/thresholds/vm-cpu", "{'object': 'vm1', 'lastingMinutes': 0}");
        done("PATCH", "/thresholds/vm-memory", "{'object': 'vm2', 'lastingMinutes': 0}");
        standing("alarm-vm-memory");
        String foreign = done("POST", "/silences", "{'vm': 'vm2', 'minutes': 5}")
                .path("id")
                .asText();
        try (RestClient own = as("own", "'operator@default:/mine'");
                RestClient viewer = as("also-viewer", "'operator@default:/mine', 'viewer'")) {
            for (String list : List.of("/alarm-overview", "/silences", "/thresholds")) {
                assertThat(own.get(list).body().toString()).doesNotContain("vm2");
                assertThat(viewer.get(list).body().toString()).contains("vm2");
            }
            assertThat(viewer.get("/alarms/alarm-vm-memory")
                            .body()
                            .path("mayChange")
                            .asBoolean())
                    .isFalse();
            assertThat(viewer.get("/alarms/alarm-vm-cpu")
                            .body()
                            .path("mayChange")
                            .asBoolean())
                    .isTrue();
            for (RestClient client : List.of(own, viewer)) {
                assertThat(List.of(
                                ask(client, "PUT", "/alarms/alarm-vm-cpu/acknowledgement", "{}"),
                                ask(client, "POST", "/silences", "{'alarm': 'alarm-vm-cpu', 'minutes': 5}"),
                                ask(client, "PATCH", "/thresholds/vm-memory", "{'object': 'vm1', 'limit': 99}")))
                        .allMatch(answer -> answer.status() < 300);
                assertThat(List.of(
                                ask(client, "PUT", "/alarms/alarm-vm-memory/acknowledgement", "{}"),
                                ask(client, "POST", "/silences", "{'alarm': 'alarm-vm-memory', 'minutes': 5}"),
                                ask(client, "POST", "/silences", "{'host': 'host1', 'minutes': 5}"),
                                ask(client, "POST", "/silences", "{'cluster': 'default', 'minutes': 5}"),
                                ask(client, "DELETE", "/silences/" + foreign, ""),
                                ask(client, "PATCH", "/thresholds/vm-cpu", "{'limit': 99}"),
                                ask(client, "DELETE", "/thresholds/vm-memory?object=vm2", "")))
                        .allMatch(answer -> answer.status() == 403 || answer.status() == 404);
            }
        }
    }

    private RestClient as(String name, String roles) {
        JsonNode token = done("POST", "/tokens", "{'name': '" + name + "', 'roles': [" + roles + "]}");
        return new RestClient(root.manager.restPort(), token.path("token").asText());
    }

    @Test
    void badInputIsRefusedAndChangesNothing() {
        try (RestClient officer = as("officer", "'security-officer'")) {
            ask(officer, "POST", "/accounts", "{'name': 'boss', 'roles': ['administrator']}");
        }
        JsonNode thresholds = root.get("/thresholds").body();

        assertThat(List.of(
                        ask(root, "PATCH", "/thresholds/vm-cpu", "{'limit': 101}"),
                        ask(root, "PATCH", "/thresholds/vm-cpu", "{'limit': 50, 'lastingMinutes': -1}"),
                        ask(root, "PATCH", "/thresholds/vm-cpu", "{'object': 'host1', 'limit': 50}"),
                        ask(root, "POST", "/silences", "{'minutes': 5}"),
                        ask(root, "POST", "/silences", "{'vm': 'vm1', 'minutes': 43201}"),
                        ask(root, "POST", "/silences", "{'alarm': 'alarm-role-given', 'minutes': 5}")))
                .map(Answer::code)
                .containsExactly(
                        "field-value", "field-value", "not-found", "silence-target", "field-value", "never-silent");
        assertThat(root.get("/thresholds").body()).isEqualTo(thresholds);
        assertThat(root.get("/silences").items()).isEmpty();
    }
}
