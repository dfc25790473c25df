package io.holdfast.agent.link;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.agent.AgentLinkGrpc;
import io.holdfast.protocol.agent.AgentMessage;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CpuAbilities;
import io.holdfast.protocol.agent.Grant;
import io.holdfast.protocol.agent.HostDevice;
import io.holdfast.protocol.agent.HostDevices;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmCopy;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ManagerLinkTest {
    private final BlockingQueue<StreamObserver<ManagerMessage>> streams = new LinkedBlockingQueue<>();
    private final BlockingQueue<Report> reports = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> order = new LinkedBlockingQueue<>();
    private Server server;
    private ManagerLink link;

    @BeforeEach
    @SuppressWarnings("NullAway") // No certificate is sent.
    void connect() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new Manager())
                .build()
                .start();
        link = new ManagerLink(
                "manager",
                Grpc.newChannelBuilderForAddress("127.0.0.1", server.getPort(), InsecureChannelCredentials.create())
                        .build(),
                AgentMessage::getDefaultInstance,
                new Deaf(),
                null);
        Thread.ofPlatform().daemon().start(link);
    }

    @AfterEach
    void close() {
        link.close();
        server.shutdownNow();
    }

    @Test
    @Timeout(120)
    void aResultDoesNotOvertakeAReportThatIsBeingMade() throws InterruptedException {
        welcome(link, true);
        Reporter reporter = new Reporter(
                () -> {
                    link.result(CommandResult.getDefaultInstance());
                    return Report.getDefaultInstance();
                },
                List.of(link),
                () -> 1000);
        reporter.stop();

        reporter.run();

        assertThat(List.of(order.take(), order.take())).containsExactly("report", "result");
    }

    @Test
    @Timeout(120)
    void whatIsUnchangedIsToldOnceOnEachStream() throws InterruptedException {
        StreamObserver<ManagerMessage> first = welcome(link, true);
        assertThat(carriesCpu(link, "Haswell")).isTrue();
        assertThat(carriesCpu(link, "Haswell")).isFalse();
        assertThat(carriesCpu(link, "Skylake")).isTrue();
        assertThat(carriesVms(link)).isTrue();
        assertThat(carriesVms(link)).isFalse();
        first.onCompleted();
        StreamObserver<ManagerMessage> second = welcome(link, true);
        assertThat(carriesVms(link)).isTrue();
        assertThat(carriesCpu(link, "Skylake")).isTrue();
        second.onCompleted();
        welcome(link, false);
        assertThat(carriesVms(link)).isTrue();
        assertThat(carriesVms(link)).as("to an older manager").isTrue();
    }

    private StreamObserver<ManagerMessage> welcome(ManagerLink link, boolean remembersVms) throws InterruptedException {
        StreamObserver<ManagerMessage> stream = streams.take();
        stream.onNext(ManagerMessage.newBuilder()
                .setWelcome(Welcome.newBuilder().setRemembersVms(remembersVms))
                .build());
        while (!link.connected()) {
            Thread.sleep(5);
        }
        return stream;
    }

    private boolean carriesCpu(ManagerLink link, String model) throws InterruptedException {
        link.report(AgentMessage.newBuilder()
                .setReport(Report.newBuilder()
                        .setCpu(CpuAbilities.newBuilder().addModels(model))
                        .setDevices(HostDevices.newBuilder()
                                .addDevices(HostDevice.newBuilder().setName(model))))
                .build());
        Report sent = requireNonNull(reports.poll(60, TimeUnit.SECONDS));
        assertThat(sent.hasDevices()).as("devices are told in the same way").isEqualTo(sent.hasCpu());
        return sent.hasCpu();
    }

    private boolean carriesVms(ManagerLink link) throws InterruptedException {
        link.report(AgentMessage.newBuilder()
                .setReport(
                        Report.newBuilder().addVms(VirtualMachine.newBuilder().setVmId("vm")))
                .build());
        return requireNonNull(reports.poll(60, TimeUnit.SECONDS)).getVmsCount() > 0;
    }

    private final class Manager extends AgentLinkGrpc.AgentLinkImplBase {
        @Override
        public StreamObserver<AgentMessage> open(StreamObserver<ManagerMessage> answers) {
            return new StreamObserver<>() {
                @Override
                public void onNext(AgentMessage message) {
                    if (message.hasReport()) {
                        reports.add(message.getReport());
                        order.add("report");
                    } else if (message.hasResult()) {
                        order.add("result");
                    } else {
                        streams.add(answers);
                    }
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }
    }

    private static final class Deaf implements ManagerLink.Receiver {
        @Override
        public void welcomed(Welcome welcome, ManagerLink from) {}

        @Override
        public void commanded(Command command, ManagerLink from) {}

        @Override
        public void keep(VmCopy copy) {}

        @Override
        public void granted(Grant grant) {}

        @Override
        public void linkChanged() {}
    }
}
