package io.holdfast.agent.link;

import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollChannelOption;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Channels to the managers with mutual TLS; each notices a dead peer within {@link #DEAD_PEER_MILLIS}, by TCP itself.
 */
public final class ManagerChannels {
    /**
     * Reports are sent every 500 ms, so a peer that acknowledges none of them for this long is gone. HTTP/2 keepalive
     * would add nothing: gRPC allows it every 10 s at best, and servers answer it with "too many pings" unless they are
     * set up for it.
     */
    private static final int DEAD_PEER_MILLIS = 3000;

    private static final int CONNECT_MILLIS = 1500;

    /** The most that one read takes from the socket. Only a transfer gets so far. */
    private static final int READ_BYTES = 256 << 10;

    /** So much of each call may wait in direct memory. gRPC would let that grow to 8 MiB, and there are 24 in all. */
    private static final int WINDOW_BYTES = 1 << 20;

    private final ChannelCredentials credentials;
    private final Executor executor;
    private final EpollEventLoopGroup loop = new EpollEventLoopGroup(1);

    public ManagerChannels(ChannelCredentials credentials, Executor executor) {
        this.credentials = credentials;
        this.executor = executor;
    }

    /** Whether a new connection with mutual TLS succeeds within three seconds. An old one may outlive its route. */
    public boolean reachesAnew(String address) {
        ManagedChannel channel = to(address);
        try {
            long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DEAD_PEER_MILLIS);
            while (channel.getState(true) != ConnectivityState.READY) {
                if (System.nanoTime() - deadline > 0) {
                    return false;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
            return true;
        } finally {
            channel.shutdownNow();
        }
    }

    /** {@code address}: address:port, and the address must be in the manager's certificate. */
    public ManagedChannel to(String address) {
        return NettyChannelBuilder.forTarget("dns:///" + address, credentials)
                .eventLoopGroup(loop)
                .channelType(EpollSocketChannel.class)
                .executor(executor)
                .offloadExecutor(executor)
                .withOption(EpollChannelOption.TCP_USER_TIMEOUT, DEAD_PEER_MILLIS)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .withOption(ChannelOption.RECVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(64, 2048, READ_BYTES))
                .flowControlWindow(WINDOW_BYTES)
                .disableRetry()
                .build();
    }
}
