package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.api.Api;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.machines.CephServer;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The real manager and agents on a real Ceph, from adding the pool to a failover. */
@ExtendWith(SharedLab.class)
final class CephFailoverTest {
    /** The agent's tests own the smallest guest. */
    private static final Path RESOURCES = Path.of("../agent/src/test/resources").toAbsolutePath();

    private static final String KEY = CephServer.KEY;
    private static final String VM = "squid";
    private static final long LIMIT_MILLIS = 90_000;

    @BeforeEach
    void startCeph() {
        SharedLab.lab().ceph().start();
    }

    @AfterEach
    void removeAll() {
        try {
            if (holdfast("vm", "stop", VM, "--force").code() == 0) {
                await("the VM stops", () -> !vm().host().exists());
            }
            holdfast("vm", "delete", VM);
            holdfast("volume", "delete", VM + "-disk0");
            holdfast("volume", "delete", "counter");
            holdfast("volume", "delete", VM + "-disk0-fast");
            done("datastore", "remove", "slow");
            done("datastore", "remove", "fast");
            await("the alarms end", () -> !text("/alarms").contains("alarm-ceph"));
        } finally {
            ceph("kill -KILL $(cat /run/ceph-test/*.pid)");
        }
    }

    @Test
    void vmOfAHostThatLostPowerAndBmcComesBackWithItsFormerClientBlocklisted() throws IOException {
        done(
                "datastore",
                "add",
                "slow",
                "--path",
                Files.createDirectories(LabPaths.INSIDE.root().resolve("slow")).toString());
        ManagerClient manager = SharedLab.lab().client();
        assertThatThrownBy(() -> add("pair", "admin")).hasMessageContaining("three replicas");
        add("vms", "holdfast");
        assertThatThrownBy(
                        () -> manager.patch("/datastores/fast", Map.of("ceph", Map.of("username", "weak", "key", KEY))))
                .hasMessageContaining("lacks the right");
        awaitLeases();
        done("image", "upload", RESOURCES.resolve("guest.bin").toString(), "--name=counter", "--datastore=fast");
        manager.post(
                "/vms",
                Map.of(
                        "name",
                        VM,
                        "cpuCores",
                        1,
                        "memoryBytes",
                        64 << 20,
                        "disks",
                        List.of(Map.of("datastore", "slow", "image", "counter", "sizeBytes", 1 << 20))));
        await(
                "the disk is made",
                () -> manager.get("/volumes/" + VM + "-disk0")
                        .path("stage")
                        .asText()
                        .equals("ready"));
        done("volume", "move", VM, "disk0", "--datastore=fast");
        await("a host takes the VM", () -> holdfast("vm", "start", VM).code() == 0);
        LabHost first = awaitRun(1);
        manager.post("/vms/" + VM + "/snapshots", Map.of("name", "before"));
        manager.post("/volumes/" + VM + "-disk0-fast/actions/resize", Map.of("sizeBytes", 2 << 20));
        LabHost second = SharedLab.lab().hosts().stream()
                .filter(host -> !host.equals(first))
                .findFirst()
                .orElseThrow();
        await("the VM may move", () -> holdfast("vm", "move", VM, second.name()).code() == 0);
        assertThat(awaitRun(2)).isSameAs(second);
        assertThat(second.run("cat", "/var/log/libvirt/qemu/" + second.domain(VM) + ".log"))
                .contains("-incoming");

        SharedLab.lab().apply(SharedLab.call(Fault.POWER_LOSS, second));
        assertThat(awaitRun(3)).isNotSameAs(second);
        ceph("ceph osd blocklist ls | grep -F " + second.address(Network.STORAGE) + ":");
        // Until then the manager would switch it off again, as soon as its BMC answers.
        await(
                "its VMs on iSCSI have a proof too",
                () -> manager.host(second.name()).vmCount() == 0);
        SharedLab.lab().restore();
        awaitLeases();

        await(
                "usage and health are shown",
                () -> text("/datastores/fast").contains("freeBytes")
                        && text("/alarms").contains("alarm-ceph-health")
                        && holdfast("datastore", "show", "fast").out().contains("store2"));
        assertThat(text("/datastores") + text("/audit")).doesNotContain(KEY);
    }

    private static void add(String pool, String user) {
        SharedLab.lab().client().post("/datastores", Map.of("name", "fast", "ceph", CephServer.access(pool, user)));
    }

    private static void awaitLeases() {
        await(
                "every host holds a lease",
                () -> SharedLab.lab()
                                .client()
                                .get("/datastores/fast")
                                .findValues("lastWriteMillis")
                                .size()
                        == 3);
    }

    /** Waits until this run's guest changes its disk. */
    private static LabHost awaitRun(long run) {
        await("run " + run, () -> {
            Api.Vm vm = vm();
            return vm.run() >= run && vm.state().equals("running");
        });
        String sum = "$(rbd export --no-progress vms/" + vm().disks().getFirst().volume() + " - | cksum)";
        ceph("timeout 90 sh -c 'was=" + sum + "; while [ \"$was\" = \"" + sum + "\" ]; do sleep 0.2; done'");
        return SharedLab.lab().host(vm().host().name());
    }

    private static void ceph(String command) {
        SharedLab.lab().ceph().administer(command);
    }

    private static void await(String what, BooleanSupplier condition) {
        Waiting.until(condition, 300, LIMIT_MILLIS, () -> "waited in vain: " + what);
    }

    private static String text(String path) {
        return SharedLab.lab().client().get(path).toString();
    }

    private static Api.Vm vm() {
        return SharedLab.lab().client().vm(VM);
    }

    private static void done(String... arguments) {
        Typed.Said said = holdfast(arguments);
        assertThat(said.code()).as(said.all()).isZero();
    }

    private static Typed.Said holdfast(String... arguments) {
        return Typed.cli(SharedLab.lab().manager().address(), arguments);
    }
}
