package io.holdfast.agent.rule;

import java.util.OptionalLong;

/**
 * What a host knows of the leader's clock, from the latest grant (safety argument, section 4, Expiry). A value: every
 * grant gives the next one.
 *
 * <p>A slot may stand still for minutes under grants, and then be renewed again. So a standstill proves an expiry only
 * if it was seen long enough after the last grant, and the observer has to say when it read, by the leader's clock. A
 * grant was given before it arrived. That yields a lower bound, however long the grant was on its way.
 *
 * @param epoch of the leader whose clock this is; 0: no grant has come
 * @param givenNanos the leader's clock when it gave the grant
 * @param receivedNanos this host's clock when the grant had arrived
 */
public record LeaderClock(long epoch, long givenNanos, long receivedNanos) {
    public static final LeaderClock UNKNOWN = new LeaderClock(0, 0, 0);

    /** An older grant tells nothing any more. */
    public static final long FRESH_NANOS = 5_000_000_000L;

    /**
     * A later leader has just given a grant. This ends with that grant's freshness: the leader of a restored database
     * can have a lower epoch, and must not be ignored for ever.
     */
    public boolean overtakes(long ofEpoch, long nowNanos) {
        return ofEpoch < epoch && nowNanos - receivedNanos <= FRESH_NANOS;
    }

    /** A grant has arrived. One that a later grant has overtaken changes nothing. */
    public LeaderClock granted(long ofEpoch, long atLeaderNanos, long nowNanos) {
        boolean later = ofEpoch == epoch ? atLeaderNanos > givenNanos : !overtakes(ofEpoch, nowNanos);
        return later ? new LeaderClock(ofEpoch, atLeaderNanos, nowNanos) : this;
    }

    /**
     * The least that the leader's clock showed when this host's showed {@code readStartNanos}. Each of the two clocks
     * may err by rho. Empty when no grant is fresh.
     */
    public OptionalLong readAfter(LeaseTimes times, long readStartNanos, long nowNanos) {
        if (epoch == 0 || nowNanos - receivedNanos > FRESH_NANOS) {
            return OptionalLong.empty();
        }
        double slowest = (1 - times.clockRateError()) / (1 + times.clockRateError());
        long since = readStartNanos - receivedNanos;
        return OptionalLong.of(givenNanos + (long) Math.floor(since >= 0 ? since * slowest : since / slowest));
    }
}
