package io.holdfast.simulator.invariant;

import io.holdfast.core.Change;
import io.holdfast.core.RunKey;
import io.holdfast.core.StoredState;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Section 3, "Proofs for guests": a run that was declared ended never runs again, and neither does its guest in another
 * run. A VM that is held is not started.
 */
public final class DeclaredEndedStaysSilent implements Invariant {
    private final Map<VmId, Long> declared = new HashMap<>();
    /** For the target of a live move: the run from which its guest comes. */
    private final Map<RunKey, Long> sources = new HashMap<>();

    @Override
    public void beforeChange(World world, StoredState stored, long epoch, Change change, List<Change> transaction) {
        if (change instanceof Change.PutGuestFence put) {
            declare(world, put.fence());
        } else if (change instanceof Change.PutPlacement put) {
            Placement next = put.placement();
            Placement before = stored.placements().get(next.vm());
            if (next.source() != null) {
                sources.put(new RunKey(next.vm(), next.run()), next.source().run());
            } else if (next.live()
                    && before != null
                    && !before.live()
                    && stored.fence(next.vm()).held()) {
                throw violated(next.vm() + " is started as run " + next.run() + " while it is held");
            }
        }
    }

    private void declare(World world, GuestFence fence) {
        if (fence.endedRun() <= declared.getOrDefault(fence.vm(), 0L)) {
            return;
        }
        declared.put(fence.vm(), fence.endedRun());
        for (SimHost host : world.hosts()) {
            for (SimProcess process : host.processes()) {
                if (process.vm.id().equals(fence.vm()) && process.hasGuest() && !process.parked()) {
                    check(process, process.run, "still runs", host);
                }
            }
        }
    }

    @Override
    public void writerBegins(World world, SimProcess process, SimHost host) {
        check(process, process.run, "begins to write", host);
    }

    @Override
    public void woken(World world, SimProcess process, SimHost host) {
        check(process, process.run, "wakes", host);
    }

    @Override
    public void continued(World world, SimProcess process, SimHost host) {
        check(process, sources.getOrDefault(new RunKey(process.vm.id(), process.run), process.run), "goes on", host);
    }

    @Override
    public void restored(World world) {
        declared.clear();
        sources.clear();
    }

    private void check(SimProcess process, long run, String deed, SimHost host) {
        if (run <= declared.getOrDefault(process.vm.id(), 0L)) {
            throw violated("the guest of " + process.vm.id() + " run " + run + " was declared ended, and " + deed
                    + " on " + host.id);
        }
    }
}
