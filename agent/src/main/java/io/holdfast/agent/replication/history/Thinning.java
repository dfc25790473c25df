package io.holdfast.agent.replication.history;

import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.JournalRecord;
import io.holdfast.protocol.replica.KeptPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Chooses the point that a history at its budget gives up (docs/decisions/replica-history.md). It judges by the history
 * alone and reads no clock. So a restart does not change its verdict, and a flood can't wait it out.
 */
final class Thinning {
    private static final long HOUR = Duration.ofHours(1).toMillis();
    /** The oldest point goes only for a successor of this age, whatever the VM's past. */
    private static final long LEAST_REACH_MILLIS = 3 * HOUR;

    /** A flood takes more than this share of the budget. */
    private static final double FLOOD_SHARE = 0.25;
    /** A flood is so many times as fast as the busiest hour before it. */
    private static final int FLOOD_RATE = 3;
    /** A flood is so many times as large as that hour. */
    private static final int FLOOD_SIZE = 2;
    /** The same without the usual writes at its start. A VM that cycles through the same blocks stays below it. */
    private static final double FLOOD_REST_SIZE = 1.5;
    /** To count as a past, the time before some writes must be at least this share of theirs. */
    private static final double PAST_SHARE = 0.125;

    /** The gap that a point may leave, as a share of the age of the gap's beginning. */
    private static final double SMALL_GAP = 0.25;

    private static final double LARGE_GAP = 0.75;
    private static final double ANY_GAP = 1;

    /** @param bytesBefore what the history holds for the way from this point back to the oldest */
    private record Point(long number, long wallMillis, long bytesBefore) {}

    /** The most that a VM has overwritten in one stretch of time, and its highest rate in one. */
    private record Load(long bytes, double bytesPerMilli) {}

    private final List<Point> points = new ArrayList<>();
    /** The numbers of the hourly and daily points. */
    private final Set<Long> hourly = new HashSet<>();
    /** The numbers of the points that have a name or a holder. */
    private final Set<Long> fixed = new HashSet<>();

    private final int newest;
    private final long budgetBytes;
    private final long transferBytes;

    /** @param moreBytes what the transfer under way needs beyond its stored segments */
    Thinning(JournalRecord record, long moreBytes, long budgetBytes) {
        for (KeptPoint each : record.getKeptList()) {
            ReplicaPoint point = each.getPoint();
            (point.getName().isEmpty() && point.getHoldersCount() == 0 ? hourly : fixed).add(point.getNumber());
        }
        History history = record.getHistory();
        this.budgetBytes = budgetBytes;
        long bytes = 0;
        long transfer = moreBytes;
        for (History.Segment segment : history.getSegmentsList()) {
            if (segment.getNumber() == history.getNumber()) {
                transfer += segment.getPages() * Pages.BYTES;
                continue;
            }
            if (segment.getMadeWallMillis() != 0) {
                add(segment.getNumber(), segment.getMadeWallMillis(), bytes);
            }
            bytes += segment.getPages() * Pages.BYTES;
        }
        add(history.getNumber(), history.getMadeWallMillis(), bytes);
        newest = points.size() - 1;
        transferBytes = transfer;
    }

    /** A clock may have gone back between two points. */
    private void add(long number, long wallMillis, long bytes) {
        long earliest = points.isEmpty() ? 0 : points.getLast().wallMillis() + 1;
        points.add(new Point(number, Math.max(wallMillis, earliest), bytes));
    }

    /**
     * Gives the number of the point that is missed least; empty: none may go.
     *
     * @param recentMillis all points of this age are wanted
     * @param longestMillis no older point is wanted
     */
    OptionalLong choose(long recentMillis, long longestMillis) {
        // One transfer has no rate: it may bring the writes of a minute, or those of a week without a link.
        if (transferBytes > budgetBytes / 2) {
            return OptionalLong.empty();
        }
        IntPredicate free = at -> !fixed.contains(points.get(at).number());
        OptionalInt clean = lastBeforeFlood();
        OptionalInt chosen = clean.isPresent()
                ? densest(free.and(at -> at > clean.getAsInt()), ANY_GAP)
                : underUsualLoad(free, recentMillis, longestMillis);
        return chosen.stream().mapToLong(at -> points.get(at).number()).findFirst();
    }

    private OptionalInt underUsualLoad(IntPredicate free, long recentMillis, long longestMillis) {
        IntPredicate recent = at -> millis(at, newest) <= recentMillis;
        OptionalInt oldest = IntStream.range(0, newest)
                .filter(free)
                .limit(1)
                .filter(at -> millis(at + 1, newest) >= LEAST_REACH_MILLIS)
                .findFirst();
        boolean recentOnesCrowd =
                IntStream.range(0, newest).filter(recent).anyMatch(at -> bytes(at, newest) > budgetBytes / 2);
        List<IntStream> inOrder = List.of(
                oldest.stream().filter(at -> millis(at, newest) > longestMillis),
                densest(free.and(recent).and(at -> recentOnesCrowd && !isHourly(at)), LARGE_GAP).stream(),
                // That frees only blocks that were written more than once, but the history reaches as far as before.
                densest(free.and(recent.negate()), SMALL_GAP).stream(),
                oldest.stream(),
                densest(free, LARGE_GAP).stream());
        return inOrder.stream().flatMapToInt(choice -> choice).findFirst();
    }

    /** The point between two others whose loss leaves the smallest gap for its age. Hourly points go last. */
    private OptionalInt densest(IntPredicate among, double largestGap) {
        return IntStream.range(1, newest)
                .filter(among.and(at -> gap(at) <= largestGap))
                .boxed()
                .sorted(Comparator.comparing(this::isHourly).thenComparingDouble(this::gap))
                .mapToInt(Integer::intValue)
                .findFirst();
    }

    private boolean isHourly(int at) {
        return hourly.contains(points.get(at).number());
    }

    private double gap(int at) {
        return (double) millis(at - 1, at + 1) / millis(at - 1, newest);
    }

    private OptionalInt lastBeforeFlood() {
        OptionalInt found =
                IntStream.range(1, newest).filter(this::isFloodSince).max();
        if (found.isEmpty()) {
            return found;
        }
        int since = found.getAsInt();
        Load usual = busiest(since);
        // The usual writes just before a flood may have tipped the verdict. Their points are clean too.
        int clean = IntStream.range(since, newest)
                .filter(at -> bytes(since, at) <= FLOOD_RATE * usual.bytesPerMilli() * millis(since, at))
                .max()
                .orElse(since);
        return bytes(clean, newest) > FLOOD_REST_SIZE * usual.bytes() ? OptionalInt.of(clean) : OptionalInt.empty();
    }

    /** Whether the VM has overwritten far more since this point than its own past explains. */
    private boolean isFloodSince(int at) {
        long bytes = bytes(at, newest);
        if (bytes <= FLOOD_SHARE * budgetBytes || pastMillis(at) < PAST_SHARE * millis(at, newest)) {
            return false;
        }
        Load usual = busiest(at);
        return bytes > FLOOD_SIZE * usual.bytes() && bytes > FLOOD_RATE * usual.bytesPerMilli() * millis(at, newest);
    }

    /** A long gap counts as an hour: it tells which blocks were written, but not how often. */
    private long pastMillis(int before) {
        return IntStream.range(0, before)
                .mapToLong(at -> Math.min(HOUR, millis(at, at + 1)))
                .sum();
    }

    /** Measures the history before this point in stretches of an hour or more. A shorter history is one stretch. */
    private Load busiest(int before) {
        long shortest = Math.min(HOUR, millis(0, before));
        Load most = new Load(0, 0);
        for (int from = 0, to = 1; to <= before; to++) {
            if (millis(from, to) >= HOUR || to == before) {
                double rate = (double) bytes(from, to) / Math.max(millis(from, to), shortest);
                most = new Load(Math.max(most.bytes(), bytes(from, to)), Math.max(most.bytesPerMilli(), rate));
                from = to;
            }
        }
        return most;
    }

    private long millis(int from, int to) {
        return points.get(to).wallMillis() - points.get(from).wallMillis();
    }

    private long bytes(int from, int to) {
        return points.get(to).bytesBefore() - points.get(from).bytesBefore();
    }
}
