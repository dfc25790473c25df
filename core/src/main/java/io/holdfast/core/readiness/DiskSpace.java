package io.holdfast.core.readiness;

/**
 * Room on the disk where a machine keeps what Holdfast must not lose. When that disk is full, an agent cannot note the
 * end of a VM, and a manager stores nothing.
 *
 * @param readOnly the disk refuses writes; a full disk may do so too
 */
public record DiskSpace(long freeBytes, long totalBytes, boolean readOnly) {
    private static final long ENOUGH_BYTES = 5L << 30;

    /** Less than a twentieth is free, and less than 5 GiB. */
    public boolean nearlyFull() {
        return freeBytes < Math.min(totalBytes / 20, ENOUGH_BYTES);
    }

    /** Free MiB, as people are told. */
    public String freeMebibytes() {
        return Long.toString(freeBytes >> 20);
    }
}
