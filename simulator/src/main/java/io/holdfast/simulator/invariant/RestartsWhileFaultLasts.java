package io.holdfast.simulator.invariant;

import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.HaMode;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Section 8, 5: a protected VM does not wait until its host is mended. While a manager leads and the other hosts are
 * well, it restarts if one of them can take it.
 */
public final class RestartsWhileFaultLasts implements Invariant {
    private static final long SECOND = 1_000_000_000L;
    /** The longest default wait is that for a process that hangs on NFS: storage wait, stop, grace and expiry. */
    private static final int DOWN_SECONDS = 100;
    /** In all, for a guest that works now and then. */
    private static final int MOSTLY_DOWN_SECONDS = 260;
    /** A guest that has worked for so long is well again. */
    private static final int WELL_SECONDS = 6;

    /** A VM that was stopped for an announced shutdown or reboot waits so long for its host. */
    private static final int BOOT_SECONDS = 600;

    private static final class Downtime {
        int awaitedHost;
        int unbroken;
        int total;
        int working;
    }

    private final Map<VmId, Downtime> downtimes = new HashMap<>();
    private boolean looking;

    @Override
    public void writerBegins(World world, SimProcess process, SimHost host) {
        if (!looking) {
            looking = true;
            world.at(world.now() + SECOND, () -> look(world));
        }
    }

    /** A reset is a further failure: the host's other leases stop only then, and their grace begins. */
    @Override
    public void writerGone(World world, SimProcess process, SimHost host) {
        if (!host.keeper().works() && downtimes.get(process.vm.id()) instanceof Downtime down) {
            down.unbroken = 0;
        }
    }

    private void look(World world) {
        world.at(world.now() + SECOND, () -> look(world));
        StoredState stored = world.database.stored();
        for (Vm vm : stored.vms().values()) {
            if (works(world, vm.id())) {
                if (downtimes.get(vm.id()) instanceof Downtime down) {
                    down.unbroken = 0;
                    if (++down.working >= WELL_SECONDS) {
                        downtimes.remove(vm.id());
                    }
                }
            } else if (couldRestart(world, stored, vm)) {
                Downtime down = downtimes.computeIfAbsent(vm.id(), _ -> new Downtime());
                down.working = 0;
                if (awaitsHost(stored, vm.id()) && ++down.awaitedHost <= BOOT_SECONDS) {
                    continue;
                }
                down.unbroken = awaitsWake(world, vm.id()) ? 0 : down.unbroken;
                if (++down.total > MOSTLY_DOWN_SECONDS || ++down.unbroken > DOWN_SECONDS) {
                    throw violated(
                            vm.id() + " has been down for " + (down.total + Math.min(down.awaitedHost, BOOT_SECONDS))
                                    + " s beside a host that could run it: "
                                    + stored.recoveries().get(vm.id()));
                }
            } else {
                downtimes.remove(vm.id());
            }
        }
    }

    private static boolean works(World world, VmId vm) {
        return any(
                world,
                vm,
                (process, host) -> process.worksOn(host) && host.keeper().reaches(process));
    }

    private static boolean awaitsHost(StoredState stored, VmId vm) {
        return stored.hostWork().values().stream()
                .anyMatch(work -> work.frozen().contains(vm));
    }

    /** Its storage is back, so the fault has a break. */
    private static boolean awaitsWake(World world, VmId vm) {
        return any(
                world, vm, (process, host) -> process.parked() && host.keeper().couldWake(process));
    }

    private static boolean any(World world, VmId vm, BiPredicate<SimProcess, SimHost> test) {
        for (SimHost host : world.hosts()) {
            for (SimProcess process : host.processes()) {
                if (process.vm.id().equals(vm) && test.test(process, host)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean couldRestart(World world, StoredState stored, Vm vm) {
        long lately = world.now() - SECOND;
        if (!wanted(world, stored, vm)
                || vm.priority() == RestartPriority.NEVER
                || stored.cluster().settings().haMode() != HaMode.ACTIVE
                || world.troubles.ledSince() > lately
                || !(stored.placements().get(vm.id()) instanceof Placement run)) {
            return false;
        }
        SimHost failed = world.host(run.servingHost());
        return world.troubles.leaseProves(failed)
                && world.hosts().stream().allMatch(host -> host == failed || world.troubles.until(host) < lately)
                && stored.hosts().values().stream()
                        .anyMatch(host -> !host.id().equals(failed.id) && takesAll(world, stored, host, vm));
    }

    private static boolean wanted(World world, StoredState stored, Vm vm) {
        return vm.requested() == RequestedState.STARTED
                && stored.fence(vm.id()).order() == null
                && !(world.keysLocked() && vm.encrypted());
    }

    /** It has room for all VMs that are down, so no priority keeps this one out. */
    private static boolean takesAll(World world, StoredState stored, Host host, Vm vm) {
        List<Vm> all = stored.vms().values().stream()
                .filter(each -> placedOn(stored, each.id(), host) || !works(world, each.id()))
                .toList();
        return host.admin() == AdminState.ENABLED
                && !stored.hostWork().containsKey(host.id())
                && all.stream().mapToLong(Vm::memoryBytes).sum()
                        <= world.settings().memoryPerHost()
                && all.stream().filter(Vm::hasPassthrough).count() <= 1
                && group(stored, vm)
                        .allMatch(id -> stored.vms().get(id) instanceof Vm member
                                && wanted(world, stored, member)
                                && !works(world, id)
                                && stored.rules().values().stream().allMatch(rule -> allows(world, rule, id, host)));
    }

    private static Stream<VmId> group(StoredState stored, Vm vm) {
        return Stream.concat(
                Stream.of(vm.id()),
                stored.rules().values().stream()
                        .filter(rule ->
                                rule instanceof Rule.Together && rule.vms().contains(vm.id()))
                        .flatMap(rule -> rule.vms().stream()));
    }

    private static boolean allows(World world, Rule rule, VmId vm, Host host) {
        Stream<VmId> others = rule.vms().stream().filter(other -> !other.equals(vm));
        return !rule.vms().contains(vm)
                || switch (rule) {
                    case Rule.VmHost on ->
                        !on.strict()
                                || on.hosts().stream()
                                        .anyMatch(each -> each.host().equals(host.id()));
                    case Rule.Apart apart ->
                        !apart.strict()
                                || others.allMatch(other ->
                                        works(world, other) && !placedOn(world.database.stored(), other, host));
                    case Rule.DependsOn after ->
                        !after.vm().equals(vm) || others.allMatch(other -> works(world, other));
                    case Rule.Together _ -> true;
                };
    }

    private static boolean placedOn(StoredState stored, VmId vm, Host host) {
        return stored.placements().get(vm) instanceof Placement run && run.live() && run.on(host.id()) != null;
    }
}
