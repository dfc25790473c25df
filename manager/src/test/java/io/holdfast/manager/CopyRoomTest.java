package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.RestClient.Answer;
import io.holdfast.protocol.agent.Command;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which host works on a datastore, and which copies it is given. */
class CopyRoomTest {
    private static final String VM = """
            {"name": "%s", "cpuCores": 1, "memoryBytes": 67108864,
             "disks": [{"datastore": "shared", "sizeBytes": 1073741824}]}""";

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private TestManager manager;
    private List<TwinHost> hosts;

    @BeforeEach
    void begin() {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, agents, panel);
        SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 0);
        hosts = List.of(cluster.host("host1"), cluster.host("host2"));
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private void free(long mebibytes) {
        hosts.forEach(host -> {
            host.takenBytes = (1000 - mebibytes) << 20;
            host.datastoreBytes = 1000L << 20;
        });
        await().until(() ->
                manager.get("/datastores/shared").body().findPath("freeBytes").asLong() == mebibytes << 20);
    }

    private JsonNode failure(String volume) {
        await().until(() ->
                manager.get("/volumes/" + volume).body().at("/progress/failure").isObject());
        return manager.get("/volumes/" + volume).body().at("/progress/failure");
    }

    @Test
    void hostWithoutTheLeaseGetsNoWork() {
        hosts.forEach(host -> host.unmounted = true);
        await().until(() -> !manager.get("/datastores/shared").body().toString().contains("\"held\":true"));
        assertThat(manager.post("/vms", VM.formatted("web")).code()).isEqualTo("volume-no-host");
        assertThat(agents.files).isEmpty();
    }

    @Test
    void lateReportsOfAllHostsRefuseNoWork() {
        hosts.forEach(host -> host.reportsLate = true);
        await().until(() -> manager.get("/hosts")
                .items()
                .valueStream()
                .noneMatch(host -> host.path("state").asText().equals("ok")));
        Answer created = manager.post("/vms", VM.formatted("web"));
        assertThat(created.status()).as("%s", created.body()).isEqualTo(201);
    }

    @Test
    void copyIsJudgedByWhatItWillHold() {
        manager.post("/vms", VM.formatted("crammed"));
        manager.post("/vms", VM.formatted("airy"));
        free(500);
        Answer clone = manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"crammed\"}");
        assertThat(clone.body().path("detail").asText()).contains("takes 900 MiB, and 450 MiB can be spared");
        String copy = "{\"datastore\": \"shared\", \"name\": \"%s\", \"copyOf\": \"%s-disk0\"}";
        assertThat(manager.post("/volumes", copy.formatted("second", "crammed")).code())
                .isEqualTo("copy-too-large");
        assertThat(manager.get("/volumes").items()).hasSize(2);

        assertThat(manager.post("/volumes", copy.formatted("unlucky", "airy")).status())
                .isEqualTo(201);
        assertThat(failure("unlucky").path("code").asText()).isEqualTo("copy-no-room");
        assertThat(manager.get("/alarms").body().toString()).contains("alarm-copy-no-room");
        manager.send("DELETE", "/volumes/unlucky", null);
        await().until(() -> !manager.get("/alarms").body().toString().contains("alarm-copy-no-room"));
    }

    @Test
    void cloneKeepsAPatienceThatNobodyCouldAskForNow() {
        manager.post("/vms", VM.formatted("web"));
        manager.send("PATCH", "/vms/web", "{\"patienceMillis\": 12000}");
        manager.send("PATCH", "/clusters/default", "{\"patienceMillis\": 9000}");
        String clone = "{\"name\": \"twin\", \"copyOf\": \"web\"%s}";

        assertThat(manager.post("/vms", clone.formatted(", \"patienceMillis\": 10000"))
                        .code())
                .isEqualTo("vm-patience");
        assertThat(manager.post("/vms", clone.formatted(""))
                        .body()
                        .path("patienceMillis")
                        .asInt())
                .isEqualTo(12_000);
    }

    @Test
    void copyThatFailsRaisesAnAlarm() {
        manager.post("/vms", VM.formatted("web"));
        agents.refuses = Command::hasCopyVolume;
        manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"web\"}");

        assertThat(failure("twin-disk0").path("code").asText()).isEqualTo("volume-failed");
        assertThat(manager.get("/alarms").body().toString()).contains("alarm-copy-failed", "delete twin, twin-disk0");
        manager.send("DELETE", "/vms/twin", null);
        manager.send("DELETE", "/volumes/twin-disk0", null);
        await().until(() -> !manager.get("/alarms").body().toString().contains("alarm-copy-failed"));
    }

    @Test
    void moveUnderAGuestStopsAtTheLine() {
        manager.post("/vms", VM.formatted("web"));
        manager.post("/vms/web/actions/start", "");
        await().until(() ->
                manager.get("/vms/web").body().path("state").asText().equals("running"));
        manager.post("/volumes", """
                {"datastore": "shared", "name": "moved", "replaces": {"vm": "web", "disk": "disk0"}}""");
        free(49);
        assertThat(failure("moved").at("/text/en").asText()).contains("less than 5 %", "keeps its old disk");
    }
}
