package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A backup holds up neither a live move nor a failover, and the real manager and agents restore a deleted VM. */
@ExtendWith(SharedLab.class)
final class VmBackupTest {
    private static final String VM = "saved";
    private static final long LIMIT_MILLIS = 180_000;

    private static void done(String command) {
        Typed.Said said = Typed.cli(SharedLab.lab().manager().address(), command.split(" "));
        assertThat(said.code()).as("holdfast %s: %s", command, said.all()).isZero();
    }

    private static ManagerClient api() {
        return SharedLab.lab().client();
    }

    private static String host() {
        return api().vm(VM).host().name();
    }

    /** As its guest would, by its own QEMU. */
    private static void write(String what) {
        LabHost host = SharedLab.lab().host(host());
        host.run(
                "virsh",
                "qemu-monitor-command",
                host.domain(VM),
                "--hmp",
                "qemu-io -d scsi0-0-0-0 \"write -f " + what + "\"");
    }

    private static void until(BooleanSupplier holds) {
        Waiting.until(holds, 200, LIMIT_MILLIS, () -> api().get("/backup-jobs") + " " + api().vm(VM));
    }

    private static List<JsonNode> jobs(String kind) {
        return api().items("/backup-jobs").stream()
                .filter(job -> job.path("kind").asText().equals(kind))
                .toList();
    }

    private static void deleteVm() {
        api().post("/vms/" + VM + "/actions/stop", Map.of("force", true));
        until(() -> !api().vm(VM).host().exists());
        done("vm delete " + VM);
    }

    private static void removePolicies() {
        api().items("/backup-policies")
                .forEach(policy ->
                        done("vm-backup-policy remove " + policy.path("name").asText()));
    }

    @AfterEach
    void end() {
        removePolicies();
        deleteVm();
        api().items("/volumes").stream()
                .map(volume -> volume.path("name").asText())
                .filter(name -> name.startsWith(VM))
                .forEach(name -> done("volume delete " + name));
        done("datastore remove vault");
        done("repository remove nas");
    }

    @Test
    void vmMovesAndFailsOverDuringBackupsAndIsRestoredAfterItsDeletion() throws IOException {
        Path store = Files.createDirectories(LabPaths.INSIDE.root().resolve("vault"));
        done("datastore add vault --path " + store);
        done("vm create " + VM + " --cpu 1 --memory 64MiB --disk vault:1GiB --start");
        api().patch("/vms/" + VM, Map.of("tags", List.of(VM)));
        api().put(
                        "/backup-repositories/nas",
                        Map.of("location", store + "/repository", "password", "a long passphrase"));
        write("-s /dev/urandom 16M 96M");

        String first = slowBackupBegins("one");
        api().post(
                        "/vms/" + VM + "/actions/move",
                        Map.of("host", first.equals("host1") ? "host2" : "host1", "live", true));
        runsElsewhere(first);
        until(() -> jobs("cleanup").stream()
                .anyMatch(job -> job.path("stage").asText().equals("done")));
        assertThat(Shell.run("find", store + "/repository/data", store + "/repository/locks", "-type", "f"))
                .isBlank();
        String second = slowBackupBegins("two");
        write("-P 1 1M 1M");
        write("-z 16M 96M");
        SharedLab.lab().apply(new Fault.Call(Fault.POWER_CUT, Optional.of(second), Optional.empty()));
        runsElsewhere(second);

        Shell.run("sh", "-c", "cd " + store + "; mkdir tree; seq 50000 >tree/notes; mkfs.ext2 -q -d tree image 1M");
        write("-s " + store + "/image 0 1M");
        done("vm-backup create " + VM);
        assertThat(jobs("backup"))
                .extracting(job -> job.path("stage").asText())
                .containsExactly("done", "failed", "failed");
        removePolicies();
        write("-P 2 1M 1M");
        deleteVm();
        done("vm-backup restore " + VM);
        Path disk = store.resolve(api().vm(VM).disks().getFirst().volume());
        assertThat(Shell.feed("", List.of("qemu-io", "-r", "-c", "read -P 1 1M 1M", disk.toString())))
                .contains("read 1048576")
                .doesNotContain("failed");

        done("vm-backup files " + VM + " /disk/notes --save " + store + "/notes");
        assertThat(store.resolve("notes")).hasSameBinaryContentAs(store.resolve("tree/notes"));
        done("site-backup create");
    }

    /** Gives the host, when libvirt's job runs there. The backup would take 96 s. */
    private static String slowBackupBegins(String policy) {
        done("vm-backup-policy set " + policy + " --repository nas --tag " + VM + " --bandwidth 1MiB");
        until(() -> {
            List<JsonNode> jobs = jobs("backup");
            return jobs.size() == api().items("/backup-policies").size()
                    && jobs.getFirst().path("percent").asInt() > 0;
        });
        return host();
    }

    private static void runsElsewhere(String former) {
        until(() -> {
            Api.Vm vm = api().vm(VM);
            return vm.state().equals("running") && !vm.host().name().equals(former);
        });
    }
}
