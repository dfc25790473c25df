package io.holdfast.agent.encryption;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Writes an empty QCOW2 of version 3 with a {@link Luks} header (docs/interop/qcow2.txt of QEMU). Its clusters are the
 * header, the refcount table, one refcount block, the L1 table, and LUKS.
 */
public final class EncryptedQcow2 {
    private static final int MAGIC = 0x514649fb;
    private static final int VERSION = 3;
    private static final int METHOD_LUKS = 2;
    private static final int REFCOUNT_ORDER = 4;
    private static final int REFCOUNT_ORDER_AT = 96;
    private static final int HEADER_LENGTH = 104;
    private static final int LUKS_EXTENSION = 0x0537be77;
    private static final int LEAST_CLUSTER = 64 << 10;

    /** QEMU opens no larger L1 table. One refcount block covers far more. */
    private static final long LARGEST_TABLE = 32 << 20;

    private EncryptedQcow2() {}

    /**
     * Returns when it is on stable storage.
     *
     * @param place a device, or a file that is new or empty
     */
    public static void create(Path place, long sizeBytes, long clusterBytes, String passphrase) throws IOException {
        long entries = Math.ceilDiv(sizeBytes, clusterBytes / Long.BYTES * clusterBytes);
        if (sizeBytes <= 0 || clusterBytes < LEAST_CLUSTER || entries * Long.BYTES > LARGEST_TABLE) {
            throw new IOException(
                    "an encrypted disk can't have " + sizeBytes + " bytes in clusters of " + clusterBytes);
        }
        long blockAt = 2 * clusterBytes;
        long tableAt = 3 * clusterBytes;
        long luksAt = tableAt + Math.ceilDiv(entries * Long.BYTES, clusterBytes) * clusterBytes;
        long end = luksAt + Luks.HEADER_BYTES;
        ByteBuffer header = ByteBuffer.allocate(Xts.SECTOR)
                .putInt(MAGIC)
                .putInt(VERSION)
                .putLong(0) // No backing file.
                .putInt(0)
                .putInt(Long.numberOfTrailingZeros(clusterBytes))
                .putLong(Math.ceilDiv(sizeBytes, Xts.SECTOR) * Xts.SECTOR)
                .putInt(METHOD_LUKS)
                .putInt((int) entries)
                .putLong(tableAt)
                .putLong(clusterBytes) // The refcount table, and how many clusters it has.
                .putInt(1)
                .position(REFCOUNT_ORDER_AT)
                .putInt(REFCOUNT_ORDER)
                .putInt(HEADER_LENGTH)
                .putInt(LUKS_EXTENSION)
                .putInt(2 * Long.BYTES)
                .putLong(luksAt)
                .putLong(Luks.HEADER_BYTES);
        ByteBuffer counts = ByteBuffer.allocate((int) (end / clusterBytes) * Short.BYTES);
        while (counts.hasRemaining()) {
            counts.putShort((short) 1);
        }
        try (RandomAccessFile file = new RandomAccessFile(place.toFile(), "rw")) {
            // A device holds what deleted volumes have left.
            byte[] zeros = new byte[LEAST_CLUSTER];
            for (long at = 0; at < end; at += zeros.length) {
                file.write(zeros);
            }
            put(file, 0, header.array());
            put(
                    file,
                    clusterBytes,
                    ByteBuffer.allocate(Long.BYTES).putLong(blockAt).array());
            put(file, blockAt, counts.array());
            put(file, luksAt, Luks.header(passphrase));
            file.getFD().sync();
        }
    }

    private static void put(RandomAccessFile file, long offset, byte[] bytes) throws IOException {
        file.seek(offset);
        file.write(bytes);
    }
}
