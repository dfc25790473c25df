package io.holdfast.agent.replication;

import io.holdfast.protocol.replica.PointMade;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The times of one receiver's points. People choose a clean point by its time, so that follows this host's wall clock,
 * and a sender can't forge it. Ages and expiry follow the monotonic clock, which no step of the wall clock changes.
 */
final class ReplicaClock {
    /** A sender's time counts only so near to the receiver's. */
    private static final long TOLERANCE_MILLIS = 5000;

    private static final long ALARM_MILLIS = 30_000;
    /** A VM that is off sends no further point that could end the alarm. */
    private static final long ALARM_LASTS_MILLIS = Duration.ofHours(1).toMillis();

    /** The points from this number on are to be dated later by so much. */
    record Correction(long number, long millis) {}

    /** Since the point of this number, the two clocks have disagreed. The wall clock had this offset then. */
    private record Doubt(long number, long offsetMillis) {}

    /** At this monotonic time, the sender's clock was ahead by so much. */
    private record Reading(long atMillis, long leadMillis) {}

    private final LongSupplier wall;
    private final LongSupplier monotonic;
    private final long firstOffsetMillis;
    private long offeredMillis;
    private @Nullable Doubt doubt;
    private volatile long newestCutMillis;
    private volatile Reading last = new Reading(0, 0);

    ReplicaClock(LongSupplier wall, LongSupplier monotonic) {
        this.wall = wall;
        this.monotonic = monotonic;
        firstOffsetMillis = offsetMillis();
    }

    private long offsetMillis() {
        return wall.getAsLong() - monotonic.getAsLong();
    }

    long wallMillis() {
        return wall.getAsLong();
    }

    /** The wall clock, without the steps that it has made during this run. */
    long steadyMillis() {
        return monotonic.getAsLong() + firstOffsetMillis;
    }

    void offered() {
        offeredMillis = monotonic.getAsLong();
    }

    /** When the point of the present round was cut, by this host's wall clock. */
    long cutWallMillis(PointMade made) {
        long sinceOffer = monotonic.getAsLong() - offeredMillis;
        return wallMillis() - Math.max(0, sinceOffer - Math.max(0, made.getAfterMillis()));
    }

    /** The time that the point of the present round bears. */
    long believedMillis(PointMade made) {
        long own = cutWallMillis(made);
        return Math.clamp(made.getPoint().getCutWallMillis(), own - TOLERANCE_MILLIS, own + TOLERANCE_MILLIS);
    }

    /**
     * Compares the two clocks. If a step of this host's clock has ended their disagreement, that clock was the wrong
     * one, and so are the times that it has given meanwhile.
     *
     * @param number that the next new point gets
     */
    Optional<Correction> compare(PointMade made, long number) {
        long told = made.getPoint().getCutWallMillis();
        last = new Reading(monotonic.getAsLong(), told - cutWallMillis(made));
        Doubt before = doubt;
        if (believedMillis(made) != told) {
            doubt = before == null ? new Doubt(number, offsetMillis()) : before;
            return Optional.empty();
        }
        doubt = null;
        return Optional.ofNullable(before)
                .map(since -> new Correction(since.number(), offsetMillis() - since.offsetMillis()))
                .filter(correction -> Math.abs(correction.millis()) > TOLERANCE_MILLIS);
    }

    void newestWasCutAt(long wallMillis) {
        newestCutMillis = monotonic.getAsLong() - Math.max(0, wallMillis() - wallMillis);
    }

    /** Of the newest point. Any thread may ask. */
    long ageMillis() {
        return Math.max(0, monotonic.getAsLong() - newestCutMillis);
    }

    /** For people; empty: the clocks agree. Any thread may ask. */
    String disagreement() {
        Reading reading = last;
        if (Math.abs(reading.leadMillis()) <= ALARM_MILLIS
                || monotonic.getAsLong() - reading.atMillis() > ALARM_LASTS_MILLIS) {
            return "";
        }
        return "the clock of the replica's host is %d s %s that of the VM's host, so its points may bear wrong times; let both follow a time server"
                .formatted(
                        Math.abs(Math.round(reading.leadMillis() / 1000.0)),
                        reading.leadMillis() > 0 ? "behind" : "ahead of");
    }
}
