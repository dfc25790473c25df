package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the routes of backup jobs and imports promise about work that they have accepted. */
class AcceptedWorkTest extends BackupRoutesRig {
    private static final String[] KEY = {"Idempotency-Key", "once"};
    private static final String[] CHINESE = {"Accept-Language", "zh"};

    /** The next manager hears no host, so it waits for three minutes, and then gives the work up. */
    private void restart() {
        manager.close();
        List.of("host1", "host2").forEach(host -> cluster.host(host).powerOff());
        agents.detach();
        manager = TestManager.start(directory, agents, panel);
    }

    @Test
    void aBackupIsStillKnownAfterItsManagerHasStopped() {
        agents.repository.slow = true;
        String body = "{\"repository\": \"nas\"}";
        JsonNode accepted = manager.post("/vms/web/backups", body, KEY).body();
        String job = accepted.path("id").asText();
        until(() -> agents.repository.underWay.containsKey(job));
        restart();

        assertThat(manager.post("/vms/web/backups", body, KEY).body()).isEqualTo(accepted);
        assertThat(text("/backup-jobs/" + job)).contains("\"waiting\"");
        agents.advance(Duration.ofSeconds(190));
        assertThat(send(200, "GET", "/backup-jobs/" + job, "").toString())
                .contains("\"failed\"", "\"web\"", "\"nas\"", "Begin it again");
        assertThat(text("/backup-jobs")).contains(job);
    }

    @Test
    void anImportThatIsRepeatedUnderItsKeyBeginsOnce() {
        agents.transfers.converter = cluster.host("host2").id();
        send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': 'sent-0', 'sizeBytes': 3, 'upload': true}");
        manager.send("PUT", "/volumes/sent-0/content", "abc", "Content-Type", "application/octet-stream");
        String body = """
                {"name": "shop", "cpuCores": 1, "memoryBytes": 134217728,
                 "disks": [{"datastore": "shared", "volume": "sent-0"}]}""";
        RestClient.Answer first = manager.post("/imports/uploaded", body, KEY);
        assertThat(first.status()).as("%s", first.body()).isEqualTo(202);
        until(() -> !agents.transfers.conversions.isEmpty());

        assertThat(manager.post("/imports/uploaded", body, KEY).body()).isEqualTo(first.body());
        assertThat(manager.post("/imports/uploaded", body).code()).isEqualTo("name-taken");
        assertThat(manager.post("/imports", "{}", KEY).code()).isEqualTo("key-reused");
        restart();
        assertThat(manager.post("/imports/uploaded", body, KEY).body()).isEqualTo(first.body());
        assertThat(text("/imports/shop")).contains("\"running\"");
        agents.advance(Duration.ofSeconds(190));
        assertThat(text("/imports/shop")).contains("\"failed\"", "sent-0, shop-v2v0");
    }

    @Test
    void failuresOfBackupsComeInBothLanguages() {
        agents.repository.slow = true;
        send(200, "PUT", "/backup-policies/nightly", "{'repository': 'nas'}");
        until(() -> !agents.repository.underWay.isEmpty());
        String job = agents.repository.underWay.keySet().iterator().next();
        send(202, "POST", "/vms/web/actions/start", "");
        ended(job, "failed");

        String english = "the VM was started, migrated or changed during the backup";
        String chinese = "备份期间虚拟机被启动、迁移或修改";
        assertThat(manager.get("/backup-jobs/" + job).body().path("failure").asText())
                .isEqualTo(english);
        assertThat(manager.get("/backup-jobs/" + job, CHINESE)
                        .body()
                        .path("failure")
                        .asText())
                .isEqualTo(chinese);
        assertThat(manager.get("/backup-status").body().at("/items/0/failure").asText())
                .isEqualTo(english);
        assertThat(manager.get("/backup-status", CHINESE)
                        .body()
                        .at("/items/0/failure")
                        .asText())
                .isEqualTo(chinese);
        until(() -> text("/alarms").contains("alarm-vm-backup-failed"));
        assertThat(manager.get("/alarms").items())
                .filteredOn(alarm -> alarm.path("code").asText().equals("alarm-vm-backup-failed"))
                .singleElement()
                .satisfies(alarm -> {
                    assertThat(alarm.at("/text/zh").asText()).contains(chinese).doesNotContain(english);
                    assertThat(alarm.at("/arguments/2").asText()).isEqualTo(english);
                });
    }
}
