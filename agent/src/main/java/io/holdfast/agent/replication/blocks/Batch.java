package io.holdfast.agent.replication.blocks;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Blocks as they cross the link and lie in the journal: the length of it all in 4 bytes, then entries. An entry has the
 * number of its disk (2), whether it is of zeros (2), its length (4), its offset (8), and its data if it has any. A
 * batch lies outside the heap, and belongs to one thread.
 */
public final class Batch implements AutoCloseable {
    /** The unit of hashes and of a spool, and the most data of an entry. */
    public static final int BLOCK = 64 << 10;

    public static final int MOST_BYTES = 516 << 10;
    public static final int MOST_ZEROS = 32 << 20;

    private static final int ENTRY_BYTES = 16;
    private static final int MOST_ENTRIES = 256;
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(BLOCK).asReadOnlyBuffer();

    /** @param data null: zeros */
    public record Entry(
            int disk, long offset, int length, @Nullable ByteBuffer data) {
        public void writeTo(BlockDevice device) throws IOException {
            if (data == null) {
                device.zero(offset, length);
            } else {
                device.write(data, offset);
            }
        }
    }

    private final Arena arena = Arena.ofConfined();
    private final ByteBuffer bytes = arena.allocate(MOST_BYTES).asByteBuffer().putInt(0, Integer.BYTES);
    private int count;

    public static ByteBuffer zeros(int length) {
        return ZEROS.slice(0, length);
    }

    public static boolean allZeros(ByteBuffer block) {
        return block.mismatch(zeros(block.remaining())) < 0;
    }

    public int length() {
        return bytes.getInt(0);
    }

    /** Its first bytes, to be read or filled. */
    public ByteBuffer bytes(int length) {
        return bytes.slice(0, length);
    }

    public boolean isEmpty() {
        return length() == Integer.BYTES;
    }

    /** Another entry may not fit. */
    public boolean isFull() {
        return count == MOST_ENTRIES || length() + ENTRY_BYTES + BLOCK > MOST_BYTES;
    }

    public void clear() {
        bytes.putInt(0, Integer.BYTES);
        count = 0;
    }

    public void add(Entry entry) {
        ByteBuffer data = entry.data();
        bytes.position(length()).putShort((short) entry.disk()).putShort((short) (data == null ? 1 : 0));
        bytes.putInt(entry.length()).putLong(entry.offset());
        if (data != null) {
            bytes.put(data.slice());
        }
        bytes.putInt(0, bytes.position());
        count++;
    }

    public List<Entry> entries() throws IOException {
        require(length() >= Integer.BYTES && length() <= MOST_BYTES);
        List<Entry> entries = new ArrayList<>();
        ByteBuffer rest = bytes(length()).position(Integer.BYTES);
        while (rest.hasRemaining()) {
            require(rest.remaining() >= ENTRY_BYTES && entries.size() < MOST_ENTRIES);
            int disk = rest.getShort();
            int zeros = rest.getShort();
            int length = rest.getInt();
            long offset = rest.getLong();
            require(disk >= 0 && offset >= 0 && length > 0);
            require(zeros == 0 ? length <= rest.remaining() : zeros == 1 && length <= MOST_ZEROS);
            entries.add(new Entry(disk, offset, length, zeros == 0 ? rest.slice(rest.position(), length) : null));
            rest.position(rest.position() + (zeros == 0 ? length : 0));
        }
        return entries;
    }

    private static void require(boolean sound) throws IOException {
        if (!sound) {
            throw new IOException("a batch of blocks is malformed");
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
