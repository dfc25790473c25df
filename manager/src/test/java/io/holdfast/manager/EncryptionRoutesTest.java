package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.holdfast.core.inventory.Disk;
import io.holdfast.manager.frame.store.DefinitionsJson;
import io.holdfast.manager.security.keys.PlayedKeyServer;
import io.holdfast.protocol.disk.KeyIds;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Encrypted VMs over REST, down to the database and to played hosts. */
class EncryptionRoutesTest extends InventoryRig {
    private static final String VAULT = vm("'name': 'vault', 'encrypted': true, 'hardware': {'firmware': 'uefi'}");

    private String saveRecoveryKey() {
        String key = done(root, "POST", "/encryption/recovery-key", "")
                .path("recoveryKey")
                .asText();
        refused("no-recovery-key", root, "POST", "/vms", VAULT);
        String body = "{'recoveryKey': '" + key + "'}";
        done(root, "PUT", "/encryption/recovery-key", body);
        return body;
    }

    private JsonNode get(String path) {
        return root.get(path).body();
    }

    private String keyOf(String vm) {
        return KeyIds.of(get("/vms/" + vm).at("/disks/0/volume").asText());
    }

    private void awaitVolumes() {
        await().until(() -> each(root, "/volumes", "stage").stream().allMatch("ready"::equals));
    }

    private void awaitRunning() {
        await().untilAsserted(() ->
                assertThat(get("/vms/vault").path("state").asText()).isEqualTo("running"));
    }

    private ByteString definitions() {
        return Objects.requireNonNull(agents.storage.areas.get("/srv/shared")).definitions;
    }

    private String keysOnTheDatastore() {
        try {
            return new DefinitionsJson()
                    .read(definitions().toByteArray())
                    .keys()
                    .toString();
        } catch (IOException none) {
            return "";
        }
    }

    @Test
    void allThatIsMadeOfAnEncryptedVmIsEncryptedAndItsKeyLiesThereFirst() {
        saveRecoveryKey();
        agents.refuses = command -> !keysOnTheDatastore()
                .contains(KeyIds.of(command.getCreateVolume().getFile()
                        + command.getCopyVolume().getFile()));
        done(root, "POST", "/vms", VAULT);
        done(root, "POST", "/vms/vault/disks", "{'datastore': 'shared', 'sizeBytes': 1048576}");
        refused("reject-encryption", root, "POST", "/vms", "{'name': 'c', 'copyOf': 'vault', 'encrypted': false}");
        refused("reject-name-taken", root, "POST", "/vms", VAULT);
        assertThat(get("/encryption").path("keys").asInt()).isEqualTo(1);
        done(root, "POST", "/vms", "{'name': 'clone', 'copyOf': 'vault'}");
        done(root, "POST", "/volumes", "{'datastore': 'shared', 'name': 'gold', 'templateOf': 'vault'}");
        done(root, "POST", "/volumes", "{'datastore': 'shared', 'name': 'copy', 'copyOf': 'vault-disk0'}");
        awaitVolumes();
        String key = keyOf("vault");
        done(root, "POST", "/vms", "{'name': 'deployed', 'template': 'gold'}");
        done(root, "POST", "/volumes", "{'datastore': 'shared', 'replaces': {'vm': 'vault', 'disk': 'disk0'}}");
        awaitVolumes();

        assertThat(each(root, "/volumes", "encrypted")).hasSize(14).containsOnly("true");
        assertThat(List.of(keyOf("vault"), keyOf("clone"), keyOf("deployed")))
                .startsWith(key)
                .doesNotHaveDuplicates();
        String lookalike = "{'datastore': 'shared', 'name': 'a." + key + ".qcow2', 'sizeBytes': 1048576}";
        assertThat(done(root, "POST", "/volumes", lookalike).path("encrypted").asBoolean())
                .isFalse();
    }

    @Test
    void eachHostDeletesTheSerialLogsOfAVmThatBecomesEncrypted() {
        saveRecoveryKey();
        String id = done(root, "POST", "/vms", VAULT.replace("true", "false"))
                .path("id")
                .asText();
        done(root, "POST", "/vms/vault/actions/encrypt", "");
        awaitVolumes();

        agents.advance(Duration.ofMinutes(1));

        await().untilAsserted(() -> assertThat(agents.findings.deletedLogs)
                .containsExactlyInAnyOrderElementsOf(each(root, "/hosts", "id").stream()
                        .map(host -> host + " " + id)
                        .toList()));
    }

    @Test
    void plainVmIsEncryptedWhileOffAndANewManagerRecoversIt() {
        String recovery = saveRecoveryKey();
        refused("encrypt-runs", root, "POST", "/vms/vm1/actions/encrypt", "");
        done(root, "POST", "/vms", VAULT.replace("true", "false"));
        done(root, "POST", "/vms/vault/actions/encrypt", "");
        awaitVolumes();
        assertThat(get("/vms/vault").path("encryption").asText()).isEqualTo("full");
        assertThat(each(root, "/volumes", "encrypted")).containsOnly("true");
        await().until(() -> new DefinitionsJson()
                .read(definitions().toByteArray()).definitions().machines().stream()
                        .anyMatch(machine -> machine.vm().disks().stream().allMatch(Disk::encrypted)));

        root.close();
        try (TwinAgents others = new TwinAgents()) {
            TestManager.Panel power = new TestManager.Panel();
            root = TestManager.start(directory.resolve("new"), others, power);
            SmallCluster.build(root, others, power, 2, 0);
            others.storage.areas.put("/srv/lost", Objects.requireNonNull(agents.storage.areas.get("/srv/shared")));
            others.files.addAll(agents.files);
            JsonNode found = done(
                    root,
                    "POST",
                    "/datastore-imports",
                    "{'name': 'found', 'sharedPath': {'path': '/srv/lost'}, 'formerHostsOff': true}");
            assertThat(found.path("warnings").toString()).contains("encryption unlock");
            assertThat(get("/encryption").path("state").asText()).isEqualTo("locked");
            assertThat(done(root, "POST", "/encryption/unlock", recovery)
                            .path("state")
                            .asText())
                    .isEqualTo("ready");
            done(root, "POST", "/vms/vault/actions/start", "{}");
            awaitRunning();
        }
    }

    @Test
    void managerThatStartsWithoutItsKeyServerSaysSoAndTheRecoveryKeyUnlocksIt() throws Exception {
        String recovery = saveRecoveryKey();
        try (PlayedKeyServer server = new PlayedKeyServer(directory)) {
            String login = server.login();
            refused("key-server-address", root, "PUT", "/encryption/key-server", login.replace("127.0.0.1", "a/b"));
            refused("key-server-certificate", root, "PUT", "/encryption/key-server", login.replace("PRIVATE", "X"));
            done(root, "PUT", "/encryption/key-server", login);
            done(root, "POST", "/encryption/rotate", "");
            server.down = true;
            refused("key-server-failed", root, "POST", "/encryption/rotate", "");
            done(root, "POST", "/vms", VAULT);
            done(root, "POST", "/vms/vault/actions/start", "{'host': 'host1'}");
            awaitRunning();
            Set<String> held = cluster.host("host1").keys;

            restart();
            held.clear();
            await().untilAsserted(() ->
                    assertThat(get("/alarms").toString()).contains("alarm-keys-locked", "alarm-key-server"));
            await().untilAsserted(() -> assertThat(get("/readiness").toString()).contains("keys-locked"));
            refused("keys-locked", root, "DELETE", "/encryption/key-server", "");
            done(root, "POST", "/encryption/unlock", recovery);
            await().until(() -> held.contains(keyOf("vault")));
            done(root, "DELETE", "/encryption/key-server", "");
            assertThat(get("/alarms").toString()).doesNotContain("alarm-key");
            assertThat(get("/audit").toString()).contains("/encryption/unlock").doesNotContain("HFRK1", "PRIVATE KEY");
        }
    }

    @Test
    void revokedKeyLocksARestartedManagerAndEndsNoGuest() throws Exception {
        saveRecoveryKey();
        try (PlayedKeyServer server = new PlayedKeyServer(directory)) {
            done(root, "PUT", "/encryption/key-server", server.login());
            done(root, "POST", "/vms", VAULT);
            done(root, "POST", "/vms/vault/actions/start", "{}");
            awaitRunning();
            server.firstState = 4;

            restart();
            await().untilAsserted(() ->
                    assertThat(get("/alarms").toString()).contains("alarm-key-revoked", "alarm-keys-locked"));
            assertThat(get("/encryption").at("/keyServer/revoked").asBoolean()).isTrue();
            awaitRunning();
            assertThat(done(root, "POST", "/encryption/rotate", "")
                            .path("state")
                            .asText())
                    .isEqualTo("ready");
            assertThat(get("/alarms").toString()).doesNotContain("alarm-key");
        }
    }

    @Test
    void everyNodeIsTriedAndWatched() throws Exception {
        saveRecoveryKey();
        InstantSource past = InstantSource.offset(InstantSource.system(), Duration.ofDays(-360));
        try (PlayedKeyServer server = new PlayedKeyServer(directory, "127.0.0.1", past);
                PlayedKeyServer unfit = new PlayedKeyServer(directory.resolve("other"))) {
            String both = server.login().replace(server.address(), server.address() + "', '" + unfit.address());
            JsonNode set = done(root, "PUT", "/encryption/key-server", both).path("keyServer");
            assertThat(set.path("reachable").asBoolean()).isTrue();
            assertThat(set.path("warnings").toString()).contains(unfit.address());

            restart();
            await().untilAsserted(() -> assertThat(get("/alarms").toString())
                    .contains("alarm-key-server-node", "KMIP " + server.address()));
            done(root, "PUT", "/encryption/key-server", server.login());
            assertThat(get("/alarms").toString()).doesNotContain("alarm-key");
        }
    }

    @Test
    void certificateIsCheckedAgainstTheServerName() throws Exception {
        saveRecoveryKey();
        try (PlayedKeyServer server = new PlayedKeyServer(directory, "kmip.test", InstantSource.system())) {
            String path = "/encryption/key-server";
            String named = server.login().replace("{", "{'serverName': 'kmip.test', ");
            refused("key-server-failed", root, "PUT", path, server.login());
            refused("key-server-failed", root, "PUT", path, named.replace("kmip.test", "other.test"));
            refused("key-server-name", root, "PUT", path, named.replace("kmip.test", "kmip.test:5696"));
            assertThat(done(root, "PUT", path, named)
                            .at("/keyServer/serverName")
                            .asText())
                    .isEqualTo("kmip.test");
            done(root, "POST", "/encryption/rotate", "");
        }
    }

    @Test
    void cancelledEncryptionLeavesTheVmAsItWas() {
        saveRecoveryKey();
        JsonNode disks = done(root, "POST", "/vms", vm("'name': 'web'")).path("disks");
        agents.slow = command -> command.hasCopyVolume();
        String task = done(root, "POST", "/vms/web/actions/encrypt", "")
                .path("taskId")
                .asText();
        done(root, "POST", "/tasks/" + task + "/actions/cancel", "");

        assertThat(get("/vms/web").path("disks")).isEqualTo(disks);
    }
}
