package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data of an encrypted VM leave in plain text only on request. */
class EncryptedBackupTest extends BackupRoutesRig {
    private void saveRecoveryKey() {
        String key = manager.send("POST", "/encryption/recovery-key", "")
                .body()
                .path("recoveryKey")
                .asText();
        send(200, "PUT", "/encryption/recovery-key", "{'recoveryKey': '" + key + "'}");
    }

    @Test
    void anExportMustAskForPlainDataAndAnotherSiteRestoresOnlyWhenItCanEncrypt(@TempDir Path secondSite) {
        saveRecoveryKey();
        send(
                201,
                "POST",
                "/vms",
                "{'name': 'vault', 'cpuCores': 1, 'memoryBytes': 67108864, 'encrypted': true, "
                        + "'hardware': {'firmware': 'uefi'}, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        job("/vms/vault/backups", "{'repository': 'nas'}", "done");
        manager.post("/vms/vault/actions/start", "");
        until(() -> cluster.vm("vault").path("state").asText().equals("running"));
        assertThat(send(409, "POST", "/vms/vault/disk-exports", "{'client': 'tape'}")
                        .toString())
                .contains("--decrypt");
        JsonNode export = send(201, "POST", "/vms/vault/disk-exports", "{'client': 'tape', 'decrypt': true}");
        send(204, "POST", "/vms/vault/disk-exports/" + export.path("checkpoint").asText() + "/actions/close", "");
        until(() -> text("/audit").replace("\\", "").contains("\"decrypt\":true"));

        moveTo(secondSite);
        JsonNode backup = manager.get(NAS + "/backups").body().at("/items/0");
        assertThat(backup.path("encrypted").asBoolean()).isTrue();
        String restore = NAS + "/backups/" + backup.path("id").asText() + "/actions/restore";
        assertThat(send(409, "POST", restore, "{}").toString()).contains("recovery key");
        send(200, "PUT", "/recovery-plans/all", "{'repository': 'nas', 'groups': [{'vms': ['vault']}]}");
        until(() -> text("/recovery-plans").contains("recovery key"));

        saveRecoveryKey();
        send(202, "POST", restore, "{}");
        send(202, "POST", restore, "{'disk': 'disk0'}");
        until(() -> !text("/volumes").contains("creating"));
        assertThat(cluster.vm("vault").path("encryption").asText()).isEqualTo("full");
        assertThat(manager.get("/volumes").items())
                .isNotEmpty()
                .allMatch(volume -> volume.path("encrypted").asBoolean());
    }

    @Test
    void anAgentThatWouldWriteAnEncryptedSeedInPlainIsNotAsked() {
        saveRecoveryKey();
        for (JsonNode host : manager.get("/hosts").items()) {
            cluster.host(host.path("name").asText()).level = 0;
            agents.lost(host.path("id").asText());
        }
        until(() -> !text("/hosts").contains("twin"));
        agents.advance(Duration.ofSeconds(2));

        String vm = "{'name': 'vault', 'cpuCores': 1, 'memoryBytes': 67108864, 'encrypted': true, "
                + "'cloudInit': {'userData': '#cloud-config'}, "
                + "'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}";
        assertThat(send(409, "POST", "/vms", vm).path("code").asText()).isEqualTo("seed-needs-upgrade");
        assertThat(text("/volumes")).doesNotContain("vault");
    }
}
