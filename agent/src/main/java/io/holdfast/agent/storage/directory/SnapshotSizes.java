package io.holdfast.agent.storage.directory;

import io.holdfast.agent.system.LibC;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * What each snapshot inside a QCOW2 file has alone: the clusters that it reaches and whose reference count is 1. No
 * tool of QEMU tells that. The layout is that of docs/interop/qcow2.txt of QEMU.
 *
 * <p>It reads only tables, without a lock and past the page cache. A guest may write meanwhile, so the figure is as of
 * its last flush, and nothing that is read is trusted.
 */
final class SnapshotSizes {
    private static final int MAGIC = 0x514649fb;
    private static final int ALIGNMENT = 4096;
    private static final long OFFSET_BITS = 0x00ff_ffff_ffff_fe00L;
    private static final long COMPRESSED = 1L << 62;
    private static final long EXTENDED_L2 = 1L << 4;
    /** Counts of 16 bits, which QEMU makes unless it is told otherwise. */
    private static final int USUAL_REFCOUNT_ORDER = 4;

    private static final int SNAPSHOT_HEAD_BYTES = 40;
    private static final int MOST_BYTES = 8 << 20;

    private final int file;
    private final long endNanos;
    private final int clusterBytes;
    private final int l2EntryBytes;
    private final ByteBuffer header;
    private final ByteBuffer refcountTable;
    /** For each block of reference counts that was read: which of its clusters have one user. */
    private final Map<Integer, BitSet> alone = new HashMap<>();

    private SnapshotSizes(int file, long endNanos) throws IOException {
        this.file = file;
        this.endNanos = endNanos;
        header = read(0, 104);
        boolean isVersion3 = header.getInt(4) >= 3;
        int clusterBits = header.getInt(20);
        if (header.getInt(0) != MAGIC
                || clusterBits < 9
                || clusterBits > 21
                || (isVersion3 && header.getInt(96) != USUAL_REFCOUNT_ORDER)) {
            throw new IOException("it is no QCOW2 of the usual form");
        }
        clusterBytes = 1 << clusterBits;
        l2EntryBytes = isVersion3 && (header.getLong(72) & EXTENDED_L2) != 0 ? 16 : 8;
        refcountTable = read(header.getLong(48), (long) header.getInt(56) * clusterBytes);
    }

    /**
     * In bytes, by the snapshot's name. Compressed clusters are not counted.
     *
     * @param endNanos of {@link System#nanoTime}: it fails then
     */
    static Map<String, Long> of(Path path, long endNanos) throws IOException {
        int file = LibC.openDirect(path.toString(), LibC.O_RDONLY);
        try {
            return new SnapshotSizes(file, endNanos).all();
        } finally {
            LibC.close(file);
        }
    }

    private Map<String, Long> all() throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        long at = header.getLong(64);
        for (int left = header.getInt(60); left > 0; left--) {
            ByteBuffer entry = read(at, SNAPSHOT_HEAD_BYTES);
            long nameAt = at + SNAPSHOT_HEAD_BYTES + Integer.toUnsignedLong(entry.getInt(36)) + entry.getChar(12);
            int nameBytes = entry.getChar(14);
            sizes.put(
                    new String(read(nameAt, nameBytes).array(), StandardCharsets.UTF_8),
                    ownClusters(read(entry.getLong(0), (long) entry.getInt(8) * Long.BYTES)) * clusterBytes);
            at = Math.ceilDiv(nameAt + nameBytes, Long.BYTES) * Long.BYTES;
        }
        return sizes;
    }

    private long ownClusters(ByteBuffer l1) throws IOException {
        long count = 0;
        while (l1.hasRemaining()) {
            long table = l1.getLong() & OFFSET_BITS;
            // All data of a shared table are shared too.
            if (isAlone(table)) {
                count++;
                ByteBuffer l2 = read(table, clusterBytes);
                for (int at = 0; at < clusterBytes; at += l2EntryBytes) {
                    long entry = l2.getLong(at);
                    count += (entry & COMPRESSED) == 0 && isAlone(entry & OFFSET_BITS) ? 1 : 0;
                }
            }
        }
        return count;
    }

    private boolean isAlone(long offset) throws IOException {
        int perBlock = clusterBytes / Short.BYTES;
        long cluster = offset / clusterBytes;
        if (offset == 0 || cluster / perBlock >= refcountTable.capacity() / Long.BYTES) {
            return false;
        }
        int block = (int) (cluster / perBlock);
        BitSet single = alone.get(block);
        if (single == null) {
            single = new BitSet();
            long place = refcountTable.getLong(block * Long.BYTES) & OFFSET_BITS;
            ByteBuffer counts = read(place, place == 0 ? 0 : clusterBytes);
            for (int index = 0; counts.hasRemaining(); index++) {
                single.set(index, counts.getShort() == 1);
            }
            alone.put(block, single);
        }
        return single.get((int) (cluster % perBlock));
    }

    /** What lies beyond the file's end reads as zeros. */
    private ByteBuffer read(long offset, long length) throws IOException {
        if (offset < 0 || offset > OFFSET_BITS || length < 0 || length > MOST_BYTES) {
            throw new IOException("its tables are being changed, or are damaged");
        }
        if (System.nanoTime() - endNanos > 0) {
            throw new IOException("it takes too long");
        }
        int skipped = (int) (offset % ALIGNMENT);
        int whole = Math.ceilDiv(skipped + (int) length + 1, ALIGNMENT) * ALIGNMENT;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(whole, ALIGNMENT);
            long _ = LibC.pread(file, buffer, whole, offset - skipped);
            return ByteBuffer.wrap(buffer.asSlice(skipped, length).toArray(ValueLayout.JAVA_BYTE));
        }
    }
}
