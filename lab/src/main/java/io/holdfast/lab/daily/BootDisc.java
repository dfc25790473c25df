package io.holdfast.lab.daily;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * A disc that a PC with BIOS can be booted from (ISO 9660 with El Torito, without emulation). Its program shows a line,
 * and then what is typed.
 */
public final class BootDisc {
    private static final int SECTOR = 2048;
    private static final int DESCRIPTORS = 16;
    private static final int CATALOG = 19;
    private static final int PROGRAM = 20;

    /**
     * For a real-mode PC, wherever it's loaded: text mode; then each character of the text behind the program by int
     * 10h; then each key of int 16h in the same way.
     */
    private static final String CODE =
            "31c00e1fb80300cd10e800005e81c62100fcac08c07409b40ebb0700cd10ebf2" + "b400cd16b40ebb0700cd10ebf3";

    private BootDisc() {}

    /** Writes such a disc. */
    public static Path write(Path file, String text) throws IOException {
        ByteBuffer disc = ByteBuffer.allocate((PROGRAM + 4) * SECTOR).order(ByteOrder.LITTLE_ENDIAN);
        descriptor(disc, DESCRIPTORS, 1);
        descriptor(disc, DESCRIPTORS + 1, 0);
        disc.put("EL TORITO SPECIFICATION".getBytes(StandardCharsets.US_ASCII));
        disc.putInt((DESCRIPTORS + 1) * SECTOR + 0x47, CATALOG);
        descriptor(disc, DESCRIPTORS + 2, 255);
        disc.position(CATALOG * SECTOR);
        // Validation entry: platform x86; the sum of its words is 0.
        disc.put((byte) 1).position(CATALOG * SECTOR + 0x1C);
        disc.putShort((short) (0x10000 - 1 - 0xAA55)).put((byte) 0x55).put((byte) 0xAA);
        // Bootable, no emulation, the usual segment, four sectors of 512 bytes.
        disc.put((byte) 0x88).put((byte) 0).putShort((short) 0).putShort((short) 0);
        disc.putShort((short) 4).putInt(PROGRAM);
        disc.position(PROGRAM * SECTOR);
        disc.put(HexFormat.of().parseHex(CODE)).put(text.getBytes(StandardCharsets.US_ASCII));
        return Files.write(file, disc.array());
    }

    private static void descriptor(ByteBuffer disc, int sector, int type) {
        disc.position(sector * SECTOR);
        disc.put((byte) type).put("CD001".getBytes(StandardCharsets.US_ASCII)).put((byte) 1);
    }
}
