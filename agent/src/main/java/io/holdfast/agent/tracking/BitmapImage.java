package io.holdfast.agent.tracking;

import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.agent.replication.blocks.Extents;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.protocol.peer.TrackedDisk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A QCOW2 that holds only bitmaps. Its data go nowhere. */
final class BitmapImage {
    /** QEMU stores a bitmap while the guest of a live move is paused, so that of a large disk is made coarser. */
    private static final long MOST_BITS = 64L << 20;

    private static final int SMALLEST_CLUSTER = 64 << 10;
    private static final int LARGEST_CLUSTER = 2 << 20;
    private static final int TOOL_SECONDS = 10;

    // Positions and values of the QCOW2 format.
    private static final int CLUSTER_BITS_AT = 20;
    private static final int HEADER_LENGTH_AT = 100;
    private static final int BITMAPS_EXTENSION = 0x23852875;
    private static final int ENTRY_BYTES = 24;
    private static final int IN_USE = 1;
    private static final long ALL_ONES = 1;

    private record Stored(long table, int grainBits) {}

    private final FileChannel file;
    private final int clusterBytes;
    private final Map<String, Stored> stored = new HashMap<>();

    /** Reads the directory of an image that no QEMU has open. */
    BitmapImage(FileChannel file) throws IOException {
        this.file = file;
        clusterBytes = 1 << read(CLUSTER_BITS_AT, Integer.BYTES).getInt();
        if (clusterBytes < SMALLEST_CLUSTER || clusterBytes > LARGEST_CLUSTER) {
            throw new IOException("the image of the bitmaps is damaged");
        }
        long at = Integer.toUnsignedLong(read(HEADER_LENGTH_AT, Integer.BYTES).getInt());
        while (at < clusterBytes) {
            ByteBuffer extension = read(at, 32);
            if (extension.getInt(0) == 0) {
                break;
            }
            if (extension.getInt(0) == BITMAPS_EXTENSION) {
                readDirectory(extension.getLong(24), extension.getInt(8));
            }
            at += Long.BYTES + padded(Integer.toUnsignedLong(extension.getInt(4)));
        }
    }

    private void readDirectory(long start, int count) throws IOException {
        long at = start;
        for (int index = 0; index < Math.min(count, 256); index++) {
            ByteBuffer entry = read(at, ENTRY_BYTES);
            int nameBytes = entry.getShort(18) & 1023;
            long nameAt = at + ENTRY_BYTES + Integer.toUnsignedLong(entry.getInt(20));
            if ((entry.getInt(12) & IN_USE) == 0) {
                stored.put(
                        StandardCharsets.UTF_8.decode(read(nameAt, nameBytes)).toString(),
                        new Stored(entry.getLong(0), entry.get(17)));
            }
            at = padded(nameAt + nameBytes);
        }
    }

    private static long padded(long bytes) {
        return (bytes + 7) & ~7L;
    }

    /** The bitmaps that QEMU has stored completely. A killed QEMU has stored none. */
    Set<String> names() {
        return stored.keySet();
    }

    /** Tells the dirty ranges of a bitmap in ascending order. */
    void extents(String name, long diskBytes, Extents.Taker to) throws IOException {
        Stored bitmap = Objects.requireNonNull(stored.get(name));
        long grain = 1L << bitmap.grainBits();
        long bits = Math.ceilDiv(diskBytes, grain);
        for (long at = 0; at * Byte.SIZE < bits; at += SMALLEST_CLUSTER) {
            long cluster = read(bitmap.table() + at / clusterBytes * Long.BYTES, Long.BYTES)
                    .getLong();
            BitSet dirty = new BitSet();
            if (cluster == ALL_ONES) {
                dirty.set(0, SMALLEST_CLUSTER * Byte.SIZE);
            } else if (cluster != 0) {
                dirty = BitSet.valueOf(read(cluster + at % clusterBytes, SMALLEST_CLUSTER));
            }
            long first = at * Byte.SIZE;
            int from = dirty.nextSetBit(0);
            while (from >= 0 && first + from < bits) {
                int end = dirty.nextClearBit(from);
                long offset = (first + from) * grain;
                to.take(offset, Math.min(diskBytes, (first + end) * grain) - offset);
                from = dirty.nextSetBit(end);
            }
        }
    }

    private ByteBuffer read(long at, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (at < 0 || file.read(bytes, at + bytes.position()) < 0) {
                throw new IOException("the image of the bitmaps is cut off");
            }
        }
        return bytes.flip();
    }

    /** The finest granularity in which a disk's changes are carried. */
    static int grainBytes(long diskBytes) {
        return (int) Math.max(DirtyBitmaps.FINE_BYTES, powerOfTwo(Math.ceilDiv(diskBytes, MOST_BITS)));
    }

    private static long powerOfTwo(long atLeast) {
        return Long.highestOneBit(2 * Math.max(1, atLeast) - 1);
    }

    /** One table maps the whole disk, where that can be. */
    private static long clusterBytes(long diskBytes) {
        return Math.clamp(powerOfTwo((long) Math.sqrt(8.0 * diskBytes)), SMALLEST_CLUSTER, LARGEST_CLUSTER);
    }

    /** No image of this disk is larger: its tables, each bitmap with a table of its own, and the directories. */
    static long mostBytes(TrackedDisk disk) {
        long size = disk.getSizeBytes();
        long cluster = clusterBytes(size);
        long clusters = 8 + Math.ceilDiv(size, cluster * cluster / Long.BYTES);
        for (int granularity : disk.getBitmapsMap().values()) {
            clusters += 1 + Math.ceilDiv(size, cluster * Byte.SIZE * Math.max(granularity, grainBytes(size)));
        }
        return clusters * cluster;
    }

    /**
     * Writes an image without bitmaps, with all the room that they will need: a QEMU that can't store them fails its
     * live move.
     *
     * @param sparse for a moment, an empty file as large as the disk
     */
    static void create(TrackedDisk disk, FileChannel into, Path draft, Path sparse)
            throws IOException, InterruptedException {
        try {
            String options =
                    "data_file=" + sparse + ",data_file_raw=on,cluster_size=" + clusterBytes(disk.getSizeBytes());
            DiskTools.run(
                    List.of(
                            "qemu-img",
                            "create",
                            "-q",
                            "-f",
                            "qcow2",
                            "-o",
                            options,
                            draft.toString(),
                            Long.toString(disk.getSizeBytes())),
                    TOOL_SECONDS);
            OutputStream out = Channels.newOutputStream(into);
            byte[] zeros = new byte[SMALLEST_CLUSTER];
            for (long left = mostBytes(disk) - Files.copy(draft, out); left > 0; left -= zeros.length) {
                out.write(zeros, 0, (int) Math.min(left, zeros.length));
            }
        } finally {
            Files.deleteIfExists(draft);
            Files.deleteIfExists(sparse);
        }
    }
}
