package io.holdfast.agent.replication;

import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.agent.encryption.Xts;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.Extents;
import io.holdfast.agent.storage.QemuUser;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.ReservedFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The QCOW2 into which QEMU copies the changed blocks of one disk. The agent lays it out and reads it by itself
 * (docs/interop/qcow2.txt of QEMU), so a cut starts no process. It is never synced, and a small one is gone before it
 * leaves the page cache.
 */
final class SpoolFile implements AutoCloseable {
    private static final int CLUSTER = Batch.BLOCK;
    private static final int ENTRIES = CLUSTER / Long.BYTES;
    private static final long TABLE_SPAN = (long) ENTRIES * CLUSTER;
    /** After the header, the table of reference counts and their first block. */
    private static final long MAP_AT = 3L * CLUSTER;

    private static final long OFFSET_BITS = 0x00ff_ffff_ffff_fe00L;
    private static final long READS_ZEROS = 1;
    private static final int GRAIN = DirtyBitmaps.FINE_BYTES;
    private static final int GRAINS = CLUSTER / GRAIN;

    /** The header of LUKS follows the map. */
    private static final int LUKS_CLUSTERS = 4;

    private static final int LUKS_METHOD = 2;
    private static final int LUKS_EXTENSION = 0x0537be77;
    private static final int SECTOR = 512;

    private final boolean encrypted;
    private final int descriptor;
    private final long sizeBytes;
    /** Of each copied cluster: its offset in the disk, and its entry in QCOW2's table. */
    private long[] offsets = {};

    private long[] entries = {};
    /** The grains of those clusters that are to be sent. */
    private final BitSet changed = new BitSet();

    /** Makes the file, with its room. The folder is QEMU's, so nothing that lies there is opened or followed. */
    SpoolFile(Path file, long sizeBytes, long roomBytes, boolean encrypted) throws IOException {
        this.encrypted = encrypted;
        this.sizeBytes = sizeBytes;
        QemuUser owner = QemuUser.ownerOf(Objects.requireNonNull(file.getParent()));
        Files.deleteIfExists(file);
        descriptor = ReservedFile.create(file, owner.uid(), owner.gid(), roomBytes + luksBytes());
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment head = arena.allocate(MAP_AT);
            layOut(head.asByteBuffer());
            LibC.pwrite(descriptor, head, MAP_AT, 0);
            if (encrypted) {
                MemorySegment luks = arena.allocate(luksBytes());
                luks.asByteBuffer().put(SpoolKey.header());
                LibC.pwrite(descriptor, luks, luksBytes(), luksAt());
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** The room for clusters of so many bytes, however they are scattered. */
    static long roomBytes(long sizeBytes, long clusterBytes) {
        long data = Math.min(clusterBytes, sizeBytes + CLUSTER);
        return (firstClusters(sizeBytes) + 2L) * CLUSTER + data + Math.min(data, (long) tables(sizeBytes) * CLUSTER);
    }

    private static int tables(long sizeBytes) {
        return (int) Math.ceilDiv(sizeBytes, TABLE_SPAN);
    }

    private static int firstClusters(long sizeBytes) {
        return (int) (MAP_AT / CLUSTER) + Math.ceilDiv(tables(sizeBytes), ENTRIES);
    }

    private long luksAt() {
        return (long) firstClusters(sizeBytes) * CLUSTER;
    }

    private int luksBytes() {
        return encrypted ? LUKS_CLUSTERS * CLUSTER : 0;
    }

    private void layOut(ByteBuffer head) {
        // Magic, version, no backing file, bits of a cluster, size, encryption.
        head.putInt(0x514649fb)
                .putInt(3)
                .putLong(0)
                .putInt(0)
                .putInt(16)
                .putLong(sizeBytes)
                .putInt(encrypted ? LUKS_METHOD : 0);
        // The map, and the table of reference counts.
        head.putInt(tables(sizeBytes)).putLong(MAP_AT).putLong(CLUSTER).putInt(1);
        // Counts of 16 bits, and the header's length.
        head.position(96).putInt(4).putInt(104);
        if (encrypted) {
            head.putInt(LUKS_EXTENSION).putInt(2 * Long.BYTES).putLong(luksAt()).putLong(luksBytes());
        }
        head.putLong(CLUSTER, 2L * CLUSTER).position(2 * CLUSTER);
        for (int i = 0; i < firstClusters(sizeBytes) + luksBytes() / CLUSTER; i++) {
            head.putShort((short) 1);
        }
    }

    /** Finds what was copied, after QEMU has closed the file. QEMU does not tell when that close has failed. */
    void index(long copiedBytes) throws IOException {
        int expected = (int) Math.ceilDiv(copiedBytes, CLUSTER);
        offsets = new long[expected];
        entries = new long[expected];
        int found = 0;
        try (Arena arena = Arena.ofConfined()) {
            ByteBuffer map = read(arena.allocate((long) tables(sizeBytes) * Long.BYTES), MAP_AT);
            MemorySegment room = arena.allocate(CLUSTER);
            for (long start = 0; map.hasRemaining(); start += TABLE_SPAN) {
                long tableAt = map.getLong() & OFFSET_BITS;
                found = tableAt == 0 ? found : index(read(room, tableAt), start, found);
            }
        }
        if (found != expected) {
            throw new IOException("the spool holds " + found + " of " + expected + " blocks");
        }
        changed.set(0, found * GRAINS);
    }

    private int index(ByteBuffer table, long start, int before) {
        int found = before;
        for (int skip = nextEntry(table); skip >= 0; skip = nextEntry(table)) {
            int place = (table.position() + skip) / Long.BYTES;
            long entry = table.position(place * Long.BYTES).getLong();
            if (found < offsets.length) {
                offsets[found] = start + (long) place * CLUSTER;
                entries[found] = entry;
            }
            found++;
        }
        return found;
    }

    private static int nextEntry(ByteBuffer table) {
        return table.mismatch(Batch.zeros(table.remaining()));
    }

    /**
     * Leaves out the grains that are not dirty. Asks only where something was copied, so a large disk costs no more.
     */
    void narrowTo(Extents dirty) throws IOException {
        changed.clear();
        for (int next = 0; next < offsets.length; ) {
            long from = offsets[next];
            next = firstFrom(from + TABLE_SPAN);
            dirty.each(from, Math.min(sizeBytes, offsets[next - 1] + CLUSTER), (offset, length) -> {
                long end = offset + length;
                for (int i = firstFrom(offset - offset % CLUSTER); i < offsets.length && offsets[i] < end; i++) {
                    int first = (int) Math.max(0, offset - offsets[i]) / GRAIN;
                    int last = Math.ceilDiv((int) Math.min(CLUSTER, end - offsets[i]), GRAIN);
                    changed.set(i * GRAINS + first, i * GRAINS + last);
                }
            });
        }
    }

    private int firstFrom(long offset) {
        int found = Arrays.binarySearch(offsets, offset);
        return found < 0 ? ~found : found;
    }

    long changedBytes() {
        return (long) changed.cardinality() * GRAIN;
    }

    void each(BlockReader.Taker taker) throws IOException {
        Xts cipher = encrypted ? SpoolKey.cipher() : null;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment room = arena.allocate(CLUSTER);
            for (int grain = changed.nextSetBit(0); grain >= 0; ) {
                int cluster = grain / GRAINS;
                int grains = changed.get(grain, (cluster + 1) * GRAINS).nextClearBit(0);
                int within = grain % GRAINS * GRAIN;
                long offset = offsets[cluster] + within;
                int length = (int) Math.min((long) grains * GRAIN, sizeBytes - offset);
                long entry = entries[cluster];
                taker.take(
                        offset,
                        (entry & READS_ZEROS) != 0
                                ? Batch.zeros(length)
                                : data(room.asSlice(0, length), (entry & OFFSET_BITS) + within, cipher));
                grain = changed.nextSetBit(grain + grains);
            }
        }
    }

    /** QCOW2 encrypts a sector by its place in the file, not in the disk. */
    private ByteBuffer data(MemorySegment room, long at, @Nullable Xts cipher) throws IOException {
        ByteBuffer stored = read(room, at);
        if (cipher == null) {
            return stored;
        }
        byte[] bytes = room.toArray(ValueLayout.JAVA_BYTE);
        cipher.decrypt(at / SECTOR, bytes, 0, bytes.length);
        return ByteBuffer.wrap(bytes);
    }

    private ByteBuffer read(MemorySegment into, long offset) throws IOException {
        if (LibC.pread(descriptor, into, into.byteSize(), offset) != into.byteSize()) {
            throw new IOException("the spool is cut short");
        }
        return into.asByteBuffer();
    }

    @Override
    public void close() {
        LibC.close(descriptor);
    }
}
