package io.holdfast.agent.link;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollChannelOption;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.holdfast.agent.system.GnuTls;
import io.holdfast.agent.tracking.ChangeTracking;
import io.holdfast.agent.vm.migration.MigrationXml;
import io.holdfast.agent.vm.migration.PeerTunnels;
import io.holdfast.agent.vm.migration.PeerTunnels.Route;
import io.holdfast.agent.vm.migration.PeerTunnels.Tunnel;
import io.holdfast.agent.vm.migration.PeerTunnels.Unreachable;
import io.holdfast.protocol.agent.FormerRun;
import io.holdfast.protocol.peer.Accepted;
import io.holdfast.protocol.peer.AgentPeerGrpc;
import io.holdfast.protocol.peer.Opening;
import io.holdfast.protocol.peer.ToSource;
import io.holdfast.protocol.peer.ToTarget;
import io.holdfast.protocol.peer.TrackingPiece;
import io.holdfast.protocol.peer.TrackingQuestion;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects this host's libvirtd with that of another host, through the two agents. Here libvirtd connects to a socket
 * in the run directory. Between the agents the connection is secured by mutual TLS, as to the managers.
 */
public final class PeerClient implements ChangeTracking.Peers {
    private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);
    private static final int CONNECT_MILLIS = 3000;
    static final int DEAD_PEER_MILLIS = 5000;
    /** Of a guest's memory: so much is on its way, that neither end waits for the other after each piece. */
    private static final int AHEAD_BYTES = 1 << 20;

    private static final int ACCEPT_SECONDS = 20;
    private static final int FETCH_SECONDS = 15;
    private static final int FETCH_POLL_MILLIS = 50;
    private static final long MEASURE_NANOS = 3_000_000_000L;

    private final ChannelCredentials credentials;
    private final OwnCertificate certificate;
    private final int port;
    private final Path directory;
    private final Executor executor;
    private final EpollEventLoopGroup loop = new EpollEventLoopGroup(1);
    private final AtomicInteger sockets = new AtomicInteger();

    /** {@code port}: the migration port of every host. {@code directory}: readable for nobody else. */
    public PeerClient(
            ChannelCredentials credentials, OwnCertificate certificate, int port, Path directory, Executor executor) {
        this.certificate = certificate;
        this.credentials = credentials;
        this.port = port;
        this.directory = directory;
        this.executor = executor;
    }

    private ManagedChannel channel(Route route) {
        return NettyChannelBuilder.forAddress(route.address(), port, credentials)
                .overrideAuthority(PeerIdentity.name(route.hostId()))
                .eventLoopGroup(loop)
                .channelType(EpollSocketChannel.class)
                .executor(executor)
                .offloadExecutor(executor)
                .withOption(EpollChannelOption.TCP_USER_TIMEOUT, DEAD_PEER_MILLIS)
                // This connection is idle while the memory moves. A cut must show all the same.
                .withOption(EpollChannelOption.TCP_KEEPIDLE, 1)
                .withOption(EpollChannelOption.TCP_KEEPINTVL, 1)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .disableRetry()
                .build();
    }

    @Override
    public void fetch(String vmId, FormerRun former, Path into) throws IOException, InterruptedException {
        ManagedChannel channel = channel(new Route(former.getHostId(), former.getAddress(), 1));
        try (OutputStream out = Files.newOutputStream(into)) {
            var peer = AgentPeerGrpc.newBlockingStub(channel).withDeadlineAfter(FETCH_SECONDS, TimeUnit.SECONDS);
            TrackingQuestion.Builder asked =
                    TrackingQuestion.newBuilder().setVmId(vmId).setRun(former.getRun());
            TrackingPiece piece;
            do {
                piece = peer.trackingFile(asked.build());
                piece.getData().writeTo(out);
                asked.setOffset(asked.getOffset() + piece.getData().size());
                if (piece.getData().isEmpty()) {
                    Thread.sleep(FETCH_POLL_MILLIS);
                }
            } while (!piece.getLast());
        } catch (StatusRuntimeException e) {
            throw new IOException("host " + former.getHostId() + " gives no tracking file: " + e.getMessage(), e);
        } finally {
            channel.shutdownNow();
        }
    }

    /**
     * See {@link PeerTunnels#open}.
     *
     * @param trackedRun will leave a tracking file; 0: none will
     */
    public Tunnel open(Route route, String vmId, long targetRun, long trackedRun)
            throws IOException, InterruptedException {
        String hostId = route.hostId();
        String address = route.address();
        ManagedChannel channel = channel(route);
        Opening opening = Opening.newBuilder()
                .setVmId(vmId)
                .setTargetRun(targetRun)
                .setTrackedRun(trackedRun)
                .build();
        Call control = new Call();
        Way way = new Way(channel, control, MemoryWay.of(vmId, targetRun));
        try {
            AgentPeerGrpc.newStub(channel).hypervisor(control);
            int streams = Math.min(route.streams(), MemoryLines.MOST_STREAMS);
            List<Integer> ports = way.lines.reserve(streams > 1 ? 1 + streams : 1);
            Accepted accepted = control.open(opening.toBuilder()
                    .setMemoryPort(ports.getFirst())
                    .addAllStreamPorts(ports.subList(1, ports.size()))
                    .build());
            int offered = !accepted.getMemoryLine() ? 0 : accepted.getStreamLines() ? ports.size() : 1;
            int lines = dial(way.lines, offered, route);
            way.listen(directory.resolve("migration-" + sockets.incrementAndGet() + ".sock"), opening, lines);
            way.destination = new MigrationXml.Destination(
                    hostId,
                    accepted.getInitiator(),
                    accepted.getEmulator(),
                    accepted.getBridgesMap(),
                    accepted.getDatastoresList(),
                    accepted.getHugePages(),
                    accepted.getVmName());
            return way;
        } catch (ExecutionException e) {
            way.close();
            throw notTaken(route, Status.fromThrowable(e.getCause()), e);
        } catch (TimeoutException e) {
            way.close();
            throw new Unreachable(
                    "host " + hostId + " doesn't answer at " + address + ":" + port + "; open its migration port", e);
        } catch (IOException | InterruptedException | RuntimeException e) {
            way.close();
            throw e;
        }
    }

    private IOException notTaken(Route route, Status status, Exception cause) {
        String text = "host " + route.hostId() + " at " + route.address() + ":" + port + " doesn't take it: "
                + status.getDescription()
                + (status.getCause() == null ? "" : ": " + status.getCause().getMessage());
        return status.getCode() == Status.Code.FAILED_PRECONDITION
                ? new IOException(text, cause)
                : new Unreachable(text, cause);
    }

    /** Gives how many lines stand: all, the first alone, or none. Then the memory takes the slow way through gRPC. */
    private int dial(MemoryLines lines, int offered, Route route) {
        int standing = 0;
        try {
            InetSocketAddress target = new InetSocketAddress(InetAddress.getByName(route.address()), port);
            GnuTls.Keys keys = certificate.forGnuTls();
            for (int next : new int[] {Math.min(1, offered), offered}) {
                lines.dial(standing, next, target, keys, route.hostId());
                standing = next;
            }
        } catch (IOException e) {
            LOG.warn(
                    "the memory takes {} to host {}, for a line failed: {}",
                    standing == 0 ? "the slow way" : "one stream",
                    route.hostId(),
                    e.getMessage());
        }
        lines.keep(standing);
        return standing;
    }

    /** Sends for a few seconds, as a guest's memory is sent, to a host that expects it. */
    public long bytesPerSecond(Route route) throws IOException, InterruptedException {
        ManagedChannel channel = channel(route);
        try (MemoryLines lines = new MemoryLines()) {
            List<Integer> ports = lines.reserve(Math.clamp(route.streams(), 1, MemoryLines.MOST_STREAMS));
            AgentPeerGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(ACCEPT_SECONDS, TimeUnit.SECONDS)
                    .measure(Opening.newBuilder().addAllStreamPorts(ports).build());
            InetSocketAddress target = new InetSocketAddress(InetAddress.getByName(route.address()), port);
            lines.dial(0, ports.size(), target, certificate.forGnuTls(), route.hostId());
            return lines.flood(MEASURE_NANOS);
        } catch (StatusRuntimeException e) {
            throw notTaken(route, e.getStatus(), e);
        } finally {
            channel.shutdownNow();
        }
    }

    /** One call to the target's agent, which carries the bytes of one local connection. */
    private static final class Call implements ClientResponseObserver<ToTarget, ToSource> {
        private final CompletableFuture<Accepted> accepted = new CompletableFuture<>();
        private volatile @Nullable ClientCallStreamObserver<ToTarget> target;
        private volatile @Nullable Relay<ToTarget> relay;

        @Override
        public void beforeStart(ClientCallStreamObserver<ToTarget> stream) {
            stream.disableAutoRequestWithInitial(1);
            Relay<ToTarget> made = new Relay<>(
                    stream, data -> ToTarget.newBuilder().setData(data).build());
            stream.setOnReadyHandler(made::ready);
            target = stream;
            relay = made;
        }

        Accepted open(Opening opening) throws ExecutionException, InterruptedException, TimeoutException {
            target().onNext(ToTarget.newBuilder().setOpening(opening).build());
            return accepted.get(ACCEPT_SECONDS, TimeUnit.SECONDS);
        }

        /** Until either end closes it. */
        void carry(SocketChannel local) throws InterruptedException {
            relay().attach(local);
            target().request(1);
            relay().run();
        }

        void close() {
            Relay<ToTarget> its = relay;
            if (its != null) {
                its.close();
            }
        }

        private ClientCallStreamObserver<ToTarget> target() {
            ClientCallStreamObserver<ToTarget> its = target;
            if (its == null) {
                throw new IllegalStateException("the call hasn't been started");
            }
            return its;
        }

        private Relay<ToTarget> relay() {
            Relay<ToTarget> its = relay;
            if (its == null) {
                throw new IllegalStateException("the call hasn't been started");
            }
            return its;
        }

        @Override
        public void onNext(ToSource message) {
            switch (message.getKindCase()) {
                case ACCEPTED -> accepted.complete(message.getAccepted());
                case DATA -> {
                    try {
                        relay().received(message.getData());
                        target().request(1);
                    } catch (IOException e) {
                        close();
                    }
                }
                case KIND_NOT_SET -> target().request(1);
            }
        }

        @Override
        public void onError(Throwable error) {
            accepted.completeExceptionally(error);
            relay().close();
        }

        @Override
        public void onCompleted() {
            accepted.completeExceptionally(
                    Status.UNAVAILABLE.withDescription("it closed the way").asException());
            relay().close();
        }
    }

    private static final class Way implements Tunnel {
        MigrationXml.@Nullable Destination destination;
        private final ManagedChannel channel;
        private final Call control;
        private final Call memory = new Call();
        private final MemoryLines lines = new MemoryLines();
        private int streams = 1;
        private final InetSocketAddress memoryAddress;
        private @Nullable Path path;
        private final List<ServerSocketChannel> listening = new ArrayList<>();

        Way(ManagedChannel channel, Call control, InetSocketAddress memoryAddress) {
            this.channel = channel;
            this.control = control;
            this.memoryAddress = memoryAddress;
        }

        /** For one connection of libvirtd, and for one of QEMU for each line. Without a line, gRPC carries one. */
        void listen(Path at, Opening opening, int count) throws IOException {
            streams = Math.max(1, count - 1);
            Files.deleteIfExists(at);
            path = at;
            ServerSocketChannel libvirt = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            listening.add(libvirt);
            libvirt.bind(UnixDomainSocketAddress.of(at), 1);
            ServerSocketChannel qemu = ServerSocketChannel.open();
            listening.add(qemu);
            qemu.setOption(StandardSocketOptions.SO_RCVBUF, MemoryLine.BUFFER_BYTES);
            qemu.bind(memoryAddress, Math.max(1, count));
            Thread.ofPlatform().daemon().name("migration-out").start(() -> carry(libvirt, control::carry));
            Thread.ofPlatform()
                    .daemon()
                    .name("migration-memory")
                    .start(
                            count > 0
                                    ? () -> lines.serve(qemu, count)
                                    : () -> carry(qemu, local -> throughGrpc(local, opening)));
        }

        private void throughGrpc(SocketChannel qemu, Opening opening)
                throws ExecutionException, InterruptedException, TimeoutException {
            AgentPeerGrpc.newStub(channel).withOnReadyThreshold(AHEAD_BYTES).memory(memory);
            memory.open(opening);
            memory.carry(qemu);
        }

        @FunctionalInterface
        private interface Carrying {
            void carry(SocketChannel local)
                    throws IOException, ExecutionException, InterruptedException, TimeoutException;
        }

        private static void carry(ServerSocketChannel from, Carrying carrying) {
            try (from;
                    SocketChannel local = from.accept()) {
                carrying.carry(local);
            } catch (IOException closed) {
                LOG.debug("the way was closed", closed);
            } catch (ExecutionException | TimeoutException e) {
                LOG.warn("the guest's memory is not let through: {}", e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public MigrationXml.Destination destination() {
            MigrationXml.Destination its = destination;
            if (its == null) {
                throw new IllegalStateException("the way isn't open");
            }
            return its;
        }

        @Override
        public String uri() {
            return "qemu+unix:///system?socket=" + path;
        }

        @Override
        public int streams() {
            return streams;
        }

        @Override
        public String memory() {
            return MemoryWay.text(memoryAddress);
        }

        @Override
        public void close() {
            control.close();
            memory.close();
            channel.shutdownNow();
            lines.close();
            try {
                for (ServerSocketChannel one : listening) {
                    one.close();
                }
                Path socket = path;
                if (socket != null) {
                    Files.deleteIfExists(socket);
                }
            } catch (IOException e) {
                LOG.debug("the sockets of a migration can't be removed", e);
            }
        }
    }
}
