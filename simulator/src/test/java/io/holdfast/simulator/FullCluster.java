package io.holdfast.simulator;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.Now;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.settings.PlacementScore;
import io.holdfast.core.settings.ReservePolicy;
import io.holdfast.simulator.invariant.Invariants;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.Inventory;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Settings;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.Trace;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A random cluster that is nearly full, with hosts of several sizes, racks and rules. One seed gives one cluster. */
final class FullCluster {
    static final ManagerFacts PAIR =
            new ManagerFacts("test", new ManagerFacts.Pair(true, true), Set.of(), null, null, null, Map.of());

    private static final long GIB = 1L << 30;
    private static final long SECOND = 1_000_000_000L;

    final World world;

    /** Runs until its VMs have started. VMs without a place are stopped. */
    FullCluster(long seed) {
        StoredState inventory = inventory(new Dice(seed));
        world = new World(
                Settings.of(inventory.hosts().size(), inventory.vms().size(), LeaseProfile.FAST),
                seed,
                inventory,
                Invariants.all(),
                new Trace(false),
                ProductRules.REAL,
                World.Behaviour.HEALTHY);
        world.hosts().forEach(host -> host.powerOn(world.dice().between(0, SECOND)));
        world.managers().forEach(manager -> manager.powerOn(0));
        runUntil(
                30,
                () -> world.leader() != null
                        && state().working.examined().size()
                                == 2 * inventory.hosts().size());
        inventory.vms().keySet().forEach(vm -> world.request(new Request.StartVm(vm)));
        runUntil(30, this::atRest);
        state().recoveries().keySet().forEach(vm -> world.request(new Request.StopVm(vm, true, 0)));
        runUntil(
                30,
                () -> state().moves().values().stream().noneMatch(Move::underWay)
                        && down().isEmpty()
                        && Quiet.is(world));
    }

    State state() {
        return requireNonNull(world.leader()).state();
    }

    Now now() {
        return new Now(requireNonNull(world.leader()).nowNanos(), 1_000_000);
    }

    /** Cuts the power of these hosts, and runs until HA can do no more. */
    void cut(List<HostId> hosts, Predicate<HostId> bmcDies) {
        for (HostId host : hosts) {
            if (bmcDies.test(host)) {
                world.host(host).bmc.dead(true);
            }
            world.host(host).lastFaultAt = world.now();
            world.host(host).powerOff("the test");
        }
        runUntil(40, () -> down().isEmpty());
    }

    /** VMs that are to run and have no process, or only a parked one. */
    Set<VmId> down() {
        Set<VmId> down = new TreeSet<>();
        state().vms().values().stream()
                .filter(vm -> vm.requested() == RequestedState.STARTED && vm.priority() != RestartPriority.NEVER)
                .forEach(vm -> down.add(vm.id()));
        for (SimHost host : world.hosts()) {
            for (SimProcess process : host.processes()) {
                if (!process.parked()) {
                    down.remove(process.vm.id());
                }
            }
        }
        return down;
    }

    private boolean atRest() {
        return state().recoveries().values().stream().noneMatch(recovery -> recovery.stage() == Stage.STARTING);
    }

    private void runUntil(int seconds, BooleanSupplier done) {
        long end = world.now() + seconds * SECOND;
        do {
            world.runUntil(world.now() + SECOND / 2);
        } while (world.now() < end && !done.getAsBoolean());
    }

    private static StoredState inventory(Dice dice) {
        int kind = dice.below(5);
        ReservePolicy reserve =
                new ReservePolicy(kind == 0 ? 2 : kind == 1 ? 0 : 1, kind == 1, ReservePolicy.Admission.WARN);
        List<Datastore> datastores = Inventory.datastores(2);
        List<Host> hosts = new ArrayList<>();
        int count = (int) dice.between(kind < 2 ? 4 : 2, 5);
        for (int index = 0; index < count; index++) {
            Host plain = Inventory.host(index, dice.percent(80), datastores);
            hosts.add(new Host(
                    plain.id(),
                    plain.name(),
                    plain.managementAddress(),
                    (int) dice.between(2, 6),
                    dice.between(12, 24) * GIB,
                    plain.bmc(),
                    index,
                    plain.datastores(),
                    dice.percent(5) ? List.of() : plain.networks(),
                    plain.admin(),
                    "rack" + index / 2,
                    "",
                    Qualification.NONE,
                    List.of()));
        }
        long bytes = 18 * GIB * (count - (kind < 2 ? 2 : 1)) * dice.between(45, 95) / 100;
        int used = 1 + dice.below(2);
        List<Vm> vms = new ArrayList<>();
        while (bytes > 0) {
            Disk disk = Inventory.disk(
                    vms.size(), 0, datastores.get(dice.below(used)).id(), false);
            Vm vm = Inventory.vm(
                    vms.size(),
                    1 + dice.below(4),
                    dice.between(1, 7) * GIB,
                    List.of(disk),
                    RestartPriority.values()[dice.below(RestartPriority.values().length)]);
            vms.add(vm.withRequested(RequestedState.STOPPED));
            bytes -= vm.memoryBytes();
        }
        ClusterSettings settings = ClusterSettings.DEFAULT
                .withLease(LeaseProfile.FAST)
                .withReserve(reserve)
                .withScore(PlacementScore.values()[dice.below(3)]);
        return Inventory.stored(
                settings,
                hosts,
                datastores,
                vms,
                rules(dice, hosts, vms.stream().map(Vm::id).toList()));
    }

    private static List<Rule> rules(Dice dice, List<Host> hosts, List<VmId> vms) {
        if (vms.size() < 6) {
            return List.of();
        }
        return Stream.<Rule>of(
                        new Rule.Apart(new RuleId("apart"), dice.percent(70), vms.subList(0, 2 + dice.below(2))),
                        new Rule.Together(new RuleId("together"), dice.percent(70), vms.subList(3, 5)),
                        new Rule.VmHost(
                                new RuleId("hosts"),
                                dice.percent(60),
                                List.of(vms.get(5)),
                                List.of(
                                        new Rule.HostPriority(hosts.getFirst().id(), 1),
                                        new Rule.HostPriority(hosts.getLast().id(), 1))),
                        new Rule.DependsOn(new RuleId("after"), vms.get(5), List.of(vms.getFirst())))
                .filter(rule -> dice.percent(30))
                .toList();
    }
}
