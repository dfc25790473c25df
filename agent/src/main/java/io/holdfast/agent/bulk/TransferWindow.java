package io.holdfast.agent.bulk;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Bounds the bytes that one transfer has in flight on a datastore, because leases and guests queue behind them. The
 * transfers of a host share one budget for each datastore. A window also shrinks while the storage answers slowly. One
 * request is always allowed, so no transfer waits for another.
 */
public final class TransferWindow implements AutoCloseable {
    static final long DATASTORE_BYTES = 16L << 20;
    static final long MIN_BYTES = 256L << 10;
    /** A lease is renewed every 500 ms at the fastest. */
    private static final long MAX_QUEUE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** The number of open windows, by the datastore's id. */
    private static final Map<String, Integer> TRANSFERS = new ConcurrentHashMap<>();

    private final String datastoreId;
    private final AtomicBoolean closed = new AtomicBoolean();
    private long bytes = MIN_BYTES;

    public TransferWindow(String datastoreId) {
        this.datastoreId = datastoreId;
        TRANSFERS.merge(datastoreId, 1, Integer::sum);
    }

    /** How many bytes may be in flight now. */
    public long bytes() {
        return Math.min(bytes, DATASTORE_BYTES / TRANSFERS.getOrDefault(datastoreId, 1));
    }

    /**
     * Notes that a request has ended.
     *
     * @param queueNanos how long all requests in flight would take at the present pace
     */
    public void requestEnded(long queueNanos) {
        bytes = Math.clamp(queueNanos > MAX_QUEUE_NANOS ? bytes / 2 : bytes + MIN_BYTES, MIN_BYTES, DATASTORE_BYTES);
    }

    /** Any thread may call this, also twice. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            TRANSFERS.computeIfPresent(datastoreId, (_, count) -> count == 1 ? null : count - 1);
        }
    }
}
