package io.holdfast.agent.transfer;

import static java.nio.ByteOrder.BIG_ENDIAN;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.holdfast.protocol.disk.Vhdx;
import io.holdfast.protocol.disk.Vmdk;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Whether a file of another platform holds its whole disk. QEMU would read zeros for what a parent holds, and for what
 * lies behind the end of the file. The offsets are those of the formats' specifications.
 */
final class WholeDisk {
    private static final int SECTOR = 512;

    private static final int VMDK_COMPRESSED = 1 << 16;
    private static final int LARGEST_DESCRIPTOR = 1 << 20;
    private static final int VHD_DIFFERENCING = 4;
    private static final int VDI_UNDO = 3;

    static final int ISO_DESCRIPTOR_AT = 32768;
    /** Copies of a disc often lack the 150 empty blocks at its end, and two more. */
    private static final long ISO_PADDING = 152 * 2048;

    private WholeDisk() {}

    private static long unsigned(ByteBuffer bytes, int at) {
        return Integer.toUnsignedLong(bytes.getInt(at));
    }

    static void vmdk(DiskFile file) throws IOException {
        ByteBuffer header = file.read(0, SECTOR, LITTLE_ENDIAN);
        long capacity = header.getLong(12);
        String descriptor =
                file.text(header.getLong(28) * SECTOR, Math.clamp(header.getLong(36) * SECTOR, 0, LARGEST_DESCRIPTOR));
        vmdkDescriptor(capacity == 0 ? "" : descriptor);
        vmdkExtent(file);
    }

    /** Of a file that is to be the whole disk. */
    static void vmdkDescriptor(String descriptor) throws IncompleteDisk {
        if (!descriptor.contains("CID")) {
            throw IncompleteDisk.piece();
        }
        if (Vmdk.hasParent(descriptor)) {
            throw IncompleteDisk.snapshot();
        }
    }

    /** One sparse extent, with or without a descriptor. Returns how many sectors of the disk it holds. */
    static long vmdkExtent(DiskFile file) throws IOException {
        ByteBuffer header = file.read(0, SECTOR, LITTLE_ENDIAN);
        long capacity = header.getLong(12);
        // Without a capacity, QEMU would open the files that a descriptor inside names.
        if (!file.has(0, Vmdk.SPARSE_MARK) || capacity <= 0) {
            throw new IOException("the file is damaged: a part of this VMDK is no sparse extent");
        }
        requireGrains(file, header, capacity);
        return capacity;
    }

    private static void requireGrains(DiskFile file, ByteBuffer header, long capacity) throws IOException {
        if (header.getLong(56) == -1) {
            // A stream: its tables come last, then a copy of the header and an empty sector.
            if (!file.has((Math.ceilDiv(file.size(), SECTOR) - 2) * SECTOR, "KDMV")) {
                throw IncompleteDisk.cutOff();
            }
            return;
        }
        long grain = header.getLong(20);
        long perTable = unsigned(header, 44);
        if (grain <= 0 || grain > Integer.MAX_VALUE || perTable == 0) {
            return; // QEMU refuses it.
        }
        file.need(0, header.getLong(64) * SECTOR);
        boolean compressed = (header.getInt(8) & VMDK_COMPRESSED) != 0;
        long[] lastGrain = {0};
        file.each(
                header.getLong(56) * SECTOR,
                Math.ceilDiv(capacity, grain * perTable),
                4,
                LITTLE_ENDIAN,
                (table, directory, at) -> {
                    long sector = unsigned(directory, at);
                    file.each(sector * SECTOR, sector <= 1 ? 0 : perTable, 4, LITTLE_ENDIAN, (index, grains, entry) -> {
                        long start = unsigned(grains, entry);
                        lastGrain[0] = Math.max(lastGrain[0], start);
                        if (start > 1 && !compressed) {
                            file.need(
                                    start * SECTOR,
                                    Math.clamp(capacity - (table * perTable + index) * grain, 0, grain) * SECTOR);
                        }
                    });
                });
        if (compressed && lastGrain[0] > 1) {
            long at = lastGrain[0] * SECTOR;
            file.need(at, 12 + unsigned(file.read(at, 12, LITTLE_ENDIAN), 8));
        }
    }

    /** One that begins with a copy of its footer. A fixed VHD is a raw disk. */
    static void vhd(DiskFile file) throws IOException {
        ByteBuffer footer = file.read(0, SECTOR, BIG_ENDIAN);
        if (footer.getInt(60) == VHD_DIFFERENCING) {
            throw IncompleteDisk.snapshot();
        }
        // Before 2004 a footer had 511 bytes.
        if (file.size() > SECTOR
                && (file.has(file.size() - SECTOR, "conectix") || file.has(file.size() - SECTOR + 1, "conectix"))) {
            return;
        }
        // It may be the copy of a device, with more behind its footer.
        ByteBuffer header = file.read(footer.getLong(16), 36, BIG_ENDIAN);
        long block = unsigned(header, 32);
        file.need(header.getLong(16), unsigned(header, 28) * 4 + SECTOR);
        long bitmap = Math.ceilDiv(block / SECTOR / 8, SECTOR) * SECTOR;
        file.each(header.getLong(16), unsigned(header, 28), 4, BIG_ENDIAN, (_, table, at) -> {
            if (table.getInt(at) != -1) {
                file.need(unsigned(table, at) * SECTOR, bitmap + block + SECTOR);
            }
        });
    }

    static void vdi(DiskFile file) throws IOException {
        ByteBuffer header = file.read(0, 0x188, LITTLE_ENDIAN);
        if (header.getInt(0x4c) >= VDI_UNDO) {
            throw IncompleteDisk.snapshot();
        }
        long block = unsigned(header, 0x178);
        long extra = unsigned(header, 0x17c);
        file.each(unsigned(header, 0x154), unsigned(header, 0x180), 4, LITTLE_ENDIAN, (index, table, at) -> {
            if (table.getInt(at) >= 0) {
                long start = unsigned(header, 0x158) + table.getInt(at) * (block + extra) + extra;
                file.need(start, Math.clamp(header.getLong(0x170) - index * block, 0, block));
            }
        });
    }

    static void vhdx(DiskFile file) throws IOException {
        Vhdx disk = Vhdx.of(file::bytes);
        if (disk.differencing()) {
            throw IncompleteDisk.snapshot();
        }
        file.each(disk.tableAt(), disk.tableBytes() / 8, 8, LITTLE_ENDIAN, (index, blocks, at) -> {
            long entry = blocks.getLong(at);
            if ((entry & 7) == Vhdx.PRESENT) {
                long offset = (index - index / (disk.blocksPerBitmap() + 1)) * disk.blockBytes();
                file.need(entry & -(1L << 20), Math.clamp(disk.sizeBytes() - offset, 0, disk.blockBytes()));
            }
        });
    }

    /** Of raw files only a disc (ISO 9660) tells its size. Whole images of systems can end before their partitions. */
    static void raw(DiskFile file) throws IOException {
        if (file.has(ISO_DESCRIPTOR_AT, "\1CD001")) {
            ByteBuffer volume = file.read(ISO_DESCRIPTOR_AT, 132, LITTLE_ENDIAN);
            long size = unsigned(volume, 80) * volume.getChar(128);
            file.need(0, size - Math.min(ISO_PADDING, size / 4));
        }
    }
}
