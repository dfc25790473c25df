package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LunPath;
import io.holdfast.protocol.agent.LunStatus;
import io.holdfast.protocol.agent.SanLun;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SAN datastores of this host. */
public final class VolumeGroups {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeGroups.class);
    private static final Path SYS = Path.of("/sys");
    private static final long PATHS_NANOS = 2_000_000_000L;
    private static final long REGISTER_NANOS = 1_000_000_000L;
    private static final long RESET_TRIAL_NANOS = 60_000_000_000L;
    static final long TIDY_NANOS = 10_000_000_000L;
    private static final long BUSY = Long.MAX_VALUE;

    private interface Chore {
        void run() throws IOException;
    }

    private final Function<Datastore, VolumeGroup> maker;
    private final Map<String, VolumeGroup> groups = new ConcurrentHashMap<>();
    private final Function<Datastore, Reservations> reserver;
    private final Map<String, Reservations> reservations = new ConcurrentHashMap<>();
    private final Map<String, LunPaths> paths = new ConcurrentHashMap<>();
    private final Map<String, Long> dueNanos = new ConcurrentHashMap<>();
    private final PathTimes times = new PathTimes();
    /** Of this host's SANs. */
    private volatile List<String> wwids = List.of();
    /** Those of which multipathd has been told; null: unknown. */
    private volatile @Nullable List<String> configured;

    /** @param machine differs from that of every other machine, and outlasts a boot */
    public VolumeGroups(String machine, Leases leases, Supplier<Welcome> welcome) {
        maker = store -> new VolumeGroup(store, machine, new LeaseHolder(store.getDatastoreId(), leases, welcome));
        reserver = store -> new Reservations(store, leases, welcome);
    }

    /**
     * For a bench that plays the leases. Its SAN has no reservations.
     *
     * @param leases gives this host's lease on a datastore
     */
    public VolumeGroups(String machine, Function<Datastore, GroupLock.Host> leases) {
        maker = store -> new VolumeGroup(store, machine, leases.apply(store));
        reserver = _ -> {
            throw needsLeases();
        };
    }

    /** For work without leases, which no SAN allows. */
    public VolumeGroups() {
        maker = _ -> {
            throw needsLeases();
        };
        reserver = _ -> {
            throw needsLeases();
        };
    }

    private static IllegalArgumentException needsLeases() {
        return new IllegalArgumentException("a SAN needs the host's leases");
    }

    /** The reservation of a SAN. */
    public Reservations reservations(Datastore datastore) {
        return reservations.computeIfAbsent(datastore.getDatastoreId(), _ -> reserver.apply(datastore));
    }

    /** The group on a SAN. */
    public VolumeGroup of(Datastore datastore) {
        return groups.computeIfAbsent(datastore.getDatastoreId(), _ -> maker.apply(datastore));
    }

    /** Where the devices of a thin SAN appear; empty for other storage. */
    public static Optional<Path> thinFolder(Datastore datastore) {
        return datastore.getSan().getThin() ? Optional.of(VolumeGroup.folder(datastore)) : Optional.empty();
    }

    /** See {@link VolumeGroup#keepAhead}; for a device that a guest has open. */
    public void keepAhead(Datastore datastore, Path device, long imageBytes, long sizeBytes) throws IOException {
        of(datastore).keepAhead(String.valueOf(device.getFileName()), imageBytes, sizeBytes, true);
    }

    /** How this host reaches a LUN. Writes nothing. @throws IOException it does not, or can't use it */
    public static LunStatus inspect(Datastore datastore) throws IOException {
        SanLun lun = datastore.getSan();
        Path device = MultipathDevice.of(lun.getWwid());
        String sector = MultipathDevice.attribute(
                SYS.resolve("block").resolve(device.getFileName()).resolve("queue/logical_block_size"));
        if (!sector.equals("512")) {
            throw new IOException("its sectors have " + sector + " bytes, and leases need sectors of 512");
        }
        // Fails where lvm2 is not installed.
        Tools.run(List.of("lvm", "version"));
        return LunPaths.read(DeviceMapper.status(device), SYS)
                .setKnowsThin(true)
                .mergeFrom(lun.getReserved() ? Reservations.tryOut(lun.getWwid()) : LunStatus.getDefaultInstance())
                .build();
    }

    /** Has multipathd told of the SANs among these datastores, which are all of this host. Never waits. */
    public void configure(Collection<Datastore> all) {
        wwids = all.stream()
                .filter(Datastore::hasSan)
                .map(each -> each.getSan().getWwid())
                .toList();
        if (!wwids.equals(configured)) {
            every("multipath", PATHS_NANOS, () -> {
                List<String> now = wwids;
                times.configure(now);
                configured = now;
            });
        }
    }

    /** Has the paths of a SAN read, and its group tidied, when it is time. Never waits. */
    public void look(Datastore datastore) {
        String id = datastore.getDatastoreId();
        LunPaths seen = paths.computeIfAbsent(id, _ -> new LunPaths());
        every(
                "paths-" + id,
                PATHS_NANOS,
                () -> seen.see(status(datastore.getSan().getWwid()), SYS));
        every("tidy-" + id, TIDY_NANOS, of(datastore)::tidy);
        if (datastore.getSan().getReserved()) {
            every("register-" + id, REGISTER_NANOS, reservations(datastore)::tend);
            every("reset-" + id, RESET_TRIAL_NANOS, reservations(datastore)::tryReset);
        }
    }

    /** Of the paths, after their times have been set. Empty: the LUN has no device. */
    private String status(String wwid) throws IOException {
        Path device;
        try {
            device = MultipathDevice.of(wwid);
        } catch (IOException gone) {
            return "";
        }
        try {
            times.shorten(SYS.resolve("block").resolve(device.getFileName()), wwids);
        } catch (IOException e) {
            LOG.debug("the times of LUN {} can't be set now", wwid, e);
        }
        return DeviceMapper.status(device);
    }

    /** As they were last seen; empty for other storage. */
    public List<LunPath> paths(String datastoreId) {
        LunPaths seen = paths.get(datastoreId);
        return seen == null ? List.of() : seen.last();
    }

    /** See {@link LunPaths#pauseMillis}. */
    long pathPauseMillis(String datastoreId) {
        LunPaths seen = paths.get(datastoreId);
        return seen == null ? 0 : seen.pauseMillis();
    }

    /** See {@link MetadataArea#percent}. */
    int metadataPercent(String datastoreId) {
        VolumeGroup group = groups.get(datastoreId);
        return group == null ? 0 : group.metadataPercent();
    }

    /** Each chore has a thread of its own, so that one LUN that hangs holds up nothing else. */
    private synchronized void every(String name, long periodNanos, Chore chore) {
        if (dueNanos.getOrDefault(name, Long.MIN_VALUE) > System.nanoTime()) {
            return;
        }
        dueNanos.put(name, BUSY);
        Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                chore.run();
            } catch (IOException | RuntimeException e) {
                LOG.debug("{} has failed, and is tried again", name, e);
            } finally {
                dueNanos.put(name, System.nanoTime() + periodNanos);
            }
        });
    }
}
