package io.holdfast.core.placement;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Proves that the VMs of failed hosts all find a place, in whatever order they are placed.
 *
 * <p>Problem: the proofs of a failure come one by one, and each VM starts as soon as it may. A rack has too many orders
 * to try them all.
 *
 * <p>Insight: the planner leaves a VM down only when every host that may take the VM is blocked. To block a host, the
 * other VMs of the failure must spend a share x of their memory there, or a share y of their cores, or a VM that a
 * strict rule keeps apart or that takes its devices. All x add up to 1 at most, and so do all y. So for any weight w,
 * the sum of min(x, w y) over the blocked hosts is at most 1 + w. Where the sum is higher, a host stays open.
 *
 * <p>A "no" says nothing: then the planner must be asked.
 */
public final class AmpleRoom {
    private static final double[] WEIGHTS = {1, 0.25, 4, 0.05, 20};

    private final Board board;
    private final Map<HostId, Integer> hostIndex = new HashMap<>();
    private final Map<HostId, List<Integer>> unitsOn = new HashMap<>();
    private final Map<Demand, int[]> takers = new HashMap<>();

    /** All that decides which hosts can take a unit. The allowed hosts are those with its devices. */
    private record Demand(BitSet allowed, double cores, double bytes) {}

    /** Hosts with a VM that is away from the VMs to which a strict rule binds it. The argument leaves these out. */
    private final Set<HostId> torn = new HashSet<>();
    /** By unit, the present host of each VM that a strict rule keeps apart from the unit. */
    private final List<List<HostId>> rivals = new ArrayList<>();

    /** By VM, its strict rules by site. */
    private final Map<VmId, List<Rule.Apart>> bySite = new HashMap<>();

    private final Map<VmId, HostId> running;

    /** @param cluster all VMs that would be restarted; {@code running} has the present host of each */
    public AmpleRoom(PlanProblem cluster) {
        board = new Board(cluster);
        running = cluster.running();
        cluster.hosts().forEach(host -> hostIndex.put(host.id(), hostIndex.size()));
        Map<VmId, List<VmId>> apart = new HashMap<>();
        for (Rule rule : cluster.rules()) {
            if (rule instanceof Rule.Apart group && group.strict()) {
                group.vms()
                        .forEach(vm -> apart.computeIfAbsent(vm, key -> new ArrayList<>())
                                .addAll(group.vms()));
                if (group.bySite()) {
                    group.vms()
                            .forEach(vm -> bySite.computeIfAbsent(vm, key -> new ArrayList<>())
                                    .add(group));
                }
            }
        }
        for (int unit = 0; unit < board.units(); unit++) {
            List<VmId> members = board.members(unit).stream().map(PlanVm::id).toList();
            List<HostId> homes = members.stream()
                    .map(vm -> requireNonNull(cluster.running().get(vm)))
                    .distinct()
                    .toList();
            if (homes.size() > 1) {
                torn.addAll(homes);
            }
            unitsOn.computeIfAbsent(homes.getFirst(), key -> new ArrayList<>()).add(unit);
            rivals.add(members.stream()
                    .flatMap(vm -> apart.getOrDefault(vm, List.of()).stream())
                    .distinct()
                    .filter(vm -> !members.contains(vm) && cluster.running().containsKey(vm))
                    .map(vm -> requireNonNull(cluster.running().get(vm)))
                    .toList());
        }
    }

    /** Whether every VM of these hosts surely finds a place on the other hosts. */
    public boolean without(List<HostId> lost) {
        List<Integer> units = new ArrayList<>();
        BitSet gone = new BitSet();
        for (HostId host : lost) {
            if (torn.contains(host)) {
                return false;
            }
            units.addAll(unitsOn.getOrDefault(host, List.of()));
            close(gone, host);
        }
        double cores = 0;
        double bytes = 0;
        for (int unit : units) {
            cores += board.cpu()[unit];
            bytes += board.memory()[unit];
        }
        for (int unit : units) {
            BitSet closed = rivals.get(unit).isEmpty() ? gone : (BitSet) gone.clone();
            int moving = board.devices().neededBy(unit) ? board.devices().closable(unit, units, takers(unit)) : 0;
            for (HostId rival : rivals.get(unit)) {
                moving += lost.contains(rival) ? 1 : 0;
                close(closed, rival);
            }
            Others others =
                    new Others(units.size() - 1, moving, cores - board.cpu()[unit], bytes - board.memory()[unit]);
            if ((!bySite.isEmpty() && !closeSites(unit, closed, lost)) || !hostStaysOpen(unit, closed, others)) {
                return false;
            }
        }
        return true;
    }

    /** False: a rival is lost too. It may close any site, which the argument does not cover. */
    private boolean closeSites(int unit, BitSet closed, List<HostId> lost) {
        for (PlanVm vm : board.members(unit)) {
            for (Rule.Apart rule : bySite.getOrDefault(vm.id(), List.of())) {
                for (VmId rival : rule.vms()) {
                    if (!rival.equals(vm.id()) && running.get(rival) instanceof HostId its) {
                        if (lost.contains(its)) {
                            return false;
                        }
                        rule.near(its).forEach(host -> close(closed, host));
                    }
                }
            }
        }
        return true;
    }

    /** What competes with one unit for the room. */
    private record Others(int units, int rivals, double cores, double bytes) {}

    private void close(BitSet closed, HostId host) {
        Integer index = hostIndex.get(host);
        if (index != null) {
            closed.set(index);
        }
    }

    private boolean hostStaysOpen(int unit, BitSet closed, Others others) {
        for (double weight : WEIGHTS) {
            double all = 1 + weight;
            double sum = 0;
            double dearest = 0;
            int open = 0;
            for (int host : takers(unit)) {
                if (closed.get(host)) {
                    continue;
                }
                double x = share(board.memoryFree()[host] - board.memory()[unit], others.bytes());
                double y = share(board.cpuFree()[host] - board.cpu()[unit], others.cores());
                double price = Math.min(2 * all, Math.min(x, weight * y));
                sum += price;
                dearest = Math.max(dearest, price);
                open++;
                if (open > others.units() || sum - others.rivals() * dearest > all + Board.EPSILON) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The hosts that could take the unit now. They are the same in all failures, and for all units of a kind. */
    private int[] takers(int unit) {
        return takers.computeIfAbsent(
                new Demand(board.allowed(unit), board.cpu()[unit], board.memory()[unit]),
                _ -> board.allowed(unit).stream()
                        .filter(host -> board.fits(unit, host))
                        .toArray());
    }

    /** The share of the total that uses up this slack; infinite where all of it does not. */
    private static double share(double slack, double total) {
        return slack >= total || total == 0 ? Double.POSITIVE_INFINITY : slack / total;
    }
}
