package io.holdfast.simulator.invariant;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.simulator.world.Ending;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Section 3: a storage may hold a write for its bound. Until then nobody writes those disks, not even a woken run,
 * unless a start has had the storage refuse that write, or a lock-out has drained its host.
 */
public final class LateWritesLandFirst implements Invariant {
    /** @param stoppable false: root has sent it, or it goes to a shared disk, so it passes a lock-out on NFS */
    private record Held(
            SimProcess process,
            boolean retained,
            DatastoreId datastore,
            SimHost sender,
            boolean stoppable,
            long sentNanos,
            long untilNanos) {}

    private final Map<VmId, List<Held>> held = new HashMap<>();

    /** Those that were sent while the storage refused their host. They land only if it is let in meanwhile. */
    private final List<Held> refused = new ArrayList<>();

    private List<Held> heldOf(World world, SimProcess process) {
        List<Held> writes = held.computeIfAbsent(process.vm.id(), _ -> new ArrayList<>());
        writes.removeIf(write -> write.untilNanos() <= world.now()
                || world.storage(write.datastore()).drainedSince(write.sender().index, write.sentNanos()));
        return writes;
    }

    @Override
    public void started(World world, SimProcess process, SimHost host) {
        heldOf(world, process)
                .removeIf(write ->
                        write.stoppable() && world.storage(write.datastore()).locksOutAtStartOn(host));
    }

    /** The kernel has kept those writes open, so the guest does not repeat them. */
    @Override
    public void woken(World world, SimProcess process, SimHost host) {
        heldOf(world, process).removeIf(write -> write.process() == process && write.retained());
    }

    @Override
    public void guestEnded(World world, SimProcess process, SimHost host, Ending how) {
        if (!process.parked() && !process.incoming() && !process.shutsDown()) {
            parked(world, process, host);
        }
    }

    @Override
    public void parked(World world, SimProcess process, SimHost host) {
        for (DatastoreId id : process.writable()) {
            if (world.start.datastores().get(id) instanceof Datastore datastore) {
                boolean stoppable = process.hasGuest()
                        && process.vm.disks().stream()
                                .noneMatch(disk ->
                                        disk.shared() && disk.datastore().equals(id));
                (world.storage(id).refuses(host.index) ? refused : heldOf(world, process))
                        .add(new Held(
                                process,
                                host.retainsWrites(id),
                                id,
                                host,
                                stoppable,
                                world.now(),
                                world.now() + 1_000_000L * datastore.inFlightMillis()));
            }
        }
    }

    @Override
    public void admitted(World world, SimHost host, DatastoreId datastore) {
        refused.removeIf(write -> write.untilNanos() <= world.now());
        for (Held write : refused) {
            if (write.sender() == host && write.datastore().equals(datastore)) {
                throw violated(host.id + " is let in on " + datastore + ", while writes of "
                        + write.process().vm.id() + " may still arrive");
            }
        }
    }

    @Override
    public void writerBegins(World world, SimProcess process, SimHost host) {
        if (!heldOf(world, process).isEmpty()) {
            throw violated(process.vm.id() + " run " + process.run + " writes on " + host.id
                    + ", while older writes may still land");
        }
    }
}
