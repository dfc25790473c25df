package io.holdfast.agent.replication;

/** Tells when a guest has written so much that its next cut must not wait for the interval. */
final class CutPace {
    /** Scattered grains take 16 times as much in a spool. That is a quarter of what a cut may have. */
    private static final long MOST_BYTES = 32L << 20;

    private static final long SOONEST_MILLIS = 500;
    private static final long LATEST_MILLIS = 5000;

    private long enoughBytes = MOST_BYTES;
    private long roundMillis;
    private long lookMillis;

    CutPace(long nowMillis) {
        roundMillis = nowMillis;
    }

    /** A round has found this backlog, and will send it. */
    void round(long backlogBytes, long journalBytes, long nowMillis) {
        enoughBytes = Math.clamp(journalBytes / 4, 1, MOST_BYTES);
        expect(enoughBytes, backlogBytes, nowMillis);
        roundMillis = nowMillis;
    }

    /** When the backlog is worth the next look. */
    long lookMillis() {
        return lookMillis;
    }

    /** Takes what a look has found. */
    boolean due(long backlogBytes, long nowMillis) {
        expect(enoughBytes - backlogBytes, backlogBytes, nowMillis);
        return backlogBytes >= enoughBytes;
    }

    private void expect(long missingBytes, long backlogBytes, long nowMillis) {
        long millis = backlogBytes == 0
                ? LATEST_MILLIS
                : Math.max(0, missingBytes) * (nowMillis - roundMillis) / backlogBytes;
        lookMillis = nowMillis + Math.clamp(millis, SOONEST_MILLIS, LATEST_MILLIS);
    }
}
