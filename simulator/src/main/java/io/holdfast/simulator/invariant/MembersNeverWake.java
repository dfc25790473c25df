package io.holdfast.simulator.invariant;

import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;

/** Section 8, 11: a guest with a shared disk never goes on after a pause. Its partners may have evicted it. */
public final class MembersNeverWake implements Invariant {
    @Override
    public void woken(World world, SimProcess process, SimHost host) {
        goesOn(process, host, "after it was parked");
    }

    @Override
    public void continued(World world, SimProcess process, SimHost host) {
        goesOn(process, host, "after a live migration");
    }

    private void goesOn(SimProcess process, SimHost host, String when) {
        if (process.vm.sharesDisks()) {
            throw violated(process.vm.id() + " run " + process.run + " goes on with its old writes on " + host.id + " "
                    + when);
        }
    }
}
