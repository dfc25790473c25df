package io.holdfast.agent;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import java.time.Duration;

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
