package io.holdfast.agent.replication;

import io.holdfast.agent.storage.VolumeStore;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the receivers of this host out of the last 5 % of one datastore. The standby's own guests need those, and so
 * does a failover.
 */
final class SpaceFloor {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceFloor.class);
    private static final int KEPT_SHARE = 20;

    /** Says how full the datastore is now. */
    interface Gauge {
        VolumeStore.Usage read() throws IOException;
    }

    private final long trustedMillis;
    private long nextLookMillis = Long.MIN_VALUE;
    private long spareBytes;
    /** Since the last look. */
    private long takenBytes;

    /** @param trustedMillis for so long, one look serves all receivers */
    SpaceFloor(long trustedMillis) {
        this.trustedMillis = trustedMillis;
    }

    /** @param take they are about to be written */
    synchronized boolean allows(long bytes, boolean take, Gauge gauge) {
        // Half, for other hosts write there too.
        if (Waits.nowMillis() >= nextLookMillis || (takenBytes > 0 && takenBytes + bytes > spareBytes / 2)) {
            spareBytes = spare(gauge);
            takenBytes = 0;
            nextLookMillis = Waits.nowMillis() + trustedMillis;
        }
        if (bytes > spareBytes) {
            return false;
        }
        takenBytes += take ? bytes : 0;
        return true;
    }

    /** A datastore that has never told its room stops no replication. One that falls silent keeps what was left. */
    private long spare(Gauge gauge) {
        try {
            VolumeStore.Usage usage = gauge.read();
            if (usage.capacity() > 0) {
                return usage.free() - usage.capacity() / KEPT_SHARE;
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("the free space can't be read", e);
        }
        return nextLookMillis == Long.MIN_VALUE ? Long.MAX_VALUE : spareBytes - takenBytes;
    }
}
