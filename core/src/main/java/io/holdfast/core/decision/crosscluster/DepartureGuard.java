package io.holdfast.core.decision.crosscluster;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what is being copied to another cluster as it is. It judges what a request has done, so a new kind of request
 * needs no line here.
 */
public final class DepartureGuard {
    private DepartureGuard() {}

    /** Returns why the request must be refused; null: it harms no departure. */
    public static @Nullable Rejected after(StepDraft turn, StoredState before, Request request) {
        if (request instanceof Request.CrossCluster || request instanceof Request.AdoptRuns) {
            return null;
        }
        for (Departure departure : before.departures().values()) {
            Vm was = Objects.requireNonNull(before.vms().get(departure.vm()));
            if (harms(turn, before, departure, was)) {
                return Rejected.reject(
                        Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_VM_LEAVES, was.name(), departure.cluster());
            }
            if (departure.restarts() && stops(request, was.id())) {
                Departures.put(turn, departure.withoutRestart());
            }
        }
        return null;
    }

    private static boolean stops(Request request, VmId vm) {
        return (request instanceof Request.StopVm stop && stop.vm().equals(vm))
                || (request instanceof Request.SetRequestedState set && set.vm().equals(vm));
    }

    private static boolean harms(StepDraft turn, StoredState before, Departure departure, Vm was) {
        if (!(turn.vms().get(was.id()) instanceof Vm is) || !is.disks().equals(was.disks())) {
            return true;
        }
        boolean copying = departure.mayRun();
        if (!copying && is.requested() == RequestedState.STARTED) {
            return true;
        }
        List<SnapshotId> had = ready(before, was.id());
        List<SnapshotId> has = ready(turn.stored(), was.id());
        if (!has.containsAll(had) || (!copying && has.size() > had.size())) {
            return true;
        }
        // A disk that a revert has detached is free for any VM.
        return Departures.ship(before, was).disks().stream()
                .filter(disk -> is.disks().stream().noneMatch(disk::sameVolume))
                .anyMatch(disk -> Departures.otherWriter(turn, was.id(), disk) != null);
    }

    private static List<SnapshotId> ready(StoredState stored, VmId vm) {
        return Departures.readySnapshots(stored, vm).stream().map(Snapshot::id).toList();
    }
}
