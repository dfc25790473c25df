package io.holdfast.simulator.invariant;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.simulator.world.Ending;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.HashMap;
import java.util.Map;

/** Section 3: a storage may hold a write for its bound. Until then nobody writes those disks, not even a woken run. */
public final class LateWritesLandFirst implements Invariant {
    private final Map<VmId, Long> heldUntil = new HashMap<>();

    @Override
    public void guestEnded(World world, SimProcess process, SimHost host, Ending how) {
        if (!process.parked() && !process.incoming() && !process.shutsDown()) {
            parked(world, process, host);
        }
    }

    @Override
    public void parked(World world, SimProcess process, SimHost host) {
        for (DatastoreId id : process.writable()) {
            // A lock-out has dropped what the storage held of this host.
            if (world.start.datastores().get(id) instanceof Datastore datastore
                    && !world.storage(id).refuses(host.index)) {
                heldUntil.merge(process.vm.id(), world.now() + 1_000_000L * datastore.inFlightMillis(), Math::max);
            }
        }
    }

    @Override
    public void writerBegins(World world, SimProcess process, SimHost host) {
        if (world.now() < heldUntil.getOrDefault(process.vm.id(), 0L)) {
            throw violated(process.vm.id() + " run " + process.run + " writes on " + host.id
                    + ", while older writes may still land");
        }
    }
}
