package io.holdfast.simulator.world;

import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StoredState;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.movement.MoveWay;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.testkit.contract.Capability;
import io.holdfast.testkit.contract.HostContract;
import io.holdfast.testkit.contract.Hosts;
import io.holdfast.testkit.contract.Order;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Holds {@link SimHost}, with its agent and keeper, against the real agent. */
class SimHostContractTest {
    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return HostContract.tests("SimHost", Adapter::new, Capability.SEVERAL_ENDS);
    }

    /** It stands in the place of the core, and so hears all that reaches a manager. */
    private static final class Adapter extends ProductRules implements Hosts {
        private static final long MILLI = 1_000_000;
        private static final int ANSWER_MILLIS = 45_000;
        /** The dice break one hand-over in fifty. With this seed they spare that of the contract. */
        private static final long SEED = 1;

        private static final StoredState INVENTORY = SmallCluster.stored(2, 1);
        private static final Vm VM = INVENTORY.vms().values().iterator().next();

        private final World world;
        private final SimManager manager;
        private final Map<HostId, Report> reports = new HashMap<>();
        private final Map<HostId, Long> grantEpochs = new HashMap<>();
        private final Map<OperationId, Answer> answers = new HashMap<>();

        Adapter() {
            Settings settings = Settings.of(2, 1, LeaseProfile.STANDARD);
            world = new World(settings, SEED, INVENTORY, List.of(), new Trace(false), this, World.Behaviour.HEALTHY);
            manager = world.managers().getFirst();
            manager.powerOn(0);
            world.hosts().forEach(host -> host.powerOn(0));
            pass(3000);
        }

        @Override
        public Step step(State state, Event event) {
            if (event instanceof Event.CommandResult result) {
                answers.put(result.operation(), new Answer(result.outcome().name(), result.nothingRunning()));
            } else if (event instanceof Event.HostReported reported) {
                reports.put(reported.host(), reported.report());
                answer(world.host(reported.host()), reported.report());
            }
            return new Step(state, List.of(), List.of(), null);
        }

        private void answer(SimHost host, Report report) {
            long epoch = grantEpochs.getOrDefault(host.id, 0L);
            if (epoch > 0) {
                List<LeaseGeneration> leases = under(report.leases().getFirst().generation());
                host.agent.grants.send(
                        manager,
                        new Command.Grant(
                                epoch, host.id, manager.nowNanos(), host.bootId(), report.sentNanos(), leases));
            }
        }

        private List<LeaseGeneration> under(long generation) {
            return List.of(new LeaseGeneration(world.storages().getFirst().id, generation));
        }

        @Override
        public Optional<Answer> ask(Order order) {
            Command.ToAgent command = command(order);
            answers.remove(command.operation());
            world.host(command.host()).agent.commands.handle(manager, command, 0);
            for (int waited = 0; waited < ANSWER_MILLIS && !answers.containsKey(command.operation()); waited += 10) {
                pass(10);
            }
            return Optional.ofNullable(answers.get(command.operation()));
        }

        private Command.ToAgent command(Order order) {
            OperationId id = new OperationId(0, order.operation());
            long epoch = order.epoch();
            long run = order.run();
            HostId host = SmallCluster.host(order.host());
            HostId partner = SmallCluster.host(order.partner());
            List<LeaseGeneration> leases = under(order.generation());
            return switch (order.kind()) {
                case START -> new Command.StartVm(id, epoch, host, VM, run, leases);
                case STOP -> new Command.StopVm(id, epoch, host, VM.id(), run, true, 0);
                case ACKNOWLEDGE -> new Command.AcknowledgeEnded(id, epoch, host, VM.id(), run);
                case WAKE -> new Command.WakeVm(id, epoch, host, VM.id(), run, leases);
                case PREPARE -> new Command.PrepareIncoming(id, epoch, host, VM, run, leases, partner);
                case MIGRATE ->
                    new Command.MigrateVm(
                            id,
                            epoch,
                            host,
                            VM.id(),
                            run,
                            order.targetRun(),
                            partner,
                            new MoveWay("", "", 0, 0),
                            leases);
                case RESUME -> new Command.ResumeVm(id, epoch, host, VM.id(), run, leases);
                case CANCEL -> new Command.CancelMigration(id, epoch, host, VM.id(), run, order.targetRun());
            };
        }

        @Override
        public Seen seen(int host) {
            Report report = Objects.requireNonNull(reports.get(SmallCluster.host(host)));
            LeaseStatus lease = report.leases().getFirst();
            return new Seen(
                    lease.generation(),
                    lease.held(),
                    lease.legs().storageSilent(),
                    report.vms().stream()
                            .map(vm -> new Run(
                                    vm.run(), vm.state().name(), vm.endCause().name()))
                            .toList());
        }

        @Override
        public void pass(long millis) {
            world.runUntil(world.now() + millis * MILLI);
        }

        @Override
        public long lossMillis() {
            return LeaseProfile.STANDARD.lossMillis();
        }

        @Override
        public void cutStorage(int host, boolean cut) {
            world.storages().getFirst().cut(host, cut);
        }

        @Override
        public void grant(int host, long epoch) {
            grantEpochs.put(SmallCluster.host(host), epoch);
        }
    }
}
