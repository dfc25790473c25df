package io.holdfast.core;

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

/** Holds {@link FakeHost}, as {@link World} drives it, against the real agent. */
class FakeHostContractTest {
    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return HostContract.tests("FakeHost", Adapter::new, Capability.SEVERAL_ENDS, Capability.PLAIN_ANSWERS);
    }

    private static final class Adapter implements Hosts {
        private static final Vm VM = World.machine(1);
        private static final int ANSWER_MILLIS = 1000;

        private final World world = new World(2);
        private final Map<HostId, Report> reports = new HashMap<>();
        private final Map<HostId, Long> grantEpochs = new HashMap<>();
        private final Map<OperationId, Answer> answers = new HashMap<>();

        Adapter() {
            // A core that does not lead decides nothing.
            world.state = State.restore(world.database.stored);
            world.overheard = this::heard;
            world.withTwoLegs();
        }

        private void heard(Event event) {
            if (event instanceof Event.CommandResult result) {
                answers.put(result.operation(), new Answer(result.outcome().name(), result.nothingRunning()));
            } else if (event instanceof Event.HostReported reported) {
                reports.put(reported.host(), reported.report());
                answer(reported.host(), reported.report());
            }
        }

        private void answer(HostId host, Report report) {
            long epoch = grantEpochs.getOrDefault(host, 0L);
            if (epoch > 0) {
                String boot = Objects.requireNonNull(world.hosts.get(host)).bootId();
                List<LeaseGeneration> leases = under(report.leases().getFirst().generation());
                world.carryOut(new Command.Grant(epoch, host, world.nanos, boot, report.sentNanos(), leases));
            }
        }

        private static List<LeaseGeneration> under(long generation) {
            return List.of(new LeaseGeneration(FakeHost.STORE, generation));
        }

        @Override
        public Optional<Answer> ask(Order order) {
            Command command = command(order);
            answers.remove(command.operation());
            world.carryOut(command);
            for (int waited = 0; waited < ANSWER_MILLIS && !answers.containsKey(command.operation()); waited += 10) {
                world.run(10);
            }
            return Optional.ofNullable(answers.get(command.operation()));
        }

        private static Command command(Order order) {
            OperationId id = new OperationId(0, order.operation());
            long epoch = order.epoch();
            long run = order.run();
            HostId host = World.host(order.host() + 1);
            HostId partner = World.host(order.partner() + 1);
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
            Report report = Objects.requireNonNull(reports.get(World.host(host + 1)));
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
            world.run(millis);
        }

        @Override
        public long lossMillis() {
            return LeaseProfile.STANDARD.lossMillis();
        }

        @Override
        public void cutStorage(int host, boolean cut) {
            world.at(host + 1).storageCut = cut;
        }

        @Override
        public void grant(int host, long epoch) {
            grantEpochs.put(World.host(host + 1), epoch);
        }
    }
}
