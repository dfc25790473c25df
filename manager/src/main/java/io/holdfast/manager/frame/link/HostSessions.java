package io.holdfast.manager.frame.link;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.manager.frame.work.ManagerClock;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.disk.CarriedPieces;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Bytes between this manager and something on a host, such as a VM's screen. The manager asks by a command, and the
 * agent dials a call of its own on the connection that it has: no host listens for anybody.
 */
public final class HostSessions {
    private static final String PREFIX = "session-";
    /** So much may wait for the network. With less, sender and network take turns. */
    private static final int QUEUED_BYTES = 512 << 10;

    private final AgentLink link;
    private final Duration timeLimit;
    private final ManagerClock clock;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();

    /** What a host says in a session. Called on the network's threads: implementations never block. */
    public interface Receiver {
        /** @param taken run when the data has been passed on; nothing more comes before */
        void received(ByteString data, Runnable taken);

        /** The host, or what was connected there, has ended it. Called once. */
        void ended();
    }

    /** Why there is no session, in the agent's words. */
    public static final class Refusal extends Exception {
        /** The host or its connection is away, so another try may succeed. */
        public static final String BROKE_OFF = "broke-off";

        private final String code;

        public Refusal(String message) {
            this(message, "");
        }

        private Refusal(String message, String code) {
            super(message);
            this.code = code;
        }

        /** The host's reason for programs; empty: it gave none. */
        public String code() {
            return code;
        }
    }

    /** @param timeLimit for the agent's answer */
    public HostSessions(AgentLink link, Duration timeLimit, ManagerClock clock) {
        this.link = link;
        this.timeLimit = timeLimit;
        this.clock = clock;
    }

    /** Asks a host for a session, and blocks until it stands. Nothing is received before {@link Session#begin}. */
    public Session open(String hostId, long epoch, Command.Builder command) throws Refusal {
        String id = PREFIX + UUID.randomUUID();
        Session session = new Session(id, hostId);
        sessions.put(id, session);
        ManagerMessage message = ManagerMessage.newBuilder()
                .setCommand(command.setOperationId(id).setEpoch(epoch))
                .build();
        try {
            if (!link.send(hostId, message)) {
                throw new Refusal("its agent is not connected", Refusal.BROKE_OFF);
            }
            clock.await(session.dialled, timeLimit);
            return session;
        } catch (TimeoutException silent) {
            session.close();
            throw new Refusal("no answer within " + timeLimit.toSeconds() + " s", Refusal.BROKE_OFF);
        } catch (ExecutionException refused) {
            session.close();
            throw again(refused.getCause());
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            session.close();
            throw new Refusal("the manager is stopping");
        } catch (Refusal refused) {
            session.close();
            throw refused;
        }
    }

    /** For the thread that has waited. */
    private static Refusal again(@Nullable Throwable cause) {
        return new Refusal(
                String.valueOf(Objects.requireNonNull(cause).getMessage()),
                cause instanceof Refusal said ? said.code : "");
    }

    /** Takes a result when it belongs to a session. */
    public boolean resulted(CommandResult result) {
        if (!result.getOperationId().startsWith(PREFIX)) {
            return false;
        }
        Session session = sessions.get(result.getOperationId());
        if (session != null && result.getOutcome() != Outcome.DONE) {
            session.dialled.completeExceptionally(new Refusal(result.getMessage(), result.getReasonCode()));
            session.result.completeExceptionally(new Refusal(result.getMessage(), result.getReasonCode()));
        } else if (session != null) {
            session.result.complete(result);
        }
        return true;
    }

    /** The host has no connection any more: whoever looks at something there is told at once. */
    public void disconnected(String hostId) {
        sessions.values().stream()
                .filter(session -> session.hostId.equals(hostId))
                .forEach(Session::lost);
    }

    /** See {@link AgentListener#dialled}. */
    public StreamObserver<Carried> dialled(String hostId, ServerCallStreamObserver<Carried> agent) {
        Call call = new Call(hostId, agent);
        agent.disableAutoRequest();
        agent.setOnReadyThreshold(QUEUED_BYTES);
        agent.setOnReadyHandler(call::ready);
        agent.setOnCancelHandler(call::over);
        agent.request(1);
        return call;
    }

    /** One session. */
    public final class Session {
        private final String id;
        private final String hostId;
        private final CompletableFuture<Call> dialled = new CompletableFuture<>();
        private final CompletableFuture<CommandResult> result = new CompletableFuture<>();
        private @Nullable Receiver receiver;
        private boolean over;

        private Session(String id, String hostId) {
            this.id = id;
            this.hostId = hostId;
        }

        /** From now on the receiver is told what comes. Once. */
        public void begin(Receiver to) {
            boolean late;
            synchronized (this) {
                receiver = to;
                late = over;
            }
            if (late) {
                to.ended();
            } else {
                dialled.join().agent.request(1);
            }
        }

        /** Sends to the host; blocks while the host takes nothing. Dropped when the session has ended. */
        public void send(ByteString data) throws InterruptedException {
            dialled.join().send(Carried.newBuilder().setData(data).build());
        }

        /**
         * All has been sent: waits for what the host makes of it.
         *
         * @throws Refusal it failed, or nothing was heard in time
         */
        public CommandResult finish(Duration limit) throws Refusal, InterruptedException {
            dialled.join().end();
            return await(limit);
        }

        /**
         * Waits for what the host makes of it, and lets the session go on meanwhile.
         *
         * @throws Refusal it failed, its host is gone, or nothing was heard in time
         */
        public CommandResult await(Duration limit) throws Refusal, InterruptedException {
            try {
                return clock.await(result, limit);
            } catch (TimeoutException silent) {
                throw new Refusal("no answer within " + limit.toSeconds() + " s");
            } catch (ExecutionException refused) {
                throw again(refused.getCause());
            } finally {
                sessions.remove(id);
            }
        }

        /**
         * Sends all of this, piece by piece, and says how many bytes it had.
         *
         * @param sent is told how many bytes have gone
         * @throws Refusal the host has given up
         */
        public long send(InputStream content, LongConsumer sent) throws IOException, Refusal, InterruptedException {
            Call call = dialled.join();
            CarriedPieces pieces = new CarriedPieces(call::send, call.takesZeroBytes);
            byte[] piece = new byte[CarriedPieces.MAX_DATA_BYTES];
            long all = 0;
            for (int length = content.readNBytes(piece, 0, piece.length);
                    length > 0;
                    length = content.readNBytes(piece, 0, piece.length)) {
                if (refusal() instanceof Refusal refused) {
                    throw refused;
                }
                pieces.write(piece, 0, length);
                all += length;
                sent.accept(all);
            }
            pieces.flush();
            return all;
        }

        /** Why the host has given up; null: it has not. */
        public @Nullable Refusal refusal() {
            return result.isCompletedExceptionally() ? again(result.exceptionNow()) : null;
        }

        /** The viewer has left. */
        public void close() {
            synchronized (this) {
                over = true;
                receiver = null;
            }
            sessions.remove(id);
            if (dialled.isDone() && !dialled.isCompletedExceptionally()) {
                dialled.join().end();
            }
        }

        private void lost() {
            Receiver told;
            synchronized (this) {
                told = over ? null : receiver;
                over = true;
            }
            dialled.completeExceptionally(new Refusal("the host has gone", Refusal.BROKE_OFF));
            result.completeExceptionally(new Refusal("the host has gone", Refusal.BROKE_OFF));
            if (told != null) {
                told.ended();
            }
            close();
        }
    }

    /** The agent's call. It belongs to a session once its first message has named one. */
    private final class Call implements StreamObserver<Carried> {
        private final String hostId;
        private final ServerCallStreamObserver<Carried> agent;
        private volatile @Nullable Session session;
        private volatile boolean takesZeroBytes;
        private boolean ended;

        Call(String hostId, ServerCallStreamObserver<Carried> agent) {
            this.hostId = hostId;
            this.agent = agent;
        }

        synchronized void ready() {
            notifyAll();
        }

        synchronized void send(Carried message) throws InterruptedException {
            while (!ended && !agent.isReady()) {
                wait(1000);
            }
            if (!ended) {
                agent.onNext(message);
            }
        }

        void end() {
            synchronized (this) {
                if (ended) {
                    return;
                }
                ended = true;
                notifyAll();
            }
            try {
                agent.onCompleted();
            } catch (IllegalStateException cancelled) {
                // The agent was faster.
            }
        }

        void over() {
            end();
            Session its = session;
            if (its != null) {
                its.lost();
            }
        }

        @Override
        public void onNext(Carried message) {
            Session its = session;
            if (its == null) {
                takesZeroBytes = message.getTakesZeroBytes();
                greet(message.getSessionId());
                return;
            }
            Receiver to;
            synchronized (its) {
                to = its.receiver;
            }
            if (to != null) {
                to.received(CarriedPieces.content(message), () -> agent.request(1));
            }
        }

        private void greet(String id) {
            Session asked = sessions.get(id);
            if (asked == null || !asked.hostId.equals(hostId)) {
                synchronized (this) {
                    ended = true;
                }
                agent.onError(Status.NOT_FOUND
                        .withDescription("nobody waits for this session")
                        .asRuntimeException());
                return;
            }
            session = asked;
            if (!asked.dialled.complete(this)) {
                end();
            }
        }

        @Override
        public void onError(Throwable failure) {
            over();
        }

        @Override
        public void onCompleted() {
            over();
        }
    }
}
