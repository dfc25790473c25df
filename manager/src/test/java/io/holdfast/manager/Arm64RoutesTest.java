package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** One manager with a cluster of each architecture. */
class Arm64RoutesTest extends BackupRoutesRig {
    private void addArmCluster() {
        send(201, "POST", "/clusters", "{'name': 'arm'}");
        agents.architecture = "aarch64";
        agents.add(send(
                        201,
                        "POST",
                        "/hosts",
                        "{'name': 'arm1', 'cluster': 'arm', 'address': '10.0.1.1', 'networks': [{'name': 'business', 'bridge': 'vmbr0', 'uplinks': ['b0']}]}")
                .path("id")
                .asText());
        until(() -> manager.get("/status").body().at("/hosts/connected").asInt() == 3
                && text("/clusters/arm").contains("aarch64"));
        assertThat(text("/hosts/arm1")).contains("aarch64");
        assertThat(text("/hosts/host1")).contains("x86_64");
        send(201, "POST", "/datastores", "{'name': 'armstore', 'cluster': 'arm', 'sharedPath': {'path': '/srv/arm'}}");
    }

    private JsonNode readProxmox(String datastore, String settings) {
        byte[] file = ("memory: 64\nbios: ovmf\n" + settings).getBytes(StandardCharsets.UTF_8);
        String body =
                "{%s 'files': ['7.conf'], 'parts': [{'file': '7.conf', 'sizeBytes': %d, 'offset': 0, 'data': '%s'}]}"
                        .formatted(datastore, file.length, Base64.getEncoder().encodeToString(file));
        JsonNode vms = send(200, "POST", "/imports/files/preview", body).path("vms");
        assertThat(vms).hasSize(1);
        return vms.get(0);
    }

    @Test
    void anArmClusterSaysHowAFileOfProxmoxNamesItsProcessor() {
        addArmCluster();
        String onArm = "'datastore': 'armstore',";

        assertThat(readProxmox(onArm, "").path("refusal").toString())
                .contains("This cluster is ARM64", "arch: aarch64");
        assertThat(List.of(
                        readProxmox(onArm, "arch: aarch64"),
                        readProxmox("'datastore': 'shared',", ""),
                        readProxmox("'cluster': 'arm',", "")))
                .noneMatch(vm -> vm.has("refusal"));
    }

    @Test
    void defaultsFollowTheClusterAndNoRestoreCrossesArchitectures() {
        addArmCluster();
        List<Hardware> started = new CopyOnWriteArrayList<>();
        agents.refuses = command -> {
            if (command.hasStartVm()) {
                started.add(command.getStartVm().getHardware());
            }
            return false;
        };
        send(
                201,
                "POST",
                "/vms",
                "{'name': 'app', 'cpuCores': 1, 'memoryBytes': 67108864, 'hardware': {'tpm': true}, 'disks': [{'datastore': 'armstore', 'sizeBytes': 1048576}]}");
        assertThat(send(201, "POST", "/vms", "{'name': 'twin', 'copyOf': 'app'}")
                        .at("/cluster/name")
                        .asText())
                .isEqualTo("arm");
        until(() -> manager.post("/vms/app/actions/start", "").status() == 202);
        until(() -> manager.get("/vms/app").body().path("state").asText().equals("running"));
        assertThat(started.getFirst().getMachine()).isEqualTo(Machine.VIRT_TPM);
        assertThat(started.getFirst().getUefi()).isTrue();
        assertThat(send(422, "PATCH", "/vms/app", "{'hardware': {'diskBus': 'sata'}}")
                        .toString())
                .contains("has only virtio disks");

        String backup = ended(
                send(202, "POST", "/vms/app/backups", "{'repository': 'nas'}")
                        .path("id")
                        .asText(),
                "done");
        String restore = NAS + "/backups/" + backup + "/actions/restore";
        assertThat(send(422, "POST", restore, "{'name': 'copy', 'datastore': 'shared'}")
                        .toString())
                .contains("a VM for aarch64, but cluster default runs x86_64");
        assertThat(text("/volumes")).doesNotContain("copy-");
        send(202, "POST", restore, "{'name': 'copy', 'datastore': 'armstore'}");
        assertThat(manager.get("/vms/copy").body().at("/hardware/machine").asText())
                .isEqualTo("virt");
    }
}
