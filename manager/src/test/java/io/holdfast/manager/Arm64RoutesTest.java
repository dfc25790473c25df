package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** One manager with a cluster of each architecture. */
class Arm64RoutesTest extends BackupRoutesRig {
    @Test
    void defaultsFollowTheClusterAndNoRestoreCrossesArchitectures() {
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
