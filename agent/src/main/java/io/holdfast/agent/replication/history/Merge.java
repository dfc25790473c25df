package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.SegmentPage;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;

/** Reads some segments as one, by ascending keys. Of several entries for a grain, the oldest counts. */
final class Merge implements AutoCloseable {
    /** So many segments at most, which bounds the memory. */
    static final int WIDTH = 128;

    private static final int MOST_PAGES_AHEAD = 16;

    private final Arena arena = Arena.ofShared();
    private final PriorityQueue<Cursor> cursors = new PriorityQueue<>((one, other) ->
            one.key == other.key ? Integer.compare(one.place, other.place) : Long.compare(one.key, other.key));
    private final BlockDevice journal;
    private final LongConsumer passed;
    private long key = -1;
    private long reference;

    private final class Cursor {
        final int place;
        final ByteBuffer index;
        SegmentPage head;
        int pagesRead;
        long key = -1;
        long reference = Pages.ZEROS;

        Cursor(int place, long first, int pagesAhead) {
            this.place = place;
            index = arena.allocate((long) pagesAhead * Pages.BYTES)
                    .asByteBuffer()
                    .limit(0);
            head = SegmentPage.newBuilder().setNext(first).build();
        }

        boolean advance() throws IOException {
            if (!index.hasRemaining()) {
                readIndex();
            }
            key = index.getLong();
            reference = index.getLong();
            return key != Pages.END;
        }

        private void readIndex() throws IOException {
            if (pagesRead == head.getIndexCount()) {
                passed.accept(head.getNext());
                head = Pages.segmentPage(journal, head.getNext());
                pagesRead = 0;
            }
            long[] references = new long[Math.min(index.capacity() / Pages.BYTES, head.getIndexCount() - pagesRead)];
            for (int at = 0; at < references.length; at++) {
                references[at] = head.getIndex(pagesRead++);
                passed.accept(references[at]);
            }
            Pages.read(journal, index.clear().limit(references.length * Pages.BYTES), references);
        }
    }

    /**
     * @param segments the oldest first
     * @param passed gets the references of all their pages that {@link #reference} does not give
     */
    Merge(BlockDevice journal, List<History.Segment> segments, LongConsumer passed) {
        this.journal = journal;
        this.passed = passed;
        for (History.Segment segment : segments) {
            cursors.add(new Cursor(
                    cursors.size(), segment.getHead(), Math.clamp(WIDTH / segments.size(), 1, MOST_PAGES_AHEAD)));
        }
    }

    /** In parts that one merge can read, the newest part first. */
    static List<List<History.Segment>> parts(List<History.Segment> segments) {
        return segments.stream().gather(Gatherers.windowFixed(WIDTH)).toList().reversed();
    }

    /** False: there are no more entries. */
    boolean next() throws IOException {
        while (cursors.poll() instanceof Cursor first) {
            boolean counts = first.key != key;
            if (counts) {
                key = first.key;
                reference = first.reference;
            } else {
                passed.accept(first.reference);
            }
            if (first.advance()) {
                cursors.add(first);
            }
            if (counts) {
                return true;
            }
        }
        return false;
    }

    long key() {
        return key;
    }

    long reference() {
        return reference;
    }

    @Override
    public void close() {
        arena.close();
    }
}
