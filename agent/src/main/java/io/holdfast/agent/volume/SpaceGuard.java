package io.holdfast.agent.volume;

import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.protocol.agent.Datastore;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a copy out of the last 5 % of its datastore. On a full datastore every guest that writes is paused. */
public final class SpaceGuard {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceGuard.class);
    private static final int KEPT_SHARE = 20;
    /** The manager knows the first words: it repeats such a copy only when there is more room. */
    private static final String NO_ROOM = "No space left for the copy: the last 5 % belong to the disks that are there";

    private static final String UNKNOWN_ROOM =
            "the datastore does not tell its free room, so the copy might fill it; on Ceph, start a ceph-mgr";

    private static final long MOST_UNSEEN_BYTES = 256L << 20;
    /** Half a minute on Ceph, in which another ceph-mgr takes over. */
    private static final int MOST_BLIND_LOOKS = 15;

    /** Says how full the datastore is now. */
    interface Gauge {
        VolumeStore.Usage read() throws IOException;
    }

    private final Gauge gauge;
    private final boolean directory;
    private final Duration period;
    /** What may be written before the next look. */
    private long allowed;
    /** What was allowed since the room was last known. */
    private long unseen;

    public SpaceGuard(Datastore datastore) throws IOException {
        this(Drivers.of(datastore).volumes()::usage, datastore);
    }

    SpaceGuard(Gauge gauge, Datastore datastore) {
        this.gauge = gauge;
        directory = Drivers.of(datastore).directory().isPresent();
        period = Duration.ofMillis(Drivers.of(datastore).abilities().cheapUsage() ? 100 : 2000);
    }

    /** Bytes above the line. While the room is unknown, only a small copy is made. */
    long spare() {
        return read().orElse(MOST_UNSEEN_BYTES);
    }

    /** Empty: unknown. Ceph takes writes, but tells no room, until its manager has counted. */
    private OptionalLong read() {
        try {
            VolumeStore.Usage usage = gauge.read();
            if (usage.capacity() > 0) {
                return OptionalLong.of(usage.free() - usage.capacity() / KEPT_SHARE);
            }
            // Some file systems never tell their size.
            return directory ? OptionalLong.of(Long.MAX_VALUE) : OptionalLong.empty();
        } catch (IOException e) {
            LOG.debug("the free space can't be read", e);
            return OptionalLong.empty();
        }
    }

    /** Throws unless so many bytes fit. */
    public void require(long bytes) throws IOException {
        OptionalLong spare = read();
        if (bytes > spare.orElse(MOST_UNSEEN_BYTES)) {
            throw new IOException(spare.isPresent() ? NO_ROOM : UNKNOWN_ROOM);
        }
    }

    /** Hears of each write before it is made, and throws before the one that would cross the line. */
    synchronized void writes(long bytes) throws IOException {
        if (bytes > allowed) {
            OptionalLong seen = read();
            long spare = seen.orElse(MOST_UNSEEN_BYTES - unseen);
            if (bytes > spare) {
                throw new IOException(seen.isPresent() ? NO_ROOM : UNKNOWN_ROOM);
            }
            // Others write there too.
            allowed = Math.max(bytes, Math.min(spare / 2, MOST_UNSEEN_BYTES));
            unseen = seen.isPresent() ? 0 : unseen + allowed;
        }
        allowed -= bytes;
    }

    /** Watches while another process writes, until the thread is interrupted. */
    Thread watch(Consumer<String> giveUp) {
        return Thread.ofVirtual().name("space-guard").start(() -> {
            try {
                for (int blind = 0; blind < MOST_BLIND_LOOKS; ) {
                    Thread.sleep(period);
                    OptionalLong spare = read();
                    if (spare.orElse(0) < 0) {
                        giveUp.accept(NO_ROOM);
                        return;
                    }
                    blind = spare.isPresent() ? 0 : blind + 1;
                }
                giveUp.accept(UNKNOWN_ROOM);
            } catch (InterruptedException copyEnded) {
                // Nothing is written any more.
            }
        });
    }
}
