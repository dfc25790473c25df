package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.protocol.replica.History;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Merges the segments of expired points into those before them, or drops the oldest. It moves no data, only entries.
 */
final class Compaction implements AutoCloseable {
    /** New points get their turn after so many entries. */
    private static final int STEP = 100_000;
    /** A segment is written anew only for later ones of at least this share of its size. */
    private static final int SHARE = 4;

    /** @param dropped no point needs any of their entries */
    record Choice(List<History.Segment> segments, boolean dropped) {}

    private final Arena arena = Arena.ofShared();
    private final Space space;
    private final Journal journal;
    private final Choice choice;
    private final PageSet written;
    private final PageSet obsolete;
    private final Merge entries;
    private final SegmentWriter writer;

    Compaction(Space space, Journal journal, Choice choice) throws IOException {
        this.space = space;
        this.journal = journal;
        this.choice = choice;
        written = space.newSet(arena);
        obsolete = space.newSet(arena);
        entries = new Merge(journal.device(), choice.segments(), this::release);
        writer = new SegmentWriter(space, written);
    }

    /**
     * @param stays whether the point of this number does
     * @param thorough room is short, so any merge is worth its work
     * @param damaged nothing is merged up to the point of this number
     */
    static Optional<Choice> choose(List<History.Segment> all, LongPredicate stays, boolean thorough, long damaged) {
        Predicate<History.Segment> begins =
                segment -> segment.getMadeWallMillis() != 0 && stays.test(segment.getNumber());
        for (int first = 0; first < all.size(); ) {
            int end = first + 1;
            while (end < all.size() && !begins.test(all.get(end))) {
                end++;
            }
            boolean dropped = !begins.test(all.get(first));
            int sound = first
                    + (int) all.subList(first, end).stream()
                            .filter(segment -> segment.getNumber() <= damaged)
                            .count();
            int from = dropped ? first : thorough ? sound : firstWorthMerging(all, sound, end);
            if (dropped || end - from > 1) {
                return Optional.of(new Choice(all.subList(from, Math.min(end, from + Merge.WIDTH)), dropped));
            }
            first = end;
        }
        return Optional.empty();
    }

    private static int firstWorthMerging(List<History.Segment> all, int first, int end) {
        int found = end;
        long later = 0;
        for (int at = end - 1; at >= first; later += all.get(at--).getEntries()) {
            if (all.get(at).getEntries() <= Math.max(STEP, SHARE * later)) {
                found = at;
            }
        }
        return found;
    }

    private void release(long reference) {
        if (reference != Pages.ZEROS) {
            obsolete.add(Pages.number(reference));
        }
    }

    /** True: it is done, and stored. */
    boolean step() throws IOException {
        try {
            return advance();
        } catch (Pages.Damaged e) {
            if (!choice.dropped()) {
                throw e;
            }
            // The next run finds their other pages free.
            store();
            return true;
        }
    }

    long lastNumber() {
        return choice.segments().getLast().getNumber();
    }

    private boolean advance() throws IOException {
        for (int done = 0; done < STEP; done++) {
            if (!entries.next()) {
                store();
                return true;
            }
            if (choice.dropped()) {
                release(entries.reference());
            } else {
                writer.add(entries.key(), entries.reference());
            }
        }
        return false;
    }

    private void store() throws IOException {
        History.Segment first = choice.segments().getFirst();
        List<History.Segment> all =
                new ArrayList<>(journal.record().getHistory().getSegmentsList());
        int at = all.indexOf(first);
        all.subList(at, at + choice.segments().size()).clear();
        if (!choice.dropped()) {
            all.add(
                    at,
                    writer.finish(Pages.segmentPage(journal.device(), first.getHead())
                                    .getPoint())
                            .setNumber(first.getNumber())
                            .setMadeWallMillis(first.getMadeWallMillis())
                            .build());
            space.disks.flush(ReplicaDisks.JOURNAL);
        }
        History rest = journal.record().getHistory().toBuilder()
                .clearSegments()
                .addAllSegments(all)
                .setHighestPage(space.highest())
                .build();
        written.clear();
        journal.store(journal.record().toBuilder().setHistory(new HistoryPoints(rest).withoutUnusedShapes()));
        space.free(obsolete);
    }

    @Override
    public void close() {
        space.free(written);
        entries.close();
        writer.close();
        arena.close();
    }
}
