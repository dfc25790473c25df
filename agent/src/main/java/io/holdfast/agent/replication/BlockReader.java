package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Reads many ranges of a disk at once, and hands them on in order, in pieces of a block at most. */
final class BlockReader implements AutoCloseable {
    private static final int BYTES = 1 << 20;
    /** After a host's death all of its VMs are compared. That must not flood the storage. */
    private static final Semaphore READERS = new Semaphore(4, true);

    /** The data is valid only during the call. */
    @FunctionalInterface
    interface Taker {
        void take(long offset, ByteBuffer data) throws IOException;
    }

    private record Piece(long offset, ByteBuffer data) {}

    private final Arena arena = Arena.ofConfined();
    private final ByteBuffer room = arena.allocate(BYTES).asByteBuffer();
    private final List<Piece> pieces = new ArrayList<>();
    private final BlockDevice disk;
    private final Taker taker;
    private int used;
    private long end;

    BlockReader(BlockDevice disk, Taker taker) {
        this.disk = disk;
        this.taker = taker;
    }

    void add(long offset, long length) throws IOException {
        end = offset + length;
        for (long at = offset; at < end; ) {
            int size = (int) Math.min(end - at, Batch.BLOCK - at % Batch.BLOCK);
            if (used + size > BYTES) {
                finish();
            }
            pieces.add(new Piece(at, room.slice(used, size)));
            used += size;
            at += size;
        }
    }

    /** Adds the whole blocks that a range touches, each only once. */
    void addBlocks(long offset, long length) throws IOException {
        long from = Math.max(end, offset - offset % Batch.BLOCK);
        long to = Math.min(disk.sizeBytes(), Math.ceilDiv(offset + length, Batch.BLOCK) * Batch.BLOCK);
        add(from, to - from);
    }

    /** Hands on all that was added. */
    void finish() throws IOException {
        // The others may hang on a storage that is away.
        boolean counted = !pieces.isEmpty() && Waits.acquire(READERS, 100);
        try {
            for (Piece piece : pieces) {
                disk.read(piece.data(), piece.offset());
            }
            disk.finish();
        } finally {
            READERS.release(counted ? 1 : 0);
        }
        for (Piece piece : pieces) {
            taker.take(piece.offset(), piece.data());
        }
        pieces.clear();
        used = 0;
    }

    @Override
    public void close() {
        arena.close();
    }
}
