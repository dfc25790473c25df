package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.GuestWatch;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.agent.testing.TestNetwork.Cable;
import io.holdfast.protocol.agent.AcknowledgeEnded;
import io.holdfast.protocol.agent.CancelMigration;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.MemoryCopy;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.PrepareIncoming;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.ResumeVm;
import io.holdfast.protocol.agent.ShutDownVm;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.SlotRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

    /** A host, its agent, and the manager that it talks to, at one end of a live migration. */
    record MigrationSide(int number, FakeManager manager, TestHost host, AgentProcess agent) {
 static final Duration SOON = Duration.ofSeconds(40);

        String id() {
            return "host-" + number;
        }

        String address() {
            return "10.99.1.1" + number;
        }

        long generation() {
            return manager.awaitReport(
                            "lease held",
                            SOON,
                            r -> r.getLeasesCount() == 1 && r.getLeases(0).getHeld())
                    .getLeases(0)
                    .getGeneration();
        }

        CommandResult ask(Command.Builder command) {
            return manager.ask(command, SOON);
        }

        VirtualMachine awaitState(long run, VmState state) {
            return manager
                    .awaitReport(
                            id() + " run " + run + " " + state,
                            SOON,
                            r -> r.getVmsList().stream().anyMatch(vm -> vm.getRun() == run && vm.getState() == state))
                    .getVmsList()
                    .stream()
                    .filter(vm -> vm.getRun() == run)
                    .findFirst()
                    .orElseThrow();
        }

        void restartAgent() throws Exception {
            agent.kill();
            manager.forgetReport();
            agent.start();
            manager.awaitReport("agent is back", SOON, Report::getInventoryComplete);
        }
    }

