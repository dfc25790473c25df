package io.holdfast.agent;

import io.holdfast.agent.keeper.KeptLeases;
import io.holdfast.agent.keeper.LeaseKeeper;
import io.holdfast.agent.keeper.client.StorageClients;
import io.holdfast.agent.state.BootRecord;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.Machine;
import io.holdfast.agent.system.RealTime;
import io.holdfast.agent.system.WatchdogDevice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the lease keeper of a host, with the agent's settings: {@code KeeperMain /var/lib/holdfast/agent.properties}.
 */
public final class KeeperMain {
    private static final Logger LOG = LoggerFactory.getLogger(KeeperMain.class);

    private KeeperMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        // Half a keeper must not feed the watchdog. systemd starts a whole one, which goes on with the leases.
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            try {
                LOG.error("the lease keeper ends, because its thread {} has failed", thread.getName(), failure);
            } finally {
                Runtime.getRuntime().halt(1);
            }
        });
        try {
            LeaseKeeper keeper = start(AgentConfiguration.read(Path.of(arguments[0])));
            Runtime.getRuntime()
                    .addShutdownHook(Thread.ofPlatform().name("stop").unstarted(keeper::stop));
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            System.err.println("holdfast-keeper can't start: " + e.getMessage());
            System.exit(1);
        }
        RealTime.enterAfterWarmUp(refused -> LOG.warn("{}", refused));
        Thread.currentThread().join();
    }

    static LeaseKeeper start(AgentConfiguration settings) throws IOException {
        Files.createDirectories(settings.stateDirectory());
        Files.createDirectories(settings.runDirectory());
        StorageClients clients =
                new StorageClients(settings.hostId(), StorageClientMain.command(settings.runDirectory()));
        CompletableFuture<Void> opened = new CompletableFuture<>();
        clients.prepare(new WelcomeMemory(settings.stateDirectory()).last(), opened);
        KeptLeases.Host host = new KeptLeases.Host(
                settings.hostId(),
                Machine.read().mark(),
                BootRecord.bootId(settings.bootIdFile()),
                settings.stateDirectory(),
                settings.runDirectory(),
                LibC::bootNanos);
        LeaseKeeper keeper = new LeaseKeeper(
                host,
                clients,
                new WatchdogDevice(
                        settings.watchdogPath(), settings.watchdogIdentity(), settings.watchdogTimeoutMillis()),
                settings.bmcPath());
        keeper.start();
        opened.complete(null);
        return keeper;
    }
}
