package io.holdfast.agent.datastore;

import io.holdfast.agent.rule.GuestLatency;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.directory.NfsChecks;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.Mount;
import io.holdfast.agent.system.StorageLinks;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.NfsMount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How much room there is in shared directories, SANs and Ceph pools, which ways lead there, and whether guests wait
 * there. A storage that hangs holds up one reader of its own, and neither the reports nor the leases.
 */
public final class DatastoreSpace {
    private static final Logger LOG = LoggerFactory.getLogger(DatastoreSpace.class);
    private static final long PERIOD_NANOS = 10_000_000_000L;
    private static final long TRUSTED_NANOS = 60_000_000_000L;

    /** A lease of this age has missed renewals. Only then is the link worth a look. */
    private static final long OVERDUE_MILLIS = 1500;

    private record Seen(long capacity, long free, long atNanos) {}

    private final Supplier<Collection<Datastore>> datastores;
    private final Drivers drivers;
    private final Executor readers;
    private final Set<Datastore> reading = ConcurrentHashMap.newKeySet();
    /** 0: never. */
    private volatile long lastLook;

    private volatile GuestLatency latency = GuestLatency.UNKNOWN;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    /** Of shared paths, as of the last time that they answered. */
    private final Map<String, Mount> mounts = new ConcurrentHashMap<>();

    private final Map<String, NfsMount> nfs = new ConcurrentHashMap<>();

    /** @param readers with a thread for each of some datastores */
    public DatastoreSpace(Supplier<Collection<Datastore>> datastores, Drivers drivers, Executor readers) {
        this.drivers = drivers;
        this.datastores = datastores;
        this.readers = readers;
    }

    /** Has them read again when it is time; called with every report, and never waits. */
    public void look() {
        drivers.mounts().look(datastores.get());
        drivers.groups().configure(datastores.get());
        datastores.get().forEach(datastore -> drivers.leased(datastore).look());
        if (lastLook != 0 && System.nanoTime() - lastLook < PERIOD_NANOS) {
            return;
        }
        lastLook = System.nanoTime();
        for (Datastore datastore : datastores.get()) {
            if (Drivers.of(datastore).abilities().makesVolumes() && reading.add(datastore)) {
                readers.execute(() -> read(datastore));
            }
        }
    }

    private void read(Datastore datastore) {
        try {
            StorageDriver driver = drivers.leased(datastore);
            Path directory = driver.directory().orElse(null);
            if (directory != null) {
                for (Mount mount : Mount.of(directory).stream().toList()) {
                    mounts.put(datastore.getDatastoreId(), mount);
                    NfsMount described = NfsChecks.prepare(mount).orElse(null);
                    nfs.compute(datastore.getDatastoreId(), (_, _) -> described);
                }
            }
            if (driver.bareMountPoint()) {
                return; // It has the room of this host's own disk.
            }
            VolumeStore.Usage usage = driver.volumes().usage();
            seen.put(datastore.getDatastoreId(), new Seen(usage.capacity(), usage.free(), System.nanoTime()));
        } catch (IOException | RuntimeException e) {
            LOG.debug("space of {} can't be read", datastore.getDatastoreId(), e);
        } finally {
            reading.remove(datastore);
        }
    }

    /** Takes a sample of the guests' waits. One thread only may call it. */
    public void waited(List<GuestLatency.Guest> guests) {
        latency = latency.after(guests);
    }

    /** Adds what is known to the report about a datastore. */
    public void addTo(LeaseStatus.Builder status) {
        status.setSlow(status.getSlow() || latency.slow(status.getDatastoreId()));
        datastores.get().stream()
                .filter(datastore -> datastore.getDatastoreId().equals(status.getDatastoreId()))
                .map(drivers::leased)
                .forEach(driver -> driver.addTo(status.addAllPaths(driver.paths())));
        NfsMount described = nfs.get(status.getDatastoreId());
        if (described != null) {
            status.setNfs(described);
        }
        if (status.getAgeMillis() >= OVERDUE_MILLIS) {
            status.setNoCarrier(datastores.get().stream()
                    .filter(datastore -> datastore.getDatastoreId().equals(status.getDatastoreId()))
                    .anyMatch(datastore -> StorageLinks.noCarrier(servers(datastore))));
        }
        Mount mount = mounts.get(status.getDatastoreId());
        if (mount != null && mount.unboundedWrites()) {
            status.setUnboundedWrites(true);
        }
        Seen last = seen.get(status.getDatastoreId());
        if (last != null && System.nanoTime() - last.atNanos() < TRUSTED_NANOS) {
            status.setCapacityBytes(last.capacity()).setFreeBytes(last.free());
        }
    }

    /** The addresses of the storage. A SAN has none: its paths tell more. */
    private List<String> servers(Datastore datastore) {
        Mount mount = mounts.get(datastore.getDatastoreId());
        if (mount != null) {
            return mount.servers();
        }
        return Drivers.of(datastore).endpoints().stream()
                .map(endpoint -> endpoint.replaceFirst(":[0-9]+$", ""))
                .toList();
    }
}
