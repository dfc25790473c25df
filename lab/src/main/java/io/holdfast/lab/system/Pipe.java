package io.holdfast.lab.system;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicInteger;

/** Joins two connections, so that what comes in on one goes out on the other, until both have ended. */
public final class Pipe {

    private static final int BUFFER_BYTES = 32 * 1024;

    private Pipe() {}

    /** Makes the other end of what is to be joined. */
    public interface Connector {
        SocketChannel connect() throws IOException;
    }

    /** Every connection to that port is joined with a new one, until the port is closed. */
    public static void forward(ServerSocketChannel port, Connector to) {
        Thread.ofPlatform().daemon().name("forward").start(() -> {
            while (port.isOpen()) {
                try {
                    SocketChannel client = port.accept();
                    Thread.ofVirtual().start(() -> join(client, to));
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    /** A port of 127.0.0.1 that leads there as long as this process lives. */
    public static int door(Connector to) {
        try {
            ServerSocketChannel port =
                    ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            forward(port, to);
            return port.socket().getLocalPort();
        } catch (IOException e) {
            throw new LabException("no port of 127.0.0.1 can be listened on", e);
        }
    }

    /** Joins it with a new connection; it is closed when there can be none. */
    public static void join(SocketChannel client, Connector to) {
        try {
            join(client, to.connect());
        } catch (IOException | LabException unreachable) {
            close(client);
        }
    }

    /** Joins them in the background; both are closed when both directions have ended. */
    static void join(SocketChannel one, SocketChannel other) {
        AtomicInteger open = new AtomicInteger(2);
        Thread.ofVirtual().start(() -> copy(one, other, open));
        Thread.ofVirtual().start(() -> copy(other, one, open));
    }

    private static void copy(SocketChannel from, SocketChannel to, AtomicInteger open) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        boolean whole = false;
        try {
            while (from.read(buffer) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
                buffer.clear();
            }
            to.shutdownOutput();
            whole = true;
        } catch (IOException broken) {
            // One end is gone: so is the connection.
        }
        if (open.decrementAndGet() == 0 || !whole) {
            close(from);
            close(to);
        }
    }

    /** Closes; an error at that is no news. */
    public static void close(Closeable closeable) {
        try {
            closeable.close();
        } catch (IOException alreadyGone) {
            // It is closed either way.
        }
    }
}
