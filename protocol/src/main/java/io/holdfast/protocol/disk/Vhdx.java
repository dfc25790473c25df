package io.holdfast.protocol.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A disk of Hyper-V (Microsoft's MS-VHDX).
 *
 * @param dataId changes whenever its data are written. A child names it
 * @param parent what a differencing disk says of its parent; empty: it has none
 */
public record Vhdx(
        Bytes file,
        long sizeBytes,
        int blockBytes,
        int sectorBytes,
        long tableAt,
        long tableBytes,
        String dataId,
        boolean logPending,
        boolean differencing,
        Map<String, String> parent)
        implements HyperVDisk {
    /** The states of a block, in the lowest bits of its entry. */
    public static final int PRESENT = 6;

    private static final int NOT_PRESENT = 0;
    private static final int PARTLY_PRESENT = 7;

    private static final int HEADER_BYTES = 4096;
    private static final int REGIONS_AT = 192 << 10;
    private static final int ENTRY_BYTES = 32;
    private static final int MAX_ENTRIES = 2047;
    private static final int MAX_LOCATOR_BYTES = 1 << 20;
    private static final int MAX_LOCATOR_ENTRIES = 16;
    private static final long MAX_SIZE_BYTES = 64L << 40;

    /** The first parts of the GUIDs of regions and metadata items. */
    private static final int TABLE = 0x2DC27766;

    private static final int METADATA = 0x8B7CA206;
    private static final int PARAMETERS = 0xCAA16737;
    private static final int SIZE = 0x2FA54224;
    private static final int SECTOR = 0x8141BF1D;
    private static final int LOCATOR = 0xA8D35F2D;

    /** @throws IOException it is damaged */
    public static Vhdx of(Bytes file) throws IOException {
        ByteBuffer header = currentHeader(file);
        ByteBuffer regions =
                entries(file, REGIONS_AT + 16, read(file, REGIONS_AT + 8, 4).getInt());
        int table = find(regions, TABLE);
        long itemsAt = regions.getLong(find(regions, METADATA) + 16);
        ByteBuffer items =
                entries(file, itemsAt + 32, read(file, itemsAt + 10, 2).getChar());
        ByteBuffer parameters = item(file, itemsAt, items, PARAMETERS);
        long size = item(file, itemsAt, items, SIZE).getLong(0);
        int sector = item(file, itemsAt, items, SECTOR).getInt(0);
        int block = parameters.getInt(0);
        if (Integer.bitCount(block) != 1
                || block < STEP_BYTES
                || (sector != 512 && sector != 4096)
                || size <= 0
                || size > MAX_SIZE_BYTES
                || size % sector != 0) {
            throw damaged();
        }
        boolean differencing = (parameters.getInt(4) & 2) != 0;
        return new Vhdx(
                file,
                size,
                block,
                sector,
                regions.getLong(table + 16),
                Integer.toUnsignedLong(regions.getInt(table + 24)),
                guid(header, 32),
                header.getLong(48) != 0 || header.getLong(56) != 0,
                differencing,
                differencing && has(items, LOCATOR) ? locator(item(file, itemsAt, items, LOCATOR)) : Map.of());
    }

    @Override
    public String parentName() {
        return Stream.of("relative_path", "absolute_win32_path", "volume_path")
                .map(key -> parent.getOrDefault(key, "").replaceFirst("(?s).*[\\\\/]", ""))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }

    @Override
    public boolean follows(HyperVDisk disk) {
        return disk instanceof Vhdx other
                && sectorBytes == other.sectorBytes
                && Stream.of("parent_linkage", "parent_linkage2")
                        .anyMatch(key -> parent.getOrDefault(key, "").equalsIgnoreCase("{" + other.dataId + "}"));
    }

    /** After so many blocks the table has the entry of their sector bitmap. */
    public long blocksPerBitmap() {
        return ((long) sectorBytes << 23) / blockBytes;
    }

    @Override
    public byte[] readOver(List<HyperVDisk> below, long offset, int length) throws IOException {
        long block = offset / blockBytes;
        long entry = entry(block + block / blocksPerBitmap());
        long dataAt = place(entry) + offset % blockBytes;
        return switch ((int) (entry & 7)) {
            case NOT_PRESENT -> HyperVDisk.read(below, offset, length);
            case PRESENT -> file.read(dataAt, length);
            case PARTLY_PRESENT ->
                overlay(Arrays.copyOf(HyperVDisk.read(below, offset, length), length), offset, dataAt);
            default -> new byte[0]; // Zeroed or trimmed.
        };
    }

    /** Replaces the sectors that the bitmap marks as written here. */
    private byte[] overlay(byte[] inherited, long offset, long dataAt) throws IOException {
        long covered = blocksPerBitmap() * blockBytes;
        long bitmap = entry(offset / covered * (blocksPerBitmap() + 1) + blocksPerBitmap());
        if ((bitmap & 7) != PRESENT) {
            throw damaged();
        }
        int sectors = inherited.length / sectorBytes;
        byte[] bits = file.read(place(bitmap) + offset % covered / sectorBytes / 8, Math.ceilDiv(sectors, 8));
        byte[] own = file.read(dataAt, inherited.length);
        for (int sector = 0; sector < sectors; sector++) {
            if ((bits[sector / 8] >> (sector % 8) & 1) != 0) {
                System.arraycopy(own, sector * sectorBytes, inherited, sector * sectorBytes, sectorBytes);
            }
        }
        return inherited;
    }

    private long entry(long index) throws IOException {
        if (index >= tableBytes / Long.BYTES) {
            throw damaged();
        }
        return read(file, tableAt + index * Long.BYTES, Long.BYTES).getLong();
    }

    private static long place(long entry) {
        return entry & -STEP_BYTES;
    }

    /** Of two copies, the one that is whole and was written last. */
    private static ByteBuffer currentHeader(Bytes file) throws IOException {
        ByteBuffer first = read(file, 64 << 10, HEADER_BYTES);
        ByteBuffer second = read(file, 128 << 10, HEADER_BYTES);
        if (isWhole(second) && (!isWhole(first) || second.getLong(8) > first.getLong(8))) {
            return second;
        }
        if (!isWhole(first)) {
            throw damaged();
        }
        return first;
    }

    private static boolean isWhole(ByteBuffer header) {
        byte[] summed = header.array().clone();
        Arrays.fill(summed, 4, 8, (byte) 0);
        CRC32C sum = new CRC32C();
        sum.update(summed);
        return (int) sum.getValue() == header.getInt(4);
    }

    private static Map<String, String> locator(ByteBuffer item) throws IOException {
        Map<String, String> pairs = new HashMap<>();
        try {
            for (int index = 0; index < Math.min(item.getChar(18), MAX_LOCATOR_ENTRIES); index++) {
                int at = 20 + 12 * index;
                pairs.put(
                        new String(item.array(), item.getInt(at), item.getChar(at + 8), StandardCharsets.UTF_16LE),
                        new String(
                                item.array(), item.getInt(at + 4), item.getChar(at + 10), StandardCharsets.UTF_16LE));
            }
        } catch (IndexOutOfBoundsException outside) {
            throw damaged();
        }
        return pairs;
    }

    private static String guid(ByteBuffer bytes, int at) {
        long rest = Long.reverseBytes(bytes.getLong(at + 8));
        return String.format(
                Locale.ROOT,
                "%08x-%04x-%04x-%04x-%012x",
                bytes.getInt(at),
                bytes.getShort(at + 4),
                bytes.getShort(at + 6),
                rest >>> 48,
                rest & 0xffff_ffff_ffffL);
    }

    private static ByteBuffer entries(Bytes file, long at, int count) throws IOException {
        return read(file, at, Math.clamp(count, 0, MAX_ENTRIES) * ENTRY_BYTES);
    }

    private static ByteBuffer item(Bytes file, long itemsAt, ByteBuffer items, int guid) throws IOException {
        int at = find(items, guid);
        return read(
                file,
                itemsAt + Integer.toUnsignedLong(items.getInt(at + 16)),
                Math.clamp(items.getInt(at + 20), Long.BYTES, MAX_LOCATOR_BYTES));
    }

    private static boolean has(ByteBuffer entries, int guid) {
        return position(entries, guid) >= 0;
    }

    private static int find(ByteBuffer entries, int guid) throws IOException {
        if (!has(entries, guid)) {
            throw damaged();
        }
        return position(entries, guid);
    }

    private static int position(ByteBuffer entries, int guid) {
        for (int at = 0; at < entries.limit(); at += ENTRY_BYTES) {
            if (entries.getInt(at) == guid) {
                return at;
            }
        }
        return -1;
    }

    private static ByteBuffer read(Bytes file, long at, int length) throws IOException {
        return ByteBuffer.wrap(file.read(at, length)).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static IOException damaged() {
        return new IOException("the file is damaged: a table of this VHDX is missing or wrong");
    }
}
