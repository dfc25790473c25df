package io.holdfast.agent.storage;

import static io.holdfast.agent.storage.Qcow2Tables.COMPRESSED;
import static io.holdfast.agent.storage.Qcow2Tables.OFFSET_BITS;

import io.holdfast.agent.storage.Qcow2Tables.Extent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The bytes of a device that belong to the QCOW2 on it. The others hold what deleted volumes have left: the rest of a
 * cluster behind a short table, and clusters that are free or were leaked by a crash.
 */
public final class Qcow2Mask {
    private static final int LUKS_EXTENSION = 0x0537be77;
    private static final int BITMAPS_EXTENSION = 0x23852875;
    private static final int BITMAP_HEAD_BYTES = 24;
    private static final long READS_AS_ZEROS = 1;
    private static final int SECTOR = 512;

    private final int clusterBytes;
    private final long imageBytes;
    private final BitSet whole = new BitSet();
    private final BitSet visitedTables = new BitSet();

    /** For each cluster in which a table ends: how many of its bytes the table has. */
    private final Map<Integer, Integer> partial = new HashMap<>();

    /** @param imageBytes where the QCOW2 ends. Nobody may write to it while the mask is used */
    public Qcow2Mask(Path device, long imageBytes) throws IOException {
        this.imageBytes = imageBytes;
        try (Qcow2Tables tables = new Qcow2Tables(device)) {
            clusterBytes = tables.clusterBytes();
            whole.set(0);
            addExtensions(tables);
            addWithClusters(tables, tables.refcountTable());
            addContent(tables, tables.l1());
            for (Qcow2Tables.Snapshot snapshot : tables.snapshots()) {
                add(snapshot.entry());
                addContent(tables, snapshot.l1());
            }
        }
    }

    /** Zeroes all other bytes in a piece of the device, which lies in an array from its beginning. */
    public ByteBuffer apply(long offset, ByteBuffer piece) {
        long end = offset + piece.limit();
        for (long begin = offset - offset % clusterBytes; begin < end; begin += clusterBytes) {
            int cluster = cluster(begin);
            if (!whole.get(cluster)) {
                long to = Math.min(end, begin + clusterBytes);
                long from = Math.clamp(begin + partial.getOrDefault(cluster, 0), offset, to);
                Arrays.fill(piece.array(), (int) (from - offset), (int) (to - offset), (byte) 0);
            }
        }
        return piece;
    }

    private int cluster(long offset) {
        return (int) (Math.clamp(offset, 0, imageBytes) / clusterBytes);
    }

    private void add(Extent extent) {
        long end = extent.offset() + extent.length();
        if (extent.offset() > 0 && extent.length() > 0) {
            whole.set(cluster(extent.offset()), cluster(end));
            if (end % clusterBytes != 0) {
                partial.merge(cluster(end), (int) (end % clusterBytes), Math::max);
            }
        }
    }

    /** Adds a table, and the cluster that each of its entries names. */
    private void addWithClusters(Qcow2Tables tables, Extent table) throws IOException {
        add(table);
        for (ByteBuffer entries = tables.read(table); entries.hasRemaining(); ) {
            add(new Extent(entries.getLong() & OFFSET_BITS, clusterBytes));
        }
    }

    private void addContent(Qcow2Tables tables, Extent l1) throws IOException {
        addWithClusters(tables, l1);
        for (ByteBuffer entries = tables.read(l1); entries.hasRemaining(); ) {
            long table = entries.getLong() & OFFSET_BITS;
            if (table != 0 && !visitedTables.get(cluster(table))) {
                visitedTables.set(cluster(table));
                ByteBuffer l2 = tables.read(table, clusterBytes);
                for (int at = 0; at < clusterBytes; at += tables.l2EntryBytes()) {
                    addData(l2.getLong(at), tables.clusterBits());
                }
            }
        }
    }

    private void addData(long entry, int clusterBits) {
        if ((entry & COMPRESSED) != 0) {
            int offsetBits = 70 - clusterBits;
            long offset = entry & ((1L << offsetBits) - 1);
            long sectors = ((entry & (COMPRESSED - 1)) >>> offsetBits) + 1;
            add(new Extent(offset, sectors * SECTOR - offset % SECTOR));
        } else if ((entry & READS_AS_ZEROS) == 0) {
            add(new Extent(entry & OFFSET_BITS, clusterBytes));
        }
    }

    private void addExtensions(Qcow2Tables tables) throws IOException {
        ByteBuffer first = tables.read(0, clusterBytes);
        for (int at = tables.extensionsOffset(); first.getInt(at) != 0; at += 8 + padded(first.getInt(at + 4))) {
            if (first.getInt(at) == LUKS_EXTENSION) {
                add(new Extent(first.getLong(at + 8), first.getLong(at + 16)));
            } else if (first.getInt(at) == BITMAPS_EXTENSION) {
                addBitmaps(tables, new Extent(first.getLong(at + 24), first.getLong(at + 16)));
            }
        }
    }

    private void addBitmaps(Qcow2Tables tables, Extent directory) throws IOException {
        add(directory);
        ByteBuffer entries = tables.read(directory);
        int at = 0;
        while (at < entries.capacity()) {
            addWithClusters(tables, new Extent(entries.getLong(at), (long) entries.getInt(at + 8) * Long.BYTES));
            at += padded(BITMAP_HEAD_BYTES + entries.getChar(at + 18) + entries.getInt(at + 20));
        }
    }

    private static int padded(int bytes) {
        return Math.ceilDiv(bytes, Long.BYTES) * Long.BYTES;
    }
}
