package io.holdfast.agent.link;

import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.Socket;
import io.holdfast.agent.system.GnuTls;
import io.holdfast.agent.system.LibC;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection of its own between two agents for one guest's memory: mutual TLS and nothing else. Through gRPC the same
 * bytes cost several times the processor time (docs/decisions/live-migration.md).
 *
 * <p>One thread uses the line and then closes it. Any thread may {@link #cut} it.
 */
final class MemoryLine implements AutoCloseable {
    /** What waits in buffers when the guest stops adds to its pause. So they are small. */
    static final int BUFFER_BYTES = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(MemoryLine.class);
    private static final int OPEN_MILLIS = 10_000;

    /** The target's first byte. With TLS 1.3 the source would not learn otherwise that it was accepted. */
    private static final byte WELCOME = 'H';

    /** Ends the zeros of a measurement. */
    private static final byte LAST = 1;

    private final Socket socket;
    private final GnuTls tls;
    /** What {@link #answer} has read already. */
    private byte[] early = {};

    private boolean closed;

    /** Takes the socket of a channel that no event loop knows. */
    MemoryLine(EpollSocketChannel channel) {
        channel.config()
                .setTcpNoDelay(true)
                .setTcpUserTimeout(PeerClient.DEAD_PEER_MILLIS)
                .setTcpNotSentLowAt(BUFFER_BYTES);
        socket = (Socket) channel.fd();
        tls = new GnuTls(socket.intValue());
    }

    /** Gives the port from which this line will dial. The target tells it from gRPC's connections by that. */
    int reservePort() throws IOException {
        socket.bind(new InetSocketAddress(0));
        return socket.localAddress().getPort();
    }

    void dial(InetSocketAddress target, GnuTls.Keys keys, String hostId) throws IOException {
        if (!socket.connect(target)) {
            LibC.await(socket.intValue(), true, OPEN_MILLIS);
            if (!socket.finishConnect()) {
                throw new IOException(target + " does not answer");
            }
        }
        tls.shakeHands(false, keys, PeerIdentity.name(hostId), OPEN_MILLIS);
        if (!welcomed()) {
            throw new IOException(target + " does not take it; does a router change the addresses?");
        }
    }

    private boolean welcomed() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment first = arena.allocate(1);
            return LibC.await(socket.intValue(), false, OPEN_MILLIS)
                    && tls.receive(first) > 0
                    && first.get(ValueLayout.JAVA_BYTE, 0) == WELCOME;
        }
    }

    /** Returns when the source has sent its first bytes. False: the line has ended unused. */
    boolean answer(GnuTls.Keys keys, String hostId) throws IOException {
        tls.shakeHands(true, keys, PeerIdentity.name(hostId), OPEN_MILLIS);
        try (Arena arena = Arena.ofConfined()) {
            tls.send(arena.allocateFrom(ValueLayout.JAVA_BYTE, WELCOME));
            MemorySegment room = arena.allocate(BUFFER_BYTES);
            early = room.asSlice(0, tls.receive(room)).toArray(ValueLayout.JAVA_BYTE);
        }
        return early.length > 0;
    }

    /** Carries bytes both ways between QEMU and the other agent, until one of them ends. Closes QEMU's connection. */
    void carry(SocketChannel qemu) throws IOException {
        Semaphore sent = new Semaphore(0);
        Thread.ofPlatform().daemon().name("memory-out").start(() -> {
            try {
                send(qemu);
            } finally {
                sent.release();
            }
        });
        try (qemu;
                Arena arena = Arena.ofConfined()) {
            qemu.setOption(StandardSocketOptions.TCP_NODELAY, true);
            qemu.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
            MemorySegment room = arena.allocate(BUFFER_BYTES).copyFrom(MemorySegment.ofArray(early));
            for (int count = early.length > 0 ? early.length : tls.receive(room);
                    count > 0;
                    count = tls.receive(room)) {
                ByteBuffer bytes = room.asByteBuffer().limit(count);
                while (bytes.hasRemaining()) {
                    qemu.write(bytes);
                }
            }
        } finally {
            cut();
            sent.acquireUninterruptibly();
        }
    }

    /**
     * Carries one of the source's multifd channels, until QEMU closes it. QEMU never sees it fail, because that can
     * leave the guest hanging. If the line ends too early, {@code broken} is run, and the rest is discarded.
     */
    void carryStream(SocketChannel qemu, Runnable broken) throws IOException {
        CountDownLatch over = new CountDownLatch(1);
        Semaphore watched = new Semaphore(0);
        Thread.ofPlatform().daemon().name("memory-watch").start(() -> {
            try {
                awaitEnd();
                // The target closes these a moment before it confirms the move. Or else the last bytes were lost.
                if (!over.await(PeerClient.DEAD_PEER_MILLIS, TimeUnit.MILLISECONDS)) {
                    broken.run();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                watched.release();
            }
        });
        try (qemu) {
            if (!send(qemu)) {
                broken.run();
                qemu.socket().getInputStream().transferTo(OutputStream.nullOutputStream());
            }
        } finally {
            over.countDown();
            watched.acquireUninterruptibly();
        }
    }

    private void awaitEnd() {
        try (Arena arena = Arena.ofConfined()) {
            tls.receive(arena.allocate(1));
        } catch (IOException ended) {
            LOG.debug("a line of a guest's memory has ended", ended);
        } finally {
            cut();
        }
    }

    /** Sends until this instant, and gives the number of bytes once the other agent has them all. */
    long flood(long untilNanos) throws IOException {
        long bytes = 0;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment zeros = arena.allocate(BUFFER_BYTES);
            for (; System.nanoTime() - untilNanos < 0; bytes += BUFFER_BYTES) {
                tls.send(zeros);
            }
            tls.send(arena.allocateFrom(ValueLayout.JAVA_BYTE, LAST));
        }
        if (!welcomed()) {
            throw new IOException("the bytes do not arrive; have all cards and switches on the way the same MTU?");
        }
        return bytes;
    }

    /** The other end of {@link #flood}. */
    void discard() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment room = arena.allocate(BUFFER_BYTES).copyFrom(MemorySegment.ofArray(early));
            for (int count = early.length; count > 0; count = tls.receive(room)) {
                if (room.get(ValueLayout.JAVA_BYTE, count - 1) == LAST) {
                    tls.send(arena.allocateFrom(ValueLayout.JAVA_BYTE, WELCOME));
                }
            }
        }
    }

    /** True: QEMU has closed its side, and all was sent. */
    private boolean send(SocketChannel qemu) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment room = arena.allocate(BUFFER_BYTES);
            ByteBuffer bytes = room.asByteBuffer();
            while (qemu.read(bytes.clear()) >= 0) {
                tls.send(room.asSlice(0, bytes.position()));
            }
            return true;
        } catch (IOException ended) {
            LOG.debug("the line of a guest's memory has ended", ended);
            return false;
        } finally {
            // Only this direction: QEMU's last words must still arrive. The other agent then closes.
            shutDown(false);
        }
    }

    /** Makes the line's thread return. */
    void cut() {
        shutDown(true);
    }

    private synchronized void shutDown(boolean both) {
        try {
            if (!closed) {
                socket.shutdown(both, true);
            }
        } catch (IOException | NotYetConnectedException notConnected) {
            // Then nobody waits on it.
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (!closed) {
            closed = true;
            tls.close();
            socket.close();
        }
    }
}
