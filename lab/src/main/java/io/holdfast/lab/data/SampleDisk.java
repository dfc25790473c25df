package io.holdfast.lab.data;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * Writes a raw disk like one that has been in use: eight times as large as its data, which lie in scattered extents of
 * 64 KiB to 4 MiB. A third of them don't compress, and the others shrink to about a half or an eighth.
 */
final class SampleDisk {
    static final int SIZE_PER_DATA = 8;
    private static final int BLOCK = 64 << 10;
    private static final int MAX_EXTENT_BLOCKS = 64;
    private static final int BOOT_MARK_AT = 510;
    /** The bits of each byte that are random, by the kind of an extent. */
    private static final int[] RANDOM_BITS = {0xff, 0x0f, 0x01};

    private SampleDisk() {}

    static void write(Path file, long dataBytes, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        byte[] block = new byte[BLOCK];
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.setLength(dataBytes * SIZE_PER_DATA);
            for (long written = 0; written < dataBytes; ) {
                long blocks = Math.min(random.nextInt(MAX_EXTENT_BLOCKS) + 1, (dataBytes - written) / BLOCK);
                int mask = RANDOM_BITS[random.nextInt(RANDOM_BITS.length)];
                disk.seek(written * SIZE_PER_DATA
                        + (written == 0 ? 0 : random.nextLong(blocks * (SIZE_PER_DATA - 1)) * BLOCK));
                for (long count = 0; count < blocks; count++) {
                    random.nextBytes(block);
                    for (int at = 0; at < BLOCK; at++) {
                        block[at] = (byte) (block[at] & mask);
                    }
                    disk.write(block);
                }
                written += blocks * BLOCK;
            }
            disk.seek(BOOT_MARK_AT);
            disk.write(new byte[] {0x55, (byte) 0xaa});
            disk.getFD().sync();
        }
    }
}
