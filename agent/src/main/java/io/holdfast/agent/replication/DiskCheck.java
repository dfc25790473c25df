package io.holdfast.agent.replication;

import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.Extents;
import io.holdfast.protocol.replica.BlockHashes;
import io.holdfast.protocol.replica.DiskState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Compares a disk with its replica within one round, a window at a time. A grain is wrong if it differs although the
 * guest has not written it since the replica's point. The next point brings the others anyway.
 */
final class DiskCheck {
    private static final int GRAIN = DirtyBitmaps.FINE_BYTES;
    /** Of data. A point waits no longer than it takes to compare and to send this. */
    private static final long WINDOW_BYTES = 8L << 20;

    /** Returns when each write that was read so far is among the changes, or else throws. */
    @FunctionalInterface
    interface Barrier {
        void pass() throws IOException;
    }

    /** Some grains of a range of the disk. */
    static final class Window implements Comparison.Differences {
        final long from;
        final long to;
        long readBytes;
        private final BitSet grains = new BitSet();

        private Window(long from, long to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public void data(long offset, ByteBuffer data) {
            mark(offset, data.remaining(), true);
        }

        @Override
        public void zeros(long offset, long length) {
            mark(offset, length, true);
        }

        @Override
        public void compared(long offset, int bytes) {
            readBytes += bytes;
        }

        private void mark(long offset, long length, boolean differs) {
            if (length > 0) {
                grains.set((int) ((offset - from) / GRAIN), (int) Math.ceilDiv(offset + length - from, GRAIN), differs);
            }
        }

        boolean differs() {
            return !grains.isEmpty();
        }

        LongStream offsets() {
            return grains.stream().mapToLong(grain -> from + (long) grain * GRAIN);
        }
    }

    private final Round round;
    private final DiskState state;
    private final BlockDevice source;
    private final Extents changes;
    private final Barrier barrier;
    private BlockHashes theirs = BlockHashes.getDefaultInstance();

    /** @param changes since a base of that state */
    DiskCheck(Round round, DiskState state, BlockDevice source, Extents changes, Barrier barrier) {
        this.round = round;
        this.state = state;
        this.source = source;
        this.changes = changes;
        this.barrier = barrier;
    }

    String id() {
        return state.getDiskId();
    }

    DiskState state() {
        return state;
    }

    long sizeBytes() {
        return source.sizeBytes();
    }

    /** The wrong grains of the next window. Offsets must ascend. */
    Window compare(long offset) throws IOException {
        long from = offset - offset % Batch.BLOCK;
        if (theirs.getEnd() <= from) {
            round.askHashes(id(), from);
            theirs = round.hashes();
        }
        // An answer about holes spans gigabytes, which a thick source has to read.
        long limit = Math.min(Math.min(theirs.getEnd(), sizeBytes()), from + Comparison.HOLE_BYTES);
        Window window = new Window(from, Math.min(limit, Comparison.endOfHole(source, from, limit) + WINDOW_BYTES));
        BlockHashes.Builder part = BlockHashes.newBuilder().setEnd(window.to);
        for (int i = 0; i < theirs.getOffsetsCount(); i++) {
            if (theirs.getOffsets(i) >= from && theirs.getOffsets(i) < window.to) {
                part.addOffsets(theirs.getOffsets(i)).addSha256(theirs.getSha256(i));
            }
        }
        Comparison.compare(source, from, part.build(), window).forEach(block -> window.mark(block, 1, true));
        narrow(window);
        return window;
    }

    /** Both sites read the blocks with a marked grain again. Only the wrong grains are marked afterwards. */
    private void narrow(Window window) throws IOException {
        List<Long> blocks = window.offsets()
                .map(at -> at - at % Batch.BLOCK)
                .distinct()
                .boxed()
                .toList();
        window.grains.clear();
        for (int i = 0; i < blocks.size(); i += Comparison.FINE_BLOCKS) {
            List<Long> some = blocks.subList(i, Math.min(blocks.size(), i + Comparison.FINE_BLOCKS));
            Comparison.refine(source, round.replicaBytes(id()), some, round.grains(id(), some), window);
        }
        dropChanged(window);
        if (window.differs()) {
            barrier.pass();
            dropChanged(window);
        }
    }

    private void dropChanged(Window window) throws IOException {
        if (window.differs()) {
            changes.each(window.from, window.to, (offset, length) -> window.mark(offset, length, false));
        }
    }

    /** Sends the wrong grains within a direct transfer that was opened with this state, and reads them back. */
    void mend(Window window, DiskState opened) throws IOException {
        try (BlockReader reader = new BlockReader(source, (offset, data) -> round.data(id(), offset, data))) {
            for (long offset : window.offsets().toArray()) {
                reader.add(offset, Math.min(GRAIN, sizeBytes() - offset));
            }
            reader.finish();
        }
        round.progress(opened);
        narrow(window);
        if (window.differs()) {
            throw new IOException("disk " + id() + " still differs after it was mended; check both datastores");
        }
    }

    /** Gives the replica's disk the bases back that it had before it was mended. */
    void restoreBases() throws IOException {
        barrier.pass();
        round.progress(state);
    }
}
