package io.holdfast.agent.vm.tuning;

/**
 * QEMU's cache for the tables of a QCOW2 disk. Its default holds only four clusters of reference counts. A snapshot
 * then reads and writes them again for each cluster that lies out of order, and the guest waits.
 */
public final class MetadataCache {
    /** A cluster of 64 KiB has 8 bytes in the map, and 2 for the count of each of four copies. */
    private static final long DISK_BYTES_PER_BYTE = 4096;

    /** QEMU's own most. It leaves a small disk room to grow while its guest runs. */
    private static final long LEAST_BYTES = 32L << 20;

    private static final long MOST_BYTES = 256L << 20;

    private MetadataCache() {}

    /** Only what is used takes memory. More would not be free, since QEMU searches it all for each freed cluster. */
    public static long bytes(long diskBytes) {
        return Math.clamp(diskBytes / DISK_BYTES_PER_BYTE, LEAST_BYTES, MOST_BYTES);
    }
}
