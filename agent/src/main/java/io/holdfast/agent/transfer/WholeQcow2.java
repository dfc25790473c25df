package io.holdfast.agent.transfer;

import static java.nio.ByteOrder.BIG_ENDIAN;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Whether a QCOW2 file has every cluster that its tables name (docs/interop/qcow2.txt of QEMU). QEMU reads zeros behind
 * the end of a file, and {@code qemu-img check} misses a cut in the last cluster and refuses files that only leak.
 */
final class WholeQcow2 {
    private static final long OFFSET = 0x00ff_ffff_ffff_fe00L;
    private static final long COMPRESSED = 1L << 62;
    private static final long DATA_FILE = 1L << 2;
    private static final long OTHER_COMPRESSION = 1L << 3;
    private static final long SUBCLUSTERS = 1L << 4;
    private static final int SECTOR = 512;

    private final DiskFile file;
    private final int clusterBits;
    private final long features;
    /** Snapshots share tables. */
    private final Set<Long> seen = new HashSet<>();

    private WholeQcow2(DiskFile file, int clusterBits, long features) {
        this.file = file;
        this.clusterBits = clusterBits;
        this.features = features;
    }

    static void require(DiskFile file) throws IOException {
        require(file, false);
    }

    /** The same for a file whose parent has come along. */
    static void requireOverlay(DiskFile file) throws IOException {
        require(file, true);
    }

    private static void require(DiskFile file, boolean parentAtHand) throws IOException {
        ByteBuffer header = file.read(0, 80, BIG_ENDIAN);
        int version = header.getInt(4);
        int bits = header.getInt(20);
        long features = version == 3 ? header.getLong(72) : 0;
        if (version < 2 || version > 3 || bits < 9 || bits > 21 || (features & DATA_FILE) != 0) {
            return; // It is refused for what it is.
        }
        if (!parentAtHand && header.getLong(8) != 0 && header.getInt(16) != 0) {
            throw IncompleteDisk.snapshot();
        }
        file.each(
                header.getLong(48),
                unsigned(header, 56) << (bits - 3),
                8,
                BIG_ENDIAN,
                (_, counts, at) -> file.need(counts.getLong(at) & -SECTOR, counts.getLong(at) == 0 ? 0 : 1L << bits));
        WholeQcow2 disk = new WholeQcow2(file, bits, features);
        long sizeBytes = header.getLong(24);
        disk.firstLevel(header.getLong(40), unsigned(header, 36), sizeBytes);
        long at = header.getLong(64);
        for (long left = unsigned(header, 60); left > 0; left--) {
            ByteBuffer snapshot = file.read(at, 40, BIG_ENDIAN);
            long length = 40 + unsigned(snapshot, 36) + snapshot.getChar(12) + snapshot.getChar(14);
            file.need(at, length);
            long then = unsigned(snapshot, 36) < 16
                    ? sizeBytes
                    : file.read(at + 48, 8, BIG_ENDIAN).getLong();
            disk.firstLevel(snapshot.getLong(0), unsigned(snapshot, 8), then);
            at += (length + 7) & -8;
        }
    }

    /** Throws unless QEMU would read this file alone, and without a key. */
    static void requireSelfContained(DiskFile file) throws IOException {
        ByteBuffer header = file.read(0, 80, BIG_ENDIAN);
        if (header.getInt(4) >= 3 && (header.getLong(72) & DATA_FILE) != 0) {
            throw new IOException("it needs another file for its data; convert it to a QCOW2 without one");
        }
        if (header.getInt(32) != 0) {
            throw new IOException("it is encrypted already; upload the plain disk");
        }
    }

    private static long unsigned(ByteBuffer bytes, int at) {
        return Integer.toUnsignedLong(bytes.getInt(at));
    }

    private void firstLevel(long offset, long count, long sizeBytes) throws IOException {
        int width = (features & SUBCLUSTERS) == 0 ? 8 : 16;
        long clusters = (1L << clusterBits) / width;
        file.each(offset, count, 8, BIG_ENDIAN, (table, first, at) -> {
            long second = first.getLong(at) & OFFSET;
            if (second != 0 && seen.add(second)) {
                file.each(
                        second,
                        clusters,
                        width,
                        BIG_ENDIAN,
                        (index, entries, entry) ->
                                cluster(entries, entry, sizeBytes - ((table * clusters + index) << clusterBits)));
            }
        });
    }

    /** @param left of the disk, from this cluster on */
    private void cluster(ByteBuffer entries, int at, long left) throws IOException {
        long entry = entries.getLong(at);
        if ((entry & COMPRESSED) != 0) {
            compressed(entry);
        } else if ((entry & OFFSET) != 0 && (entry & 1) == 0) {
            long used = (features & SUBCLUSTERS) == 0
                    ? 1L << clusterBits
                    : (32L - Integer.numberOfLeadingZeros(entries.getInt(at + 12))) << (clusterBits - 5);
            file.need(entry & OFFSET, Math.clamp(left, 0, used));
        }
    }

    /** Its length is in sectors, and a file may end within the last one. Then only unpacking tells. */
    private void compressed(long entry) throws IOException {
        int offsetBits = 62 - (clusterBits - 8);
        long start = entry & ((1L << offsetBits) - 1);
        long last = (start & -SECTOR) + ((entry & (COMPRESSED - 1)) >>> offsetBits) * SECTOR;
        file.need(Math.max(start, last), 1);
        if (last + SECTOR <= file.size() || (features & OTHER_COMPRESSION) != 0) {
            return;
        }
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(file.read(start, (int) (file.size() - start), BIG_ENDIAN));
            if (inflater.inflate(new byte[1 << clusterBits]) < 1 << clusterBits) {
                throw IncompleteDisk.cutOff();
            }
        } catch (DataFormatException damaged) {
            throw new IOException("the file is damaged: its last cluster can't be unpacked", damaged);
        }
    }
}
