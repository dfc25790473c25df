package io.holdfast.simulator.invariant;

import io.holdfast.core.placement.Placement;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;

/** Section 4: a parked run never writes, and never wakes after it was given up or a later run was placed. */
public final class ParkedRunsRest implements Invariant {
    @Override
    public void writeLanded(World world, SimProcess process, SimHost host) {
        if (process.parked()) {
            throw violated("a write of " + process.vm.id() + " run " + process.run + " lands while it is parked");
        }
    }

    @Override
    public void woken(World world, SimProcess process, SimHost host) {
        Placement placement = world.database.stored().placements().get(process.vm.id());
        if (placement != null
                && (placement.run() > process.run || (placement.run() == process.run && !placement.live()))) {
            throw violated(process.vm.id() + " run " + process.run + " wakes on " + host.id + ", the journal says "
                    + placement);
        }
    }
}
