package io.holdfast.core.inventory;

/**
 * What makes a guest fast or large. The guest sees all of it, so it changes only at a start.
 *
 * @param fast queues by cores, a balloon that reports free pages, and for Windows all enlightenments
 * @param hugePages its memory is taken in pages of 2 MiB at the start. It is never overcommitted
 * @param numaNodes the nodes that the guest sees; 1: it knows no NUMA
 * @param maxCpuCores a run can grow to so many cores; no more than it has: it can't
 * @param maxMemoryBytes the same for its memory
 */
public record Tuning(boolean fast, boolean hugePages, int numaNodes, int maxCpuCores, long maxMemoryBytes) {
    /** What every VM was before this could be chosen. */
    public static final Tuning NONE = new Tuning(false, false, 1, 0, 0);

    /** What a new VM gets. */
    public static final Tuning FAST = new Tuning(true, false, 1, 0, 0);

    /** Linux on x86 takes added memory in blocks of this size. */
    public static final long MEMORY_STEP_BYTES = 128L << 20;

    public static final long HUGE_PAGE_BYTES = 2L << 20;

    public static final int MOST_NUMA_NODES = 8;

    /** More need an IOMMU in the guest. */
    public static final int MOST_CPU_CORES = 255;

    /** Today's processors address 46 bits or more, and the devices need a part of them. */
    public static final long MOST_MEMORY_BYTES = 16L << 40;
}
