package io.holdfast.core.health;

/**
 * A part of a host that has failed or is failing, while the host still runs.
 *
 * @param part as its BMC names it
 */
public record HardwareFault(Kind kind, String part) {
    /** What is wrong. */
    public enum Kind {
        POWER_SUPPLY,
        FAN,
        HEAT,
        MEMORY
    }
}
