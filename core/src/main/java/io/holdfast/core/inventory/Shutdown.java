package io.holdfast.core.inventory;

/**
 * How one run was told to end. It is stored, so that a new leader is no harsher than the one that was asked.
 *
 * @param graceMillis how long the guest may take; 0 with {@code kills}: it is not asked
 * @param kills after the grace its power is cut; else an alarm is raised, and it runs on
 * @param forWork work on its host has asked for it
 * @param sinceWallMillis when the guest was first asked; 0: not yet, because HA is frozen
 */
public record Shutdown(long run, int graceMillis, boolean kills, boolean forWork, long sinceWallMillis) {
    /** The longest grace. */
    public static final int LONGEST_GRACE_MILLIS = 3_600_000;

    /** Whether the guest has been asked, and has had its time. */
    public boolean overdue(long wallMillis) {
        return sinceWallMillis != 0 && wallMillis - sinceWallMillis >= graceMillis;
    }
}
