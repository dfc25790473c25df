package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.agent.testing.Welcomes;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.Welcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Real hosts with a shared directory, each with its agent and a played manager. */
abstract class HardwareRig {
    static final Duration SOON = Duration.ofSeconds(90);
    static final String VM = "7a9619ff-8b86-4d01-b42d-00c04fc964ff";

    @TempDir(factory = DiskDirectory.class)
    Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();
    String emulator = "/usr/bin/qemu-system-x86_64";

    record Side(int number, FakeManager manager, TestHost host, AgentProcess agent, Welcome welcome) {
        void done(Command.Builder command) {
            CommandResult result = manager.ask(command, SOON);
            assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        }

        LeaseGeneration lease() {
            Report report = manager.awaitReport(
                    "ready",
                    SOON,
                    r -> r.getInventoryComplete()
                            && r.getLeasesCount() == 1
                            && r.getLeases(0).getHeld());
            return LeaseGeneration.newBuilder()
                    .setDatastoreId("store")
                    .setGeneration(report.getLeases(0).getGeneration())
                    .build();
        }

        String virsh(String command) throws Exception {
            return host.run("virsh", "-q", command, VM);
        }
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    <T extends AutoCloseable> T open(T part) {
        opened.add(part);
        return part;
    }

    Side side(int number, TestAuthority authority, TestNetwork network) throws Exception {
        Datastore store = Datastore.newBuilder()
                .setDatastoreId("store")
                .setSharedPath(
                        SharedPath.newBuilder().setPath(directory.resolve("net").toString()))
                .build();
        Welcome welcome = Welcomes.ofOneOfTwo(number)
                .addDatastores(store)
                .addNetworks(Network.newBuilder().setName("net").setBridge("vmbr0"))
                .build();
        FakeManager manager = open(new FakeManager(authority, "127.0.0.1", welcome));
        TestHost host = open(new TestHost(directory.resolve("h" + number), manager.port(), network, number));
        AgentProcess agent = new AgentProcess(
                        directory.resolve("a" + number), authority, "host-" + number, 7443, host.enter())
                .with("emulator", emulator)
                .with("migration.address", "0.0.0.0:7421");
        if (number == 2) {
            agent.with("tls.certificate", authority.file("host-2.pem").toString())
                    .with("tls.key", authority.file("host-2.key").toString());
        }
        Side side = new Side(number, manager, host, open(agent.start()), welcome);
        manager.awaitReport("linked", SOON, r -> r.getLeasesCount() == 1);
        side.done(Command.newBuilder()
                .setProbeDatastore(
                        ProbeDatastore.newBuilder().setDatastore(store).setInitialise(true)));
        return side;
    }
}
