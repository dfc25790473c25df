package io.holdfast.core.health;

/** An instant by the monotonic clock of the manager that leads in this epoch. */
public record LeaderInstant(long epoch, long nanos) {
    /** Not told. */
    public static final LeaderInstant UNKNOWN = new LeaderInstant(0, 0);

    /**
     * Stands for the clock in a grant of a manager that does not decide. No read counts as later than anything by it.
     */
    public static final long NO_CLOCK = Long.MIN_VALUE / 2;

    /** A leader that decides has given the host a grant within the last seconds. */
    public boolean ofALeader() {
        return epoch > 0 && nanos > 0;
    }
}
