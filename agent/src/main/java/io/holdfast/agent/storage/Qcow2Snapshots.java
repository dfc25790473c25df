package io.holdfast.agent.storage;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.storage.Qcow2Tables.Extent;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;

/**
 * The states that a QCOW2 holds (docs/interop/qcow2.txt of QEMU). QEMU's tools read a snapshot only in the disk's
 * present size, and never its saved memory. So each is shown to them behind a header of its own.
 */
public final class Qcow2Snapshots implements AutoCloseable {
    /** The flag of a table's entry whose cluster has one user. */
    private static final long COPIED = 1L << 63;

    private static final int HEADER_BYTES = 64 << 10;
    private static final int SECTOR = 512;

    // Offsets in an entry of the table of snapshots.
    private static final int TIMES_AT = 16;
    private static final int SHORT_MEMORY_SIZE_AT = 32;
    private static final int EXTRA_SIZE_AT = 36;
    private static final int MEMORY_SIZE_AT = 40;
    private static final int DISK_SIZE_AT = 48;
    private static final int ENTRY_BYTES = 56;

    /**
     * A snapshot, or the present content.
     *
     * @param memoryBytes 0: it holds no memory
     * @param date when it was taken, as the file has it
     * @param clockNanos the guest's clock then
     */
    public record State(Extent l1, long sizeBytes, long memoryBytes, long date, long clockNanos) {}

    private final Image image;
    private final Path file;
    private final Qcow2Tables tables;

    /** @param image a QCOW2 in a file or on a device */
    public Qcow2Snapshots(Image image) throws IOException {
        this.image = image;
        file = Path.of(image.fileName().orElseThrow(() -> new IOException("it is no file and no device")));
        tables = new Qcow2Tables(file);
    }

    public State present() {
        return new State(tables.l1(), tables.sizeBytes(), 0, 0, 0);
    }

    public State snapshot(String tag) throws IOException {
        Qcow2Tables.Snapshot found = find(tag);
        ByteBuffer entry = tables.read(found.entry().offset(), ENTRY_BYTES);
        int end = MEMORY_SIZE_AT + entry.getInt(EXTRA_SIZE_AT);
        return new State(
                found.l1(),
                end >= ENTRY_BYTES ? entry.getLong(DISK_SIZE_AT) : tables.sizeBytes(),
                end >= DISK_SIZE_AT
                        ? entry.getLong(MEMORY_SIZE_AT)
                        : Integer.toUnsignedLong(entry.getInt(SHORT_MEMORY_SIZE_AT)),
                entry.getLong(TIMES_AT),
                entry.getLong(TIMES_AT + Long.BYTES));
    }

    private Qcow2Tables.Snapshot find(String tag) throws IOException {
        return tables.snapshots().stream()
                .filter(each -> each.name().equals(tag))
                .findFirst()
                .orElseThrow(() -> new IOException(file + " does not hold the snapshot " + tag));
    }

    public static void requireMemoryFits(String volume, StorageDriver driver) throws IOException {
        if (Encryption.of(volume) || driver.directory().isEmpty()) {
            throw new IOException("only a plain volume in a directory can hold saved memory");
        }
    }

    /** Returns where the memory of a disk of this size begins: with the first L2 table behind its end. */
    public long memoryOffset(long sizeBytes) {
        return Math.ceilDiv(sizeBytes, bytesPerTable()) * bytesPerTable();
    }

    private long bytesPerTable() {
        return (long) tables.clusterBytes() / tables.l2EntryBytes() * tables.clusterBytes();
    }

    /**
     * Returns an image that reads as this state, with its memory behind it.
     *
     * @param overlay a file to be made, which lays the state's header over the real one
     */
    public Image view(State state, Path overlay) throws IOException, InterruptedException {
        ByteBuffer header = tables.read(0, HEADER_BYTES);
        if (header.getLong(8) != 0) {
            throw new IOException("it needs another file");
        }
        long end = state.memoryBytes() == 0 ? state.sizeBytes() : memoryOffset(state.sizeBytes()) + state.memoryBytes();
        header.putLong(24, Math.ceilDiv(end, SECTOR) * SECTOR)
                .putInt(36, (int) (state.l1().length() / Long.BYTES))
                .putLong(40, state.l1().offset())
                .putInt(60, 0) // No snapshots.
                .putLong(64, 0);
        if (header.getInt(4) >= 3) {
            header.putLong(88, 0); // No bitmaps: they have the present size.
        }
        Path content = Files.write(overlay.resolveSibling("header"), header.array());
        try (FileChannel source = FileChannel.open(file)) {
            long bytes = Math.ceilDiv(source.size(), HEADER_BYTES) * HEADER_BYTES;
            DiskTools.run(
                    List.of("qemu-img", "create", "-q", "-f", "qcow2", overlay.toString(), String.valueOf(bytes)));
        }
        DiskTools.run(List.of(
                "qemu-img",
                "convert",
                "-n",
                "-S",
                "0",
                "-f",
                "raw",
                "-O",
                "qcow2",
                content.toString(),
                overlay.toString()));
        // The overlay lies in memory, which takes no direct reads before Linux 6.6.
        Image patched = Image.of("file", overlay).with("cache.direct", false).as("qcow2");
        return image.with("file", patched.with("backing", image.below().as("raw")));
    }

    /** Returns the units of a disk in which two states may differ. A cluster that both map holds the same for both. */
    public BitSet findChanges(State one, State other, long unitBytes) throws IOException {
        BitSet units = new BitSet();
        long common = Math.min(one.sizeBytes(), other.sizeBytes());
        if (one.sizeBytes() != other.sizeBytes()) {
            mark(units, unitBytes, common, Math.max(one.sizeBytes(), other.sizeBytes()));
        }
        ByteBuffer first = tables.read(one.l1());
        ByteBuffer second = tables.read(other.l1());
        for (long begin = 0; begin < common; begin += bytesPerTable()) {
            long left = first.getLong() & Qcow2Tables.OFFSET_BITS;
            long right = second.getLong() & Qcow2Tables.OFFSET_BITS;
            if (left == right) {
                continue;
            }
            ByteBuffer these = readTable(left);
            ByteBuffer those = readTable(right);
            for (int at = 0; at < tables.clusterBytes(); at += Long.BYTES) {
                long flag = at % tables.l2EntryBytes() == 0 ? COPIED : 0;
                if (((these.getLong(at) ^ those.getLong(at)) & ~flag) != 0) {
                    long cluster = begin + (long) (at / tables.l2EntryBytes()) * tables.clusterBytes();
                    mark(units, unitBytes, cluster, cluster + tables.clusterBytes());
                }
            }
        }
        return units;
    }

    private ByteBuffer readTable(long offset) throws IOException {
        return offset == 0 ? ByteBuffer.allocate(tables.clusterBytes()) : tables.read(offset, tables.clusterBytes());
    }

    private static void mark(BitSet units, long unitBytes, long begin, long end) {
        units.set((int) (begin / unitBytes), (int) Math.ceilDiv(end, unitBytes));
    }

    /**
     * Declares what a snapshot holds behind {@code sizeBytes} to be the memory of this other one. No tool of QEMU
     * writes these fields. Nobody may have the file open.
     */
    public void declareMemory(String tag, long sizeBytes, State original) throws IOException {
        long offset = find(tag).entry().offset();
        ByteBuffer entry = tables.read(offset, ENTRY_BYTES);
        if (MEMORY_SIZE_AT + entry.getInt(EXTRA_SIZE_AT) < ENTRY_BYTES) {
            throw new IOException("the snapshot " + tag + " of the copy has no field for its size");
        }
        long bytes = original.memoryBytes();
        entry.putLong(TIMES_AT, original.date())
                .putLong(TIMES_AT + Long.BYTES, original.clockNanos())
                .putInt(SHORT_MEMORY_SIZE_AT, bytes >>> Integer.SIZE == 0 ? (int) bytes : 0)
                .putLong(MEMORY_SIZE_AT, bytes)
                .putLong(DISK_SIZE_AT, sizeBytes);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rwd")) {
            open.seek(offset);
            open.write(entry.array());
        }
    }

    @Override
    public void close() {
        tables.close();
    }
}
