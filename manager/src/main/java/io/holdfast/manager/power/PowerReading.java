package io.holdfast.manager.power;

import io.holdfast.core.health.PowerState;

/**
 * The outcome of one question to a BMC.
 *
 * @param state what it said; only OFF can become a proof (safety argument, section 3)
 * @param detail for everything but ON and OFF: the reason, in one line; else empty, but see {@link PowerControl#survey}
 * @param millis how long the question took
 */
public record PowerReading(PowerState state, String detail, long millis) {
    private static final int LONGEST_DETAIL = 400;

    /** The detail may be any device's own words. */
    public PowerReading {
        detail = detail.substring(0, Math.min(detail.length(), LONGEST_DETAIL)).replaceAll("\\p{Cntrl}+", " ");
    }

    /** Whether it says on or off. */
    public boolean known() {
        return state == PowerState.ON || state == PowerState.OFF;
    }
}
