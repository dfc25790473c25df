package io.holdfast.core.inventory;

/** The most that each disk of a VM may do, and each of its network cards in each direction. 0: there is no limit. */
public record IoLimits(long diskIops, long diskBytesPerSecond, long networkBytesPerSecond) {
    public static final IoLimits NONE = new IoLimits(0, 0, 0);

    /** Below these a guest's requests time out, and it takes its disk or its network for broken. */
    public static final IoLimits LEAST = new IoLimits(10, 100L << 10, 10L << 10);

    /** QEMU takes no more of a disk, and the kernel no more of a card. */
    public static final IoLimits MOST = new IoLimits(1_000_000_000, 1L << 40, 4_000_000_000L);
}
