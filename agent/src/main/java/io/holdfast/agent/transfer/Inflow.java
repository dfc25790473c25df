package io.holdfast.agent.transfer;

import com.google.protobuf.ByteString;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.disk.CarriedPieces;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The bytes of an upload as one stream. They come over a call of a manager, and after a break over the next one. */
final class Inflow extends InputStream {
    private final long size;
    private final Duration patience;

    private long received;
    /** Has come, and is not being read yet. The next piece is asked for only after it: see {@link ReusedPieces}. */
    private @Nullable ByteString waiting;
    /** Null: it has broken off. */
    private @Nullable Call call;

    private long brokeNanos = System.nanoTime();
    private String failure = "";
    /** Nobody reads any more. */
    private boolean over;

    /** Belongs to the reader. */
    private InputStream piece = InputStream.nullInputStream();

    /** @param patience how long a call that has broken off is waited for */
    Inflow(long size, Duration patience) {
        this.size = size;
        this.patience = patience;
    }

    /** Makes the call that brings the rest. It counts once it has begun. */
    Call call(String sessionId) {
        return new Call(sessionId);
    }

    /** Breaks the present call off, and says where the next one must begin. */
    synchronized long pause() {
        if (call instanceof Call former) {
            broke(former);
            former.stream().cancel("another call takes its place", null);
        }
        brokeNanos = System.nanoTime();
        return received;
    }

    synchronized void fail(String why) {
        failure = why;
        notifyAll();
    }

    private synchronized void broke(Call which) {
        if (which.equals(call)) {
            call = null;
            brokeNanos = System.nanoTime();
            notifyAll();
        }
    }

    private synchronized void came(Call by, ByteString data) {
        if (!by.equals(call)) {
            return;
        }
        if (over || data.isEmpty()) {
            by.stream().request(1);
        } else if (received + data.size() > size) {
            fail("more came than the " + size + " bytes that were announced");
        } else {
            received += data.size();
            waiting = data;
            notifyAll();
        }
    }

    /** Null: all has been read. */
    private synchronized @Nullable ByteString next() throws IOException, InterruptedException {
        while (failure.isEmpty() && waiting == null && received < size) {
            if (call == null && System.nanoTime() - brokeNanos >= patience.toNanos()) {
                throw new IOException("it broke off after " + received + " bytes");
            }
            wait(1000);
        }
        if (!failure.isEmpty()) {
            throw new IOException(failure);
        }
        ByteString next = waiting;
        waiting = null;
        if (next != null && call != null) {
            call.stream().request(1);
        }
        return next;
    }

    @Override
    public int read(byte[] into, int at, int most) throws IOException {
        if (most > 0 && piece.available() == 0) {
            try {
                if (!(next() instanceof ByteString next)) {
                    return -1;
                }
                piece = next.newInput();
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the agent is being stopped");
            }
        }
        return most == 0 ? 0 : piece.read(into, at, most);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    /** What still comes is dropped, so that the manager gets as far as the result. */
    @Override
    public synchronized void close() {
        over = true;
        waiting = null;
        piece = InputStream.nullInputStream();
        if (call != null) {
            call.stream().request(1);
        }
    }

    /** Its methods are called one after another. */
    final class Call implements ClientResponseObserver<Carried, Carried> {
        private final String sessionId;
        private @Nullable ClientCallStreamObserver<Carried> stream;
        private volatile boolean ended;

        private Call(String sessionId) {
            this.sessionId = sessionId;
        }

        private ClientCallStreamObserver<Carried> stream() {
            return Objects.requireNonNull(stream, "the call hasn't been started");
        }

        /** Greets the manager, which then sends. */
        void begin() {
            synchronized (Inflow.this) {
                long _ = pause();
                call = ended ? null : this;
                stream()
                        .onNext(Carried.newBuilder()
                                .setSessionId(sessionId)
                                .setTakesZeroBytes(true)
                                .build());
                if (waiting == null) {
                    stream().request(1);
                }
            }
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<Carried> started) {
            started.disableAutoRequestWithInitial(0);
            stream = started;
        }

        @Override
        public void onNext(Carried message) {
            came(this, CarriedPieces.content(message));
        }

        @Override
        public void onCompleted() {
            ended = true;
            broke(this);
        }

        @Override
        public void onError(Throwable broken) {
            onCompleted();
        }
    }
}
