package io.holdfast.manager.storage.volumes;

import com.google.protobuf.ByteString;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.HostSessions;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.disk.CarriedPieces;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Passes a file on that a host sends: its length, and then its content. */
public final class HostStream implements HostSessions.Receiver {
    private static final long SILENCE_SECONDS = 120;
    private static final int PIECES_BETWEEN_CHECKS = 256;

    /** Empty data is the end. */
    private record Piece(ByteString data, Runnable taken) {}

    /** Where the content goes, once its length in bytes is known. */
    public interface Target {
        OutputStream open(long length) throws IOException;
    }

    /** Stays short: a host sends the next piece only when the last one is taken. */
    private final BlockingQueue<Piece> pieces = new LinkedBlockingQueue<>();

    private final String name;
    private final Runnable check;

    /**
     * @param name of what is sent, for people
     * @param check throws if the content may have changed; it runs now and then, and before the last piece leaves
     */
    public HostStream(String name, Runnable check) {
        this.name = name;
        this.check = check;
    }

    /**
     * Blocks until all is sent.
     *
     * @throws ProblemException no host delivers it
     * @throws IOException the target takes no more
     */
    public void send(HostSessions sessions, State state, Datastore datastore, Command.Builder command, Target target)
            throws IOException, InterruptedException {
        send(sessions, state, host(state, datastore), command, target);
    }

    /** @throws ProblemException no host reaches the datastore */
    public Host host(State state, Datastore datastore) {
        Host host = HostCalls.reaching(state, datastore);
        if (host == null) {
            throw ProblemException.of(ProblemText.VOLUME_NO_HOST, name, datastore.name());
        }
        return host;
    }

    /** Blocks while a host prepares the file, and returns its result. An interrupt gives the work up. */
    public CommandResult prepare(HostSessions sessions, State state, Host host, Command.Builder command)
            throws InterruptedException {
        try {
            return VolumeMaker.follow(sessions, state, host, command, _ -> {});
        } catch (HostSessions.Refusal refused) {
            throw failure(host, refused);
        }
    }

    private ProblemException failure(Host host, HostSessions.Refusal refused) {
        return ProblemException.of(ProblemText.DOWNLOAD_FAILED, name, host.name() + ": " + refused.getMessage());
    }

    /** The same as the other {@code send}, from this host. */
    public void send(HostSessions sessions, State state, Host host, Command.Builder command, Target target)
            throws IOException, InterruptedException {
        try {
            HostSessions.Session session = sessions.open(host.id().value(), state.epoch(), command);
            try {
                session.begin(this);
                pass(target);
            } catch (HostSessions.Refusal brokenOff) {
                throw Objects.requireNonNullElse(session.refusal(), brokenOff);
            } finally {
                session.close();
            }
        } catch (HostSessions.Refusal refused) {
            throw failure(host, refused);
        }
    }

    private void pass(Target target) throws IOException, InterruptedException, HostSessions.Refusal {
        long left = next().asReadOnlyByteBuffer().getLong();
        OutputStream out = target.open(left);
        byte[] bytes = new byte[CarriedPieces.MAX_DATA_BYTES];
        for (long number = 1; left > 0; number++) {
            ByteString piece = next();
            left -= piece.size();
            if (left <= 0 || number % PIECES_BETWEEN_CHECKS == 0) {
                check.run();
            }
            // ByteString.writeTo would make a new array each time.
            for (int at = 0; at < piece.size(); at += bytes.length) {
                ByteString part = piece.substring(at, Math.min(piece.size(), at + bytes.length));
                part.copyTo(bytes, 0);
                out.write(bytes, 0, part.size());
            }
        }
    }

    private ByteString next() throws InterruptedException, HostSessions.Refusal {
        Piece piece = pieces.poll(SILENCE_SECONDS, TimeUnit.SECONDS);
        if (piece == null || piece.data().isEmpty()) {
            throw new HostSessions.Refusal("the transfer broke off");
        }
        piece.taken().run();
        return piece.data();
    }

    @Override
    public void received(ByteString data, Runnable taken) {
        pieces.add(new Piece(data, taken));
    }

    @Override
    public void ended() {
        received(ByteString.EMPTY, () -> {});
    }

    /** Writes an answer. */
    public interface Sending {
        void send() throws IOException, InterruptedException;
    }

    /** Makes sure that an answer which has failed does not look whole. */
    public static void answer(Context context, Sending sending) throws IOException, InterruptedException {
        try {
            sending.send();
        } catch (RuntimeException | InterruptedException failure) {
            if (context.res().isCommitted()) {
                // Jetty cuts the connection. The text of an error could pass for the last bytes of the disk.
                context.res().sendError(-1);
            }
            throw failure;
        }
    }
}
