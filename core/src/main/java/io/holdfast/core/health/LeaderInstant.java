package io.holdfast.core.health;

/** An instant by the monotonic clock of the manager that leads in this epoch. */
public record LeaderInstant(long epoch, long nanos) {
    /** Not told. */
    public static final LeaderInstant UNKNOWN = new LeaderInstant(0, 0);
}
