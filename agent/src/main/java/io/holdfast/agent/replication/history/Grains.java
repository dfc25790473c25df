package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/** Some grains of one disk, by ascending keys. Neighbours are read and written in one piece. */
final class Grains implements AutoCloseable {
    private final Arena arena = Arena.ofShared();
    final ByteBuffer data = arena.allocate((long) Pages.AT_ONCE * Pages.BYTES).asByteBuffer();
    final long[] keys = new long[Pages.AT_ONCE];
    int count;

    @FunctionalInterface
    interface Transfer {
        void of(ByteBuffer piece, long offset) throws IOException;
    }

    boolean fits(long key) {
        return count == 0 || (count < keys.length && Pages.disk(key) == disk() && key > keys[count - 1]);
    }

    void add(long key) {
        keys[count++] = key;
    }

    int disk() {
        return Pages.disk(keys[0]);
    }

    /** A disk may end within its last grain. */
    void transfer(BlockDevice disk, Transfer transfer) throws IOException {
        for (int first = 0; first < count; ) {
            int end = first + 1;
            while (end < count && keys[end] == keys[end - 1] + 1) {
                end++;
            }
            ByteBuffer piece = Pages.slice(data, first, end - first);
            long offset = Pages.offsetInDisk(keys[first]);
            int length = (int) Math.min(piece.limit(), disk.sizeBytes() - offset);
            piece.position(length).put(Batch.zeros(piece.remaining()));
            transfer.of(piece.slice(0, length), offset);
            first = end;
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
