package io.holdfast.agent.replication;

/** The limit that all senders of this host towards one site share. Idle time earns almost no credit. */
final class Bandwidth {
    /** Makes up for sleeps that last too long. */
    private static final long CREDIT_NANOS = 50_000_000;

    private long bytesPerSecond;
    private long freeAtNanos = Long.MIN_VALUE;

    /** 0: none. */
    synchronized void limit(long newBytesPerSecond) {
        if (newBytesPerSecond / 2 > bytesPerSecond) {
            // What was booked at a tiny limit would hold the new one up.
            freeAtNanos = Long.MIN_VALUE;
        }
        bytesPerSecond = newBytesPerSecond;
    }

    /** Books so many bytes, and tells how long to wait before they are sent. */
    synchronized long waitMillis(int bytes, long nowNanos) {
        if (bytesPerSecond <= 0) {
            return 0;
        }
        long begin = Math.max(freeAtNanos, nowNanos - CREDIT_NANOS);
        freeAtNanos = begin + bytes * 1_000_000_000L / bytesPerSecond;
        return Math.max(0, begin - nowNanos) / 1_000_000;
    }
}
