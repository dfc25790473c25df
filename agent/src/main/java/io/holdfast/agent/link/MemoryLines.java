package io.holdfast.agent.link;

import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.holdfast.agent.system.GnuTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The source's lines of one move. The first carries QEMU's main channel, and each other one a multifd channel. */
final class MemoryLines implements AutoCloseable {
    /** As many as a cluster may ask for. */
    static final int MOST_STREAMS = 16;

    private static final Logger LOG = LoggerFactory.getLogger(MemoryLines.class);

    private final List<MemoryLine> all = new ArrayList<>();
    /** Those that no thread has taken yet. Guarded by this. */
    private final Deque<MemoryLine> free = new ArrayDeque<>();

    /** Makes so many lines, and gives the ports from which they will dial. */
    synchronized List<Integer> reserve(int count) throws IOException {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            MemoryLine line = new MemoryLine(new EpollSocketChannel());
            all.add(line);
            free.add(line);
            ports.add(line.reservePort());
        }
        return ports;
    }

    /** Dials the lines from the first index up to the second. */
    void dial(int from, int to, InetSocketAddress target, GnuTls.Keys keys, String hostId) throws IOException {
        for (MemoryLine line : all.subList(from, to)) {
            line.dial(target, keys, hostId);
        }
    }

    /** Closes all but the first so many. */
    synchronized void keep(int count) {
        while (free.size() > count) {
            MemoryLine line = free.removeLast();
            all.remove(line);
            try {
                line.close();
            } catch (IOException e) {
                LOG.debug("a line can't be closed", e);
            }
        }
    }

    private synchronized List<MemoryLine> takeAll() {
        List<MemoryLine> taken = List.copyOf(free);
        free.clear();
        return taken;
    }

    private synchronized MemoryLine take() throws IOException {
        if (free.isEmpty()) {
            throw new IOException("the way is closed");
        }
        return free.removeFirst();
    }

    /** Gives each connection of QEMU a line and a thread. QEMU opens its main channel first. */
    void serve(ServerSocketChannel listening, int count) {
        try (listening) {
            for (int index = 0; index < count; index++) {
                SocketChannel qemu = listening.accept();
                boolean main = index == 0;
                try {
                    MemoryLine line = take();
                    Thread.ofPlatform().daemon().name("migration-memory").start(() -> carry(line, qemu, main));
                } catch (IOException closed) {
                    qemu.close();
                    throw closed;
                }
            }
        } catch (IOException closed) {
            LOG.debug("the way was closed", closed);
        }
    }

    private void carry(MemoryLine line, SocketChannel qemu, boolean main) {
        try (line) {
            if (main) {
                line.carry(qemu);
            } else {
                line.carryStream(qemu, this::cut);
            }
        } catch (IOException ended) {
            LOG.debug("a line of a guest's memory has ended", ended);
        } finally {
            if (main) {
                // The move is over, either way. A channel that still waits for the target would hold up a cancel.
                cut();
            }
        }
    }

    /** Sends on all lines for so long, and gives the bytes for each second that have arrived. */
    long flood(long nanos) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        List<FutureTask<Long>> sending = new ArrayList<>();
        for (MemoryLine line : takeAll()) {
            sending.add(new FutureTask<>(() -> {
                try (line) {
                    return line.flood(begun + nanos);
                }
            }));
            Thread.ofPlatform().daemon().name("measure-out").start(sending.getLast());
        }
        long bytes = 0;
        try {
            for (FutureTask<Long> one : sending) {
                bytes += one.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() instanceof IOException why ? why.getMessage() : e.getMessage(), e);
        }
        return (long) (bytes * 1e9 / (System.nanoTime() - begun));
    }

    private synchronized void cut() {
        all.forEach(MemoryLine::cut);
    }

    @Override
    public void close() {
        cut();
        keep(0);
    }
}
