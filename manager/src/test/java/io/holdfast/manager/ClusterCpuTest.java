package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.CpuAbilities;
import io.holdfast.protocol.agent.GuestCpu;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The CPU baseline from the agents' reports to their commands, over REST. */
class ClusterCpuTest {
    private static final String CPU = "/clusters/default/cpu";

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private final List<Hardware> started = new CopyOnWriteArrayList<>();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void begin() {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 2, 1);
        agents.refuses = command -> {
            if (command.hasStartVm()) {
                started.add(command.getStartVm().getHardware());
            }
            return false;
        };
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    /** Its guests have two cores in a socket, and began on QEMU 7.2. */
    private void tell(String host, int qemu, int libvirt, String... features) {
        cluster.host(host).hardware = Report.newBuilder()
                .setCpu(CpuAbilities.newBuilder()
                        .setVendor("Intel")
                        .addAllModels(List.of("qemu64", "IvyBridge"))
                        .addAllFeatures(List.of(features))
                        .setQemuVersion(qemu)
                        .setLibvirtVersion(libvirt))
                .addGuestCpus(GuestCpu.newBuilder()
                        .setModel("IvyBridge")
                        .setFeatures("pcid")
                        .setMultiCoreSockets(true))
                .build();
    }

    private void start(String name, boolean nested) {
        manager.post("/vms", """
                {"name": "%s", "cpuCores": 1, "memoryBytes": 67108864, "nestedVirtualization": %s,
                 "disks": [{"datastore": "shared", "volume": "%s.img", "sizeBytes": 1048576}]}""".formatted(name, nested, name));
        assertThat(manager.post("/vms/" + name + "/actions/start", "").status()).isEqualTo(202);
        awaitText("/vms/" + name, "\"state\":\"running\"");
    }

    private void awaitText(String path, String text) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(manager.get(path).body().toString()).contains(text));
    }

    @Test
    void aNewVmStartsWithAllThatTheHostsShare() {
        tell("host1", 7_002_022, 9_000_000, "pcid", "rdctl-no", "vmx", "avx2");
        tell("host2", 7_002_022, 9_000_000, "pcid", "rdctl-no", "vmx");
        awaitText(CPU, "\"untoldHosts\":[]");
        assertThat(manager.get(CPU).body().at("/baselines/0/pinned").asBoolean())
                .isFalse();

        start("plain", false);
        assertThat(started.getLast().getCpuModel()).isEqualTo("IvyBridge");
        assertThat(started.getLast().getCpuFeaturesList()).containsExactly("pcid", "rdctl-no");
        assertThat(started.getLast().getNestedVirtualization()).isFalse();
        assertThat(manager.get(CPU).body().at("/baselines/0/pinned").asBoolean())
                .isTrue();
        assertThat(manager.get("/vms/plain").body().at("/hardware/cpuModel").asText())
                .isEqualTo("auto");
        assertThat(manager.send("PATCH", "/vms/plain", "{\"hardware\": {\"cpuModel\": \"IvyBrigde\"}}")
                        .code())
                .isEqualTo("field-value");

        start("nests", true);
        assertThat(started.getLast().getNestedVirtualization()).isTrue();
        assertThat(started.getLast().getCpuFeaturesList()).contains("vmx");
    }

    @Test
    void theGuestsThatMustRestartAreNamedBeforehandAndTheirMoveIsRefused() {
        String there = cluster.hostOf("vm1").equals("host1") ? "host2" : "host1";
        tell("host1", 7_002_022, 9_000_000, "pcid");
        tell("host2", 7_002_022, 9_000_000, "pcid");
        awaitText("/readiness", "must restart to get to a host with Debian 13: vm1");

        tell(there, 10_000_013, 11_003_000, "pcid");
        awaitText("/readiness", "These guests must restart to get to some hosts: vm1");
        assertThat(manager.get(CPU).body().at("/restarts/0/tied").asBoolean()).isTrue();
        RestClient.Answer move = manager.post("/vms/vm1/actions/move", "{\"host\": \"" + there + "\", \"live\": true}");
        assertThat(move.code()).isEqualTo("reject-move");
        assertThat(move.body().toString()).contains("holdfast vm migrate vm1 " + there + " --cold");
        assertThat(manager.get("/vms/vm1/move-targets")
                        .body()
                        .at("/items/0/reason")
                        .toString())
                .contains("several cores in a socket");
    }
}
