package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.holdfast.manager.storage.volumes.Checksum;
import io.holdfast.protocol.agent.Carried;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import org.junit.jupiter.api.Test;

/** The ways out: an OVA, and changed blocks for other backup products. */
class ExportRoutesTest extends BackupRoutesRig {
    private static final String EXPORTS = "/vms/web/disk-exports";

    private void runs() {
        manager.post("/vms/web/actions/start", "");
        until(() -> cluster.vm("web").path("state").asText().equals("running"));
    }

    @Test
    void anOvaDescribesItsVmAndEndsWithItsManifest() throws Exception {
        send(200, "PATCH", "/vms/web", "{'displayName': 'Shop <&> Co'}");
        byte[] ova = send(200, "GET", "/vms/web/ova/content", "")
                .path("text")
                .asText()
                .getBytes(StandardCharsets.UTF_8);

        Map<String, byte[]> members = new LinkedHashMap<>();
        try (TarFile tar = new TarFile(ova)) {
            for (TarArchiveEntry member : tar.getEntries()) {
                members.put(member.getName(), tar.getInputStream(member).readAllBytes());
            }
        }
        assertThat(members.keySet()).containsExactly("web.ovf", "web-disk0.vmdk", "web.firmware", "web.mf");
        assertThat(new String(members.get("web.mf"), StandardCharsets.UTF_8))
                .contains("SHA256(web-disk0.vmdk)= "
                        + Checksum.of(("disk" + "\0".repeat(508)).getBytes(StandardCharsets.UTF_8), 64));
        String parts = "[{'file': 'web.ova', 'sizeBytes': " + ova.length + ", 'offset': 0, 'data': '"
                + Base64.getEncoder().encodeToString(ova) + "'}]";
        JsonNode read = send(200, "POST", "/imports/files/preview", "{'files': ['web.ova'], 'parts': " + parts + "}")
                .at("/vms/0");
        assertThat(read.toString()).contains("Shop <&> Co", "\"cpuCores\":2", "67108864", "\"uefi\"", "business");
        assertThat(text("/audit")).contains("/ova/content");
        runs();
        assertThat(manager.get("/vms/web/ova/content").code()).isEqualTo("export-not-off");
    }

    @Test
    void aStartCutsTheOvaOffAndTheAuditSaysWhy() throws Exception {
        agents.transfers.holdsExports = true;
        var export =
                CompletableFuture.supplyAsync(() -> manager.get("/vms/web/ova/content"), Thread::startVirtualThread);
        var disk = agents.transfers.downloads.take();
        disk.onNext(Carried.newBuilder()
                .setData(ByteString.fromHex("0000000000000004"))
                .build());
        runs();
        disk.onNext(
                Carried.newBuilder().setData(ByteString.copyFromUtf8("disk")).build());

        assertThatThrownBy(export::join).hasCauseInstanceOf(UncheckedIOException.class);
        until(() -> text("/audit?outcome=refused").contains("/ova/content"));
        assertThat(reasonOfLastEntry(manager, "&outcome=refused")).isEqualTo("export-not-off");
    }

    /** Empty: an error inside. A download's last entry is stored only after its connection was cut. */
    static String reasonOfLastEntry(RestClient root, String filter) {
        return await().until(
                        () -> root.get("/audit?limit=1" + filter).items().path(0),
                        entry -> !entry.path("outcome").asText().equals("begun"))
                .at("/details/code")
                .asText();
    }

    @Test
    void anExportNamesTheChangesSinceItsClientsLastOne() {
        assertThat(send(409, "POST", EXPORTS, "{'client': 'other'}").toString()).contains("disk-export-not-running");
        runs();
        JsonNode first = send(201, "POST", EXPORTS, "{'client': 'other'}");
        String checkpoint = first.path("checkpoint").asText();
        assertThat(first.at("/disks/0").toString())
                .contains("nbds://", ":10809/disk0")
                .doesNotContain("changes");
        assertThat(send(409, "POST", EXPORTS, "{'client': 'third'}").toString()).contains(checkpoint);
        send(204, "POST", EXPORTS + "/" + checkpoint + "/actions/close", "");

        JsonNode second = send(201, "POST", EXPORTS, "{'client': 'other', 'since': '" + checkpoint + "'}");

        assertThat(second.at("/disks/0/changes").asText()).endsWith(checkpoint);
        assertThat(second.path("authority")).isNotEqualTo(first.path("authority"));
        assertThat(text("/audit")).contains("disk-exports").doesNotContain("PRIVATE KEY");
    }

    @Test
    void anExportWhoseVmHasStoppedDoesNotCloseWell() {
        runs();
        String checkpoint = send(201, "POST", EXPORTS, "{'client': 'other'}")
                .path("checkpoint")
                .asText();
        manager.post("/vms/web/actions/stop", "{\"force\": true}");
        until(() -> cluster.vm("web").path("state").asText().equals("stopped"));

        assertThat(send(409, "POST", EXPORTS + "/" + checkpoint + "/actions/close", "")
                        .toString())
                .contains("Drop what was read");
    }

    @Test
    void anOvaKeepsItsBootDiskAndNoNameSpoilsIt() throws Exception {
        manager.post("/vms/web/disks", "{\"datastore\": \"shared\", \"sizeBytes\": 1048576}");
        send(200, "PATCH", "/vms/web", "{'displayName': 'we\\uffffb\\ufffe 😀', 'hardware': {'bootDisks': ['disk1']}}");

        JsonNode read = exportedAndRead("web", "");

        assertThat(read.path("name").asText()).isEqualTo("web 😀");
        assertThat(read.at("/hardware/bootDisks/0").asText()).isEqualTo("disk1");
    }

    @Test
    void anOvaKeepsItsFirmwareAndEachDiskAsItsGuestSawIt() {
        send(201, "POST", "/vms", """
                {'name': 'desk', 'cpuCores': 1, 'memoryBytes': 67108864, 'diskIds': ['disk0', 'disk5'],
                 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576},
                           {'datastore': 'shared', 'volume': 'tools.img', 'readOnly': true}],
                 'nics': [{'network': 'business'}],
                 'slots': [{'device': 'dmi', 'pci': 5}, {'device': 'nic0', 'pci': 18, 'bridged': true}],
                 'hardware': {'firmware': 'secure-boot', 'tpm': true, 'secureBoot2023': true,
                              'diskBuses': {'disk5': 'virtio-blk'}}}""");

        JsonNode read = exportedAndRead("desk", "?withTpm=true");

        assertThat(read.at("/firmware/file").asText()).isEqualTo("desk.firmware");
        assertThat(read.at("/disks/1/readOnly").asBoolean()).isTrue();
        assertThat(read.path("hardware").toString()).contains("\"secureBoot2023\":true", "{\"disk5\":\"virtio-blk\"}");
        assertThat(read.path("settings").toString())
                .contains("[\"disk0\",\"disk5\"]", "\"dmi\"", "\"pci\":18,\"bridged\":true");
        assertThat(read.path("notes").toString()).contains("same-tpm").doesNotContain("new-tpm", "uefi-entries");
        assertThat(exportedAndRead("desk", "").path("notes").toString()).contains("new-tpm");
        assertThat(text("/audit")).contains("with the keys in its TPM");

        String token = send(201, "POST", "/tokens", "{'name': 'ops', 'roles': ['operator']}")
                .path("token")
                .asText();
        try (RestClient operator = new RestClient(manager.manager.restPort(), token)) {
            assertThat(operator.get("/vms/desk/ova/content?withTpm=true").code())
                    .isEqualTo("role-missing");
        }
    }

    @Test
    void aPlannedSnapshotWaitsForAnExport() {
        runs();
        String checkpoint = send(201, "POST", EXPORTS, "{'client': 'other'}")
                .path("checkpoint")
                .asText();
        send(200, "PUT", "/vms/web/snapshot-plan", "{'everyMinutes': 60, 'keep': 2}");
        agents.advance(Duration.ofSeconds(15));
        assertThat(manager.get("/vms/web/snapshots").items()).isEmpty();

        send(204, "POST", EXPORTS + "/" + checkpoint + "/actions/close", "");
        until(() -> !manager.get("/vms/web/snapshots").items().isEmpty());
    }
}
