package io.holdfast.core.decision.readiness;

import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.PlanHost;
import io.holdfast.core.settings.ReservePolicy;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * How many more VMs of the average size fit into a cluster. It is an estimate by cores and memory, in time linear in
 * the VMs: rules, networks and devices are left to {@link ReserveProof}.
 *
 * @param cpuCores of that VM, as it counts against a host
 * @param memoryBytes of that VM, as it counts against a host
 * @param withReserve so many fit while the failures that the cluster keeps room for can be borne
 */
public record Headroom(double cpuCores, long memoryBytes, int withReserve, int withoutReserve) {
    /** Stands in for the average where no VM runs. */
    private static final int DEFAULT_CORES = 2;

    private static final long DEFAULT_BYTES = 4L << 30;

    /** Keeps a rounding error from costing a whole VM. */
    private static final double EPSILON = 1e-6;

    public static Headroom of(State state, Now now) {
        StepDraft turn = new StepDraft(state, now);
        List<PlanHost> hosts = turn.hosts().values().stream()
                .filter(host -> HostCapacity.whyNotEligible(turn, host) == null)
                .map(host -> HostCapacity.capacity(turn, host))
                .toList();
        int vms = hosts.stream().mapToInt(PlanHost::vmCount).sum();
        double cores = vms == 0
                ? DEFAULT_CORES
                : hosts.stream().mapToDouble(PlanHost::cpuUsed).sum() / vms;
        double bytes = vms == 0
                ? DEFAULT_BYTES
                : hosts.stream().mapToDouble(PlanHost::memoryUsed).sum() / vms;
        long free = 0;
        Map<Host, Long> losses = new HashMap<>();
        for (PlanHost host : hosts) {
            double fit = Math.min(
                    (host.cpuCapacity() - host.cpuUsed()) / cores, (host.memoryCapacity() - host.memoryUsed()) / bytes);
            long places = Math.max(0, (long) (fit + EPSILON));
            free += places;
            // A host that fails takes its free places away, and its VMs need places elsewhere.
            losses.put(
                    turn.host(host.id()),
                    places + (long) Math.ceil(Math.max(host.cpuUsed() / cores, host.memoryUsed() / bytes) - EPSILON));
        }
        int records = Math.max(0, Vm.OWNERSHIP_RECORDS - state.vms().size());
        return new Headroom(
                cores,
                Math.round(bytes),
                Math.clamp(free - worstLoss(turn.settings().reserve(), losses), 0, records),
                Math.clamp(free, 0, records));
    }

    private static long worstLoss(ReservePolicy reserve, Map<Host, Long> losses) {
        long worst = sumLargest(losses.values(), reserve.hosts());
        if (reserve.rack()) {
            worst = Math.max(worst, worstGroup(losses, Host::rack));
        }
        return reserve.site() ? Math.max(worst, worstGroup(losses, Host::site)) : worst;
    }

    /** A host without a rack or a site fails alone. */
    private static long worstGroup(Map<Host, Long> losses, Function<Host, String> group) {
        Map<String, Long> sums = new HashMap<>();
        losses.forEach((host, loss) ->
                sums.merge(group.apply(host).isEmpty() ? "/" + host.id() : group.apply(host), loss, Long::sum));
        return sumLargest(sums.values(), 1);
    }

    private static long sumLargest(Collection<Long> values, int count) {
        return values.stream()
                .sorted(Comparator.reverseOrder())
                .limit(count)
                .mapToLong(Long::longValue)
                .sum();
    }
}
