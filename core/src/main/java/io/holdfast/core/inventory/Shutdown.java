package io.holdfast.core.inventory;

import org.jspecify.annotations.Nullable;

/**
 * How one run was told to end. It is stored, so that a new leader is no harsher than the one that was asked.
 *
 * @param graceMillis how long the guest may take; 0 with {@code kills}: it is not asked
 * @param kills after the grace its power is cut; else an alarm is raised, and it runs on
 * @param forWork work on its host has asked for it
 * @param sinceWallMillis when the guest was first asked; 0: not yet, because HA is frozen or it waits for others
 * @param sequence its place among guests that shut down in order; null: it waits for none, and none waits for it
 */
public record Shutdown(
        long run,
        int graceMillis,
        boolean kills,
        boolean forWork,
        long sinceWallMillis,
        Restart restart,
        @Nullable Sequence sequence) {
    /** The longest grace. */
    public static final int LONGEST_GRACE_MILLIS = 3_600_000;

    /** Whether the end is half of a restart. The VM is wanted all along then, so HA protects it as before. */
    public enum Restart {
        NO,
        ASKED,
        /** The grace is over, and the guest is left alone. If it still shuts down, it is started again. */
        LATE
    }

    /**
     * @param id is the same for all guests that shut down together
     * @param rank its VM's place in the start order; higher ranks shut down first
     * @param waiting the guest must not be asked yet
     */
    public record Sequence(String id, int rank, boolean waiting) {
        /** The longest id that a request may give. */
        public static final int MAX_ID_LENGTH = 64;
    }

    /** One that is in no sequence. */
    public Shutdown(long run, int graceMillis, boolean kills, boolean forWork, long sinceWallMillis, Restart restart) {
        this(run, graceMillis, kills, forWork, sinceWallMillis, restart, null);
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
        return new Shutdown(run, graceMillis, kills, forWork, wallMillis, restart, sequence);
    }

    public Shutdown withSequence(@Nullable Sequence other) {
        return new Shutdown(run, graceMillis, kills, forWork, sinceWallMillis, restart, other);
    }

    public Shutdown withRun(long other) {
        return new Shutdown(other, graceMillis, kills, forWork, sinceWallMillis, restart, sequence);
    }

    /** Whether other guests must shut down before this one is asked. */
    public boolean waits() {
        return sequence != null && sequence.waiting();
    }

    /** Returns this order with its wait ended. */
    public Shutdown released() {
        return withSequence(sequence == null ? null : new Sequence(sequence.id(), sequence.rank(), false));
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
