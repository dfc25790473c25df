package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.protocol.agent.HistoryStatus;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.JournalRecord;
import io.holdfast.protocol.replica.KeptPoint;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the history of one replica. No grain is overwritten before a stored record names its former content, and no
 * page is used again before a stored record has let it go. One thread at a time uses this.
 */
public final class UndoLog implements AutoCloseable {
    /** Recent points expire in so many steps, so that an idle replica seldom merges. */
    private static final int EXPIRY_STEPS = 12;
    /** Thinning keeps one such part of the budget free, so that the next transfers fit. */
    private static final int BUDGET_PARTS = 16;

    private static final Logger LOG = LoggerFactory.getLogger(UndoLog.class);

    private final ReplicaDisks disks;
    private final Journal journal;
    private @Nullable Space space;
    private @Nullable Capture capture;
    private @Nullable Compaction compaction;

    /** The number of the last point whose index can't be read; 0: none. */
    private long damaged;

    private long budgetBytes;
    /** Of the capture that has last exceeded the budget. */
    private long refusedBytes;
    /** The number of the point that was last given up for room. */
    private long thinned;

    private volatile long peakBytes;

    public UndoLog(ReplicaDisks disks, Journal journal) {
        this.disks = disks;
        this.journal = journal;
    }

    public HistoryPoints points() {
        return new HistoryPoints(journal.record().getHistory());
    }

    /** Any thread may ask. */
    public HistoryStatus status() {
        return points().status().setPeakBytes(peakBytes).build();
    }

    /** Lets a history begin with the record's point, if the journal is large enough for one. */
    public void begin(JournalRecord.Builder next) throws IOException {
        if (!next.hasHistory()
                && next.getWhole()
                && journal.device().sizeBytes() > Journal.HISTORY_AT
                && next.getPending().getSizeBytes() <= journal.roomBytes()
                && disks.keepsSnapshots()) {
            next.setHistory(new HistoryPoints(History.getDefaultInstance())
                    .with(next.getPoint(), next.getPoint().getCutWallMillis()));
        }
    }

    /** Not read before it is needed: a failover to the newest point needs none of it. */
    private Space space() throws IOException {
        if (space == null) {
            space = new Space(disks, journal.record().getHistory());
        }
        return space;
    }

    private Capture underWay() throws IOException {
        if (capture == null) {
            capture = new Capture(space(), journal.record(), this::requireWithinBudget);
        }
        return capture;
    }

    /** 0: no limit. */
    public void budget(long bytes) {
        budgetBytes = bytes;
    }

    /** Throws while the last transfer would fail again, so that the sender makes no cuts in vain. */
    public void requireRoom() throws NoRoom {
        if (refusedBytes > 0) {
            requireWithinBudget(refusedBytes);
        }
    }

    private void requireWithinBudget(long moreBytes) throws NoRoom {
        long bytes = points().sizeBytes() + moreBytes;
        if (bytes > peakBytes) {
            peakBytes = bytes;
        }
        refusedBytes = budgetBytes > 0 && bytes > budgetBytes ? Math.max(1, moreBytes) : 0;
        if (refusedBytes > 0) {
            throw new NoRoom(
                    "the replica keeps its points, but takes no more: its history has reached the budget of "
                            + (budgetBytes >> 20)
                            + " MiB, and thinning could cost the last points before a flood of writes; if the VM's writes are legitimate, raise the budget with holdfast replica retention, or delete points");
        }
    }

    /** Saves what this batch will overwrite. It counts from {@link #seal} on. */
    public void capture(Batch batch, List<String> ids) throws IOException {
        underWay().add(batch, ids);
    }

    public long capturedBytes() {
        return capture == null ? 0 : capture.sizeBytes();
    }

    /** Adds what was captured to a record. The caller flushes the journal, and then calls {@link #store}. */
    public void seal(JournalRecord.Builder next) throws IOException {
        underWay().appendTo(next.getHistoryBuilder());
    }

    public void store(JournalRecord.Builder sealed) throws IOException {
        // Also a store that fails may have reached the journal.
        if (space != null) {
            space.captured.clear();
        }
        abandon();
        journal.store(sealed);
    }

    /** Drops what was captured and not stored. */
    public void abandon() {
        if (capture != null && space != null) {
            capture.close();
            space.free(space.captured);
        }
        capture = null;
    }

    /**
     * Takes one step in freeing what neither the kept points nor the recent ones need. Those age only while newer ones
     * arrive.
     *
     * @return there may be more to do
     */
    public boolean compact(long recentMillis) throws IOException {
        if (compaction == null) {
            Optional<Compaction.Choice> choice = nextCompaction(stays(recentMillis));
            if (choice.isEmpty()) {
                if (points().all().firstKey() <= damaged) {
                    throw new Pages.Damaged();
                }
                return false;
            }
            compaction = new Compaction(space(), journal, choice.get());
        }
        boolean over = true;
        try {
            over = compaction.step();
        } catch (Pages.Damaged e) {
            damaged = compaction.lastNumber();
        } finally {
            if (over) {
                endCompaction();
            }
        }
        return true;
    }

    private Optional<Compaction.Choice> nextCompaction(LongPredicate stays) {
        History history = journal.record().getHistory();
        // Not those of a catch-up, whose growing index would be written anew for each part.
        List<History.Segment> closed = history.getSegmentsList().stream()
                .filter(segment -> segment.getNumber() < history.getNumber())
                .toList();
        return Compaction.choose(history.getSegmentsList(), stays, refusedBytes > 0, damaged)
                .or(() -> crowded() ? Compaction.choose(closed, stays, true, damaged) : Optional.empty());
    }

    /** What the present transfer needs beyond its stored segments, as far as that is known. */
    private long unstoredBytes() {
        return Math.max(refusedBytes, capturedBytes());
    }

    /** The rest of this transfer may not fit, or a next point that is twice as large as the last. */
    private boolean crowded() {
        long nextPoint = Math.min(2 * points().bytesOfLastPoint(), budgetBytes / 4);
        long wanted = Math.max(unstoredBytes() + budgetBytes / BUDGET_PARTS, nextPoint);
        return budgetBytes > 0 && points().sizeBytes() + wanted > budgetBytes;
    }

    /**
     * Gives up one point if the history is near its budget. Only when {@link #compact} has nothing left to do, which
     * then frees the room.
     *
     * @param longestMillis how far back the retention reaches
     * @return a point was given up
     */
    public boolean thin(long recentMillis, long longestMillis) throws IOException {
        // A budget that has shrunk deletes nothing: the primary site can shrink it, by removing disks.
        if (!crowded() || points().sizeBytes() > budgetBytes + budgetBytes / BUDGET_PARTS) {
            return false;
        }
        JournalRecord record = journal.record();
        OptionalLong chosen = new Thinning(record, unstoredBytes(), budgetBytes).choose(recentMillis, longestMillis);
        if (chosen.isEmpty()) {
            return false;
        }
        thinned = chosen.getAsLong();
        LOG.debug("a history near its budget gives up point {}", thinned);
        journal.store(record.toBuilder()
                .clearKept()
                .addAllKept(record.getKeptList().stream()
                        .filter(kept -> kept.getPoint().getNumber() != thinned)
                        .toList()));
        return true;
    }

    private LongPredicate stays(long recentMillis) {
        long limit = journal.record().getHistory().getMadeWallMillis() - recentMillis;
        long first = points().lastUpTo(limit - Math.floorMod(limit, Math.max(1, recentMillis / EXPIRY_STEPS)))
                .orElse(0);
        Set<Long> kept = journal.record().getKeptList().stream()
                .map(each -> each.getPoint().getNumber())
                .collect(Collectors.toSet());
        return number -> (number >= first && number != thinned) || kept.contains(number);
    }

    private void endCompaction() {
        if (compaction != null) {
            compaction.close();
            compaction = null;
        }
    }

    public ReplicaPoint point(long number) throws IOException {
        if (number == journal.record().getHistory().getNumber()) {
            return journal.record().getPoint();
        }
        List<History.Segment> since = points().segmentsSince(number);
        ReplicaPoint point =
                Pages.segmentPage(journal.device(), since.getFirst().getHead()).getPoint();
        // The page has the time from before any correction.
        long next = Objects.requireNonNull(points().all().higherEntry(number)).getValue();
        return point.toBuilder()
                .setCutWallMillis(
                        Math.max(since.getFirst().getMadeWallMillis(), Math.min(point.getCutWallMillis(), next)))
                .addAllDiskIds(points().diskIds(points().shape(number)))
                .build();
    }

    /** Dates the points from this number on later by so much, but none after that instant. */
    public void redate(long number, long millis, long latestMillis) throws IOException {
        JournalRecord.Builder next = journal.record().toBuilder();
        if (!next.hasHistory() || number > next.getHistory().getNumber()) {
            return;
        }
        // It names the segments as they were.
        endCompaction();
        LongUnaryOperator time = before -> Math.max(1, Math.min(before + millis, latestMillis));
        Stream.concat(
                        Stream.of(next.getPointBuilder()),
                        next.getKeptBuilderList().stream()
                                .map(KeptPoint.Builder::getPointBuilder)
                                .filter(point -> point.getNumber() >= number))
                .forEach(point -> point.setCutWallMillis(time.applyAsLong(point.getCutWallMillis())));
        journal.store(next.setCutWallMillis(time.applyAsLong(next.getCutWallMillis()))
                .setHistory(points().redated(number, time)));
    }

    /** The record with this point as its newest, which the volumes do not equal yet. Later points are given up. */
    public JournalRecord.Builder endingAt(long number) throws IOException {
        JournalRecord record = journal.record();
        JournalRecord.Builder next =
                record.toBuilder().clearPending().clearWhole().clearDisks().clearKept();
        for (KeptPoint kept : record.getKeptList()) {
            if (kept.getPoint().getNumber() <= number || kept.getPoint().getHoldersCount() > 0) {
                next.addKept(kept);
            }
        }
        if (number < record.getHistory().getNumber()) {
            next.setPoint(point(number))
                    .setCutWallMillis(next.getPoint().getCutWallMillis())
                    .setHistory(points().endingAt(number))
                    .setFellBack(true);
        }
        return next;
    }

    /** Makes the volumes equal a point, and gives up all that came later. That needs no room in the journal. */
    public void rollBack(long number) throws IOException {
        Rewind rewind = new Rewind(disks, journal.record().getHistory(), number);
        if (number < rewind.history().getNumber()) {
            rewind.verify();
        }
        journal.store(endingAt(number));
        rewind.apply();
        JournalRecord.Builder next = journal.record().toBuilder().setWhole(true);
        next.getHistoryBuilder()
                .clearSegments()
                .addAllSegments(rewind.history().getSegmentsList().stream()
                        .filter(segment -> segment.getNumber() < number)
                        .toList());
        journal.store(next);
        // Which pages are free is read anew.
        close();
    }

    /**
     * Makes the volumes equal a point, and keeps the later ones. The stored record shows a catch-up that has broken
     * off, until the caller stores the copy as one more point.
     *
     * @throws NoRoom before anything has changed
     */
    public void goBack(long number) throws IOException {
        Rewind rewind = new Rewind(disks, journal.record().getHistory(), number);
        JournalRecord.Builder next =
                journal.record().toBuilder().setWhole(false).clearDisks();
        try {
            rewind.announceTo(underWay());
            seal(next);
            disks.flush(ReplicaDisks.JOURNAL);
            store(next);
        } finally {
            abandon();
        }
        rewind.apply();
    }

    /** Frees its memory. */
    @Override
    public void close() {
        abandon();
        endCompaction();
        if (space != null) {

            space.close();
            space = null;
        }
    }
}
