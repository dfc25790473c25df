package io.holdfast.core.inventory;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a VM is started and shut down by itself. Each time acts once, so what a person does in between holds.
 *
 * @param start time of day such as {@code 07:30}; empty: never
 * @param stop the same. One that is earlier than the start belongs to the next morning
 * @param timeZone of the IANA database, such as {@code Asia/Shanghai}
 * @param doneWallMillis times up to this one have been dealt with; 0 in a request
 */
public record PowerSchedule(String start, String stop, List<DayOfWeek> days, String timeZone, long doneWallMillis) {
    private static final long DAY_MILLIS = 86_400_000;
    private static final String TIME = "(([01][0-9]|2[0-3]):[0-5][0-9])?";

    public PowerSchedule {
        days = days.stream().distinct().sorted().toList();
    }

    /** One start, or one shutdown. */
    public record Occurrence(boolean starts, long wallMillis) {}

    /** It has a day, a known zone, and one time or two different ones. */
    public boolean valid() {
        return start.matches(TIME)
                && stop.matches(TIME)
                && !start.equals(stop)
                && !days.isEmpty()
                && ZoneId.getAvailableZoneIds().contains(timeZone);
    }

    /** This schedule with everything dealt with until then. */
    public PowerSchedule doneUntil(long wallMillis) {
        return new PowerSchedule(start, stop, days, timeZone, wallMillis);
    }

    /**
     * The latest time that has come, unless it has been dealt with. A time that summer time skips comes when the clocks
     * change, so that start and stop keep their order. One that it repeats comes once.
     */
    public Optional<Occurrence> due(long wallMillis) {
        // A clock that was far ahead for a while must not silence the schedule until then.
        long done = doneWallMillis > wallMillis + DAY_MILLIS ? 0 : doneWallMillis;
        LocalDate today = LocalDate.ofEpochDay(wallMillis / DAY_MILLIS);
        // A week back, and a day more for zones and for a stop on the next morning.
        return today.minusDays(9)
                .datesUntil(today.plusDays(2))
                .filter(day -> days.contains(day.getDayOfWeek()))
                .flatMap(day -> Stream.concat(
                        at(true, day, start), at(false, stop.compareTo(start) < 0 ? day.plusDays(1) : day, stop)))
                .filter(each -> each.occurrence.wallMillis > done && each.occurrence.wallMillis <= wallMillis)
                .max(Comparator.comparing(Planned::time))
                .map(Planned::occurrence);
    }

    private record Planned(LocalDateTime time, Occurrence occurrence) {}

    private Stream<Planned> at(boolean starts, LocalDate day, String time) {
        if (time.isEmpty()) {
            return Stream.empty();
        }
        LocalDateTime local = day.atTime(LocalTime.parse(time));
        ZoneId zone = ZoneId.of(timeZone);
        LocalDateTime existing = local;
        while (!existing.atZone(zone).toLocalDateTime().equals(existing)) {
            existing = existing.plusMinutes(1);
        }
        return Stream.of(
                new Planned(local, new Occurrence(starts, existing.atZone(zone).toEpochSecond() * 1000)));
    }
}
