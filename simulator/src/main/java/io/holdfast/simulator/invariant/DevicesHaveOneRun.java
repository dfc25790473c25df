package io.holdfast.simulator.invariant;

import io.holdfast.core.Change;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.List;
import java.util.Objects;

/** Section 8, 13: no host gets more runs than it has devices for, and none of them is parked or migrated live. */
public final class DevicesHaveOneRun implements Invariant {
    @Override
    public void beforeChange(World world, StoredState stored, long epoch, Change change, List<Change> transaction) {
        // An adoption replaces the old placements one by one.
        if (!(change instanceof Change.PutPlacement(Placement run))
                || devices(stored, run) == 0
                || NoPlacementWithoutProof.adopts(transaction)) {
            return;
        }
        if (run.migrating()) {
            throw violated(run.vm() + " migrates live with a device");
        }
        int asked = stored.placements().plus(run.vm(), run).values().stream()
                .filter(each -> each.host().equals(run.host()))
                .mapToInt(each -> devices(stored, each))
                .sum();
        if (asked
                > Objects.requireNonNull(stored.hosts().get(run.host()))
                        .deviceLabels()
                        .size()) {
            throw violated(run.vm() + " is placed on " + run.host() + ", whose devices are taken");
        }
    }

    private static int devices(StoredState stored, Placement run) {
        return run.live() && stored.vms().get(run.vm()) instanceof Vm vm
                ? vm.hardware().devices().passthrough().size()
                : 0;
    }

    @Override
    public void parked(World world, SimProcess process, SimHost host) {
        if (process.vm.hasPassthrough()) {
            throw violated(process.vm.id() + " is parked on " + host.id + ", while its device works on");
        }
    }
}
