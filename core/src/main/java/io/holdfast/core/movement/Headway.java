package io.holdfast.core.movement;

/**
 * Whether a live move gets anywhere. Memory is copied in passes, each of what the guest has changed during the one
 * before. So the rest falls within a pass, and leaps up between two.
 *
 * @param restBytes what was left of the present pass at the last report
 * @param smallestPassBytes the smallest pass so far
 * @param vainPasses passes since that one
 * @param lastNanos when the move last made progress
 */
public record Headway(long restBytes, long smallestPassBytes, int vainPasses, long lastNanos) {
    /** QEMU slows a busy guest down a step every second pass, and is at its limit after 18. */
    private static final int MOST_VAIN_PASSES = 24;

    /** Of a move that begins now. */
    public static Headway from(long nanos) {
        return new Headway(0, Long.MAX_VALUE, 0, nanos);
    }

    /** Whether the agent has told anything. */
    public boolean told() {
        return smallestPassBytes != Long.MAX_VALUE;
    }

    /** After a report that so much is left. */
    public Headway seen(long rest, long nanos) {
        if (rest <= restBytes) {
            boolean gains = rest < restBytes && vainPasses <= MOST_VAIN_PASSES;
            return new Headway(rest, smallestPassBytes, vainPasses, gains ? nanos : lastNanos);
        }
        return rest < smallestPassBytes - smallestPassBytes / 10
                ? new Headway(rest, rest, 0, nanos)
                : new Headway(rest, smallestPassBytes, vainPasses + 1, lastNanos);
    }
}
