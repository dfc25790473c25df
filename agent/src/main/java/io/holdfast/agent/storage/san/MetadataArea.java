package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.system.LibC;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Reads LVM's metadata from the LUN, past every cache. Each change ends with a write of the area's header, which names
 * the text by its place and checksum. So a look costs one read, and the text is read once after a change.
 */
final class MetadataArea {
    /** Where pvcreate puts the area. */
    private static final long START = 4096;

    private static final int BLOCK = 4096;
    private static final int HEADER_BYTES = 512;
    private static final byte[] MAGIC = " LVM2 x[5A%r0N*>".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION_AT = 20;
    private static final int START_AT = 24;
    private static final int AREA_BYTES_AT = 32;
    private static final int TEXT_OFFSET_AT = 40;
    private static final int TEXT_BYTES_AT = 48;
    private static final int TEXT_SUM_AT = 56;
    private static final int FIRST_SUM = 0xf597a6cf;
    /** A reader takes no claim, so the text may be overwritten while it reads. */
    private static final int TRIES = 3;

    private record Known(byte[] header, GroupMetadata metadata, int percent) {}

    private final String group;
    private final FileLeaseArea.Place lun;
    private volatile @Nullable Known known;

    MetadataArea(String group, FileLeaseArea.Place lun) {
        this.group = group;
        this.lun = lun;
    }

    /** How much of the room for the text was used at the last read. */
    int percent() {
        Known last = known;
        return last == null ? 0 : last.percent;
    }

    /** Has every change that was complete when the call began. */
    synchronized GroupMetadata read() throws IOException {
        // Not for writing: udev would probe the LUN after each close.
        int device = LibC.openDirect(lun.find().toString(), LibC.O_RDONLY);
        try {
            for (int tries = 0; tries < TRIES; tries++) {
                byte[] header = bytes(device, START, HEADER_BYTES);
                Known last = known;
                if (last == null || !Arrays.equals(last.header, header)) {
                    last = load(device, header);
                }
                if (last != null) {
                    known = last;
                    return last.metadata;
                }
            }
            throw new IOException("the LUN bears no whole metadata of the volume group " + group);
        } finally {
            LibC.close(device);
        }
    }

    /** Null: header or text is not whole. */
    private @Nullable Known load(int device, byte[] header) throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        long area = fields.getLong(AREA_BYTES_AT);
        long offset = fields.getLong(TEXT_OFFSET_AT);
        long size = fields.getLong(TEXT_BYTES_AT);
        if (fields.getInt(0) != sum(Arrays.copyOfRange(header, Integer.BYTES, HEADER_BYTES))
                || !Arrays.equals(header, Integer.BYTES, VERSION_AT, MAGIC, 0, MAGIC.length)
                || fields.getInt(VERSION_AT) != 1
                || fields.getLong(START_AT) != START
                || area > FileLeaseArea.SAN_OFFSET
                || offset < HEADER_BYTES
                || offset >= area
                || size < Integer.BYTES
                || size > area - HEADER_BYTES) {
            return null;
        }
        // The area is a ring behind its header.
        int first = (int) Math.min(size, area - offset);
        byte[] text = ByteBuffer.allocate((int) size)
                .put(bytes(device, START + offset, first))
                .put(bytes(device, START + HEADER_BYTES, (int) size - first))
                .array();
        if (sum(text) != fields.getInt(TEXT_SUM_AT)) {
            return null;
        }
        GroupMetadata metadata = GroupMetadata.parse(new String(text, StandardCharsets.ISO_8859_1));
        if (!metadata.group().equals(group)) {
            throw new IOException("the LUN bears the volume group " + metadata.group() + ", and not " + group);
        }
        // The ring must hold the old text beside the new one.
        return new Known(header, metadata, (int) (200 * size / (area - HEADER_BYTES)));
    }

    /** LVM's checksum is a CRC-32 that begins with a value of its own, and is not inverted at the end. */
    private static int sum(byte[] data) {
        ByteBuffer head = ByteBuffer.wrap(Arrays.copyOf(data, Integer.BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        CRC32 crc = new CRC32();
        crc.update(head.putInt(0, head.getInt(0) ^ ~FIRST_SUM).array());
        crc.update(data, Integer.BYTES, data.length - Integer.BYTES);
        return ~(int) crc.getValue();
    }

    private static byte[] bytes(int device, long at, int length) throws IOException {
        if (length == 0) {
            return new byte[0];
        }
        long before = at % BLOCK;
        long whole = Math.ceilDiv(before + length, BLOCK) * BLOCK;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(whole, BLOCK);
            if (LibC.pread(device, buffer, whole, at - before) != whole) {
                throw new IOException("the LUN ends within LVM's metadata");
            }
            return buffer.asSlice(before, length).toArray(ValueLayout.JAVA_BYTE);
        }
    }
}
