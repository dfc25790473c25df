package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.DiskFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole manager gets a database back that is older than its inventory. */
class RestoredInventoryTest {
    private static final String VM = """
            {"name": "%s", "cpuCores": 1, "memoryBytes": 67108864, "disks": [{"datastore": "%s", "sizeBytes": 1048576}]}""";

    private final TwinAgents agents = new TwinAgents();
    private final TestManager.Panel panel = new TestManager.Panel();

    @TempDir
    Path folder;

    @SuppressWarnings("NullAway.Init")
    private TestManager manager;

    @AfterEach
    void stop() {
        manager.close();
        agents.close();
    }

    private void restart(String from, String to) throws IOException {
        manager.close();
        agents.detach();
        Files.copy(folder.resolve(from), folder.resolve(to), StandardCopyOption.REPLACE_EXISTING);
        manager = TestManager.start(folder.resolve("state"), agents, panel);
    }

    private static void until(Runnable holds) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(holds::run);
    }

    private void taken(String path, String body) {
        until(() -> {
            RestClient.Answer answer = manager.post(path, body);
            assertThat(answer.status()).as("%s", answer.body()).isBetween(200, 299);
        });
    }

    private JsonNode vm(String name) {
        return manager.get("/vms/" + name).body();
    }

    @Test
    void whatRunsWinsAndWhatIsOffFollowsTheStorage() throws IOException {
        manager = TestManager.start(folder.resolve("state"), agents, panel);
        SmallCluster.build(manager, agents, panel, 2, 0);
        taken("/vms", VM.formatted("web", "shared"));
        taken("/vms", VM.formatted("db", "shared"));
        String oldDisk = vm("db").at("/disks/0/volume").asText();
        restart("state/holdfast.db", "backup.db");

        taken("/datastores", "{\"name\": \"later\", \"sharedPath\": {\"path\": \"/srv/later\"}}");
        assertThat(manager.send("DELETE", "/vms/web", null).status()).isEqualTo(204);
        taken("/vms", VM.formatted("web", "later"));
        taken("/vms/web/actions/start", "");
        taken("/volumes", """
                {"datastore": "later", "name": "moved", "replaces": {"vm": "db", "disk": "disk0"}}""");
        until(() -> assertThat(agents.findings.byVolume).containsKey(oldDisk));
        until(() -> assertThat(vm("web").path("state").asText()).isEqualTo("running"));
        String web = vm("web").path("id").asText();
        String newDisk = vm("db").at("/disks/0/volume").asText();
        agents.findings.byVolume.put(
                newDisk, DiskFinding.newBuilder().setSizeBytes(2L << 40).build());

        restart("backup.db", "state/holdfast.db");
        taken("/clusters/default/actions/adopt", "{\"cluster\": \"default\"}");
        until(() -> assertThat(vm("db").has("unverified")).as("%s", vm("db")).isFalse());
        assertThat(vm("db").at("/disks/0/volume").asText()).isEqualTo(newDisk);
        assertThat(manager.get("/volumes/moved").body().path("sizeBytes").asLong())
                .isEqualTo(2L << 40);
        assertThat(manager.get("/volumes/db-disk0").body().path("file").asText())
                .isEqualTo(newDisk);
        assertThat(manager.get("/volumes/db-disk0-old").body().path("replaced").asBoolean())
                .isTrue();
        assertThat(vm("web").path("id").asText()).isEqualTo(web);
        assertThat(vm("web-old").at("/unverified/text/en").asText()).contains("has taken its name");
        assertThat(manager.post("/vms/web-old/actions/start", "").status()).isEqualTo(409);
        assertThat(agents.starts()).hasSize(1);
    }
}
