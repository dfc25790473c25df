package io.holdfast.core.placement;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Evens out the load of hosts on paper, one move after the other.
 *
 * <p>The strain of a host is the sum of the eighth powers of its three shares, each weighted by the host's size. The
 * high power lets the scarcest resource of the fullest host count most. The weights make equal shares the best state
 * for unequal hosts too. Each move lowers the sum of all strains, so under a steady load no series of moves can come
 * back to its beginning. The next move is the one that removes the most strain for its cost. Where no single move pays,
 * the fullest host swaps a VM, and the two moves together lower the strain.
 *
 * <p>A VM takes its measured busy cores along. Until it is measured, it takes the part of its host's busy cores that
 * corresponds to its virtual cores.
 */
public final class Balancer {
    /** A host below this load has nothing to gain. */
    private static final double RELAXED = 0.25;

    /** A move must lower the joint load of its two hosts by its cost: a share, and more for the memory to copy. */
    private static final double COST_OF_ANY_MOVE = 0.0003;

    private static final double COST_PER_BYTE = 0.000005 / (1L << 30);

    /** Busy cores waver, so their future is a guess. */
    private static final double COST_OF_A_GUESS = 0.01;

    /** Between these shares of the even load, hosts are even enough: the last percents would take the most moves. */
    private static final double NEARLY_EVEN_ABOVE = 1.04;

    private static final double NEARLY_EVEN_BELOW = 0.85;

    private static final double OVERFILLED = 1.02;
    private static final double LAST_CHOICE = 0.001;

    private final Map<HostId, PlanHost> hosts = new TreeMap<>();
    private final Map<VmId, PlanVm> movable = new TreeMap<>();
    private final Map<VmId, HostId> homes;
    private final Map<VmId, List<Rule>> rules = new HashMap<>();
    private final Map<VmId, Set<HostId>> barred = new HashMap<>();
    private final Map<VmId, Double> measuredCores;
    private final double cpuOvercommit;
    private final double allCores;
    private final double allMemory;

    /** The load of every host if VMs could be cut into pieces. */
    private final double evenLoad;

    /**
     * Begins with the present state.
     *
     * @param cluster the hosts with all that they carry, the VMs that may move, and the host of every VM that runs
     * @param cpuOvercommit virtual cores per physical core
     */
    public Balancer(PlanProblem cluster, double cpuOvercommit) {
        this(cluster, cpuOvercommit, Map.of());
    }

    /** The same with the busy cores of those VMs that have been measured. */
    public Balancer(PlanProblem cluster, double cpuOvercommit, Map<VmId, Double> measuredCores) {
        this.measuredCores = new HashMap<>(measuredCores);
        this.cpuOvercommit = cpuOvercommit;
        homes = new HashMap<>(cluster.running());
        for (PlanHost host : cluster.hosts()) {
            if (host.cpuCapacity() > 0 && host.memoryCapacity() > 0) {
                hosts.put(host.id(), host);
            }
        }
        allCores = hosts.values().stream().mapToDouble(PlanHost::cpuCapacity).sum();
        allMemory =
                hosts.values().stream().mapToDouble(PlanHost::memoryCapacity).sum();
        evenLoad = new HostLoad(
                        hosts.values().stream()
                                        .mapToDouble(PlanHost::memoryUsed)
                                        .sum()
                                / allMemory,
                        hosts.values().stream().mapToDouble(PlanHost::cpuUsed).sum() / allCores,
                        hosts.values().stream().mapToDouble(this::busyCores).sum() * cpuOvercommit / allCores)
                .highest();
        for (PlanVm vm : cluster.vms()) {
            if (hosts.containsKey(requireNonNull(homes.get(vm.id())))) {
                movable.put(vm.id(), vm);
                barred.put(vm.id(), new HashSet<>(vm.excluded()));
            }
        }
        for (Rule rule : cluster.rules()) {
            rule.vms()
                    .forEach(vm ->
                            rules.computeIfAbsent(vm, key -> new ArrayList<>()).add(rule));
        }
    }

    /** The load of each host after the moves that were applied so far. */
    public SortedMap<HostId, HostLoad> loads() {
        SortedMap<HostId, HostLoad> result = new TreeMap<>();
        hosts.forEach((id, host) -> result.put(id, load(host)));
        return result;
    }

    /** The best next move; null: no move is worth its cost. */
    public @Nullable Recommendation best() {
        Recommendation best = null;
        double most = 0;
        for (PlanVm vm : movable.values()) {
            PlanHost from = home(vm);
            for (PlanHost to : hosts.values()) {
                double worth = worth(vm, from, to);
                if (worth > most && allowed(vm, from, to)) {
                    most = worth;
                    best = recommendation(vm, from, to, null);
                }
            }
        }
        if (best != null && best.to().after() <= NEARLY_EVEN_ABOVE * evenLoad) {
            return best;
        }
        // A target that is overfilled may be unable to pass anything on, because no VM moves twice.
        Recommendation swap = bestSwap();
        return swap != null
                        && (best == null
                                || requireNonNull(swap.back()).from().after()
                                        < best.to().after())
                ? swap
                : best;
    }

    /** Only the fullest host swaps, because the search looks at every pair of VMs. */
    private @Nullable Recommendation bestSwap() {
        return hosts.values().stream()
                .max(Comparator.comparingDouble(host -> load(host).highest()))
                .map(fullest -> swap(movableOn(fullest), List.copyOf(movable.values())))
                .orElse(null);
    }

    private List<PlanVm> movableOn(PlanHost host) {
        return movable.values().stream()
                .filter(vm -> host.id().equals(homes.get(vm.id())))
                .toList();
    }

    /** The best exchange of a VM that leaves a full host for one that comes; null: none pays. */
    private @Nullable Recommendation swap(List<PlanVm> leaving, List<PlanVm> coming) {
        Recommendation best = null;
        double most = 0;
        for (PlanVm vm : leaving) {
            PlanHost from = home(vm);
            if (load(from).highest() <= NEARLY_EVEN_ABOVE * evenLoad) {
                continue;
            }
            PlanHost relieved = changed(from, vm, from, -1);
            for (PlanVm other : coming) {
                PlanHost to = home(other);
                PlanHost filled = changed(to, vm, from, 1);
                double worth = worth(
                        from,
                        to,
                        changed(relieved, other, filled, 1),
                        changed(filled, other, filled, -1),
                        cost(vm) + cost(other));
                if (worth > most && load(filled).highest() <= 1 && allowed(vm, from, to)) {
                    // The rules must see the first move as made.
                    homes.put(vm.id(), to.id());
                    if (pays(other, filled, relieved)) {
                        most = worth;
                        best = recommendation(vm, from, to, recommendation(other, filled, relieved, null));
                    }
                    homes.put(vm.id(), from.id());
                }
            }
        }
        return best;
    }

    /** This very move, if need be as the first of a swap; null: it is not allowed, or not worth its cost. */
    public @Nullable Recommendation assess(VmId id, HostId target) {
        PlanVm vm = movable.get(id);
        PlanHost to = hosts.get(target);
        if (vm == null || to == null) {
            return null;
        }
        return pays(vm, home(vm), to) ? recommendation(vm, home(vm), to, null) : swap(List.of(vm), movableOn(to));
    }

    private boolean pays(PlanVm vm, PlanHost from, PlanHost to) {
        return worth(vm, from, to) > 0 && allowed(vm, from, to);
    }

    /** Makes this one move on paper. The VM does not move a second time. */
    public void apply(Recommendation move) {
        PlanVm vm = move.vm();
        PlanHost from = home(vm);
        PlanHost to = requireNonNull(hosts.get(move.to().host()));
        hosts.put(from.id(), changed(from, vm, from, -1));
        hosts.put(to.id(), changed(to, vm, from, 1));
        homes.put(vm.id(), to.id());
        movable.remove(vm.id());
    }

    /** This move is not offered again. */
    public void bar(Recommendation move) {
        requireNonNull(barred.get(move.vm().id())).add(move.to().host());
    }

    private PlanHost home(PlanVm vm) {
        return requireNonNull(hosts.get(requireNonNull(homes.get(vm.id()))));
    }

    private Recommendation recommendation(PlanVm vm, PlanHost from, PlanHost to, @Nullable Recommendation back) {
        return new Recommendation(
                vm, side(from, changed(from, vm, from, -1)), side(to, changed(to, vm, from, 1)), back);
    }

    private Recommendation.Side side(PlanHost before, PlanHost after) {
        return new Recommendation.Side(
                before.id(), load(before).highest(), load(after).highest());
    }

    /** The strain that the move removes for each unit of cost; 0: it does not pay. */
    private double worth(PlanVm vm, PlanHost from, PlanHost to) {
        double source = load(from).highest();
        double target = load(to).highest();
        if (target >= source || (source <= NEARLY_EVEN_ABOVE * evenLoad && target >= NEARLY_EVEN_BELOW * evenLoad)) {
            return 0;
        }
        return worth(from, to, changed(from, vm, from, -1), changed(to, vm, from, 1), cost(vm));
    }

    private static double cost(PlanVm vm) {
        return COST_OF_ANY_MOVE + COST_PER_BYTE * (double) vm.memoryBytes();
    }

    /** The same for any change that makes {@code relieved} of {@code from}, and {@code filled} of {@code to}. */
    private double worth(PlanHost from, PlanHost to, PlanHost relieved, PlanHost filled, double cost) {
        HostLoad source = load(from);
        if (source.highest() < RELAXED
                || load(to).highest() >= source.highest()
                || load(filled).highest() >= source.highest()
                || load(relieved).highest() > source.highest()) {
            return 0;
        }
        double before = strain(from) + strain(to);
        double after = strain(relieved) + strain(filled);
        double size = (from.memoryCapacity() + to.memoryCapacity()) / allMemory;
        double doubt = source.busy() >= source.highest() ? COST_OF_A_GUESS : 0;
        if (eighthRoot(before / size) - eighthRoot(after / size) < cost + doubt) {
            return 0;
        }
        // A move that overfills its target calls for a further move, so it is the last choice.
        return (before - after) / cost * (load(filled).highest() > OVERFILLED * evenLoad ? LAST_CHOICE : 1);
    }

    private boolean allowed(PlanVm vm, PlanHost from, PlanHost to) {
        return !requireNonNull(barred.get(vm.id())).contains(to.id())
                && to.cpuUsed() + vm.cpuCores() <= to.cpuCapacity()
                && to.memoryUsed() + (double) vm.memoryBytes() <= to.memoryCapacity()
                && to.datastores().containsAll(vm.datastores())
                && to.networks().containsAll(vm.networks())
                && rules.getOrDefault(vm.id(), List.of()).stream()
                        .allMatch(rule -> keeps(rule, vm.id(), from.id(), to.id()));
    }

    /** Soft rules count like strict ones: an even load is no reason to give one up. */
    private boolean keeps(Rule rule, VmId vm, HostId from, HostId to) {
        return switch (rule) {
            case Rule.Apart apart ->
                apart.vms().stream()
                        .noneMatch(other -> !other.equals(vm)
                                && homes.get(other) instanceof HostId its
                                && (to.equals(its)
                                        || (apart.strict() && apart.near(to).contains(its))));
            case Rule.Together together ->
                together.vms().stream().allMatch(other -> other.equals(vm) || to.equals(homes.getOrDefault(other, to)));
            case Rule.VmHost on -> rank(on, to) >= rank(on, from) && (!on.strict() || rank(on, to) > Long.MIN_VALUE);
            case Rule.DependsOn ignored -> true;
        };
    }

    private static long rank(Rule.VmHost rule, HostId host) {
        return rule.hosts().stream()
                .filter(entry -> entry.host().equals(host))
                .mapToLong(Rule.HostPriority::priority)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /** A host with a VM from {@code home} ({@code sign} 1), or without it (-1). */
    private PlanHost changed(PlanHost host, PlanVm vm, PlanHost home, int sign) {
        double measured = measuredCores.getOrDefault(vm.id(), Double.NaN);
        double taken = measured >= 0
                ? Math.min(measured, Math.min(vm.cpuCores(), busyCores(home)))
                : vm.cpuCores() * Math.min(1, busyCores(home) / home.cpuUsed());
        return new PlanHost(
                host.id(),
                host.cpuCapacity(),
                host.cpuUsed() + sign * (double) vm.cpuCores(),
                host.memoryCapacity(),
                host.memoryUsed() + sign * (double) vm.memoryBytes(),
                host.vmCount() + sign,
                busyCores(host) + sign * taken,
                host.datastores(),
                host.networks());
    }

    /** The figure is an agent's word, so it may be anything, even NaN. */
    private double busyCores(PlanHost host) {
        return host.loadCores() > 0 ? Math.min(host.loadCores(), host.cpuCapacity() / cpuOvercommit) : 0;
    }

    private HostLoad load(PlanHost host) {
        return new HostLoad(
                host.memoryUsed() / host.memoryCapacity(),
                host.cpuUsed() / host.cpuCapacity(),
                busyCores(host) * cpuOvercommit / host.cpuCapacity());
    }

    private double strain(PlanHost host) {
        HostLoad load = load(host);
        return host.memoryCapacity() / allMemory * eighthPower(load.memory())
                + host.cpuCapacity() / allCores * (eighthPower(load.cpu()) + eighthPower(load.busy()));
    }

    private static double eighthPower(double value) {
        double fourth = value * value * value * value;
        return fourth * fourth;
    }

    private static double eighthRoot(double value) {
        return Math.sqrt(Math.sqrt(Math.sqrt(value)));
    }
}
