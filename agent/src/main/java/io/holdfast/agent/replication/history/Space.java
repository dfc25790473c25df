package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.protocol.replica.History;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which pages of a history are in use. That is not stored: it follows from the segments. */
final class Space implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Space.class);
    private static final long MOST_PAGES = 1L << Integer.SIZE;

    final ReplicaDisks disks;
    /** The pages of the capture that is under way. */
    final PageSet captured;

    private final Arena arena = Arena.ofShared();
    private final long capacity;
    private final PageSet used;
    /** The volume has its room up to this page. */
    private long highest;

    Space(ReplicaDisks disks, History history) throws IOException {
        this.disks = disks;
        BlockDevice journal = disks.device(ReplicaDisks.JOURNAL);
        capacity = Math.min(MOST_PAGES, (journal.sizeBytes() - Journal.HISTORY_AT) / Pages.BYTES);
        used = newSet(arena);
        captured = newSet(arena);
        highest = history.getHighestPage();
        use(Pages.ZEROS);
        try {
            for (History.Segment segment : history.getSegmentsList()) {
                try (Merge entries = new Merge(journal, List.of(segment), this::use)) {
                    while (entries.next()) {
                        use(entries.reference());
                    }
                }
            }
        } catch (IOException e) {
            // Damage to an old segment must not stand in the way of later points.
            LOG.error("a history can't be read, so none of its free pages is used again: {}", e.getMessage());
            LongStream.rangeClosed(0, Math.min(highest, capacity - 1)).forEach(used::add);
        }
    }

    private void use(long reference) {
        used.add(Pages.number(reference));
    }

    PageSet newSet(Arena owner) {
        return new PageSet(owner, capacity);
    }

    /** The lowest free page, so that a thin volume grows only when none is left. */
    long take() throws NoRoom {
        long page = used.firstAbsent();
        if (page >= capacity) {
            throw new NoRoom("the replica's journal is full; replication goes on when the manager has enlarged it");
        }
        if (page > highest) {
            disks.requireRoom(Map.of(ReplicaDisks.JOURNAL, (long) Pages.AT_ONCE * Pages.BYTES), true);
            highest += Pages.AT_ONCE;
        }
        used.add(page);
        return page;
    }

    /** Only pages that the stored record does not name. Empties the set. */
    void free(PageSet pages) {
        used.removeAll(pages);
        pages.clear();
    }

    long highest() {
        return highest;
    }

    @Override
    public void close() {
        arena.close();
    }
}
