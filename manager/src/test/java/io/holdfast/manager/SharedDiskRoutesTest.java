package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.CephStatus;
import io.holdfast.protocol.agent.Outcome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Shared disks over REST, down to the database. */
class SharedDiskRoutesTest extends InventoryRig {
    private static final String DATA = "{'datastore': 'shared', 'volume': 'data', 'sharing': 'multi-writer'}";

    private static String volume(String name, String more) {
        return "{'datastore': 'shared', 'name': '" + name + "', 'sizeBytes': 1048576, " + more + "}";
    }

    private void post(String code, String path, String body) {
        refused(code, root, "POST", path, body);
    }

    private void makePair() {
        JsonNode made = done(root, "POST", "/volumes", volume("data", "'sharing': 'multi-writer'"));
        assertThat(made.path("format").asText()).isEqualTo("raw");
        assertThat(made.path("sharing").asText()).isEqualTo("multi-writer");
        for (String name : List.of("db1", "db2")) {
            done(root, "POST", "/vms", vm("'name': '" + name + "'"));
            done(root, "POST", "/vms/" + name + "/disks", DATA);
        }
    }

    @Test
    void volumeOutlivesAllButItsLastMember() {
        makePair();
        JsonNode disk = cluster.vm("db1").at("/disks/1");
        assertThat(disk.path("sharing").asText()).isEqualTo("multi-writer");
        assertThat(disk.path("sharedWith").findValuesAsText("name")).containsExactly("db2");

        done(
                root,
                "DELETE",
                "/clusters/default/rules/"
                        + each(root, "/clusters/default/rules", "name").getFirst(),
                "");
        await().untilAsserted(() ->
                assertThat(root.get("/readiness").body().toString()).contains("shared-disk-together"));

        done(root, "DELETE", "/vms/db1?disks=true", "");
        assertThat(each(root, "/volumes", "name")).contains("data").doesNotContain("db1-disk0");
        done(root, "DELETE", "/vms/db2?disks=true", "");
        assertThat(each(root, "/volumes", "name")).doesNotContain("data");
    }

    @Test
    void aPartnerIsNamedOnlyToThoseWhoSeeIt() throws IOException {
        makePair();
        done(root, "PATCH", "/vms/db1", "{'tags': ['mine']}");
        RestClient tenant = as("operator@default/mine");
        URLConnection stream = URI.create("http://127.0.0.1:" + root.manager.restPort() + "/api/v1/events/stream")
                .toURL()
                .openConnection();
        stream.setReadTimeout(30_000);
        stream.setRequestProperty("Authorization", "Bearer " + token("viewer@default/mine"));
        try (var events = new BufferedReader(new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(List.of(
                            events.lines()
                                    .filter(line -> line.startsWith("data:"))
                                    .findFirst()
                                    .orElseThrow(),
                            tenant.get("/vms").body().toString(),
                            tenant.get("/vms/db1").body().toString(),
                            done(tenant, "POST", "/vms/db1/actions/start", "{}").toString()))
                    .allSatisfy(answer -> assertThat(answer).contains("\"sharedWith\":[]"));
        }
        done(root, "PATCH", "/vms/db2", "{'tags': ['mine']}");
        assertThat(tenant.get("/vms/db1")
                        .body()
                        .at("/disks/1/sharedWith/0/name")
                        .asText())
                .isEqualTo("db2");
    }

    @Test
    void whatCannotWorkIsRefusedAndLeavesNothing() {
        makePair();
        done(root, "POST", "/vms", vm("'name': 'web'"));
        done(root, "PUT", "/vms/web/snapshot-plan", "{'everyMinutes': 1440, 'keep': 1}");
        List<String> volumes = each(root, "/volumes", "name");

        post("reject-sharing-undeclared", "/vms/web/disks", DATA.replace("multi-writer", "none"));
        post("reject-sharing-lun", "/vms/web/disks", DATA.replace("multi-writer", "scsi-reservations"));
        post("reject-sharing-private", "/vms/web/disks", DATA.replace("'data'", "'db1-disk0'"));
        post("reject-sharing-unfit", "/vms/web/disks", DATA.replace("}", ", 'readOnly': true}"));
        post("reject-sharing-copies", "/vms/web/disks", DATA);
        post("reject-sharing-lun", "/volumes", volume("lun", "'sharing': 'scsi-reservations'"));
        post("reject-sharing-unfit", "/volumes", volume("iso", "'sharing': 'multi-writer', 'image': true"));
        post("field-value", "/volumes", volume("thin", "'sharing': 'multi-writer', 'format': 'qcow2'"));
        post("field-value", "/volumes", volume("odd", "'format': 'shared'"));
        post("disk-not-shareable", "/volumes", volume("older", "'sharing': 'multi-writer'"));
        post("reject-shared-fixed", "/volumes/data/actions/resize", "{'sizeBytes': 2097152}");
        post("reject-shared-fixed", "/volumes", "{'datastore': 'shared', 'replaces': {'vm': 'db1', 'disk': 'disk1'}}");
        post("reject-shared-copy", "/vms/db1/snapshots", "{'name': 'before'}");
        post("reject-shared-copy", "/vms/db1/actions/suspend", "{}");
        post("reject-shared-copy", "/vms/db1/disk-exports", "{'client': 'tape'}");
        post("reject-shared-copy", "/vms/db1/backups", "{}");
        post("reject-shared-copy", "/vms", "{'name': 'db3', 'copyOf': 'db1'}");
        post("reject-shared-copy", "/volumes", "{'datastore': 'shared', 'name': 'gold', 'templateOf': 'db1'}");
        assertThat(root.get("/vms/db1/ova/content").code()).isEqualTo("reject-shared-copy");
        assertThat(each(root, "/volumes", "name")).isEqualTo(volumes);
    }

    @Test
    void aPartnerHearsOfAnEndOnlyWhenCephRefusesTheMember() {
        agents.ceph = CephStatus.newBuilder()
                .setFsid("11111111-2222-3333-4444-555555555555")
                .setReplicas(3)
                .setMinReplicas(2)
                .setFailureDomain("host")
                .build();
        AtomicReference<Outcome> outcome = new AtomicReference<>(Outcome.FAILED);
        for (String host : List.of("host1", "host2")) {
            cluster.host(host).ceph = (asked, result) -> {
                if (asked.hasEndedMember()) {
                    result.setOutcome(outcome.get());
                }
            };
        }
        done(
                root,
                "POST",
                "/datastores",
                "{'name': 'fast', 'ceph': {'monitors': ['10.0.2.1'], 'pool': 'vms', 'username': 'holdfast',"
                        + " 'key': 'AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ=='}}");
        agents.advance(Duration.ofSeconds(5));
        done(
                root,
                "POST",
                "/volumes",
                volume("data", "'sharing': 'multi-writer'").replace("shared", "fast"));
        done(root, "POST", "/vms", vm("'name': 'db1'"));
        done(root, "POST", "/vms/db1/disks", DATA.replace("shared", "fast"));
        done(root, "POST", "/vms/db1/actions/start", "{}");
        agents.advance(Duration.ofSeconds(5));

        JsonNode fence = done(root, "POST", "/vms/db1/actions/fence", "{'waitMillis': 2000}");
        assertThat(fence.path("held").asBoolean()).as("%s", fence).isTrue();
        assertThat(fence.path("ended").asBoolean()).isFalse();
        agents.advance(Duration.ofSeconds(11));
        assertThat(root.get("/alarms").body().toString()).contains("db1 has ended, but datastore fast");
        outcome.set(Outcome.DONE);
        agents.advance(Duration.ofSeconds(30));
        assertThat(root.get("/alarms").body().toString()).doesNotContain("alarm-ceph-blocklist");
        assertThat(root.get("/vms/db1/fence?waitMillis=25000")
                        .body()
                        .path("ended")
                        .asBoolean())
                .isTrue();
    }
}
