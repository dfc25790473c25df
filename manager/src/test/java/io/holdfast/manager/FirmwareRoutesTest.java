package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.FirmwareSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** UEFI variables and TPM state go where their VM goes. */
class FirmwareRoutesTest {
    private static final String DISK = "'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]";

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private final TestManager.Panel panel = new TestManager.Panel();
    private TestManager manager;

    @BeforeEach
    void begin() {
        manager = TestManager.start(directory, agents, panel);
        SmallCluster.build(manager, agents, panel, 2, 0);
        post(201, "/datastores", "{'name': 'fast', 'sharedPath': {'path': '/srv/fast'}}");
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private JsonNode post(int status, String path, String body) {
        RestClient.Answer answer = manager.post(path, body.replace('\'', '"'));
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(status);
        return answer.body();
    }

    private JsonNode create(int status, String name, String more) {
        return post(status, "/vms", "{'name': '" + name + "', " + more + "}");
    }

    private JsonNode vm(String name) {
        return manager.get("/vms/" + name).body();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(30)).until(condition);
    }

    private void awaitVolumes() {
        until(() -> !manager.get("/volumes").body().toString().contains("creating"));
    }

    private FirmwareSource sourceOf(String vm) {
        awaitVolumes();
        String file = vm(vm).at("/firmwareVolume/volume").asText();
        return agents.copies.stream()
                .filter(copy -> copy.getFile().equals(file))
                .map(CopyVolume::getFirmware)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void clonesKeepTheTpmAndTemplatesTheHardware() {
        String small = "'cpuCores': 3, 'memoryBytes': 67108864, " + DISK;
        assertThat(create(422, "a", small + ", 'firmwareDatastore': 'fast'")
                        .path("code")
                        .asText())
                .isEqualTo("firmware-datastore");
        assertThat(create(422, "a", small + ", 'tpmState': 'copy'").path("code").asText())
                .isEqualTo("tpm-state");
        JsonNode original =
                create(201, "a", small + ", 'hardware': {'firmware': 'secure-boot', 'tpm': true, 'windows': true}");
        assertThat(original.path("disks")).hasSize(1);
        String file = original.at("/firmwareVolume/volume").asText();

        post(201, "/volumes", "{'datastore': 'fast', 'name': 'golden', 'image': true, 'copyOf': 'a-disk0'}");
        create(201, "fresh", "'copyOf': 'a', 'tpmState': 'new'");
        create(201, "twin", "'copyOf': 'a', 'datastore': 'fast'");
        assertThat(manager.send("DELETE", "/vms/a?keepFirmware=false", null).status())
                .isEqualTo(204);
        assertThat(agents.files.contains(file)
                        || !manager.get("/volumes/twin-firmware")
                                .body()
                                .toString()
                                .contains("creating"))
                .as("the original's firmware outlasts its copies")
                .isTrue();
        assertThat(sourceOf("twin"))
                .isEqualTo(FirmwareSource.newBuilder().setVolume(file).build());
        assertThat(vm("twin").at("/firmwareVolume/datastore/name").asText()).isEqualTo("fast");
        assertThat(sourceOf("fresh").getNewTpm()).isTrue();

        String image = "'disks': [{'datastore': 'shared', 'image': 'golden'}]";
        JsonNode heir = create(201, "heir", image);
        assertThat(heir.path("cpuCores").asInt()).isEqualTo(3);
        assertThat(heir.path("hardware")).isEqualTo(original.path("hardware"));
        assertThat(sourceOf("heir").getVolume()).startsWith("golden-firmware-");
        assertThat(sourceOf("heir").getNewTpm()).isTrue();
        assertThat(create(201, "plain", image + ", 'hardware': {'firmware': 'bios'}")
                        .has("firmwareVolume"))
                .isFalse();
        awaitVolumes();
        assertThat(manager.send("DELETE", "/volumes/golden", null).status()).isEqualTo(204);
        assertThat(agents.files).noneMatch(name -> name.startsWith("golden"));
    }

    @Test
    void tpmStaysWhileADiskStays() {
        String uefi = "'cpuCores': 1, 'memoryBytes': 67108864, " + DISK + ", 'hardware': {'firmware': 'uefi', 'tpm': ";
        create(201, "kept", uefi + "true}");
        create(201, "whole", uefi + "true}");
        create(201, "declined", uefi + "true}");
        create(201, "plain", uefi + "false}");
        awaitVolumes();

        for (String request : List.of("kept", "whole?disks=true", "declined?keepFirmware=false", "plain")) {
            assertThat(manager.send("DELETE", "/vms/" + request, null).status()).isEqualTo(204);
        }

        assertThat(manager.get("/volumes")
                        .body()
                        .path("items")
                        .valueStream()
                        .map(each -> each.path("name").asText()))
                .containsExactlyInAnyOrder("kept-disk0", "kept-firmware", "declined-disk0", "plain-disk0");
    }

    @Test
    void newVmBeginsWithTheFirmwareThatADeletedOneHasLeftAndWithNoOther() {
        String uefi = "'cpuCores': 1, 'memoryBytes': 67108864, 'hardware': {'firmware': 'uefi', 'tpm': true}, " + DISK;
        create(201, "a", uefi);
        awaitVolumes();
        assertThat(create(422, "b", uefi + ", 'firmwareVolume': 'a-firmware'").toString())
                .as("of a VM that exists")
                .contains("a deleted VM has left");
        post(201, "/volumes", "{'datastore': 'fast', 'replaces': {'vm': 'a', 'disk': 'firmware'}}");
        until(() -> vm("a").at("/firmwareVolume/datastore/name").asText().equals("fast"));
        String file = vm("a").at("/firmwareVolume/volume").asText();
        assertThat(manager.send("DELETE", "/vms/a?keepFirmware=true", null).status())
                .isEqualTo(204);

        create(201, "b", uefi + ", 'firmwareVolume': 'a-firmware'");

        assertThat(sourceOf("b").getVolume()).isEqualTo(file);
        assertThat(sourceOf("b").getNewTpm()).isFalse();
        create(201, "c", uefi + ", 'firmwareVolume': 'a-firmware', 'tpmState': 'new'");
        assertThat(sourceOf("c").getNewTpm()).isTrue();
    }

    @Test
    void vmOfAnOlderVersionGetsAVolumeThatFollowsItsFirstDisk() throws SQLException {
        String id = create(201, "old", "'cpuCores': 1, 'memoryBytes': 67108864, " + DISK)
                .path("id")
                .asText();
        manager.close();
        agents.detach();
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("holdfast.db"));
                Statement sql = database.createStatement()) {
            sql.executeUpdate("update vms set content = replace(content, 'BIOS', 'UEFI')");
        }
        manager = TestManager.start(directory, agents, panel);
        until(() -> manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"old\"}")
                        .status()
                == 201);
        assertThat(sourceOf("twin").getVmId()).isEqualTo(id);
        assertThat(vm("old").has("firmwareVolume")).isFalse();

        post(201, "/volumes", "{'datastore': 'fast', 'name': 'moved', 'replaces': {'vm': 'old', 'disk': 'disk0'}}");
        awaitVolumes();
        assertThat(agents.copies)
                .anyMatch(copy -> copy.getFile().startsWith("old-firmware-")
                        && copy.getFirmware().getVmId().equals(id));
        assertThat(vm("old").at("/disks/0/datastore/name").asText()).isEqualTo("fast");
        assertThat(vm("old").at("/firmwareVolume/datastore/name").asText()).isEqualTo("fast");
    }
}
