package io.holdfast.core.inventory;

/**
 * How one run was told to end. It is stored, so that a new leader is no harsher than the one that was asked.
 *
 * @param graceMillis how long the guest may take; 0 with {@code kills}: it is not asked
 * @param kills after the grace its power is cut; else an alarm is raised, and it runs on
 * @param forWork work on its host has asked for it
 * @param sinceWallMillis when the guest was first asked; 0: not yet, because HA is frozen
 */
public record Shutdown(
        long run, int graceMillis, boolean kills, boolean forWork, long sinceWallMillis, Restart restart) {
    /** The longest grace. */
    public static final int LONGEST_GRACE_MILLIS = 3_600_000;

    /** Whether the end is half of a restart. The VM is wanted all along then, so HA protects it as before. */
    public enum Restart {
        NO,
        ASKED,
        /** The grace is over, and the guest is left alone. If it still shuts down, it is started again. */
        LATE
    }

    /** One that is no restart. */
    public Shutdown(long run, int graceMillis, boolean kills, boolean forWork, long sinceWallMillis) {
        this(run, graceMillis, kills, forWork, sinceWallMillis, Restart.NO);
    }

    public boolean restarts() {
        return restart != Restart.NO;
    }

    /** This order, once the guest has been asked. */
    public Shutdown since(long wallMillis) {
        return new Shutdown(run, graceMillis, kills, forWork, wallMillis, restart);
    }

    /** This restart after its grace, for the run that has the guest now. */
    public Shutdown late(long presentRun) {
        return new Shutdown(presentRun, graceMillis, kills, forWork, sinceWallMillis, Restart.LATE);
    }

    /** Whether the guest has been asked, and has had its time. */
    public boolean overdue(long wallMillis) {
        return sinceWallMillis != 0 && wallMillis - sinceWallMillis >= graceMillis;
    }
}
