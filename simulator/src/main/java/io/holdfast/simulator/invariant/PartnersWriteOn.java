package io.holdfast.simulator.invariant;

import io.holdfast.core.Command;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;

/** Section 8, 12: no take-over hits another VM of a shared disk, and no lock-out hits one whose host is well. */
public final class PartnersWriteOn implements Invariant {
    /** By then a leader has heard that a host is well again. */
    private static final long HEARD_NANOS = 10_000_000_000L;

    @Override
    public void takenOver(World world, SimProcess starting, SimProcess client) {
        if (!starting.vm.id().equals(client.vm.id())) {
            throw violated("the start of " + starting.vm.id() + " locks out its partner " + client.vm.id());
        }
    }

    @Override
    public void commanded(World world, SimManager manager, Command command) {
        if (!(command instanceof Command.LockOut)) {
            return;
        }
        SimHost host = world.host(command.host());
        for (SimProcess process : host.processes()) {
            if (process.vm.sharesDisks() && world.now() - world.troubles.until(host) > HEARD_NANOS) {
                throw violated(process.vm.id() + " is locked out, though " + host.id + " is well");
            }
        }
    }
}
