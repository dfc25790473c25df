package io.holdfast.agent.backup;

import io.holdfast.agent.replication.blocks.NbdClient;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The data of a disk, or its changes since the backup before, as a tar archive (POSIX ustar). The name of each member
 * is its offset on the disk, so tar and dd can restore a disk without Holdfast.
 *
 * <p>An index follows the end of the archive, where tar does not look: one bit for each block of the disk that the
 * layer holds, padded to whole records, and a last record with {@link #INDEX_MARK}.
 */
final class Layer {
    /** Members never cross a multiple of this, so two full reads give the same bytes, and restic stores them once. */
    private static final int MEMBER_BLOCKS = 32;

    static final int MEMBER_BYTES = MEMBER_BLOCKS * NbdClient.BLOCK;

    private static final int RECORD = 512;
    private static final int NAME_DIGITS = 16;
    private static final int MODE_AT = 100;
    private static final int SIZE_AT = 124;
    private static final int SIZE_DIGITS = 11;
    private static final int CHECKSUM_AT = 148;
    private static final int MAGIC_AT = 257;
    private static final byte[] INDEX_MARK = Arrays.copyOf(ascii("holdfast-index-1"), RECORD);

    private Layer() {}

    /** Hears which share of the disk is done, 0 to 1, and throws to stop the work. */
    interface Progress {
        void at(double share) throws IOException;
    }

    /** Tells which blocks of a range have changed. Bit 0 is the block at the offset. */
    interface ChangedBlocks {
        BitSet in(long offset, long length) throws IOException;
    }

    /**
     * What an incremental backup reads, and how fast.
     *
     * @param pace null: no guest uses the disk
     */
    record Changes(ChangedBlocks blocks, @Nullable Pace pace) {}

    /**
     * Gives the number of bytes that were read.
     *
     * @param changes null: all data are read
     */
    static long write(NbdClient disk, @Nullable Changes changes, OutputStream out, Progress progress)
            throws IOException {
        long size = disk.sizeBytes();
        AtomicLong read = new AtomicLong();
        BitSet index = new BitSet();
        boolean indexed = size <= LayerMap.LARGEST_BYTES;
        byte[] piece = new byte[NbdClient.BLOCK];
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment zeros = arena.allocate(MEMBER_BYTES);
            new MemberReader(disk, changes, progress).copyTo((member, offset) -> {
                read.addAndGet(member.byteSize());
                // Zeros among the changes must cover what an older layer has there.
                if (changes != null || member.mismatch(zeros.asSlice(0, member.byteSize())) >= 0) {
                    put(member, offset, piece, out);
                    if (indexed) {
                        index.set((int) (offset / NbdClient.BLOCK), (int)
                                Math.ceilDiv(offset + member.byteSize(), NbdClient.BLOCK));
                    }
                }
            });
        }
        out.write(new byte[2 * RECORD]);
        if (indexed) {
            byte[] bits = index.toByteArray();
            out.write(bits);
            out.write(new byte[indexBytes(size) - bits.length]);
            out.write(INDEX_MARK);
        }
        return read.get();
    }

    private static int indexBytes(long size) {
        return (int) Math.ceilDiv(size, 8L * RECORD * NbdClient.BLOCK) * RECORD;
    }

    /** Hears where in a layer's file some consecutive blocks of the disk lie. */
    interface Places {
        void found(int firstBlock, int blocks, long position) throws IOException;
    }

    /** Tells the place of each member, and reads only the index for that. */
    static void locate(RandomAccessFile layer, long size, Places places) throws IOException {
        byte[] bits = new byte[indexBytes(size)];
        byte[] mark = new byte[RECORD];
        long indexAt = layer.length() - RECORD - bits.length;
        if (indexAt > 0) {
            layer.seek(indexAt);
            layer.readFully(bits);
            layer.readFully(mark);
        }
        if (!Arrays.equals(mark, INDEX_MARK)) {
            throw new IOException("an older version has made this backup; restore it without starting at once");
        }
        BitSet blocks = BitSet.valueOf(bits);
        long position = 0;
        int first = blocks.nextSetBit(0);
        while (first >= 0 && (long) first * NbdClient.BLOCK < size) {
            int end = memberEnd(blocks, first);
            places.found(first, end - first, position + RECORD);
            position += RECORD + Math.min((long) end * NbdClient.BLOCK, size) - (long) first * NbdClient.BLOCK;
            first = blocks.nextSetBit(end);
        }
        if (first >= 0 || position + 2 * RECORD != indexAt) {
            throw new IOException("a layer of the backup does not match its index");
        }
    }

    /** The block after the member that begins at this block. */
    static int memberEnd(BitSet blocks, int first) {
        int end = first + 1;
        while (end % MEMBER_BLOCKS != 0 && blocks.get(end)) {
            end++;
        }
        return end;
    }

    /** QEMU's disks consist of whole sectors, so no member needs padding. */
    private static void put(MemorySegment member, long offset, byte[] piece, OutputStream out) throws IOException {
        out.write(header(offset, member.byteSize()));
        ByteBuffer rest = member.asByteBuffer();
        while (rest.hasRemaining()) {
            int count = Math.min(piece.length, rest.remaining());
            rest.get(piece, 0, count);
            out.write(piece, 0, count);
        }
    }

    /** Takes the data of a disk. */
    interface Target {
        void write(MemorySegment data, long offset) throws IOException;
    }

    /** Writes a layer over a disk. A layer that ends early or has a foreign header is an error. */
    static void apply(InputStream layer, Target disk, long size, Progress progress) throws IOException {
        DataInputStream in = new DataInputStream(layer);
        byte[] header = new byte[RECORD];
        byte[] piece = new byte[NbdClient.BLOCK];
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(MEMBER_BYTES);
            for (in.readFully(header); header[0] != 0; in.readFully(header)) {
                long offset = Long.parseLong(new String(header, 0, NAME_DIGITS, StandardCharsets.US_ASCII));
                long length = Long.parseLong(new String(header, SIZE_AT, SIZE_DIGITS, StandardCharsets.US_ASCII), 8);
                if (length > MEMBER_BYTES || offset + length > size || !Arrays.equals(header, header(offset, length))) {
                    throw new IOException("a layer of the backup has a foreign header");
                }
                ByteBuffer rest = buffer.asSlice(0, length).asByteBuffer();
                while (rest.hasRemaining()) {
                    int count = Math.min(piece.length, rest.remaining());
                    in.readFully(piece, 0, count);
                    rest.put(piece, 0, count);
                }
                disk.write(buffer.asSlice(0, length), offset);
                progress.at((double) offset / size);
            }
            in.readFully(header);
        } catch (EOFException | NumberFormatException e) {
            throw new IOException("a layer of the backup is incomplete", e);
        }
    }

    private static byte[] header(long offset, long length) {
        ByteBuffer header = ByteBuffer.allocate(RECORD);
        header.put(0, ascii(String.format(Locale.ROOT, "%016d", offset)));
        // Mode, owner, group, size, time, a blank checksum, and the type of a plain file.
        header.put(
                MODE_AT,
                ascii(String.format(Locale.ROOT, "0000600\0%07o\0%07o\0%011o\0%011o\0        0", 0, 0, length, 0)));
        header.put(MAGIC_AT, ascii("ustar\0" + "00"));
        int sum = 0;
        for (byte each : header.array()) {
            sum += each;
        }
        header.put(CHECKSUM_AT, ascii(String.format(Locale.ROOT, "%06o\0", sum)));
        return header.array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
