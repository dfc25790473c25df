package io.holdfast.core.inventory;

/**
 * The memory that guests cannot have. Guests use all that they are given, and a host without any left kills the
 * largest.
 *
 * @param fixedBytes for kernel, agent and libvirt
 * @param sharePercent of the host's memory, for what grows with it: page tables, caches, buffers; 0..50
 * @param perVmBytes for QEMU itself
 * @param services also keep what the agent names for a manager or Ceph on its host
 */
public record HostMemory(long fixedBytes, int sharePercent, long perVmBytes, boolean services) {
    /** What a cluster gets. */
    public static final HostMemory DEFAULT = new HostMemory(2L << 30, 2, 128L << 20, true);

    /** Guests may have everything. */
    public static final HostMemory NONE = new HostMemory(0, 0, 0, false);

    /** What a host of this size keeps: at most half, so that a small one still takes small guests. */
    public long kept(long totalBytes, long serviceBytes) {
        return Math.min(totalBytes / 2, fixedBytes + totalBytes / 100 * sharePercent + (services ? serviceBytes : 0));
    }

    /** What a VM takes of its host. A tiny one counts at most a quarter more than its guest has. */
    public long demand(Vm vm) {
        return vm.memoryBytes() + Math.min(perVmBytes, vm.memoryBytes() / 4);
    }
}
