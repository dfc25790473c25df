package io.holdfast.simulator.invariant;

import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.HashMap;
import java.util.Map;

/**
 * A parked guest that could be woken is woken, also while faults last. It could if its host works and reaches its
 * disks, and a leader has a way to that host: the network, or another host and the storage.
 */
public final class NobodyStaysFrozen implements Invariant {
    private static final long MILLI = 1_000_000L;
    private static final long LOOK = 250 * MILLI;

    /** What an operator would bear, on top of the writes in flight. */
    private static final long BOUND = 25_000 * MILLI;

    /** Since when a guest could be woken, under one leader. */
    private record Chance(long epoch, long sinceNanos) {}

    private Map<SimProcess, Chance> chances = Map.of();
    private boolean looking;

    @Override
    public void writerBegins(World world, SimProcess process, SimHost host) {
        if (!looking) {
            looking = true;
            world.at(world.now() + LOOK, () -> look(world));
        }
    }

    private void look(World world) {
        world.at(world.now() + LOOK, () -> look(world));
        Map<SimProcess, Chance> before = chances;
        chances = new HashMap<>();
        SimManager leader = world.leader();
        if (leader == null || world.database.isOld()) {
            return;
        }
        long epoch = leader.state().epoch();
        StoredState journal = world.database.stored();
        for (SimHost host : world.hosts()) {
            for (SimProcess process : host.processes()) {
                if (process.parked() && wanted(journal, host, process) && possible(world, leader, host, process)) {
                    Chance chance = before.get(process) instanceof Chance known && known.epoch == epoch
                            ? known
                            : new Chance(epoch, world.now());
                    chances.put(process, chance);
                    long nanos = world.now() - chance.sinceNanos;
                    if (nanos > BOUND + inFlightNanos(journal)) {
                        throw violated(process.vm.id() + " run " + process.run + " stays parked on " + host.id
                                + ", although it could have been woken for " + nanos / MILLI + " ms");
                    }
                }
            }
        }
    }

    private static long inFlightNanos(StoredState journal) {
        return MILLI
                * journal.datastores().values().stream()
                        .mapToInt(Datastore::inFlightMillis)
                        .max()
                        .orElse(0);
    }

    /** The journal has this run as the VM's only one, and holds no order to end it. */
    private static boolean wanted(StoredState journal, SimHost host, SimProcess process) {
        VmId id = process.vm.id();
        return journal.placements().get(id) instanceof Placement placement
                && placement.only(process.run)
                && placement.host().equals(host.id)
                && journal.vms().get(id) instanceof Vm vm
                && vm.requested() == RequestedState.STARTED
                && !journal.fence(id).doomed()
                && !(journal.recoveries().get(id) instanceof Recovery recovery && recovery.leaving());
    }

    /** A lease is given back over the network only. So a letter needs those of unplugged disks too. */
    private static boolean possible(World world, SimManager leader, SimHost host, SimProcess process) {
        return host.keeper().couldWake(process)
                && (host.agent().talksTo(leader)
                        || (host.keeper().reachesAllLeases(process)
                                && world.hosts().stream()
                                        .anyMatch(other -> other.agent().passesWakesOn(leader)
                                                && other.keeper().reachesAllLeases(process))));
    }
}
