package io.holdfast.core.decision.readiness;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.forecast.FailureKind;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.placement.PlanVm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;

/**
 * Lets the places of VMs drift on paper, as they do over the years.
 *
 * <p>A VM stays where a failover has put it, and the repaired host comes back empty. In a full cluster that can open a
 * gap in the reserve, or close one for good. So today's places say little about the lack of room in later years.
 */
final class Drift {
    private static final int MOST_FUTURES = 40;

    /** So often a host loses its VMs in a century, by the default rates. */
    private static final int MOST_ROUNDS = (int) Math.round(
            100 * (FailureKind.HOST.perYear + FailureKind.STORAGE_PATH.perYear + FailureKind.UPLINK.perYear));

    /** Copying the place of a VM, in the unit of {@link FailurePlans#work}. */
    private static final int WORK_OF_A_VM = 4;

    private final Occupancy today;
    private final Set<VmId> failBack;
    private final DoubleSupplier uniform;
    private long workLeft = ReserveProof.MOST_WORK;

    /** @param failBack the VMs that return to a host that they prefer */
    Drift(Occupancy today, Set<VmId> failBack, DoubleSupplier uniform) {
        this.today = today;
        this.failBack = failBack;
        this.uniform = uniform;
    }

    /**
     * For each future, how many more VMs than today the failure of each host leaves down on average; negative: fewer. A
     * large cluster gets fewer and shorter futures.
     */
    List<Map<HostId, Double>> futures() {
        FailurePlans plans = new FailurePlans(today);
        Map<HostId, Integer> strandedToday = new HashMap<>();
        for (HostId host : today.racks().keySet()) {
            strandedToday.put(host, plans.atOnce(List.of(host)).refused().size());
        }
        List<Map<HostId, Double>> futures = new ArrayList<>();
        while (futures.size() < MOST_FUTURES && workLeft > 0) {
            Map<HostId, Double> future = strandedInOneFuture();
            future.replaceAll((host, stranded) -> stranded - requireNonNull(strandedToday.get(host)));
            futures.add(future);
        }
        return futures;
    }

    /** Each host fails once in a round, so that no future is bad only because one host has failed more often. */
    private Map<HostId, Double> strandedInOneFuture() {
        Map<HostId, Double> stranded = new HashMap<>();
        Occupancy places = today;
        int rounds = 0;
        for (; rounds < MOST_ROUNDS && workLeft > 0; rounds++) {
            List<HostId> order = new ArrayList<>();
            today.racks().keySet().forEach(host -> Forecasting.insertAnywhere(order, host, uniform));
            for (HostId host : order) {
                FailurePlans plans = new FailurePlans(places);
                Plan plan = plans.atOnce(List.of(host));
                stranded.merge(host, (double) plan.refused().size(), Double::sum);
                places = afterRepair(places, host, plans.vmsOn(List.of(host)), plan);
                workLeft -= plans.work()
                        + (long) WORK_OF_A_VM * today.cluster().vms().size();
            }
        }
        double played = rounds;
        stranded.replaceAll((host, sum) -> sum / played);
        return stranded;
    }

    /** A VM that found no place starts on its repaired host. */
    private Occupancy afterRepair(Occupancy before, HostId repaired, List<PlanVm> hit, Plan plan) {
        Map<VmId, HostId> places = new HashMap<>(plan.placed());
        places.entrySet()
                .removeIf(place -> failBack.contains(place.getKey())
                        && rank(place.getKey(), repaired) > rank(place.getKey(), place.getValue()));
        return before.moved(hit, places);
    }

    private int rank(VmId vm, HostId host) {
        return Rule.rank(today.cluster().rules(), vm, host);
    }
}
