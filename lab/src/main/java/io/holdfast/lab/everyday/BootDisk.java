package io.holdfast.lab.everyday;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The image of a disk that a PC with BIOS can be booted from. Its program writes {@link #MARK} into the second sector.
 */
public final class BootDisk {
    public static final int SECTOR = 512;
    public static final String MARK = "BOOTED AND WRITTEN";
    private static final int MARK_OFFSET = 64;
    private static final int SIZE = 1 << 20;

    /**
     * Int 13h writes the first sector, as it was loaded, into the second one of drive 80h; then the processor halts.
     */
    private static final String CODE = "31c08ed88ec0" + "bb007cb80103b90200ba8000cd13" + "f4ebfd";

    private BootDisk() {}

    /** Writes such an image. */
    public static Path write(Path file) throws IOException {
        byte[] disk = Arrays.copyOf(HexFormat.of().parseHex(CODE), SIZE);
        byte[] mark = MARK.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(mark, 0, disk, MARK_OFFSET, mark.length);
        disk[SECTOR - 2] = 0x55;
        disk[SECTOR - 1] = (byte) 0xAA;
        return Files.write(file, disk);
    }
}
