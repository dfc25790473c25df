package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.TakeBackup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A manager with twin hosts, the VM web and the repository nas. */
abstract class BackupRoutesRig {
    static final ApiDocument DOCUMENT = new ApiDocument();
    static final String NAS = "/backup-repositories/nas";
    static final String ACCESS = "{'location': '/mnt/nas', 'password': '" + TwinRepository.PASSWORD + "'";

    @TempDir
    Path directory;

    TwinAgents agents = new TwinAgents();
    final TestManager.Panel panel = new TestManager.Panel();
    TestManager manager;
    SmallCluster cluster;

    @BeforeEach
    void begin() {
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 2, 0);
        send(
                201,
                "POST",
                "/vms",
                "{'name': 'web', 'cpuCores': 2, 'memoryBytes': 67108864, 'priority': 'high', "
                        + "'hardware': {'firmware': 'uefi', 'tpm': true}, 'nics': [{'network': 'business'}], "
                        + "'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        send(200, "PUT", NAS, ACCESS + "}");
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    /** Nothing is left of the first site but a copy of the repository, its password and the signing key. */
    void moveTo(Path secondSite) {
        String key = send(200, "POST", "/backup-signing-key", "")
                .path("signingSecret")
                .asText();
        assertThat(text("/audit")).contains("backup-signing-key").doesNotContain(key);
        Map<String, TakeBackup> copy = agents.repository.backups;
        end();
        agents = new TwinAgents();
        agents.repository.backups.putAll(copy);
        manager = TestManager.start(secondSite, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 2, 0);
        send(200, "PUT", NAS, ACCESS + "}");
        assertThat(manager.get(NAS + "/site-backups").items()).isEmpty();
        send(422, "PUT", NAS, ACCESS + ", 'signingSecret': '" + "0".repeat(32) + "'}");
        send(200, "PUT", NAS, ACCESS + ", 'signingSecret': '" + key + "'}");
        assertThat(text("/audit")).doesNotContain(key);
    }

    String job(String path, String body, String stage) {
        String job = "/backup-jobs/" + send(202, "POST", path, body).path("id").asText();
        until(() -> manager.get(job).body().path("stage").asText().matches("done|failed"));
        assertThat(manager.get(job).body().path("stage").asText()).as(text(job)).isEqualTo(stage);
        return text(job);
    }

    JsonNode send(int status, String method, String path, String body) {
        RestClient.Answer answer = manager.send(method, path, body.replace('\'', '"'));
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(status);
        return answer.body();
    }

    String text(String path) {
        return manager.get(path).body().toString();
    }

    String backUp() {
        return send(202, "POST", "/vms/web/backups", "{'repository': 'nas'}")
                .path("id")
                .asText();
    }

    String ended(String job, String stage) {
        until(() ->
                manager.get("/backup-jobs/" + job).body().path("stage").asText().equals(stage));
        return job;
    }

    static void until(Callable<Boolean> holds) {
        await().atMost(Duration.ofSeconds(90)).until(holds);
    }

    /** What the preview of an import makes of this VM's OVA. */
    JsonNode exportedAndRead(String vm, String query) {
        return read(exported(vm, query));
    }

    byte[] exported(String vm, String query) {
        return send(200, "GET", "/vms/" + vm + "/ova/content" + query, "")
                .path("text")
                .asText()
                .getBytes(StandardCharsets.UTF_8);
    }

    JsonNode read(byte[] ova) {
        String parts = "[{'file': 'a.ova', 'sizeBytes': " + ova.length + ", 'offset': 0, 'data': '"
                + Base64.getEncoder().encodeToString(ova) + "'}]";
        return send(200, "POST", "/imports/files/preview", "{'files': ['a.ova'], 'parts': " + parts + "}")
                .at("/vms/0");
    }
}
