package io.holdfast.agent.keeper.client;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keeper's lease areas. Where a library talks to the storage, each datastore gets a process of its own for it. So a
 * crash or a hang of that library costs one storage leg at most.
 */
public final class StorageClients implements LeaseAreas {
    private final String hostId;
    private final List<String> command;
    /** None is ever removed: it knows whether its last process is gone. */
    private final Map<String, StorageClient> clients = new ConcurrentHashMap<>();

    /** @param command starts a process that runs {@link AreaServer} */
    public StorageClients(String hostId, List<String> command) {
        this.hostId = hostId;
        this.command = List.copyOf(command);
    }

    /**
     * Starts the clients of these datastores, and has them load their libraries while the keeper itself still starts. A
     * keeper that restarts has only seconds. Returns at once.
     *
     * @param opened completes when the keeper has opened its lease areas; a client that it has not used then ends
     */
    public void prepare(Welcome welcome, CompletableFuture<?> opened) {
        for (Datastore datastore : welcome.getDatastoresList()) {
            if (Drivers.usesLibrary(datastore)) {
                Thread.ofPlatform().daemon().name("prepare-client").start(() -> {
                    LeaseArea area = open(datastore, Leases.times(welcome.getLease()));
                    try {
                        area.read(LeaseAreaLayout.HEADER_OFFSET, LeaseAreaLayout.SECTOR_BYTES);
                    } catch (IOException away) {
                        // The renewals tell of it.
                    }
                    opened.join();
                    area.close();
                });
            }
        }
    }

    @Override
    public LeaseArea open(Datastore datastore, LeaseTimes times) {
        if (!Drivers.usesLibrary(datastore)) {
            return Drivers.of(datastore).leaseArea(hostId, times);
        }
        StorageClient client =
                clients.computeIfAbsent(datastore.getDatastoreId(), id -> new StorageClient(id, command));
        return new RemoteArea(client, hostId, datastore, times);
    }
}
