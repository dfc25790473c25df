package io.holdfast.core.dates;

/** How stored dates are used, given that the clock may have been wrong when one was written. All are milliseconds. */
public final class WallDates {
    /** Clocks of two nodes differ a little, and so do dates before and after a small correction. */
    private static final long SLACK_MILLIS = 3_600_000;

    private WallDates() {}

    /** The date has not come yet: the clock was ahead when it was written, or is behind now. */
    public static boolean inFuture(long date, long now) {
        return date > now + SLACK_MILLIS;
    }

    /**
     * The rank of a new record, by which it is ordered: its date, unless that would put it before an earlier record.
     *
     * @param highest the highest rank so far; 0: there is none
     */
    public static long rankAfter(long highest, long now) {
        return Math.max(highest + 1, now);
    }

    /** The rank of a stored record. One of an earlier release has none (0), and is ranked by its date. */
    public static long rank(long stored, long date) {
        return stored == 0 ? date : stored;
    }

    /** Orders records that have only a date. Those from the future count as the oldest, in their own order. */
    public static long rankByDate(long date, long now) {
        return inFuture(date, now) ? Long.MIN_VALUE / 2 + date : date;
    }

    /** Whether something that lasts so long still does. An end that lies much further away was dated wrongly. */
    public static boolean lasts(long end, long lifeMillis, long now) {
        return now < end && end - now <= 2 * lifeMillis;
    }
}
