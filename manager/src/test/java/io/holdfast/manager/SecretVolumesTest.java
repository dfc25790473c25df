package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cloud-init data and the firmware of a VM serve only that VM. */
class SecretVolumesTest extends BackupRoutesRig {
    private static final String VM = "{'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, %s}";
    private static final String DISK = "'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]";

    private void createWithSeed(String name) {
        send(201, "POST", "/vms", VM.formatted(name, DISK + ", 'cloudInit': {'userData': '#cloud-config'}"));
    }

    private void awaitVolumes() {
        until(() -> !text("/volumes").contains("creating"));
    }

    private void assertSecret(String name) {
        JsonNode volume = manager.get("/volumes/" + name).body();
        String datastore = "'datastore': '" + volume.at("/datastore/name").asText() + "'";
        String file = datastore + ", 'volume': '" + volume.path("file").asText() + "'";
        String disk = file + ", 'allowReplaced': true";
        assertThat(List.of(
                        send(
                                409,
                                "POST",
                                "/volumes",
                                "{'name': 'copy', %s, 'copyOf': '%s'}".formatted(datastore, name)),
                        send(409, "GET", "/volumes/" + name + "/content", ""),
                        send(409, "POST", "/vms/web/disks", "{" + disk + ", 'readOnly': true}"),
                        send(409, "POST", "/vms", VM.formatted("reader", "'hardware': {'disc': {" + file + "}}")),
                        send(409, "POST", "/vms", VM.formatted("reader", "'disks': [{" + disk + "}]")),
                        send(
                                409,
                                "POST",
                                "/vms",
                                VM.formatted("reader", "'disks': [{%s, 'image': '%s'}]".formatted(datastore, name)))))
                .allMatch(problem -> problem.path("code").asText().startsWith("volume-secret"))
                .allMatch(problem -> problem.toString().contains("--firmware-volume") == name.endsWith("-firmware"));
        assertThat(volume.path("secret").asBoolean()).isTrue();
    }

    @Test
    void aSeedIsNeitherReadNorLentAndStaysSecretWithoutItsVm() {
        createWithSeed("app.example");
        assertSecret("app.example-seed");
        send(409, "POST", "/vms/app.example/disks/seed/actions/lend", "{'to': 'web'}");

        send(204, "DELETE", "/vms/app.example", "");
        assertSecret("app.example-seed");
        send(204, "DELETE", "/volumes/app.example-seed", "");
    }

    @Test
    void firmwareIsSecretInAVmInATemplateAndWhenKeptButStillServesALaterVm() {
        send(201, "POST", "/vms", VM.formatted("desk", DISK + ", 'hardware': {'firmware': 'uefi', 'tpm': true}"));
        assertSecret("desk-firmware");
        send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': 'golden', 'templateOf': 'desk'}");
        awaitVolumes();
        assertSecret("golden-firmware");

        send(204, "DELETE", "/vms/desk", "");
        assertSecret("desk-firmware");
        String kept = ", 'hardware': {'firmware': 'uefi', 'tpm': true}, 'firmwareVolume': 'desk-firmware'";
        send(201, "POST", "/vms", VM.formatted("later", DISK + kept));
    }

    @Test
    void aMovedSecretAndItsOldCopyStaySecretUnderAnyName() {
        createWithSeed("app");
        String move = "{'datastore': 'shared', 'name': 'harmless', 'replaces': {'vm': 'app', 'disk': 'seed'}}";
        send(201, "POST", "/volumes", move);
        awaitVolumes();
        assertSecret("harmless");

        send(204, "DELETE", "/vms/app", "");
        assertSecret("harmless");
        assertSecret("app-seed-old");
    }

    @Test
    void aSeedLeavesABackupOnlyWithItsVm() {
        createWithSeed("app");
        job("/vms/app/backups", "{'repository': 'nas'}", "done");
        String backup = NAS + "/backups/"
                + manager.get(NAS + "/backups").body().at("/items/0/id").asText();

        assertThat(List.of(
                        send(409, "POST", backup + "/actions/restore", "{'disk': 'seed', 'name': 'harmless'}"),
                        send(409, "POST", backup + "/disks/seed/actions/open", "{}"),
                        send(409, "GET", backup + "/disks/seed/content?path=/user-data", "")))
                .allMatch(problem -> problem.path("code").asText().equals("volume-secret"));
    }

    @Test
    void anOrdinaryVolumeWithSuchANameIsNoSecret() {
        send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': 'router-firmware', 'sizeBytes': 1048576}");
        send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': 'copy', 'copyOf': 'router-firmware'}");
    }
}
