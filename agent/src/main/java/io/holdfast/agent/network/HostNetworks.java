package io.holdfast.agent.network;

import io.holdfast.agent.result.Results;
import io.holdfast.protocol.agent.ChangeHostNetworks;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.HostNetworksConfig;
import io.holdfast.protocol.agent.HostNetworksStatus;
import io.holdfast.protocol.agent.HostNetworksStatus.Trial;
import io.holdfast.protocol.agent.NetworkPeer;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the steps of {@link ChangeHostNetworks}. A change that nobody confirms is rolled back. */
public final class HostNetworks {
    private static final Logger LOG = LoggerFactory.getLogger(HostNetworks.class);
    private static final Path STORED = Path.of("/etc/systemd/network");
    /** A port with spanning tree needs 30 s before it forwards. */
    private static final Duration TRIAL = Duration.ofSeconds(45);

    private static final int ROLLBACK_SECONDS = 150;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final DeadManTimer timer;
    private final Supplier<List<String>> managers;
    private final Predicate<String> reachable;
    private Trial trial = Trial.NONE;
    private String failure = "";
    private HostNetworksConfig tried = HostNetworksConfig.getDefaultInstance();

    /**
     * @param managers address:port of each manager that is connected now
     * @param reachable whether a new connection to a manager succeeds
     */
    public HostNetworks(Path stateDirectory, Supplier<List<String>> managers, Predicate<String> reachable) {
        timer = new DeadManTimer(stateDirectory.resolve("host-networks"));
        this.managers = managers;
        this.reachable = reachable;
    }

    /** Brings the files of an earlier release up to date. A reload keeps every device and address in place. */
    public synchronized void renewFiles() {
        try {
            NetworkFiles.renew(STORED, HostNetworks::reload);
        } catch (IOException e) {
            LOG.warn("the files in {} are not renewed; the agent's next start tries again: {}", STORED, e.getMessage());
        }
    }

    /** Call it before anything binds to an address, which a host with a new card lacks until then. */
    public static void followReplacedAdapters(Path stateDirectory) {
        try {
            if (Files.exists(STORED.resolve(NetworkFiles.SOURCE))) {
                new ReplacedAdapters(stateDirectory.resolve("adapters"))
                        .follow(STORED, Adapters.read(), HostNetworks::reload)
                        .forEach((former, now) -> LOG.warn("adapter {} has replaced adapter {}", now, former));
            }
        } catch (IOException e) {
            LOG.warn("new adapters are not looked for; the agent's next start tries again: {}", e.getMessage());
        }
    }

    private static void reload() throws IOException {
        Programs.run("systemctl", "try-reload-or-restart", "systemd-networkd");
    }

    public synchronized CommandResult carryOut(Command command) {
        ChangeHostNetworks change = command.getChangeHostNetworks();
        try {
            switch (change.getStep()) {
                case LOOK -> {}
                case CHECK -> check(change);
                case APPLY -> apply(change);
                case CONFIRM -> confirm(change.getConfig());
                case ROLL_BACK -> rollBack();
                case UNRECOGNIZED -> throw new IOException("this agent does not know the step; upgrade it");
            }
            return Results.done(command.getOperationId()).toBuilder()
                    .setHostNetworks(status())
                    .build();
        } catch (IOException refused) {
            LOG.warn("host networks: {}", refused.getMessage());
            return Results.failed(command.getOperationId(), String.valueOf(refused.getMessage()));
        }
    }

    private HostNetworksStatus status() throws IOException {
        HostNetworksStatus.Builder status = HostNetworksStatus.newBuilder()
                .setTrial(trial)
                .setFailure(failure)
                .setBridgeExists(Cards.exists(NetworkLayout.BRIDGE));
        stored().ifPresent(
                        config -> status.setConfig(config).setBridgeUplink(new NetworkLayout(config).bridgeUplink()));
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            device.inetAddresses()
                    .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                    .forEach(address ->
                            status.putAddresses(address.getHostAddress(), Cards.number(device.getName(), "mtu")));
        }
        return status.build();
    }

    private static Optional<HostNetworksConfig> stored() throws IOException {
        return Files.exists(STORED.resolve(NetworkFiles.SOURCE))
                ? NetworkFiles.read(STORED, Adapters.read()::name)
                : Optional.empty();
    }

    /** Gives what is stored. */
    private HostNetworksConfig check(ChangeHostNetworks change) throws IOException {
        if (trial == Trial.RUNNING) {
            throw new IOException("it is trying another change; wait a minute");
        }
        HostNetworksConfig present = stored().orElseThrow(() -> new IOException("its networks were set up by hand"));
        NetworkChecks.requirePlain(present, List.of());
        NetworkChecks.requirePlain(change.getConfig(), change.getPeersList());
        NetworkChecks.requirePossible(new NetworkLayout(present), new NetworkLayout(change.getConfig()));
        return present;
    }

    private void apply(ChangeHostNetworks change) throws IOException {
        rollBack();
        HostNetworksConfig present = check(change);
        List<String> connected = managers.get();
        tried = change.getConfig();
        trial = Trial.RUNNING;
        Thread.ofPlatform().daemon().name("host-networks").start(() -> tryOut(present, change, connected));
    }

    /** A trial that runs ends by itself. */
    private void rollBack() throws IOException {
        if (trial != Trial.RUNNING) {
            trial = Trial.NONE;
            failure = "";
            timer.rollBack();
        }
    }

    private void tryOut(HostNetworksConfig present, ChangeHostNetworks change, List<String> connected) {
        NetworkLayout from = new NetworkLayout(present);
        NetworkLayout to = new NetworkLayout(change.getConfig());
        List<NetworkPeer> peers = new ArrayList<>(change.getPeersList());
        NetworkPeer gateway = NetworkChecks.gateway(change.getConfig().getGateway());
        // Some gateways answer no ping.
        if (!gateway.getAddress().isEmpty() && NetworkChecks.answers(gateway.getAddress(), gateway.getMtu())) {
            peers.add(gateway);
        }
        try {
            String script =
                    NetworkScripts.trial(from, to, NetworkFiles.of(change.getConfig(), Adapters.read()::identity));
            Path _ = timer.apply(script, NetworkScripts.rollback(from, to), ROLLBACK_SECONDS);
            awaitWorking(from, to, peers, connected);
            end(Trial.PASSED, "");
        } catch (IOException | InterruptedException | RuntimeException wrong) {
            LOG.warn("the change of the host's networks is rolled back: {}", wrong.getMessage());
            try {
                timer.rollBack();
            } catch (IOException later) {
                LOG.warn("the timer will try the rollback again: {}", later.getMessage());
            }
            end(Trial.FAILED, String.valueOf(wrong.getMessage()));
        }
    }

    private synchronized void end(Trial how, String why) {
        trial = how;
        failure = why;
    }

    private void awaitWorking(NetworkLayout from, NetworkLayout to, List<NetworkPeer> peers, List<String> connected)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (true) {
            Thread.sleep(PAUSE);
            try {
                NetworkChecks.requireInPlace(from, to);
                for (NetworkPeer peer : peers) {
                    NetworkChecks.requireAnswer(peer);
                }
                if (connected.isEmpty() || !connected.stream().allMatch(reachable)) {
                    throw new IOException("the host could not reach its managers; check the VLAN and the gateway");
                }
                return;
            } catch (IOException notYet) {
                if (notYet instanceof NetworkChecks.Lasting || System.nanoTime() - began > TRIAL.toNanos()) {
                    throw notYet;
                }
            }
        }
    }

    private void confirm(HostNetworksConfig config) throws IOException {
        if (trial != Trial.PASSED || !tried.equals(config)) {
            throw new IOException("the host has no such change to confirm");
        }
        Programs.run("sh", "-c", NetworkScripts.KEEP);
        // The rollback finds no trial now, and only ends the timer.
        rollBack();
        LOG.info("the change of the host's networks is confirmed");
    }
}
