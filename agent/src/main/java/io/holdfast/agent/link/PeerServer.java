package io.holdfast.agent.link;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollChannelOption;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.agent.tracking.ChangeTracking;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.migration.MigrationTarget;
import io.holdfast.protocol.agent.FormerRun;
import io.holdfast.protocol.peer.Accepted;
import io.holdfast.protocol.peer.AgentPeerGrpc;
import io.holdfast.protocol.peer.Opening;
import io.holdfast.protocol.peer.ToSource;
import io.holdfast.protocol.peer.ToTarget;
import io.holdfast.protocol.peer.TrackingPiece;
import io.holdfast.protocol.peer.TrackingQuestion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The migration port: lets agents of other hosts through to this host's libvirtd, and to the QEMU that it makes, each
 * for a run that has been accepted from it.
 */
public final class PeerServer extends AgentPeerGrpc.AgentPeerImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(PeerServer.class);
    /** Of a guest's memory, each of 64 KiB. */
    private static final int PIECES_AHEAD = 16;

    private static final int MEASURE_SECONDS = 60;

    private final MigrationTarget target;
    private final ChangeTracking tracking;
    private final Path libvirtSocket;
    private final Supplier<DomainXml.Environment> host;
    private final OwnCertificate certificate;
    private final Executor executor;
    /** What becomes of each line, by the address from which it will come. */
    private final Map<SocketAddress, Consumer<MemoryLine>> announced = new ConcurrentHashMap<>();
    /** The hosts that may measure their way to this one, and until when. */
    private final Map<String, Long> measuring = new ConcurrentHashMap<>();

    /** {@code host}: what a domain needs of this host. */
    public PeerServer(
            MigrationTarget target,
            ChangeTracking tracking,
            Path libvirtSocket,
            Supplier<DomainXml.Environment> host,
            OwnCertificate certificate,
            Executor executor) {
        this.certificate = certificate;
        this.target = target;
        this.tracking = tracking;
        this.libvirtSocket = libvirtSocket;
        this.host = host;
        this.executor = executor;
    }

    /** Listens until the process ends. */
    public Server listen(InetSocketAddress address) throws IOException {
        EpollEventLoopGroup loop = new EpollEventLoopGroup(1);
        return NettyServerBuilder.forAddress(address, certificate.ofServer())
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .channelFactory(() -> {
                    EpollServerSocketChannel port = new EpollServerSocketChannel();
                    port.pipeline().addLast(new Sorting());
                    return port;
                })
                .withChildOption(EpollChannelOption.TCP_USER_TIMEOUT, PeerClient.DEAD_PEER_MILLIS)
                .withChildOption(EpollChannelOption.TCP_KEEPIDLE, 1)
                .withChildOption(EpollChannelOption.TCP_KEEPINTVL, 1)
                .executor(executor)
                .intercept(new PeerIdentity())
                .addService(this)
                .build()
                .start();
    }

    /** Takes the lines of memory out of the new connections. All others go on to gRPC. */
    private final class Sorting extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object connection) {
            EpollSocketChannel channel = (EpollSocketChannel) connection;
            Consumer<MemoryLine> way = announced.remove(channel.remoteAddress());
            if (way == null) {
                context.fireChannelRead(connection);
            } else {
                MemoryLine line = new MemoryLine(channel);
                Thread.ofPlatform().daemon().name("memory-in").start(() -> way.accept(line));
            }
        }
    }

    private Accepted accepted(String vmId) {
        DomainXml.Environment here = host.get();
        return Accepted.newBuilder()
                .putAllBridges(here.bridges())
                .setInitiator(here.initiator())
                .setEmulator(here.emulator())
                .addAllDatastores(target.datastores(vmId))
                .setHugePages(target.hasHugePages(vmId))
                .setVmName(target.vmName(vmId))
                .setMemoryLine(true)
                .setStreamLines(true)
                .build();
    }

    @Override
    public StreamObserver<ToTarget> hypervisor(StreamObserver<ToSource> toSource) {
        return new Way((ServerCallStreamObserver<ToSource>) toSource, PeerIdentity.HOST.get(), false);
    }

    @Override
    public StreamObserver<ToTarget> memory(StreamObserver<ToSource> toSource) {
        return new Way((ServerCallStreamObserver<ToSource>) toSource, PeerIdentity.HOST.get(), true);
    }

    /** Lets this host measure its way to here, once and soon. */
    public void takeBytesFrom(String hostId) {
        measuring.put(hostId, System.nanoTime() + TimeUnit.SECONDS.toNanos(MEASURE_SECONDS));
    }

    @Override
    public void measure(Opening opening, StreamObserver<Accepted> answer) {
        String source = PeerIdentity.HOST.get();
        Long until = measuring.remove(source);
        if (until == null || System.nanoTime() - until > 0) {
            answer.onError(Status.FAILED_PRECONDITION
                    .withDescription("no manager has announced a measurement of host " + source)
                    .asRuntimeException());
            return;
        }
        Executor later = CompletableFuture.delayedExecutor(MEASURE_SECONDS, TimeUnit.SECONDS, executor);
        Consumer<MemoryLine> discard = line -> {
            later.execute(line::cut);
            try (line) {
                line.answer(certificate.forGnuTls(), source);
                line.discard();
            } catch (IOException e) {
                LOG.info("the measurement of host {} has ended: {}", source, e.getMessage());
            }
        };
        announce((InetSocketAddress) PeerIdentity.ADDRESS.get(), opening.getStreamPortsList(), discard);
        later.execute(() -> announced.values().removeAll(List.of(discard)));
        answer.onNext(Accepted.getDefaultInstance());
        answer.onCompleted();
    }

    @Override
    public void trackingFile(TrackingQuestion asked, StreamObserver<TrackingPiece> answer) {
        try {
            answer.onNext(tracking.piece(asked));
            answer.onCompleted();
        } catch (IOException e) {
            answer.onError(Status.NOT_FOUND
                    .withDescription("that run has left no tracking file")
                    .asRuntimeException());
        }
    }

    private void announce(InetSocketAddress from, List<Integer> ports, Consumer<MemoryLine> use) {
        ports.stream()
                .limit(MemoryLines.MOST_STREAMS)
                .forEach(port -> announced.put(new InetSocketAddress(from.getAddress(), port & 0xffff), use));
    }

    private final class Way implements StreamObserver<ToTarget> {
        private final ServerCallStreamObserver<ToSource> source;
        private final String sourceHost;
        private final boolean memory;
        private final Relay<ToSource> relay;
        private final Runnable close;
        private final InetSocketAddress from = (InetSocketAddress) PeerIdentity.ADDRESS.get();
        private volatile @Nullable Opening opened;
        private final List<MemoryLine> lines = new CopyOnWriteArrayList<>();
        private final Consumer<MemoryLine> main = line -> carryMemory(line, true);
        private final Consumer<MemoryLine> stream = line -> carryMemory(line, false);
        /** True: QEMU has its main channel. False: it will get none. */
        private final CompletableFuture<Boolean> begun = new CompletableFuture<>();

        Way(ServerCallStreamObserver<ToSource> source, String sourceHost, boolean memory) {
            this.source = source;
            this.sourceHost = sourceHost;
            this.memory = memory;
            relay = new Relay<>(
                    source, data -> ToSource.newBuilder().setData(data).build());
            close = relay::close;
            source.disableAutoRequest();
            source.setOnReadyHandler(relay::ready);
            source.setOnCancelHandler(this::end);
            source.request(1);
        }

        @Override
        public void onNext(ToTarget message) {
            try {
                switch (message.getKindCase()) {
                    case OPENING -> open(message.getOpening());
                    case DATA -> relay.received(message.getData());
                    case KIND_NOT_SET -> {}
                }
                source.request(1);
            } catch (MigrationTarget.NotAccepted e) {
                LOG.warn("host {} is not let through: {}", sourceHost, e.getMessage());
                source.onError(Status.FAILED_PRECONDITION
                        .withDescription(e.getMessage())
                        .asRuntimeException());
            } catch (IOException e) {
                end();
            }
        }

        private void open(Opening opening) throws MigrationTarget.NotAccepted {
            if (opened != null) {
                throw new IllegalStateException("opened twice");
            }
            String vm = opening.getVmId();
            long run = opening.getTargetRun();
            if (memory) {
                target.checkOpen(sourceHost, vm, run);
            } else {
                target.catchUp(vm);
                target.open(sourceHost, vm, run, close);
                if (opening.getTrackedRun() != 0) {
                    FormerRun.Builder former = FormerRun.newBuilder().setRun(opening.getTrackedRun());
                    former.setHostId(sourceHost).setAddress(from.getAddress().getHostAddress());
                    tracking.expect(vm, run, former.build());
                }
            }
            opened = opening;
            LOG.info("host {} is let through for VM {} run {}{}", sourceHost, vm, run, memory ? ": memory" : "");
            SocketAddress local = memory ? MemoryWay.of(vm, run) : UnixDomainSocketAddress.of(libvirtSocket);
            try {
                SocketChannel hypervisor = SocketChannel.open(local);
                if (!memory && opening.getMemoryPort() > 0) {
                    announce(from, List.of(opening.getMemoryPort()), main);
                    announce(from, opening.getStreamPortsList(), stream);
                }
                source.onNext(ToSource.newBuilder().setAccepted(accepted(vm)).build());
                relay.attach(hypervisor);
                if (memory) {
                    source.request(PIECES_AHEAD);
                }
                Thread.ofPlatform().daemon().name("migration-in").start(() -> carry());
            } catch (IOException e) {
                source.onError(Status.UNAVAILABLE
                        .withDescription((memory ? "QEMU" : "libvirtd") + " doesn't answer on " + local)
                        .asRuntimeException());
                end();
            }
        }

        private void carry() {
            try {
                relay.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                end();
            }
        }

        private void carryMemory(MemoryLine its, boolean first) {
            // Before the check: a way that ends later cuts the line.
            lines.add(its);
            Opening opening = Objects.requireNonNull(opened);
            try (its) {
                target.checkOpen(sourceHost, opening.getVmId(), opening.getTargetRun());
                // QEMU is made only after the line stands. It listens when the source's QEMU begins to send.
                // Before 8.0, it takes the first connection for its main channel.
                if (its.answer(certificate.forGnuTls(), sourceHost) && (first || begun.join())) {
                    target.checkOpen(sourceHost, opening.getVmId(), opening.getTargetRun());
                    SocketChannel qemu = SocketChannel.open(MemoryWay.of(opening.getVmId(), opening.getTargetRun()));
                    begun.complete(true);
                    its.carry(qemu);
                }
            } catch (IOException | MigrationTarget.NotAccepted e) {
                LOG.info("a line of host {} for VM {} has ended: {}", sourceHost, opening.getVmId(), e.getMessage());
            } finally {
                if (first) {
                    begun.complete(false);
                }
            }
        }

        private void end() {
            relay.close();
            announced.values().removeAll(List.of(main, stream));
            Opening its = opened;
            if (its != null && !memory) {
                LOG.info(
                        "the way of host {} for VM {} run {} has ended", sourceHost, its.getVmId(), its.getTargetRun());
                target.closed(its.getVmId(), its.getTargetRun(), close);
            }
            begun.complete(false);
            lines.forEach(MemoryLine::cut);
        }

        @Override
        public void onError(Throwable error) {
            end();
        }

        @Override
        public void onCompleted() {
            end();
        }
    }
}
