package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.system.HostFacts;
import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.CpuGroup;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.Welcomes;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CpuAllocation;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.TuneVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CPU shares and reservations as the kernel has them, by the real agent, libvirt and QEMU. */
class CpuSharesTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final long MEMORY_BYTES = 32L << 20;

    @TempDir(factory = DiskDirectory.class)
    Path directory;

    private FakeManager manager;
    private CpuGroup kernel;
    private TestHost host;
    private AgentProcess agent;

    @BeforeEach
    void start() throws Exception {
        Welcome.Builder welcome = Welcomes.ofOnlyHost(1);
        Path store = Files.createDirectories(directory.resolve("store"));
        welcome.addDatastoresBuilder()
                .setDatastoreId("store")
                .getSharedPathBuilder()
                .setPath(store.toString());
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        manager = new FakeManager(authority, "127.0.0.1", welcome.build());
        kernel = new CpuGroup(directory.resolve("host"));
        host = new TestHost(directory.resolve("host"), manager.port());
        agent = new AgentProcess(directory.resolve("agent"), authority, "host-1", 7443, host.enter()).start();
        manager.awaitReport("linked", SOON, report -> report.getLeasesCount() == 1);
        done(Command.newBuilder()
                .setProbeDatastore(ProbeDatastore.newBuilder()
                        .setDatastore(welcome.getDatastores(0))
                        .setInitialise(true)));
    }

    @AfterEach
    void stop() throws Exception {
        agent.close();
        host.close();
        manager.close();
        kernel.close();
    }

    @Test
    void theKernelWeighsGuestsAsAskedAtTheirStartAndWhileTheyRun() throws IOException {
        done(Command.newBuilder().setStartVm(guest("orders").setCpu(shares(200))));
        done(Command.newBuilder().setStartVm(guest("plain")));
        awaitWeights("from the start", 200, 100);

        done(Command.newBuilder().setTuneVm(change("plain").setCpu(shares(10_000))));
        awaitWeights("the most shares", 200, 10_000);

        CpuAllocation.Builder reserved = shares(200).setReservationMillicores(700 * HostFacts.cpuCores());
        done(Command.newBuilder().setTuneVm(change("orders").setCpu(reserved)));
        awaitWeights("70 of the 90 % that guests count on", 10_000, 10_000 * 20 / 70);
        assertThat(nextReport().getVmsList()).hasSize(2).noneMatch(VirtualMachine::getWithoutCpuAllocation);

        done(Command.newBuilder().setTuneVm(change("orders")));
        done(Command.newBuilder().setTuneVm(change("plain")));
        awaitWeights("all is taken back", 100, 100);
    }

    private void awaitWeights(String why, int orders, int plain) {
        await(why)
                .atMost(SOON)
                .untilAsserted(() -> assertThat(List.of(kernel.weight("orders"), kernel.weight("plain")))
                        .containsExactly(orders, plain));
    }

    private static CpuAllocation.Builder shares(int shares) {
        return CpuAllocation.newBuilder().setShares(shares);
    }

    private StartVm.Builder guest(String name) throws IOException {
        Files.write(directory.resolve("store").resolve(name), new byte[1 << 20]);
        StartVm.Builder start =
                StartVm.newBuilder().setVmId(name).setVmName(name).setRun(1);
        start.addDisksBuilder().setDiskId("disk0").setDatastoreId("store").setVolume(name);
        start.addGenerationsBuilder()
                .setDatastoreId("store")
                .setGeneration(nextReport().getLeases(0).getGeneration());
        return start.setCpuCores(1).setMemoryBytes(MEMORY_BYTES);
    }

    private static TuneVm.Builder change(String name) {
        return TuneVm.newBuilder().setVmId(name).setRun(1).setCpuCores(1).setMemoryBytes(MEMORY_BYTES);
    }

    private Report nextReport() {
        manager.forgetReport();
        return manager.awaitReport(
                "lease held, inventory read",
                SOON,
                now -> now.getInventoryComplete() && now.getLeases(0).getHeld());
    }

    private void done(Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
    }
}
