package io.holdfast.manager.sites.retention;

import io.holdfast.manager.view.Fields;
import java.time.Duration;

/** So many hourly and daily points of each replica stay. */
public record Retention(int hours, int days) {
    static final Retention DEFAULT = new Retention(24, 0);

    /** The limits bound the journal's record, and the status that lists the points of all replicas of a host. */
    public static final int MOST_NAMED = 10;

    private static final int MOST_HOURS = 72;
    private static final int MOST_DAYS = 31;

    public Retention changedBy(Fields fields) {
        Retention next = new Retention(
                fields.has("hours") ? fields.within("hours", 1, MOST_HOURS) : hours,
                fields.has("days") ? fields.within("days", 0, MOST_DAYS) : days);
        fields.end();
        return next;
    }

    public boolean keepsLessThan(Retention other) {
        return hours < other.hours || days < other.days;
    }

    public Duration longest() {
        return Duration.ofHours(Math.max(hours, Duration.ofDays(days).toHours()));
    }
}
