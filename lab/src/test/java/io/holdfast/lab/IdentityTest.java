package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.everyday.BootDisk;
import io.holdfast.lab.machines.BmcSimulator;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.ProcessTable;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Things that are not what they claim to be: a BMC, a host, a record on the storage, a database. */
@ExtendWith(SharedLab.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class IdentityTest {
    private static final long LIMIT_MILLIS = 90_000;
    private static final String CLUSTER = "/clusters/" + Cluster.CLUSTER;

    private List<Integer> boots = List.of();

    @BeforeEach
    void countBoots() {
        boots = SharedLab.boots();
    }

    @AfterEach
    void noGuestHasNoticed() {
        assertThat(SharedLab.boots()).isEqualTo(boots);
        assertThat(SharedLab.lab().check().twoWriters()).isEmpty();
        assertThat(SharedLab.lab().check().lostWrites()).isEmpty();
    }

    @Test
    @Order(1)
    void swappedBmcAddressesAreFoundWhileAllIsWell() {
        try {
            wire("host2", "host1");
            awaitAlarm("alarm-bmc-swapped");
        } finally {
            wire("host1", "host2");
        }
        assertThat(alarms()).doesNotContain("alarm-bmc-swapped");
    }

    @Test
    @Order(2)
    void aCloneOfAHostIsRefusedAndTakesNoLease() {
        LabHost real = SharedLab.busiest();
        LabHost other = another(real.name());
        String agent = Programs.quoted(SharedLab.lab().programs().agent(Path.of("agent.properties")));
        String pids = other.run("sh", "-ec", """
                cp -r %s/enrolment /run/clone && cd /run/clone
                sed -i /^watchdog/d agent.properties
                printf '%%s\\n' watchdog.path= probe.address=127.0.0.1:0 migration.address= libvirt.uri=test:///default \\
                  state.dir=. run.dir=. arbiter.program=none >>agent.properties
                echo '%s' | base64 -d >welcome
                %s >>log 2>&1 & echo $!
                %s >>log 2>&1 & echo $!
                """.formatted(
                        real.folder(),
                        real.run("base64", "/var/lib/holdfast/welcome"),
                        agent,
                        agent.replace("'agent.properties'", "--keeper agent.properties")));
        try {
            Waiting.until(
                    () -> other.run("cat", "/run/clone/log").contains("two machines claim"),
                    500,
                    LIMIT_MILLIS,
                    () -> other.run("cat", "/run/clone/log"));
            awaitAlarm("alarm-two-machines");
        } finally {
            other.run("sh", "-c", "kill -KILL " + pids.replace('\n', ' '));
        }
    }

    /** Without its seal, this slot would start the host's VMs elsewhere while they run. */
    @Test
    @Order(3)
    void aForgedSlotThatSaysAllRunsHaveEndedStartsNothing() throws IOException {
        assertThat(alarms()).doesNotContain("alarm-forged-record");
        LabHost host = SharedLab.busiest();
        List<String> there = SharedLab.cluster().vmsOn(host.name());
        long offset = 65_536 + 4096 * client().host(host.name()).leaseSlot();
        host.pull(Network.MANAGEMENT);

        try (FileChannel area = FileChannel.open(
                SharedLab.lab().storage().leaseArea(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            for (int round = 0; round < 100; round++) {
                ByteBuffer slot = ByteBuffer.allocate(4096);
                area.read(slot, offset);
                area.write(forged(slot, round % 2 == 0), offset);
                Waiting.pause(50);
            }
        }

        awaitAlarm("alarm-forged-record");
        assertThat(SharedLab.cluster().vmsOn(host.name())).isEqualTo(there);
    }

    /** By the layout in the class HostSlot: every run has ended, and the checksum is right. */
    private static ByteBuffer forged(ByteBuffer slot, boolean withoutSeal) {
        int at = 7 + slot.get(6) + 29;
        for (int runs = slot.getShort(at - 2); runs > 0; runs--) {
            at += 10 + (slot.get(at) == 0 ? 16 : slot.get(at));
            slot.put(at - 1, (byte) 1);
        }
        if (withoutSeal) {
            slot.put(4044, new byte[40]);
        }
        CRC32C checksum = new CRC32C();
        checksum.update(slot.array(), 0, 4092);
        return slot.putInt(4092, (int) checksum.getValue()).rewind();
    }

    /** Last, because the adoption also ends the alarms of the tests before. */
    @Test
    @Order(4)
    void aBackupIsPutBackAfterVmsWereCreatedMovedAndDeleted() throws IOException {
        Lab lab = SharedLab.lab();
        Path store = Files.createDirectories(LabPaths.INSIDE.root().resolve("forgotten"));
        client().post("/datastores", Map.of("name", "forgotten", "sharedPath", Map.of("path", store.toString())));
        create("moved", store);
        create("deleted", store);
        withoutManager("mkdir ../backup && cp holdfast.db* ../backup");
        String target = another(client().vm("moved").host().name()).name();
        client().post("/vms/moved/actions/move", Map.of("host", target));
        Waiting.until(
                () -> lab.host(target).qemu("moved").isPresent()
                        && processes("moved").size() == 1,
                200,
                LIMIT_MILLIS,
                () -> "the VM does not move");
        awaitState("moved", "running");
        delete("deleted");
        create("created", store);
        List<Long> processes = processes("moved", "created", "deleted");

        withoutManager("rm holdfast.db* && cp ../backup/* .");

        awaitAlarm("alarm-old-");
        client().post(CLUSTER + "/actions/adopt", Map.of("cluster", Cluster.CLUSTER));
        client().patch(CLUSTER, Map.of("haMode", "active"));
        awaitState("created", "running");
        awaitState("deleted", "stopped");
        assertThat(client().vm("moved").host().name()).isEqualTo(target);
        assertThat(processes("moved", "created", "deleted")).hasSize(2).isEqualTo(processes);
        List.of("moved", "created", "deleted").forEach(IdentityTest::delete);
        client().delete("/datastores/forgotten");
    }

    private static List<Long> processes(String... vms) {
        return Stream.of(vms)
                .flatMap(vm -> SharedLab.lab().hosts().stream().flatMap(host -> host.qemu(vm).stream()))
                .map(ProcessTable.Entry::startNanos)
                .toList();
    }

    private static void withoutManager(String script) {
        Lab lab = SharedLab.lab();
        lab.manager().kill();
        Shell.feed("", List.of("sh", "-ec", "cd " + lab.paths().manager().resolve("state") + "; " + script));
        lab.manager().start();
        Waiting.until(client()::answers, 200, LIMIT_MILLIS, () -> "the manager does not come back");
        try (Progress progress = new Progress(Terminal.plain(System.out))) {
            SharedLab.cluster().awaitLeases(progress.begin("hosts report"));
        }
    }

    private static void create(String vm, Path store) throws IOException {
        BootDisk.write(store.resolve(vm));
        client().post(
                        "/vms",
                        Map.of(
                                "name",
                                vm,
                                "cpuCores",
                                1,
                                "memoryBytes",
                                64 << 20,
                                "disks",
                                List.of(Map.of("datastore", "forgotten", "volume", vm, "sizeBytes", 1 << 20))));
        client().post("/vms/" + vm + "/actions/start", Map.of());
        awaitState(vm, "running");
    }

    private static void delete(String vm) {
        client().post("/vms/" + vm + "/actions/stop", Map.of("force", true));
        awaitState(vm, "stopped");
        client().delete("/vms/" + vm);
    }

    private static void awaitState(String vm, String state) {
        Waiting.until(
                () -> client().vm(vm).state().equals(state),
                200,
                LIMIT_MILLIS,
                () -> "not " + state + ": " + client().vm(vm));
    }

    /** Gives host1 and host2 the BMCs of these hosts. */
    private static void wire(String first, String second) {
        client().patch("/hosts/host2", Collections.singletonMap("bmc", null));
        for (Map.Entry<String, String> wire : List.of(Map.entry("host1", first), Map.entry("host2", second))) {
            String address =
                    SharedLab.lab().bmc(SharedLab.lab().host(wire.getValue())).address();
            client().patch(
                            "/hosts/" + wire.getKey(),
                            Map.of(
                                    "bmc",
                                    Map.of(
                                            "address",
                                            address,
                                            "username",
                                            BmcSimulator.USER,
                                            "password",
                                            BmcSimulator.PASSWORD)));
        }
    }

    private static LabHost another(String than) {
        return SharedLab.lab().host(than.equals("host1") ? "host2" : "host1");
    }

    private static void awaitAlarm(String code) {
        Waiting.until(() -> alarms().contains(code), 200, LIMIT_MILLIS, () -> "no " + code + " in " + alarms());
    }

    private static String alarms() {
        return client().get("/alarms").toString();
    }

    private static ManagerClient client() {
        return SharedLab.lab().client();
    }
}
