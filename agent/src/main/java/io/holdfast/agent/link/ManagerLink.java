package io.holdfast.agent.link;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.vm.ConsoleLogs;
import io.holdfast.protocol.agent.AgentLinkGrpc;
import io.holdfast.protocol.agent.AgentMessage;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CpuAbilities;
import io.holdfast.protocol.agent.Grant;
import io.holdfast.protocol.agent.HostDevices;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.VmCopy;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.link.RepeatedVms;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stream with one manager. {@link #run} belongs to a thread of its own: it opens the stream, waits for its end, and
 * opens it anew, first after 100 ms, then after 200, then every 400.
 */
public final class ManagerLink implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagerLink.class);
    /** So much of a session may wait for the network. With less, sender and network take turns. */
    private static final int CARRIED_AHEAD_BYTES = 256 << 10;

    private static final int RESULTS_KEPT = 1000;
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 400;

    /** What the agent does with a manager's messages; called on threads that may block shortly. */
    public interface Receiver {
        void welcomed(Welcome welcome, ManagerLink from);

        /** The result goes back by {@link ManagerLink#result}, at once or later. */
        void commanded(Command command, ManagerLink from);

        void keep(VmCopy copy);

        /** Returns at once. */
        void granted(Grant grant);

        /** A stream has ended or a manager has welcomed the agent. */
        void linkChanged();
    }

    private final String address;
    private final ManagedChannel channel;
    private final Supplier<AgentMessage> hello;
    private final Receiver receiver;
    private final OwnCertificate certificate;
    private final Queue<CommandResult> undelivered = new ArrayDeque<>();
    private @Nullable ClientCallStreamObserver<AgentMessage> stream;
    private boolean welcomed;
    private boolean reporting;
    /** What the present stream has said of this host's CPU. */
    private CpuAbilities toldCpu = CpuAbilities.getDefaultInstance();
    /** Of the present stream. Null: its manager wants each list whole. */
    private @Nullable RepeatedVms toldVms;
    /** Of the present stream. Null: none yet. */
    private @Nullable HostDevices toldDevices;

    private boolean closing;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private String lastError = "";

    public ManagerLink(
            String address,
            ManagedChannel channel,
            Supplier<AgentMessage> hello,
            Receiver receiver,
            OwnCertificate certificate) {
        this.certificate = certificate;
        this.address = address;
        this.channel = channel;
        this.hello = hello;
        this.receiver = receiver;
    }

    @Override
    public void run() {
        try {
            while (opened()) {
                synchronized (this) {
                    while (stream != null && !closing) {
                        wait();
                    }
                    wait(pauseMillis);
                    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            channel.shutdownNow();
        }
    }

    private boolean opened() {
        synchronized (this) {
            if (closing) {
                return false;
            }
        }
        channel.resetConnectBackoff();
        AgentLinkGrpc.newStub(channel).open(new Stream());
        return true;
    }

    /** address:port that it dials. */
    public String address() {
        return address;
    }

    /** Whether the manager has welcomed this agent on the present stream. */
    public synchronized boolean connected() {
        return welcomed;
    }

    /** Sends a report if the stream takes it; an older one is worth nothing, so nothing is queued. */
    public synchronized void report(AgentMessage report) {
        ClientCallStreamObserver<AgentMessage> open = stream;
        if (open != null && welcomed && open.isReady()) {
            // A sample of the usage comes this way too, and must not turn into an empty report.
            open.onNext(
                    report.hasReport()
                            ? report.toBuilder()
                                    .setReport(lean(report.getReport()))
                                    .build()
                            : report);
        }
    }

    private Report lean(Report whole) {
        Report report = withoutRepeatedCpu(whole);
        if (whole.hasDevices()) {
            report = whole.getDevices().equals(toldDevices)
                    ? report.toBuilder().clearDevices().build()
                    : report;
            toldDevices = whole.getDevices();
        }
        return toldVms == null ? report : toldVms.leaveOut(report);
    }

    /** The CPU's models and features are larger than the rest of a report, and a manager remembers them. */
    private Report withoutRepeatedCpu(Report report) {
        if (!report.hasCpu()) {
            return report;
        }
        if (!report.getCpu().equals(toldCpu)) {
            toldCpu = report.getCpu();
            return report;
        }
        return report.toBuilder().clearCpu().build();
    }

    private void certified(long endsWallMillis) {
        send(AgentMessage.newBuilder()
                .setCertificateEndsWallMillis(endsWallMillis)
                .build());
    }

    private synchronized void send(AgentMessage message) {
        ClientCallStreamObserver<AgentMessage> open = stream;
        if (open != null && welcomed) {
            open.onNext(message);
        }
    }

    /** Sends a result, or keeps it until the manager is back. */
    public synchronized void result(CommandResult result) {
        ClientCallStreamObserver<AgentMessage> open = stream;
        if (open != null && welcomed && !reporting) {
            open.onNext(AgentMessage.newBuilder().setResult(result).build());
            return;
        }
        undelivered.add(result);
        if (undelivered.size() > RESULTS_KEPT) {
            undelivered.remove();
        }
    }

    /** Results wait while a report is being made. One that overtook it would make the report's older truth look new. */
    synchronized void reporting(boolean underWay) {
        reporting = underWay;
        deliver();
    }

    /**
     * Opens a call of its own on the connection to this manager, for bytes of one session.
     *
     * @param executor what comes is handed on there, and may wait there: the link's own threads never do
     */
    public void carry(Executor executor, ClientResponseObserver<Carried, Carried> ends) {
        carry(executor, ends, AgentLinkGrpc.getCarryMethod().getResponseMarshaller());
    }

    /** The same with a parser of its own for what comes. */
    public void carry(
            Executor executor,
            ClientResponseObserver<Carried, Carried> ends,
            MethodDescriptor.Marshaller<Carried> parser) {
        var method = AgentLinkGrpc.getCarryMethod().toBuilder()
                .setResponseMarshaller(parser)
                .build();
        CallOptions options = CallOptions.DEFAULT.withExecutor(executor).withOnReadyThreshold(CARRIED_AHEAD_BYTES);
        var _ = ClientCalls.asyncBidiStreamingCall(channel.newCall(method, options), ends);
    }

    /** Ends the stream in order; the manager sees a completed call rather than a lost one. */
    public synchronized void close() {
        closing = true;
        ClientCallStreamObserver<AgentMessage> open = stream;
        if (open != null) {
            open.onCompleted();
        }
        notifyAll();
    }

    /** Waits until a sent completion has left. */
    public void awaitClosed() throws InterruptedException {
        channel.shutdown();
        if (!channel.awaitTermination(300, TimeUnit.MILLISECONDS)) {
            channel.shutdownNow();
        }
    }

    private synchronized void welcomeReceived(Welcome welcome) {
        toldDevices = null;
        toldVms = welcome.getRemembersVms() ? new RepeatedVms() : null;
        welcomed = true;
        pauseMillis = FIRST_PAUSE_MILLIS;
        lastError = "";
        deliver();
    }

    private void deliver() {
        ClientCallStreamObserver<AgentMessage> open = stream;
        while (open != null && welcomed && !reporting && !undelivered.isEmpty()) {
            open.onNext(
                    AgentMessage.newBuilder().setResult(undelivered.remove()).build());
        }
    }

    private synchronized void ended(Object of, String why) {
        if (stream != of && stream != null) {
            return;
        }
        if (!why.equals(lastError)) {
            LOG.warn("manager {}: no link: {}", address, why);
            lastError = why;
        }
        stream = null;
        welcomed = false;
        notifyAll();
    }

    private final class Stream implements ClientResponseObserver<AgentMessage, ManagerMessage> {
        private @Nullable ClientCallStreamObserver<AgentMessage> requests;

        @Override
        public void beforeStart(ClientCallStreamObserver<AgentMessage> requestStream) {
            requests = requestStream;
            requestStream.setOnReadyHandler(new Greeting(requestStream));
            synchronized (ManagerLink.this) {
                stream = requestStream;
                toldCpu = CpuAbilities.getDefaultInstance();
            }
        }

        @Override
        public void onNext(ManagerMessage message) {
            switch (message.getKindCase()) {
                case WELCOME -> {
                    boolean first = !connected();
                    receiver.welcomed(message.getWelcome(), ManagerLink.this);
                    welcomeReceived(message.getWelcome());
                    if (first) {
                        LOG.info(
                                "manager {}: linked, epoch {}",
                                address,
                                message.getWelcome().getEpoch());
                        receiver.linkChanged();
                    }
                }
                case COMMAND -> receiver.commanded(message.getCommand(), ManagerLink.this);
                case GRANT -> receiver.granted(message.getGrant());
                case KEYS ->
                    message.getKeys()
                            .getKeysList()
                            .forEach(key ->
                                    VolumeKeys.add(key.getId(), key.getSecret().toByteArray()));
                case ENCRYPTED_VMS ->
                    ConsoleLogs.forgetPlain(message.getEncryptedVms().getVmIdsList());
                case VM_COPY -> receiver.keep(message.getVmCopy());
                case CERTIFICATE -> certificate.renew(message.getCertificate()).ifPresent(ManagerLink.this::certified);
                case AUTHORITIES ->
                    certificate
                            .change(
                                    message.getAuthorities().getTrusted(),
                                    message.getAuthorities().getCertificate())
                            .ifPresent(ManagerLink.this::certified);
                case KIND_NOT_SET -> LOG.warn("manager {}: a message of a kind that this agent doesn't know", address);
            }
        }

        @Override
        public void onError(Throwable error) {
            ended(requestsOrThis(), String.valueOf(error.getMessage()));
            receiver.linkChanged();
        }

        @Override
        public void onCompleted() {
            ended(requestsOrThis(), "the manager ended the stream");
            receiver.linkChanged();
        }

        private Object requestsOrThis() {
            ClientCallStreamObserver<AgentMessage> own = requests;
            return own == null ? this : own;
        }
    }

    /** Says hello once, when the transport first takes a message. */
    private final class Greeting implements Runnable {
        private final ClientCallStreamObserver<AgentMessage> requests;
        private boolean said;

        Greeting(ClientCallStreamObserver<AgentMessage> requests) {
            this.requests = requests;
        }

        @Override
        public void run() {
            synchronized (ManagerLink.this) {
                if (!said) {
                    said = true;
                    requests.onNext(hello.get());
                }
            }
        }
    }
}
