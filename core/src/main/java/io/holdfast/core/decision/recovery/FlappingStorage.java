package io.holdfast.core.decision.recovery;

import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.patience.Stalls;
import io.holdfast.core.text.Message;
import java.util.List;

/**
 * Adds up the time for which a host alone is without a datastore. Each return begins the {@link Patience} anew, so a
 * link that flaps would otherwise keep its guests frozen for ever.
 */
public final class FlappingStorage {
    /** The sum covers so many of the longest single wait: five minutes by default. */
    private static final int WAITS = 10;

    private FlappingStorage() {}

    /** Looks at the slots of a suspect host. Whoever sees them renews there. */
    public static void observed(StepDraft turn, HostId host, LeaseView leases) {
        for (LeaseView.Seen seen : leases.newest()) {
            if (seen.observation().unchangedMillis() >= turn.settings().lease().pausedMillis()) {
                stalls(turn, host, seen.observation().datastore());
            }
        }
    }

    /** The host does not renew there now, and another one does. */
    static void stalls(StepDraft turn, HostId host, DatastoreId datastore) {
        turn.leases = turn.leases.withStalls(
                HostCapacity.key(host, datastore), of(turn, host, datastore).seen(turn.nanos(), windowNanos(turn)));
    }

    /** The host reports between two stalls, each of which may be too short for its lease to expire. */
    public static void returned(StepDraft turn, HostId host, Report report) {
        for (LeaseStatus lease : report.leases()) {
            Stalls stalls = of(turn, host, lease.datastore());
            if (stalls.lastsUntil(turn.nanos()) && stalls.mostOf(turn.nanos(), windowNanos(turn))) {
                List<Vm> guests = turn.liveOn(host).stream()
                        .map(turn.vms()::get)
                        .filter(vm -> vm != null
                                && vm.writableDatastores().contains(lease.datastore())
                                && turn.placement(vm.id()).servingHost().equals(host))
                        .toList();
                ForcedRelocation.begin(
                        turn, host, guests, _ -> true, Message.SEEN_STORAGE_SILENT, turn.name(lease.datastore()));
            }
        }
    }

    /** A host that was off has not flapped, and none of its next guests has waited for it. */
    public static void rebooted(StepDraft turn, HostId host) {
        for (DatastoreId datastore : turn.datastores().keySet()) {
            if (!of(turn, host, datastore).spans().isEmpty()) {
                turn.leases = turn.leases.withStalls(HostCapacity.key(host, datastore), Stalls.NONE);
            }
        }
    }

    /** On this host, the VM would have waited for a disk most of the last minutes. */
    static boolean holdsUp(StepDraft turn, HostId host, Vm vm) {
        return vm.writableDatastores().stream()
                .anyMatch(datastore -> of(turn, host, datastore).mostOf(turn.nanos(), windowNanos(turn)));
    }

    private static Stalls of(StepDraft turn, HostId host, DatastoreId datastore) {
        return turn.leases.stalls().getOrDefault(HostCapacity.key(host, datastore), Stalls.NONE);
    }

    private static long windowNanos(StepDraft turn) {
        return 1_000_000L
                * WAITS
                * Math.max(turn.settings().storageWaitMillis(), turn.settings().patienceMillis());
    }
}
