package io.holdfast.agent;

import io.grpc.ChannelCredentials;
import io.holdfast.agent.link.CommandDesk;
import io.holdfast.agent.link.OwnCertificate;
import io.holdfast.agent.link.PeerClient;
import io.holdfast.agent.link.PeerProbe;
import io.holdfast.agent.link.PeerServer;
import io.holdfast.agent.qualify.Measurements;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.tracking.ChangeTracking;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.migration.MigrationTarget;
import io.holdfast.agent.vm.migration.PeerTunnels;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** This host's end of live moves: it listens for other hosts, and dials them once it does. */
final class MigrationPort implements PeerTunnels, Measurements.Way {
    /** Of qemu:///system. */
    private static final Path LIBVIRT_SOCKET = Path.of("/run/libvirt/libvirt-sock");

    private final AgentConfiguration configuration;
    private final OwnCertificate certificate;
    private final ChangeTracking tracking;
    private final ExecutorService workers = Workers.bounded("peer", 16);
    private volatile @Nullable PeerClient tunnels;
    private volatile @Nullable PeerServer listening;

    MigrationPort(AgentConfiguration configuration, OwnCertificate certificate, ChangeTracking tracking) {
        this.tracking = tracking;
        this.configuration = configuration;
        this.certificate = certificate;
    }

    void listen(ChannelCredentials own, MigrationTarget target, Supplier<DomainXml.Environment> environment)
            throws IOException {
        InetSocketAddress address = PeerProbe.parse(configuration.migrationAddress());
        PeerServer server = new PeerServer(target, tracking, LIBVIRT_SOCKET, environment, certificate, workers);
        try {
            server.listen(address);
        } catch (IOException e) {
            throw new IOException(
                    "can't listen on migration address " + configuration.migrationAddress() + ": " + e.getMessage()
                            + "; correct migration.address",
                    e);
        }
        listening = server;
        tunnels = new PeerClient(own, certificate, address.getPort(), configuration.runDirectory(), workers);
        tracking.fetchFrom(on(tunnels));
    }

    @Override
    public Tunnel open(Route route, String vmId, long targetRun) throws IOException, InterruptedException {
        return on(tunnels).open(route, vmId, targetRun, tracking.leaving(vmId, targetRun));
    }

    @Override
    public long bytesPerSecond(Route route) throws IOException, InterruptedException {
        return on(tunnels).bytesPerSecond(route);
    }

    @Override
    public void takeBytesFrom(String hostId) throws IOException {
        on(listening).takeBytesFrom(hostId);
    }

    private static <T> T on(@Nullable T part) throws IOException {
        if (part == null) {
            throw new IOException("live migration is off on this host; set migration.address in agent.properties");
        }
        return part;
    }

    /** A step of a live move, or its refusal where moves are off. */
    CommandDesk.Work work(Executor executor, Function<Command, CommandResult> step) {
        return configuration.migrationAddress().isEmpty()
                ? new CommandDesk.Work(Runnable::run, Results::migrationIsOff)
                : new CommandDesk.Work(executor, step);
    }
}
