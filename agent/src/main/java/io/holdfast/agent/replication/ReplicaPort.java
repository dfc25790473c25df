package io.holdfast.agent.replication;

import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.Socket;
import io.holdfast.agent.system.LibC;
import io.holdfast.protocol.agent.SiteLink;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port at which peer sites call. Each caller gets a thread. */
final class ReplicaPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaPort.class);
    private static final int BACKLOG = 512;
    private static final int LOOK_MILLIS = 1000;

    /** Serves a peer site until the line ends. */
    interface Service {
        void serve(SiteLine line, SiteLink link) throws IOException;
    }

    private final Socket socket;
    private final int port;
    private final Supplier<List<SiteLink>> links;
    private final Service service;
    /** Strangers must not use up the agent's memory. */
    private final Semaphore handshakes = new Semaphore(32);

    private volatile boolean closed;

    ReplicaPort(String address, Supplier<List<SiteLink>> links, Service service) throws IOException {
        this.links = links;
        this.service = service;
        Epoll.ensureAvailability();
        socket = Socket.newSocketStream();
        try {
            socket.setReuseAddress(true);
            socket.bind(SiteLine.address(address));
            socket.listen(BACKLOG);
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "this host can't listen on " + address + " (replication.address): " + e.getMessage(), e);
        }
        port = socket.localAddress().getPort();
        Thread.ofPlatform().daemon().name("replica-port").start(this::listen);
    }

    int port() {
        return port;
    }

    private void listen() {
        while (!closed) {
            try {
                if (LibC.await(socket.intValue(), false, LOOK_MILLIS) && !closed) {
                    accept();
                }
            } catch (IOException | RuntimeException e) {
                LOG.warn("a call of a peer site can't be taken: {}", e.toString());
                LockSupport.parkNanos(LOOK_MILLIS * 1_000_000L);
            }
        }
        LibC.close(socket.intValue());
    }

    private void accept() throws IOException {
        int caller = socket.accept(new byte[32]);
        if (caller >= 0) {
            SiteLine line = new SiteLine(new EpollSocketChannel(caller));
            handshakes.acquireUninterruptibly();
            Thread.ofPlatform().daemon().name("replica-in").start(() -> serve(line));
        }
    }

    private void serve(SiteLine line) {
        try (line) {
            SiteLink link;
            try {
                link = line.answer(links.get());
            } finally {
                handshakes.release();
            }
            service.serve(line, link);
        } catch (IOException e) {
            LOG.debug("a line from a peer site has ended", e);
        }
    }

    /** This host's address in a subnet such as 10.9.0.0/24. */
    static String addressIn(String subnet) throws IOException {
        int slash = subnet.indexOf('/');
        byte[] network =
                InetAddress.ofLiteral(subnet.substring(0, Math.max(0, slash))).getAddress();
        int hostBits = network.length * Byte.SIZE - Integer.parseInt(subnet.substring(slash + 1));
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(own -> own.getAddress().length == network.length
                        && new BigInteger(1, own.getAddress())
                                        .xor(new BigInteger(1, network))
                                        .bitLength()
                                <= hostBits)
                .map(own -> own.getHostAddress().replaceFirst("%.*", ""))
                .findFirst()
                .orElseThrow(() -> new IOException("this host has no address in " + subnet));
    }

    /** The port is free a second later. Lines that are open stay. */
    @Override
    public void close() {
        closed = true;
    }
}
