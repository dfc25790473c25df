package io.holdfast.core.backup;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * How many backups of a VM are kept: the latest ones, and the last one of so many days, weeks, months and years. As in
 * restic, only periods with a backup count. So backups that stop, or a clock that leaps, never empty a repository.
 *
 * @param last at least 1; the others at least 0
 */
public record Retention(int last, int daily, int weekly, int monthly, int yearly) {
    /** Of these instants of backups, in wall milliseconds, those that are kept. Weeks begin on Monday. */
    public Set<Long> kept(List<Long> taken, ZoneId zone) {
        List<Long> newestFirst =
                taken.stream().sorted(Comparator.reverseOrder()).toList();
        Set<Long> kept = new TreeSet<>(newestFirst.stream().limit(last).toList());
        kept.addAll(lastOfEach(newestFirst, zone, daily, day -> day));
        kept.addAll(lastOfEach(
                newestFirst,
                zone,
                weekly,
                day -> day.minusDays(day.getDayOfWeek().getValue())));
        kept.addAll(lastOfEach(newestFirst, zone, monthly, day -> day.withDayOfMonth(1)));
        kept.addAll(lastOfEach(newestFirst, zone, yearly, day -> day.withDayOfYear(1)));
        return kept;
    }

    /** Whether this may drop a backup that the other one keeps. */
    public boolean keepsLessThan(Retention other) {
        return last < other.last
                || daily < other.daily
                || weekly < other.weekly
                || monthly < other.monthly
                || yearly < other.yearly;
    }

    private static List<Long> lastOfEach(
            List<Long> newestFirst, ZoneId zone, int count, UnaryOperator<LocalDate> period) {
        Map<LocalDate, Long> latest = new LinkedHashMap<>();
        for (long millis : newestFirst) {
            LocalDate day = LocalDateTime.ofEpochSecond(millis / 1000, 0, ZoneOffset.UTC)
                    .atZone(ZoneOffset.UTC)
                    .withZoneSameInstant(zone)
                    .toLocalDate();
            latest.putIfAbsent(period.apply(day), millis);
        }
        return latest.values().stream().limit(count).toList();
    }
}
