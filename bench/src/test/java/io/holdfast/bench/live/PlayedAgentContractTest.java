package io.holdfast.bench.live;

import com.google.protobuf.TextFormat;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.agent.AgentMessage;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.testkit.contract.Capability;
import io.holdfast.testkit.contract.HostContract;
import io.holdfast.testkit.contract.Hosts;
import io.holdfast.testkit.contract.Order;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Holds {@link PlayedAgent} against the real agent. */
class PlayedAgentContractTest {
    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return HostContract.tests(
                "PlayedAgent",
                Adapter::new,
                Capability.STOPS,
                Capability.SEVERAL_ENDS,
                Capability.PLAIN_ANSWERS,
                Capability.LEASE_LOSS,
                Capability.LIVE_MIGRATION);
    }

    private static final class Adapter implements Hosts {
        private final PlayedAgent.Storage storage = new PlayedAgent.Storage();
        private final List<Wire> wires = List.of(new Wire(), new Wire());

        Adapter() {
            for (int host = 0; host < wires.size(); host++) {
                PlayedAgent agent = new PlayedAgent("", Order.hostId(host), host, storage, wires.get(host));
                storage.hosts.add(agent);
                agent.beat();
                wires.get(host)
                        .send(ManagerMessage.newBuilder()
                                .setWelcome(Welcome.newBuilder()
                                        .addDatastores(Datastore.newBuilder().setDatastoreId(Order.DATASTORE))));
            }
            pass(0);
        }

        @Override
        public Optional<Answer> ask(Order order) {
            Wire wire = wires.get(order.host());
            wire.result = null;
            try {
                wire.send(ManagerMessage.newBuilder().setCommand(TextFormat.parse(order.protoText(), Command.class)));
            } catch (TextFormat.ParseException wrong) {
                throw new UncheckedIOException(wrong);
            }
            return Optional.ofNullable(wire.result)
                    .map(result -> new Answer(result.getOutcome().name(), result.getNothingRunning()));
        }

        @Override
        public Seen seen(int host) {
            Report report = wires.get(host).report;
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
            storage.hosts.forEach(PlayedAgent::beat);
        }
    }

    /** The manager's end of one stream. */
    private static final class Wire implements PlayedAgent.Line, StreamObserver<AgentMessage> {
        private @Nullable StreamObserver<ManagerMessage> agent;
        private @Nullable CommandResult result;
        private Report report = Report.getDefaultInstance();

        void send(ManagerMessage.Builder message) {
            Objects.requireNonNull(agent).onNext(message.build());
        }

        @Override
        public StreamObserver<AgentMessage> open(StreamObserver<ManagerMessage> incoming) {
            agent = incoming;
            return this;
        }

        @Override
        public void onNext(AgentMessage message) {
            if (message.hasReport()) {
                report = message.getReport();
            } else if (message.hasResult()) {
                result = message.getResult();
            }
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}

        @Override
        public void close() {}
    }
}
