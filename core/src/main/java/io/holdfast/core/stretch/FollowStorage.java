package io.holdfast.core.stretch;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * When a leader hands over because the storage serves at another site: its memory as a value, and one pure step.
 *
 * <p>With the link between two sites cut, the database goes on by way of the arbiter, and the storage chooses one site.
 * A leader at the other one can restart nothing, and its grants keep the guests there waiting. So a standby offers,
 * through the database, how many VMs it could serve. The leadership goes only towards a higher number, so it rests once
 * the storage has chosen. No proof depends on this rule.
 *
 * @param offers by node, as last read. One counts only when it is seen to change: its node may have died long ago
 * @param better null: no living standby offers more
 * @param handedNanos when this node last handed over; null: never
 */
public record FollowStorage(
        Map<String, Offer> offers,
        @Nullable Span better,
        @Nullable Long handedNanos) {
    public static final FollowStorage BEGIN = new FollowStorage(Map.of(), null, null);

    /** So often a standby offers, and a leader looks. */
    public static final long EVERY_MILLIS = 500;

    /** After a pause, the hosts of both sites renew again within this time of each other. */
    private static final long STEADY_NANOS = 3_000_000_000L;

    private static final long STALE_NANOS = 2_000_000_000L;

    /** Each hand-over parks the guests of one site, so a storage that flaps is not followed at its own pace. */
    private static final long REST_NANOS = 120_000_000_000L;

    /** @param stamp differs each time; it is compared with no clock */
    public record Offer(int served, long stamp) {}

    /** When a better offer was first and last seen to change. */
    public record Span(long firstNanos, long lastNanos) {}

    public record Outcome(FollowStorage next, boolean handOver) {}

    /** While this node does not lead, or no VM waits. */
    public FollowStorage idle() {
        return new FollowStorage(Map.of(), null, handedNanos);
    }

    /** One look of a leader at the offers of the other nodes. */
    public Outcome step(long nowNanos, StorageSight own, Map<String, Offer> read) {
        List<Map.Entry<String, Offer>> more = read.entrySet().stream()
                .filter(offer -> own.waiting() > 0 && offer.getValue().served() > own.served())
                .toList();
        Span span = more.isEmpty() || better == null || nowNanos - better.lastNanos() > STALE_NANOS ? null : better;
        if (more.stream()
                .anyMatch(
                        offer -> offers.get(offer.getKey()) instanceof Offer last && !last.equals(offer.getValue()))) {
            span = new Span(span == null ? nowNanos : span.firstNanos(), nowNanos);
            if (nowNanos - span.firstNanos() >= STEADY_NANOS
                    && (handedNanos == null || nowNanos - handedNanos >= REST_NANOS)) {
                return new Outcome(new FollowStorage(Map.of(), null, nowNanos), true);
            }
        }
        return new Outcome(new FollowStorage(Map.copyOf(read), span, handedNanos), false);
    }
}
