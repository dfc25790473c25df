package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.JournalRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies the grains that are about to be overwritten into new segments. A grain that is out of order begins another.
 */
final class Capture implements AutoCloseable {
    private final Space space;
    private final ReplicaPoint point;
    private final List<String> diskIds;
    private final SegmentWriter writer;
    private final Grains grains = new Grains();
    /** Those that get zeros. They need no entry if they have zeros now. */
    private final boolean[] erased = new boolean[Pages.AT_ONCE];

    private final List<History.Segment.Builder> segments = new ArrayList<>();
    private final Budget budget;
    private long lastKey = -1;

    @FunctionalInterface
    interface Budget {
        void require(long bytes) throws NoRoom;
    }

    Capture(Space space, JournalRecord record, Budget budget) {
        this.space = space;
        this.budget = budget;
        point = record.getPoint();
        diskIds = record.getHistory().getDiskIdsList();
        writer = new SegmentWriter(space, space.captured);
    }

    /** @param ids of the disks by their numbers in the batch */
    void add(Batch batch, List<String> ids) throws IOException {
        for (Batch.Entry entry : batch.entries()) {
            int disk = diskIds.indexOf(ids.get(entry.disk()));
            // No point needs a disk whose first copy is under way.
            if (disk < 0) {
                continue;
            }
            if (entry.data() == null && entry.length() > Batch.BLOCK) {
                space.disks
                        .device(diskIds.get(disk))
                        .each(
                                entry.offset(),
                                entry.offset() + entry.length(),
                                (offset, length) -> addRange(disk, offset, length, true));
            } else {
                addRange(disk, entry.offset(), entry.length(), entry.data() == null);
            }
        }
    }

    private void addRange(int disk, long offset, long length, boolean zeros) throws IOException {
        for (long key = Pages.key(disk, offset); key <= Pages.key(disk, offset + length - 1); key++) {
            addGrain(key, zeros);
        }
    }

    void addGrain(long key, boolean zeros) throws IOException {
        if (!grains.fits(key)) {
            copy();
        }
        erased[grains.count] = zeros;
        grains.add(key);
    }

    private void copy() throws IOException {
        BlockDevice disk = space.disks.device(diskIds.get(grains.disk()));
        grains.transfer(disk, disk::read);
        disk.finish();
        for (int at = 0; at < grains.count; at++) {
            ByteBuffer former = Pages.slice(grains.data, at, 1);
            boolean zeros = Batch.allZeros(former);
            if (grains.keys[at] == lastKey || (zeros && erased[at])) {
                continue;
            }
            if (grains.keys[at] < lastKey) {
                segments.add(writer.finish(point));
            }
            lastKey = grains.keys[at];
            writer.add(lastKey, zeros ? Pages.ZEROS : writer.write(former));
        }
        grains.count = 0;
        budget.require(sizeBytes());
    }

    long sizeBytes() {
        return space.captured.size() * Pages.BYTES;
    }

    /** Appends the segments, which lead back to the newest point. They are yet to be flushed. */
    void appendTo(History.Builder history) throws IOException {
        if (grains.count > 0) {
            copy();
        }
        segments.add(writer.finish(point));
        if (history.getSegmentsCount() == 0
                || history.getSegments(history.getSegmentsCount() - 1).getNumber() != history.getNumber()) {
            segments.getFirst().setMadeWallMillis(history.getMadeWallMillis());
        }
        history.setHighestPage(space.highest());
        segments.forEach(segment -> history.addSegments(segment.setNumber(history.getNumber())));
    }

    @Override
    public void close() {
        writer.close();
        grains.close();
    }
}
