package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.protocol.agent.AcknowledgeEnded;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.testkit.contract.HostContract;
import io.holdfast.testkit.contract.Hosts;
import io.holdfast.testkit.contract.Order;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The host contract on two real agents with their keepers, libvirtd, QEMU and iSCSI. Needs root. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealHostContractTest implements Hosts {
    private static final Duration SOON = Duration.ofSeconds(45);
    private static final int LOSS_MILLIS = 3000;

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private final List<FakeManager> managers = new ArrayList<>();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private TestNetwork network;
    private long highestEpoch = 1;

    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return HostContract.tests("the real agent", this::cleared);
    }

    @BeforeAll
    void start() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", Order.hostId(0));
        authority.issueAgent(Order.hostId(1));
        network = new TestNetwork(directory.resolve("net"), "guest.bin");
        started.push(network);
        startHost(0, authority, "agent");
        startHost(1, authority, Order.hostId(1));
        for (FakeManager manager : managers) {
            manager.awaitReport(
                    "linked", SOON, report -> report.getLeasesCount() == 1 && report.getInventoryComplete());
            done(
                    manager,
                    Command.newBuilder()
                            .setProbeDatastore(ProbeDatastore.newBuilder()
                                    .setDatastore(HostMessages.datastore())
                                    .setInitialise(true)));
        }
    }

    private void startHost(int index, TestAuthority authority, String certificate) throws IOException {
        Welcome.Builder welcome = HostMessages.welcome().toBuilder()
                .setLeaseSlot(index)
                .setPeers(
                        0, Peer.newBuilder().setHostId(Order.hostId(1 - index)).setLeaseSlot(1 - index));
        welcome.getLeaseBuilder().setLossMillis(LOSS_MILLIS).setExpiryMillis(8000);
        FakeManager manager = new FakeManager(authority, "127.0.0.1", welcome.build());
        started.push(manager);
        managers.add(manager);
        TestHost host = new TestHost(directory.resolve("h" + index), manager.port(), network, index + 1);
        started.push(host);
        host.command("freezer");
        // On a busy machine, a keeper that starts with priority would starve the agent that carries its lease.
        Path home = directory.resolve("a" + index);
        Files.createSymbolicLink(Files.createDirectories(home.resolve("bin")).resolve("renice"), Path.of("/bin/true"));
        started.push(new AgentProcess(home, authority, Order.hostId(index), 7443, host.enter())
                .with("migration.address", "0.0.0.0:7421")
                .with("tls.certificate", authority.file(certificate + ".pem").toString())
                .with("tls.key", authority.file(certificate + ".key").toString())
                .start());
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable part : started) {
            part.close();
        }
    }

    private static void done(FakeManager manager, Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
    }

    /** Mends and ends what the last case has left. */
    private Hosts cleared() {
        for (int host = 0; host < managers.size(); host++) {
            FakeManager manager = managers.get(host);
            cutStorage(host, false);
            grant(host, highestEpoch);
            manager.forgetReport();
            for (VirtualMachine vm :
                    manager.awaitReport("a report", SOON, _ -> true).getVmsList()) {
                done(
                        manager,
                        Command.newBuilder()
                                .setStopVm(StopVm.newBuilder()
                                        .setVmId(vm.getVmId())
                                        .setRun(vm.getRun())
                                        .setForce(true)));
                done(
                        manager,
                        Command.newBuilder()
                                .setAcknowledgeEnded(AcknowledgeEnded.newBuilder()
                                        .setVmId(vm.getVmId())
                                        .setRun(vm.getRun())));
            }
            manager.awaitReport(
                    "an empty host with a lease",
                    SOON,
                    report -> report.getVmsCount() == 0
                            && report.getLeases(0).getHeld()
                            && !report.getLeases(0).getStorageSilent());
        }
        return this;
    }

    @Override
    public Optional<Answer> ask(Order order) {
        Command command;
        try {
            command = TextFormat.parse(order.protoText(), Command.class);
        } catch (TextFormat.ParseException wrong) {
            throw new UncheckedIOException(wrong);
        }
        FakeManager manager = managers.get(order.host());
        if (order.epoch() > highestEpoch) {
            highestEpoch = order.epoch();
            managers.forEach(each -> each.epoch(highestEpoch));
        }
        manager.forgetResult(command.getOperationId());
        manager.send(command);
        CommandResult result = manager.awaitResult(command.getOperationId(), SOON);
        return Optional.of(new Answer(result.getOutcome().name(), result.getNothingRunning()));
    }

    @Override
    public Seen seen(int host) {
        Report report = managers.get(host).awaitReport("a report", SOON, _ -> true);
        LeaseStatus lease = report.getLeases(0);
        return new Seen(
                lease.getGeneration(),
                lease.getHeld(),
                lease.getStorageSilent(),
                report.getVmsList().stream()
                        .map(vm -> new Run(
                                vm.getRun(),
                                vm.getState().name(),
                                vm.getEndCause().name()))
                        .toList());
    }

    @Override
    public void pass(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopped);
        }
    }

    @Override
    public long lossMillis() {
        return LOSS_MILLIS;
    }

    @Override
    public void cutStorage(int host, boolean cut) {
        try {
            if (cut) {
                network.cut(TestNetwork.Cable.STORAGE, host + 1);
            } else {
                network.join(TestNetwork.Cable.STORAGE, host + 1);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void grant(int host, long epoch) {
        managers.get(host).granting(epoch > 0);
        if (epoch > 0) {
            managers.get(host).epoch(epoch);
        }
    }
}
