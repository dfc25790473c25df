package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.inventory.Disk;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each site encrypts a replicated VM with a key of its own. */
class EncryptedReplicaTest {
    private final TaskWorld a;

    EncryptedReplicaTest(@TempDir Path directory) {
        a = new TaskWorld(directory);
    }

    @AfterEach
    void close() {
        a.close();
    }

    @Test
    void anEncryptedVmGetsAReplicaOnlyUnderAKeyOfTheStandbySite() {
        TwoSites sites = a.sites();
        TaskWorld b = sites.b;
        saveRecoveryKey(a);
        a.must(
                "POST",
                "/vms",
                "{'name': 'vault', 'cpuCores': 1, 'memoryBytes': 67108864, 'encrypted': true, "
                        + "'hardware': {'firmware': 'uefi'}, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        a.finish("POST", "/vms/vault/actions/start", "");
        a.must("PUT", "/recovery-plans/vault", "{'site': 'b', 'groups': [{'vms': ['vault']}]}");
        a.until("the refusal", () -> TwoSites.replication(a, "vault").toString().contains("recovery key"));
        assertThat(keysOfVault(b)).isEmpty();

        saveRecoveryKey(b);
        sites.awaitRpo("vault");
        run(b, "test-failover", "{}");
        a.must("POST", "/vms/vault/disks", "{'datastore': 'shared', 'sizeBytes': 1048576}");
        b.until("two disks, firmware and journal", () -> keysOfVault(b).size() == 4);
        assertThat(keysOfVault(b)).doesNotContain("").doesNotContainAnyElementsOf(keysOfVault(a));

        sites.awaitRpo("vault");

        run(a, "switch-over", "{'confirm': 'vault'}");
        sites.awaitRpo("vault");
        a.until("its journal", () -> keysOfVault(a).size() == 4);
        assertThat(keysOfVault(a)).doesNotContain("");
    }

    private static void saveRecoveryKey(TaskWorld site) {
        String key = site.must("POST", "/encryption/recovery-key", "")
                .path("recoveryKey")
                .asText();
        site.must("PUT", "/encryption/recovery-key", "{'recoveryKey': '" + key + "'}");
    }

    private static List<String> keysOfVault(TaskWorld site) {
        return site.manager.manager.clusters().states().stream()
                .flatMap(state -> state.vms().values().stream())
                .filter(vm -> vm.name().equals("vault"))
                .flatMap(vm -> vm.disks().stream())
                .map(Disk::keyId)
                .toList();
    }

    private static void run(TaskWorld site, String action, String body) {
        JsonNode task = site.ended(site.must("POST", "/recovery-plans/vault/actions/" + action, body)
                .path("id")
                .asText());
        assertThat(task.path("state").asText()).as("%s", task).isEqualTo("done");
    }
}
