package io.holdfast.core.cpu;

/**
 * How a VM competes for the CPU of a busy host.
 *
 * @param shares its weight against the other VMs there
 * @param reservationMillicores thousandths of a core that it gets whatever their shares are; 0: none
 */
public record CpuAllocation(int shares, int reservationMillicores) {
    /** The kernel's own weight, which every VM had before this could be chosen. */
    public static final CpuAllocation USUAL = new CpuAllocation(100, 0);

    /** Of a request. */
    public static final String FIELD = "cpuReservationMillicores";

    public static final int LEAST_SHARES = 10;

    /** The largest weight of a control group. */
    public static final int MOST_SHARES = 10_000;

    /** Of each core. The rest is for the host itself, and for the VMs without a reservation. */
    private static final int RESERVABLE_MILLICORES = 800;

    private static final double ROUNDING_ERROR = 1e-9;

    /** What counts for a run with so many vCPUs. It may have fewer than the next start, and can't use more. */
    public int reservedMillicores(int cpuCores) {
        return Math.min(reservationMillicores, 1000 * cpuCores);
    }

    /**
     * The virtual cores that a VM takes of its host. A reservation is never overcommitted, so it takes all virtual
     * cores that stand for its physical ones. VMs that fit a host thus reserve no more than it can give.
     */
    public int demand(int cpuCores, double overcommit) {
        return reservationMillicores == 0
                ? cpuCores
                : Math.max(cpuCores, (int)
                        Math.ceil(reservedMillicores(cpuCores) * overcommit / RESERVABLE_MILLICORES - ROUNDING_ERROR));
    }

    /** For people, in cores: the largest reservation whose {@link #demand} fits into so many virtual cores. */
    public static String reservable(double virtualCores, double overcommit) {
        long millicores = (long) (Math.floor(Math.max(0, virtualCores)) * RESERVABLE_MILLICORES / overcommit);
        return millicores % 1000 == 0 ? String.valueOf(millicores / 1000) : String.valueOf(millicores / 1000.0);
    }
}
