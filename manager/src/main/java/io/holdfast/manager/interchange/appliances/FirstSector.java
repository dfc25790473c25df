package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.manager.storage.volumes.UploadForm;
import io.holdfast.protocol.disk.FileKind;
import io.holdfast.protocol.disk.HyperVDisk;
import io.holdfast.protocol.disk.Vmdk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Reads the first sector of a disk as its guest sees it, before the disk is sent. */
record FirstSector(Parts parts) {
    private static final byte[] UNALLOCATED = new byte[0];
    private static final long QCOW2_OFFSET = 0x00ff_ffff_ffff_fe00L;
    private static final int VMDK_COMPRESSED = 1 << 16;
    private static final int VMDK_DIRECTORY_MARKER = 2;
    private static final int BOOT_CODE_BYTES = 440;

    /** Empty: only a host can tell. */
    Optional<byte[]> of(Api.ApplianceDisk disk) {
        List<Stretch> pieces = disk.pieces().stream()
                .map(piece -> new Stretch(piece.file(), piece.offset(), piece.length()))
                .toList();
        if (pieces.isEmpty() || disk.query().contains("member=")) {
            return Optional.empty();
        }
        try {
            byte[] sector;
            if (disk.query().startsWith("format=" + UploadForm.RAW)) {
                sector = parts.exactly(pieces.getFirst(), 0, Vmdk.SECTOR);
            } else {
                sector = ofChain(disk.query().startsWith("format=" + UploadForm.CHAIN) ? pieces : pieces.subList(0, 1));
            }
            return Optional.of(Arrays.copyOf(sector, Vmdk.SECTOR));
        } catch (IOException | DataFormatException unknown) {
            return Optional.empty();
        }
    }

    /** Whether a BIOS can't boot it: it has a GPT, and either no boot code or that of Windows, which fails on a GPT. */
    static boolean needsUefi(byte[] sector) {
        String code = new String(sector, 0, BOOT_CODE_BYTES, StandardCharsets.ISO_8859_1);
        return FileKind.hasBootRecord(sector)
                && sector[450] == (byte) 0xEE
                && (code.matches("\0+") || code.contains("Error loading operating system"));
    }

    /** Whether an MBR marks a partition for the boot. */
    static boolean hasActivePartition(byte[] sector) {
        return FileKind.hasBootRecord(sector)
                && IntStream.of(446, 462, 478, 494)
                        .anyMatch(at -> sector[at] == (byte) 0x80 && sector[at + 4] != (byte) 0xEE);
    }

    private byte[] ofChain(List<Stretch> layers) throws IOException, DataFormatException {
        if (parts.kind(layers.getLast()).isOfHyperV()) {
            return ofHyperV(layers);
        }
        byte[] sector = UNALLOCATED;
        for (int layer = layers.size() - 1; layer >= 0 && sector.length == 0; layer--) {
            sector = ofFile(layers.get(layer));
        }
        return sector;
    }

    private byte[] ofFile(Stretch file) throws IOException, DataFormatException {
        return switch (parts.kind(file)) {
            case QCOW2 -> ofQcow2(file);
            case VMDK_SPARSE -> ofVmdk(file);
            case VHD, VHDX -> ofHyperV(List.of(file));
            case VDI -> ofVdi(file);
            default -> {
                byte[] head = parts.content(file, Vmdk.SECTOR);
                FileKind kind = FileKind.of(head);
                if (head.length < Vmdk.SECTOR || (kind != FileKind.PARTITIONED && kind != FileKind.UNMARKED)) {
                    throw new IOException("its first sector lies deeper");
                }
                yield head;
            }
        };
    }

    private byte[] ofQcow2(Stretch file) throws IOException, DataFormatException {
        ByteBuffer header = big(file, 0, 80);
        // Besides the marks for "dirty" and "corrupt", each feature changes where data are.
        if (header.getInt(4) >= 3 && (header.getLong(72) & ~3) != 0) {
            throw new IOException("it has rare features");
        }
        long table = big(file, header.getLong(40), 8).getLong() & QCOW2_OFFSET;
        long entry = table == 0 ? 0 : big(file, table, 8).getLong();
        if ((entry & (1L << 62)) != 0) {
            return inflate(file, entry & ((1L << (70 - header.getInt(20))) - 1), true);
        }
        if ((entry & 1) != 0) {
            return new byte[Vmdk.SECTOR];
        }
        return (entry & QCOW2_OFFSET) == 0 ? UNALLOCATED : parts.exactly(file, entry & QCOW2_OFFSET, Vmdk.SECTOR);
    }

    private byte[] ofVmdk(Stretch file) throws IOException, DataFormatException {
        ByteBuffer header = little(file, 0, 72);
        long grain = header.getLong(64); // A stream's tables come last, and its first grain follows the header.
        if (header.getLong(56) != -1) {
            long table = unsigned(little(file, header.getLong(56) * Vmdk.SECTOR, 4), 0);
            grain = table <= 1 ? 0 : unsigned(little(file, table * Vmdk.SECTOR, 4), 0);
        }
        if (grain <= 1) {
            return UNALLOCATED;
        }
        if ((header.getInt(8) & VMDK_COMPRESSED) == 0) {
            return parts.exactly(file, grain * Vmdk.SECTOR, Vmdk.SECTOR);
        }
        ByteBuffer marker = little(file, grain * Vmdk.SECTOR, 16);
        if (marker.getInt(8) == 0 && marker.getInt(12) == VMDK_DIRECTORY_MARKER) {
            return UNALLOCATED; // The directory comes after all grains.
        }
        if (marker.getLong(0) != 0 || marker.getInt(8) == 0) {
            throw new IOException("the stream begins with another grain");
        }
        return inflate(file, grain * Vmdk.SECTOR + 12, false);
    }

    private byte[] ofHyperV(List<Stretch> layers) throws IOException {
        List<HyperVDisk> chain = new ArrayList<>();
        for (Stretch layer : layers) {
            chain.add(Layers.open(parts, layer));
        }
        return HyperVDisk.read(chain, 0, Vmdk.SECTOR);
    }

    private byte[] ofVdi(Stretch file) throws IOException {
        ByteBuffer header = little(file, 0, 0x180);
        int block = little(file, unsigned(header, 0x154), 4).getInt();
        long extra = unsigned(header, 0x17c);
        return block < 0
                ? UNALLOCATED
                : parts.exactly(
                        file, unsigned(header, 0x158) + block * (unsigned(header, 0x178) + extra) + extra, Vmdk.SECTOR);
    }

    private byte[] inflate(Stretch file, long offset, boolean withoutHeader) throws DataFormatException {
        try (Inflater inflater = new Inflater(withoutHeader)) {
            inflater.setInput(parts.bytes(file.part(Math.max(0, offset), Parts.HEAD)));
            byte[] sector = new byte[Vmdk.SECTOR];
            if (inflater.inflate(sector) < sector.length) {
                throw new DataFormatException("too short");
            }
            return sector;
        }
    }

    private ByteBuffer big(Stretch file, long offset, int length) throws IOException {
        return ByteBuffer.wrap(parts.exactly(file, offset, length));
    }

    private ByteBuffer little(Stretch file, long offset, int length) throws IOException {
        return big(file, offset, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static long unsigned(ByteBuffer bytes, int at) {
        return Integer.toUnsignedLong(bytes.getInt(at));
    }
}
