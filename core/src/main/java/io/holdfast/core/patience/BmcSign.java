package io.holdfast.core.patience;

/**
 * The sign of life that a host's lease keeper leaves in its BMC, as this manager has read it. Instants are monotonic
 * nanoseconds.
 *
 * @param firstNanos when this value was first answered
 * @param lastNanos when the latest read that showed it was asked
 * @param movedNanos the value has changed after this instant; 0: no change was seen
 */
public record BmcSign(int value, long firstNanos, long lastNanos, long movedNanos) {
    /** The latest read showed none. */
    public static final BmcSign NONE = new BmcSign(-1, 0, 0, 0);

    /** A keeper changes it at least three times in this. */
    private static final long STILL_NANOS = 1_500_000_000L;

    /** After one more read. */
    public BmcSign read(int other, long askedNanos, long nowNanos) {
        if (other < 0) {
            return NONE;
        }
        return other == value
                ? new BmcSign(value, firstNanos, askedNanos, movedNanos)
                : new BmcSign(other, nowNanos, askedNanos, lastNanos);
    }

    /** It has stood still for longer than it does while the keeper works. */
    public boolean stopped() {
        return lastNanos - firstNanos >= STILL_NANOS;
    }
}
