package io.holdfast.agent.rule;

import java.util.ArrayList;
import java.util.List;

/**
 * The corrected memory errors of the last 24 hours, from a counter that tells no times. A value: every look gives the
 * next one. Errors are kept by the hour, so one is forgotten after 23 to 24 hours.
 *
 * @param counted the counter at the last look; -1: there was none
 * @param hours oldest first
 */
public record MemoryErrors(long counted, List<Hour> hours) {
    public static final MemoryErrors UNKNOWN = new MemoryErrors(-1, List.of());

    private static final long HOUR_NANOS = 3_600_000_000_000L;
    private static final long DAY_NANOS = 24 * HOUR_NANOS;

    public record Hour(long beginNanos, long errors) {}

    /** @param countedNanos for how long the counter has run. What the first look finds may be as old as that */
    public MemoryErrors look(long nowNanos, long counter, long countedNanos) {
        List<Hour> kept = new ArrayList<>(hours);
        // A counter that went back was set to zero meanwhile.
        long more = counter < counted || counted < 0 ? counter : counter - counted;
        long when = counted < 0 ? nowNanos - countedNanos : nowNanos;
        if (more > 0) {
            boolean sameHour = !kept.isEmpty() && when - kept.getLast().beginNanos() < HOUR_NANOS;
            Hour hour = sameHour ? kept.removeLast() : new Hour(when, 0);
            kept.add(new Hour(hour.beginNanos(), hour.errors() + more));
        }
        while (!kept.isEmpty() && nowNanos - kept.getFirst().beginNanos() >= DAY_NANOS) {
            kept.removeFirst();
        }
        return new MemoryErrors(counter, List.copyOf(kept));
    }

    public long withinDay() {
        long sum = 0;
        for (Hour hour : hours) {
            sum += hour.errors();
        }
        return sum;
    }
}
