package io.holdfast.protocol.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * A disk in Hyper-V's older format (Microsoft's Virtual Hard Disk Image Format Specification).
 *
 * @param blockBytes 0: it is a fixed one, which has no table
 * @param id a child names it. Unlike that of a VHDX, it stays when the disk is written to
 * @param parentId empty: it has none
 */
public record Vhd(
        Bytes file, long sizeBytes, int blockBytes, long tableAt, String id, String parentId, String parentName)
        implements HyperVDisk {
    private static final int DYNAMIC = 3;
    private static final int DIFFERENCING = 4;
    private static final int HEADER_BYTES = 1024;
    private static final int ID_BYTES = 16;
    private static final int UNALLOCATED = -1;
    private static final int MIN_BLOCK_BYTES = 4096;
    private static final long MAX_SIZE_BYTES = 2L << 40;

    private static final int NAME_AT = 64;
    private static final int LOCATORS_AT = 576;
    private static final int LOCATORS = 8;
    private static final int LOCATOR_BYTES = 24;
    private static final int MAX_PATH_BYTES = 1 << 16;

    /** "W2ru": the locator with the path from the child's folder. */
    private static final int RELATIVE_PATH = 0x57327275;

    /** @throws IOException it is none, or damaged */
    static Vhd of(Bytes file, long fileBytes) throws IOException {
        byte[] last = file.read(fileBytes - FixedVhd.FOOTER_BYTES, FixedVhd.FOOTER_BYTES);
        boolean fixed = FixedVhd.isFooter(last, fileBytes);
        ByteBuffer footer = ByteBuffer.wrap(fixed ? last : file.read(0, FixedVhd.FOOTER_BYTES));
        long size = footer.getLong(48);
        int type = footer.getInt(60);
        if (fixed) {
            return new Vhd(file, size, 0, 0, id(footer, 68), "", "");
        }
        if (FileKind.of(footer.array()) != FileKind.VHD || (type != DYNAMIC && type != DIFFERENCING)) {
            throw damaged();
        }
        ByteBuffer header = ByteBuffer.wrap(file.read(footer.getLong(16), HEADER_BYTES));
        int block = header.getInt(32);
        if (Integer.bitCount(block) != 1
                || block < MIN_BLOCK_BYTES
                || size <= 0
                || size > MAX_SIZE_BYTES
                || size % Vmdk.SECTOR != 0
                || Integer.toUnsignedLong(header.getInt(28)) * block < size) {
            throw damaged();
        }
        boolean child = type == DIFFERENCING;
        return new Vhd(
                file,
                size,
                block,
                header.getLong(16),
                id(footer, 68),
                child ? id(header, 40) : "",
                child ? parentPath(file, header).replaceFirst("(?s)\0.*", "").replaceFirst("(?s).*[\\\\/]", "") : "");
    }

    private static String id(ByteBuffer bytes, int at) {
        return HexFormat.of().formatHex(bytes.array(), at, at + ID_BYTES);
    }

    /** The name in the header is the second choice, because a long path does not fit there. */
    private static String parentPath(Bytes file, ByteBuffer header) throws IOException {
        for (int index = 0; index < LOCATORS; index++) {
            int at = LOCATORS_AT + index * LOCATOR_BYTES;
            if (header.getInt(at) == RELATIVE_PATH) {
                byte[] path = file.read(header.getLong(at + 16), Math.clamp(header.getInt(at + 8), 0, MAX_PATH_BYTES));
                return new String(path, StandardCharsets.UTF_16LE);
            }
        }
        return new String(header.array(), NAME_AT, LOCATORS_AT - NAME_AT, StandardCharsets.UTF_16BE);
    }

    @Override
    public boolean differencing() {
        return !parentId.isEmpty();
    }

    @Override
    public boolean logPending() {
        return false;
    }

    @Override
    public boolean follows(HyperVDisk other) {
        return other instanceof Vhd parent && parent.id.equals(parentId);
    }

    @Override
    public byte[] readOver(List<HyperVDisk> below, long offset, int length) throws IOException {
        if (blockBytes == 0) {
            return file.read(offset, length);
        }
        byte[] data = HyperVDisk.read(below, offset, length);
        for (int done = 0; done < length; done += blockBytes) {
            long at = offset + done;
            int sector = ByteBuffer.wrap(file.read(tableAt + at / blockBytes * Integer.BYTES, Integer.BYTES))
                    .getInt();
            if (sector != UNALLOCATED) {
                data = data.length == 0 ? new byte[length] : data;
                ByteBuffer part = ByteBuffer.wrap(data).slice(done, Math.min(blockBytes, length - done));
                overlay(part, Integer.toUnsignedLong(sector) * Vmdk.SECTOR, (int) (at % blockBytes));
            }
        }
        return data;
    }

    /** A block begins with a bit for each sector that was written here, the highest bit of a byte first. */
    private void overlay(ByteBuffer inherited, long blockAt, int within) throws IOException {
        int sectors = inherited.limit() / Vmdk.SECTOR;
        int bitmapBytes = Math.ceilDiv(blockBytes / Vmdk.SECTOR / Byte.SIZE, Vmdk.SECTOR) * Vmdk.SECTOR;
        byte[] bits = file.read(blockAt + within / Vmdk.SECTOR / Byte.SIZE, Math.ceilDiv(sectors, Byte.SIZE));
        byte[] own = file.read(blockAt + bitmapBytes + within, inherited.limit());
        for (int sector = 0; sector < sectors; sector++) {
            if (!differencing() || (bits[sector / Byte.SIZE] & (0x80 >> (sector % Byte.SIZE))) != 0) {
                inherited.put(sector * Vmdk.SECTOR, own, sector * Vmdk.SECTOR, Vmdk.SECTOR);
            }
        }
    }

    private static IOException damaged() {
        return new IOException("the file is damaged: a header of this VHD is missing or wrong");
    }
}
