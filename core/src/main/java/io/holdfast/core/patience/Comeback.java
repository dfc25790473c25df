package io.holdfast.core.patience;

/**
 * A plane of a host works again. Instants are monotonic nanoseconds.
 *
 * @param leftNanos when it was last known to work; 0: not known
 * @param unheard it was the management plane
 */
public record Comeback(long leftNanos, long backNanos, boolean unheard) {}
