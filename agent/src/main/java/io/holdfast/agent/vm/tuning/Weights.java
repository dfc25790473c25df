package io.holdfast.agent.vm.tuning;

import io.holdfast.protocol.agent.CpuAllocation;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;

/**
 * The CPU weights of a host's guests. The kernel knows no reservation: it divides a busy host by weight. So a guest
 * weighs its shares, or as much more as makes its part of all weights as large as its reservation.
 *
 * @param overbooked the reservations are more than the host can promise, so each gets the same part of its own
 */
public record Weights(Map<String, Integer> byVm, boolean overbooked) {
    /** Of a guest that has no allocation. */
    public static final CpuAllocation USUAL =
            CpuAllocation.newBuilder().setShares(100).build();

    /** Of each core, the manager promises so much. */
    private static final double RESERVABLE_MILLICORES = 800;

    /** Of each core, the guests count on so much. The host's own services may take the rest. */
    private static final double GUESTS_MILLICORES = 900;

    /** Libvirt 9.0 takes no smaller weight, and the kernel no larger one. */
    private static final int LEAST = 2;

    private static final int MOST = 10_000;

    /** Each round leaves about 8/9 of the error, at worst. */
    private static final int ROUNDS = 120;

    public static Weights of(Map<String, CpuAllocation> guests, int hostCores) {
        long reserved = guests.values().stream()
                .mapToLong(CpuAllocation::getReservationMillicores)
                .sum();
        double excess = Math.max(1, reserved / (hostCores * RESERVABLE_MILLICORES));
        double millicores = excess * hostCores * GUESTS_MILLICORES;
        Map<String, Double> exact = new HashMap<>();
        double total = 0;
        double largest = 0;
        for (int round = 0; round < (reserved == 0 ? 1 : ROUNDS); round++) {
            double perMillicore = total / millicores;
            // What the kernel rounds up takes from the reservations too.
            double least = LEAST * largest / MOST;
            guests.forEach((vm, guest) -> exact.put(
                    vm, Math.max(Math.max(least, guest.getShares()), guest.getReservationMillicores() * perMillicore)));
            DoubleSummaryStatistics all =
                    exact.values().stream().mapToDouble(Double::doubleValue).summaryStatistics();
            total = all.getSum();
            largest = all.getMax();
        }
        double scale = Math.min(1, MOST / largest);
        Map<String, Integer> byVm = new HashMap<>();
        guests.forEach((vm, guest) -> {
            double weight = scale * exact.getOrDefault(vm, 0.0);
            double whole = guest.getReservationMillicores() > 0 ? Math.ceil(weight) : Math.floor(weight);
            byVm.put(vm, Math.clamp((long) whole, LEAST, MOST));
        });
        return new Weights(byVm, excess > 1);
    }
}
