package io.holdfast.core.decision.movement;

import io.holdfast.core.StepDraft;
import io.holdfast.core.connectivity.Mtus;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.LiveTargets;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.NetworkReach;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.policy.Action;
import io.holdfast.core.settings.DegradedAction;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Which VMs that run are to be moved, and why; the most pressing reason counts. */
final class MigrationReasons {
    /** A host that came back is stable after this, and those that prefer it go back. */
    static final long STABLE_NANOS = 60_000_000_000L;

    /**
     * Trouble of the storage itself is seen by one host a little earlier than by the others: within this time it shows
     * everywhere.
     */
    private static final long EVACUATES_AFTER_NANOS = 20_000_000_000L;

    /**
     * A wish to move.
     *
     * @param target the only host that will do, or null
     */
    record Want(Move.Why why, @Nullable HostId target) {}

    private final StepDraft turn;
    private final LiveTargets targets;
    private final SiteFailback sites;
    private final TreeMap<VmId, Want> result = new TreeMap<>();

    private MigrationReasons(StepDraft turn) {
        this.turn = turn;
        targets = new LiveTargets(turn);
        sites = new SiteFailback(turn, targets);
    }

    static TreeMap<VmId, Want> collect(StepDraft turn) {
        MigrationReasons wants = new MigrationReasons(turn);
        wants.drains();
        wants.lostNetworks();
        wants.brokenBridges();
        wants.brokenRules();
        wants.degraded();
        wants.failingHardware();
        wants.returns();
        wants.failbacks();
        wants.siteFailbacks();
        return wants.result;
    }

    /** Running, wanted, on one host, and not being recovered: its host; else null. */
    private @Nullable HostId steadyOn(VmId id) {
        Vm vm = turn.vms().get(id);
        Placement placement = turn.placements().get(id);
        boolean steady = vm != null
                && vm.requested() == RequestedState.STARTED
                && !turn.recoveries.containsKey(id)
                && turn.frozenWith(id) == null;
        return steady && placement != null && placement.live() && !placement.migrating() ? placement.host() : null;
    }

    private void want(VmId id, Move.Why why, @Nullable HostId target) {
        HostId host = steadyOn(id);
        if (host != null && !host.equals(target)) {
            result.putIfAbsent(id, new Want(why, target));
        }
    }

    private void drains() {
        for (Host host : turn.hosts().values()) {
            HostWork work = turn.hostWork().get(host.id());
            boolean maintenance = host.admin() == AdminState.MAINTENANCE;
            if (maintenance || (work != null && work.drains())) {
                Move.Why why = maintenance ? Move.Why.MAINTENANCE : Move.Why.SHUTDOWN;
                turn.liveOn(host.id()).forEach(vm -> want(vm, why, null));
            }
        }
    }

    /** Row ok, ok, fault of the policy table. */
    private void lostNetworks() {
        for (HostHealth health : turn.health.values()) {
            if (!health.networksDown().isEmpty() && health.reporting()) {
                HostHealth own = health.withNetworksDown(health.networksDown()
                        .minusAll(health.networksDown().keySet().stream()
                                .filter(this::switchHasFailed)
                                .toList()));
                for (VmId id : turn.liveOn(health.host())) {
                    Vm vm = turn.vms().get(id);
                    if (vm != null
                            && own.lacksNetwork(
                                    vm, turn.nanos(), turn.settings().silenceNanos())
                            && migrates(vm)) {
                        want(id, Move.Why.POLICY, null);
                    }
                }
            }
        }
    }

    /** A person may be restarting the host's networking. So VMs wait for the patience, and leave only live. */
    private void brokenBridges() {
        for (HostHealth health : turn.health.values()) {
            if (!health.networking().broken().isEmpty() && health.reporting()) {
                for (VmId id : turn.liveOn(health.host())) {
                    if (turn.vms().get(id) instanceof Vm vm
                            && health.networking().brokenFor(vm, turn.settings().patienceMillis(vm.ha()))
                            && turn.policy(vm).action(false, false, true) != Action.KEEP) {
                        want(id, Move.Why.POLICY, null);
                    }
                }
            }
        }
    }

    private boolean switchHasFailed(String network) {
        return NetworkReach.mostHaveLost(turn.cluster(), turn.health.values(), network);
    }

    private boolean migrates(Vm vm) {
        Action action = turn.policy(vm).action(false, false, true);
        return action == Action.MIGRATE_OR_KEEP
                || (action == Action.MIGRATE_OR_RESTART && vm.ha().liveMigration());
    }

    private void brokenRules() {
        for (Rule rule : turn.rules().values()) {
            switch (rule) {
                case Rule.VmHost vmHost -> {
                    if (vmHost.strict()) {
                        brokenVmHost(vmHost);
                    }
                }
                case Rule.Together together -> {
                    if (together.strict()) {
                        brokenTogether(together);
                    }
                }
                case Rule.Apart apart -> {
                    if (apart.strict()) {
                        brokenApart(apart);
                    }
                }
                case Rule.DependsOn ignored -> {}
            }
        }
    }

    private void brokenVmHost(Rule.VmHost rule) {
        for (VmId id : rule.vms()) {
            HostId host = steadyOn(id);
            if (host != null
                    && rule.hosts().stream().noneMatch(entry -> entry.host().equals(host))) {
                want(id, Move.Why.RULES, null);
            }
        }
    }

    private void brokenTogether(Rule.Together rule) {
        TreeSet<HostId> hosts = new TreeSet<>();
        rule.vms().forEach(id -> {
            HostId host = steadyOn(id);
            if (host != null) {
                hosts.add(host);
            }
        });
        if (hosts.size() > 1) {
            rule.vms().forEach(id -> want(id, Move.Why.RULES, null));
        }
    }

    private void brokenApart(Rule.Apart rule) {
        Map<HostId, Integer> count = new HashMap<>();
        for (VmId id : rule.vms()) {
            HostId host = steadyOn(id);
            if (host != null) {
                count.merge(rule.near(host).getFirst(), 1, Integer::sum);
            }
        }
        for (VmId id : rule.vms()) {
            HostId host = steadyOn(id);
            if (host != null && count.getOrDefault(rule.near(host).getFirst(), 0) > 1) {
                want(id, Move.Why.RULES, null);
            }
        }
    }

    /**
     * Where the cluster says so, VMs leave a host on which a plane that they use is degraded, as long as there is one
     * that is well: a storage that is slow for all is no reason to move.
     */
    private void degraded() {
        if (turn.settings().degradedAction() != DegradedAction.EVACUATE) {
            return;
        }
        for (HostHealth health : turn.health.values()) {
            if (!health.degraded().isEmpty() && health.reporting()) {
                for (VmId id : turn.liveOn(health.host())) {
                    Vm vm = turn.vms().get(id);
                    if (vm != null
                            && health.degradedFor(vm, turn.nanos(), EVACUATES_AFTER_NANOS)
                            && soundHostFor(vm)
                            && vm.connectedNetworks().stream().noneMatch(this::switchHasFailed)) {
                        want(id, Move.Why.DEGRADED, null);
                    }
                }
            }
        }
    }

    /** Where the cluster says so, a host with failing parts is emptied. Heat in the whole room moves nobody. */
    private void failingHardware() {
        if (turn.settings().hardwareAction() != DegradedAction.EVACUATE) {
            return;
        }
        for (HostId host : HostCapacity.failing(turn)) {
            boolean lasts = HostCapacity.hardwareFaults(turn, host).stream()
                    .anyMatch(alarm -> turn.wall() - alarm.sinceWallMillis() >= EVACUATES_AFTER_NANOS / 1_000_000);
            if (lasts && turn.health(host).reporting()) {
                for (VmId id : turn.liveOn(host)) {
                    if (turn.vms().get(id) instanceof Vm vm && soundHostFor(vm)) {
                        want(id, Move.Why.DEGRADED, null);
                    }
                }
            }
        }
    }

    private boolean soundHostFor(Vm vm) {
        for (Host host : turn.hosts().values()) {
            if (HostCapacity.welcomes(turn, host) && turn.health(host.id()).soundFor(vm)) {
                return true;
            }
        }
        return false;
    }

    /** Those that left a host for work on it, when that is over. */
    private void returns() {
        for (HostWork work : turn.hostWork().values()) {
            Host host = turn.hosts().get(work.host());
            if (work.back() && host != null && HostCapacity.welcomes(turn, host)) {
                for (VmId id : work.away()) {
                    Vm vm = turn.vms().get(id);
                    if (vm != null
                            && vm.ha().failback()
                            && !turn.health(work.host()).degradedFor(vm)) {
                        want(id, Move.Why.RETURN, work.host());
                    }
                }
            }
        }
    }

    /** A host has come back and been stable for a while: those that prefer it to where they are go there. */
    private void failbacks() {
        for (var entry : turn.cameBack.entrySet()) {
            Host host = turn.hosts().get(entry.getKey());
            if (host != null && turn.nanos() - entry.getValue() >= STABLE_NANOS && HostCapacity.welcomes(turn, host)) {
                for (Rule rule : turn.rules().values()) {
                    if (rule instanceof Rule.VmHost vmHost && vmHost.sites().isEmpty()) {
                        vmHost.vms().forEach(id -> failback(id, host.id()));
                    }
                }
            }
        }
    }

    private void failback(VmId id, HostId to) {
        Vm vm = turn.vms().get(id);
        HostId at = steadyOn(id);
        boolean well = vm != null && vm.ha().failback() && !turn.health(to).degradedFor(vm);
        if (well
                && at != null
                && rank(id, to) > rank(id, at)
                && targets.whyNever(Objects.requireNonNull(vm), to) == null
                && sites.mayGo(vm, turn.host(to).site())
                && new Mtus(turn.health, turn.placements()).drop(vm, to) == null) {
            want(id, Move.Why.FAILBACK, to);
        }
    }

    /** The plan chooses the host, so that the VMs spread over their site. */
    private void siteFailbacks() {
        sites.leaving(id -> steadyOn(id) != null).forEach(id -> want(id, Move.Why.FAILBACK, null));
    }

    private int rank(VmId id, HostId host) {
        return Rule.rank(turn.rules().values(), id, host);
    }
}
