package io.holdfast.agent.storage.directory;

import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.system.LibC;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.NfsMount;
import io.holdfast.protocol.agent.SharedPath;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the NFS exports of this host's datastores mounted, and no others. The kernel's table is the only memory, so a
 * new agent goes on where the last one stopped. Each mount has a thread of its own: a server that is away holds up
 * nothing else.
 */
public final class NfsMounts {
    private static final Logger LOG = LoggerFactory.getLogger(NfsMounts.class);
    private static final Path ROOT = Path.of("/var/lib/holdfast-mounts");
    private static final long PERIOD_NANOS = 2_000_000_000L;
    /** An add or an import is several commands, and the datastore is this host's only after the last. */
    private static final long VISIT_NANOS = 60_000_000_000L;

    private static final long TURN_SECONDS = 25;

    /** One mount point. */
    private static final class Place {
        private final ReentrantLock turn = new ReentrantLock();
        private final AtomicBoolean tended = new AtomicBoolean();
        private volatile boolean wanted;
        private volatile long visitedUntilNanos = Long.MIN_VALUE;
        private volatile String complaint = "";
        private volatile Optional<NfsMount> mount = Optional.empty();
    }

    private final Path root;
    private final NfsClient client;
    private final Executor threads;
    private final LongSupplier clock;
    private final Map<Path, Place> places = new ConcurrentHashMap<>();
    private final AtomicBoolean listed = new AtomicBoolean();
    private volatile long dueNanos = Long.MIN_VALUE;

    public NfsMounts() {
        this(
                ROOT,
                new NfsClient.ThisMachine(),
                work -> Thread.ofPlatform().daemon().name("nfs-mount").start(work),
                LibC::bootNanos);
    }

    NfsMounts(Path root, NfsClient.Machine machine, Executor threads, LongSupplier clock) {
        this.root = root;
        this.client = new NfsClient(machine);
        this.threads = threads;
        this.clock = clock;
    }

    /** Has the mounts follow these datastores. Called with every report, and never waits. */
    public void look(Collection<Datastore> datastores) {
        Map<Path, SharedPath> wanted = new HashMap<>();
        for (Datastore datastore : datastores) {
            if (datastore.getSharedPath().hasNfs()) {
                wanted.put(Path.of(datastore.getSharedPath().getPath()), datastore.getSharedPath());
            }
        }
        if (clock.getAsLong() < dueNanos && wanted.keySet().stream().allMatch(point -> place(point).wanted)) {
            return;
        }
        dueNanos = clock.getAsLong() + PERIOD_NANOS;
        if (!listed.getAndSet(true)) {
            threads.execute(this::findFormerMounts);
        }
        wanted.keySet().forEach(this::place);
        places.forEach((point, place) -> {
            SharedPath shared = wanted.get(point);
            place.wanted = shared != null;
            if (shared != null) {
                place.visitedUntilNanos = Long.MIN_VALUE;
            }
            if (place.tended.compareAndSet(false, true)) {
                threads.execute(() -> tend(point, place, shared));
            }
        });
    }

    private Place place(Path point) {
        return places.computeIfAbsent(point, _ -> new Place());
    }

    /** By their names alone, which needs no server. */
    private void findFormerMounts() {
        String[] names = root.toFile().list();
        for (String name : names == null ? new String[0] : names) {
            place(root.resolve(name));
        }
    }

    private void tend(Path point, Place place, @Nullable SharedPath shared) {
        try {
            if (shared == null) {
                leave(point, place);
            } else {
                keep(shared, place);
            }
            place.complaint = "";
        } catch (IOException | RuntimeException e) {
            String complaint =
                    e instanceof NfsTrouble.Failure failure ? failure.sentence() : String.valueOf(e.getMessage());
            if (!complaint.equals(place.complaint)) {
                LOG.warn("{}: {}", point, complaint);
            }
            place.complaint = complaint;
        } finally {
            place.tended.set(false);
        }
    }

    private void keep(SharedPath shared, Place place) throws IOException {
        Path point = point(shared);
        String source = NfsClient.source(shared.getNfs());
        mount(shared, place);
        // The next look may hang for as long as the server is away, and must not leave an old reason standing.
        if (place.mount.isEmpty()) {
            place.complaint = "";
            place.mount = NfsChecks.prepare(client.at(point).orElseThrow());
        }
        try {
            NfsChecks.requireWritable(point, source);
        } catch (FileSystemException stale) {
            place.turn.lock();
            try {
                client.unmount(point);
            } catch (IOException busy) {
                throw NfsTrouble.STALE.of(source);
            } finally {
                place.turn.unlock();
            }
            mount(shared, place);
        }
    }

    private void leave(Path point, Place place) throws IOException {
        place.turn.lock();
        try {
            if (!place.wanted && clock.getAsLong() >= place.visitedUntilNanos && root.equals(point.getParent())) {
                boolean mounted = client.at(point).isPresent();
                client.unmount(point);
                places.remove(point, place);
                if (mounted) {
                    LOG.info("{} is unmounted", point);
                }
            }
        } finally {
            place.turn.unlock();
        }
    }

    /** Mounts an export for a command, if it is not mounted. One that this host does not get goes again by itself. */
    void reach(SharedPath shared) throws IOException {
        Path point = point(shared);
        Place place;
        do {
            place = place(point);
            if (!place.wanted) {
                place.visitedUntilNanos = clock.getAsLong() + VISIT_NANOS;
            }
            mount(shared, place);
        } while (places.get(point) != place);
        NfsChecks.requireWritable(point, NfsClient.source(shared.getNfs()));
    }

    private void mount(SharedPath shared, Place place) throws IOException {
        Path point = point(shared);
        try {
            if (!place.turn.tryLock(TURN_SECONDS, TimeUnit.SECONDS)) {
                throw NfsTrouble.SILENT.of(NfsClient.source(shared.getNfs()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent is being stopped");
        }
        try {
            if (client.at(point).isEmpty()) {
                place.mount = Optional.empty();
                client.mount(shared.getNfs(), point);
                LOG.info("{} is mounted at {}", NfsClient.source(shared.getNfs()), point);
            }
        } finally {
            place.turn.unlock();
        }
    }

    /** An administrator of Holdfast is not root of its hosts, and must not mount over their files. */
    private Path point(SharedPath shared) throws IOException {
        Path point = Path.of(shared.getPath());
        if (!root.equals(point.getParent()) || !point.equals(point.normalize())) {
            throw new IOException("an NFS export is mounted right below " + root + ", and not at " + point);
        }
        return point;
    }

    /** Says how the export is mounted, and why its lease fails. It touches no storage. */
    void addTo(SharedPath shared, LeaseStatus.Builder status) {
        status.setUnboundedWrites(true);
        Place place = places.get(Path.of(shared.getPath()));
        if (place != null) {
            place.mount.ifPresent(status::setNfs);
            String complaint = place.complaint;
            if (!complaint.isEmpty() && !status.getFull() && !KeeperView.storageHeld(status)) {
                status.setError(complaint);
            }
        }
    }
}
