package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.SegmentPage;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes segments to free pages, one after the other. They count once a record names them. */
final class SegmentWriter implements AutoCloseable {
    /** Leaves room in a page for the point. */
    private static final int INDEX_PAGES = 400;

    private final Arena arena = Arena.ofShared();
    private final ByteBuffer waiting =
            arena.allocate((long) Pages.AT_ONCE * Pages.BYTES).asByteBuffer();
    private final long[] waitingReferences = new long[Pages.AT_ONCE];
    private final ByteBuffer index = ByteBuffer.allocate(Pages.BYTES);
    private final List<SegmentPage.Builder> heads = new ArrayList<>();
    private final Space space;
    private final PageSet taken;
    private int waitingCount;
    private long entries;
    private long pages;

    /** @param taken gets each page that is written */
    SegmentWriter(Space space, PageSet taken) {
        this.space = space;
        this.taken = taken;
    }

    /** Gives its reference. */
    long write(ByteBuffer page) throws IOException {
        if (waitingCount == Pages.AT_ONCE) {
            drain();
        }
        long number = space.take();
        taken.add(number);
        Pages.slice(waiting, waitingCount, 1).put(page.slice());
        waitingReferences[waitingCount] = Pages.reference(number, page);
        return waitingReferences[waitingCount++];
    }

    /** Keys must ascend. */
    void add(long key, long reference) throws IOException {
        entries++;
        pages += reference == Pages.ZEROS ? 0 : 1;
        if (!index.putLong(key).putLong(reference).hasRemaining()) {
            writeIndex();
        }
    }

    private void writeIndex() throws IOException {
        if (heads.isEmpty() || heads.getLast().getIndexCount() == INDEX_PAGES) {
            heads.add(SegmentPage.newBuilder());
        }
        heads.getLast().addIndex(write(index.clear()));
        pages++;
    }

    /** Ends the segment. Its pages are written, but not flushed. */
    History.Segment.Builder finish(ReplicaPoint point) throws IOException {
        index.putLong(Pages.END);
        writeIndex();
        heads.getFirst().setPoint(point.toBuilder().clearDiskIds());
        long next = 0;
        for (; !heads.isEmpty(); pages++) {
            byte[] bytes = heads.removeLast().setNext(next).build().toByteArray();
            next = write(ByteBuffer.allocate(Pages.BYTES)
                    .putInt(bytes.length)
                    .put(bytes)
                    .clear());
        }
        drain();
        History.Segment.Builder segment =
                History.Segment.newBuilder().setHead(next).setEntries(entries).setPages(pages);
        entries = 0;
        pages = 0;
        return segment;
    }

    private void drain() throws IOException {
        long[] references = Arrays.copyOf(waitingReferences, waitingCount);
        space.disks.change(ReplicaDisks.JOURNAL, journal -> {
            for (int at = 0; at < references.length; ) {
                int count = Pages.adjacent(references, at);
                journal.write(Pages.slice(waiting, at, count), Pages.offsetInJournal(references[at]));
                at += count;
            }
        });
        waitingCount = 0;
    }

    @Override
    public void close() {
        arena.close();
    }
}
