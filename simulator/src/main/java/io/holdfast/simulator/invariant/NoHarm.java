package io.holdfast.simulator.invariant;

import io.holdfast.core.Change;
import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.VmId;
import io.holdfast.simulator.world.Failures;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Section 8, 8: no guest is ended while its host has not failed and nobody asked for it. {@link Failures} says what a
 * failure is.
 */
public final class NoHarm implements Invariant {
    private final Set<VmId> askedVms = new TreeSet<>();
    private final Set<HostId> askedHosts = new TreeSet<>();
    /** A person has put an old database back, with the wishes of its time. */
    private boolean restored;

    @Override
    public void attempted(World world, Request request) {
        switch (request) {
            case Request.StopVm stop -> askedVms.add(stop.vm());
            case Request.SetRequestedState set when set.state() != RequestedState.STARTED -> askedVms.add(set.vm());
            case Request.FenceVm fence when fence.kills() -> askedVms.add(fence.vm());
            case Request.MoveVm move when !move.live() -> askedVms.add(move.vm());
            case Request.SetAdminState set when set.admin() == AdminState.MAINTENANCE -> askedHosts.add(set.host());
            case Request.ShutDownHost down -> askedHosts.add(down.host());
            case Request.ConfirmIsolation confirm -> askedHosts.add(confirm.host());
            default -> {}
        }
    }

    @Override
    public void restored(World world) {
        restored = true;
    }

    @Override
    public void calm(World world) {
        askedVms.clear();
        askedHosts.clear();
        // Work that a paused HA holds back is still asked for.
        world.database.stored().hostWork().values().stream()
                .filter(work -> !work.back())
                .forEach(work -> askedHosts.add(work.host()));
        restored = false;
    }

    /** A guest that is parked or locked out is lost when its run is given up, though its process is killed later. */
    @Override
    public void beforeChange(World world, StoredState stored, long epoch, Change change, List<Change> transaction) {
        if (change instanceof Change.RecordProof record) {
            SimHost host = world.host(record.proof().host());
            for (SimProcess process : host.processes()) {
                if (process.vm.id().equals(record.vm()) && process.run == record.run() && process.hasGuest()) {
                    guestEnded(world, process, host, "given up");
                }
            }
        }
    }

    @Override
    public void guestEnded(World world, SimProcess process, SimHost host, String how) {
        boolean asked = restored || askedVms.contains(process.vm.id()) || askedHosts.contains(host.id);
        if (!asked && world.failures.excuse(process.vm.id()) == null) {
            throw violated(process.vm.id() + " run " + process.run + " is ended (" + how + "), though " + host.id
                    + " has not failed and nobody asked for it");
        }
    }
}
