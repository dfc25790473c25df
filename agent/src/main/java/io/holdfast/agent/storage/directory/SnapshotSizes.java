package io.holdfast.agent.storage.directory;

import static io.holdfast.agent.storage.Qcow2Tables.COMPRESSED;
import static io.holdfast.agent.storage.Qcow2Tables.OFFSET_BITS;

import io.holdfast.agent.storage.Qcow2Tables;
import java.io.IOException;
import java.nio.ByteBuffer;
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
    private final Qcow2Tables tables;
    private final long endNanos;
    private final int clusterBytes;
    private final ByteBuffer refcountTable;

    /** For each block of reference counts that was read: which of its clusters have one user. */
    private final Map<Integer, BitSet> alone = new HashMap<>();

    private SnapshotSizes(Qcow2Tables tables, long endNanos) throws IOException {
        this.tables = tables;
        this.endNanos = endNanos;
        // QEMU makes counts of 16 bits unless it is told otherwise.
        if (tables.refcountBits() != Short.SIZE) {
            throw new IOException("it is no QCOW2 of the usual form");
        }
        clusterBytes = tables.clusterBytes();
        refcountTable =
                read(tables.refcountTable().offset(), tables.refcountTable().length());
    }

    /**
     * In bytes, by the snapshot's name. Compressed clusters are not counted.
     *
     * @param endNanos of {@link System#nanoTime}: it fails then
     */
    static Map<String, Long> of(Path path, long endNanos) throws IOException {
        try (Qcow2Tables tables = new Qcow2Tables(path)) {
            return new SnapshotSizes(tables, endNanos).all();
        }
    }

    private Map<String, Long> all() throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (Qcow2Tables.Snapshot snapshot : tables.snapshots()) {
            sizes.put(
                    snapshot.name(),
                    ownClusters(read(snapshot.l1().offset(), snapshot.l1().length())) * clusterBytes);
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
                for (int at = 0; at < clusterBytes; at += tables.l2EntryBytes()) {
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

    private ByteBuffer read(long offset, long length) throws IOException {
        if (System.nanoTime() - endNanos > 0) {
            throw new IOException("it takes too long");
        }
        return tables.read(offset, length);
    }
}
