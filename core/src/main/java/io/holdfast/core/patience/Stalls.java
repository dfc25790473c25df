package io.holdfast.core.patience;

import java.util.ArrayList;
import java.util.List;

/** The latest spans in which one host did not renew its lease on a datastore that served others, the oldest first. */
public record Stalls(List<Span> spans) {
    public static final Stalls NONE = new Stalls(List.of());

    /** A stall that has ended can't be seen again within this time. */
    private static final long SAME_NANOS = 2_000_000_000L;
    /** Fewer are no flapping: one long stall has its own wait. */
    private static final int FEWEST = 3;

    /** In monotonic nanoseconds. */
    public record Span(long fromNanos, long toNanos) {}

    public Stalls {
        spans = List.copyOf(spans);
    }

    /** The lease is seen to stall now. */
    public Stalls seen(long nowNanos, long windowNanos) {
        List<Span> kept = new ArrayList<>(spans);
        kept.removeIf(span -> nowNanos - span.toNanos > windowNanos);
        kept.add(new Span(lastsUntil(nowNanos) ? kept.removeLast().fromNanos : nowNanos, nowNanos));
        return new Stalls(kept);
    }

    /** The latest one goes on, or has only just ended. */
    public boolean lastsUntil(long nowNanos) {
        return !spans.isEmpty() && nowNanos - spans.getLast().toNanos <= SAME_NANOS;
    }

    /** They fill more than half of the window that ends now. */
    public boolean mostOf(long nowNanos, long windowNanos) {
        long sum = spans.stream()
                .mapToLong(span -> Math.max(0, span.toNanos - Math.max(span.fromNanos, nowNanos - windowNanos)))
                .sum();
        return spans.size() >= FEWEST && 2 * sum > windowNanos;
    }
}
