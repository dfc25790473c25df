package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Event;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.WithdrawnHosts;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What it means that a host which reports no longer renews on a datastore. Its guests wait for their disks, or are
 * parked. They are ended only when the fault is this host's alone and another host takes them.
 *
 * <pre>
 * no other host renews there, or the storage is full   nothing
 * no carrier, no path, or out of Ceph                  restart elsewhere after the patience
 * silent                                               restart elsewhere after storageWait
 * away again and again                                 restart elsewhere by {@link FlappingStorage}
 * </pre>
 *
 * <p>The same holds for a guest that is leaving by a live move. A move to such a host is cancelled.
 */
public final class StorageLoss {
    private static final int SLOTS_PER_CEPH_OBJECT = 16;

    /** After a long silence, Linux dials an NFS server only this often. */
    private static final long NFS_REDIAL_MILLIS = 60_000;

    private StorageLoss() {}

    /** Looks at the leases in a report. */
    public static void reported(StepDraft turn, HostId host, Report report) {
        for (LeaseStatus lease : report.leases()) {
            if (!fresh(turn, lease)
                    && !lease.legs().full()
                    && !turn.liveOn(host).isEmpty()
                    && servesAny(turn, lease.datastore())) {
                judge(turn, host, lease);
            }
        }
    }

    private static boolean servesAny(StepDraft turn, DatastoreId datastore) {
        return turn.health.values().stream()
                .anyMatch(other -> other.reporting()
                        && other.lease(datastore) instanceof LeaseStatus its
                        && fresh(turn, its)
                        && !WithdrawnHosts.isOut(turn, other.host(), datastore));
    }

    private static boolean fresh(StepDraft turn, LeaseStatus lease) {
        return lease.fresh(turn.settings().lease().pausedMillis());
    }

    private static void judge(StepDraft turn, HostId host, LeaseStatus lease) {
        FlappingStorage.stalls(turn, host, lease.datastore());
        // Without an age, the host can read the datastore and can't begin a generation there.
        long since = lease.ageMillis() >= 0
                ? lease.renewedNanos(turn.nanos())
                : turn.leases.neverHeld().getOrDefault(HostCapacity.key(host, lease.datastore()), turn.nanos());
        boolean noWay = lease.noCarrier() || (!lease.paths().isEmpty() && lease.pathsUp() == 0);
        // A host with one leg keeps the patience that its F was chosen for.
        boolean silentLong = lease.legs().two()
                && Patience.over(turn, since, waitMillis(turn, lease), lease.nfs() == null ? 0 : NFS_REDIAL_MILLIS);
        Predicate<Vm> waited = vm -> silentLong
                || FlappingStorage.holdsUp(turn, host, vm)
                || (noWay && Patience.over(turn, since, turn.settings().patienceMillis(vm.ha())));
        Message seen = noWay ? Message.SEEN_NO_CARRIER : Message.SEEN_STORAGE_SILENT;
        relocate(turn, host, lease.datastore(), noWay || silentLong, waited, seen);
    }

    /** Only a survey that has just found the path broken ends guests. The stored alarm outlasts the repair. */
    public static void withdrawn(StepDraft turn, Event.WithdrawalRead read) {
        long since = read.cutOffSinceNanos();
        if (read.host() instanceof HostId host
                && since != 0
                && turn.leading
                && WithdrawnHosts.isOut(turn, host, read.datastore())
                && turn.health(host).reporting()
                && servesAny(turn, read.datastore())) {
            Predicate<Vm> waited =
                    vm -> Patience.over(turn, since, turn.settings().patienceMillis(vm.ha()));
            relocate(turn, host, read.datastore(), true, waited, Message.SEEN_CEPH_WITHDRAWN);
        }
    }

    /** @param callOff also the moves towards this host end */
    private static void relocate(
            StepDraft turn, HostId host, DatastoreId datastore, boolean callOff, Predicate<Vm> waited, Message seen) {
        List<Vm> guests = new ArrayList<>();
        for (VmId id : turn.liveOn(host)) {
            Placement whole = turn.placement(id);
            if (turn.vms().get(id) instanceof Vm vm && vm.writableDatastores().contains(datastore)) {
                if (whole.servingHost().equals(host)) {
                    guests.add(vm);
                } else if (callOff) {
                    LiveMigrations.callOff(turn, whole);
                }
            }
        }
        String name = turn.name(datastore);
        if (!ForcedRelocation.begin(turn, host, guests, waited, seen, name).isEmpty()) {
            turn.tell(Message.HOST_VERDICT_STORAGE_LOST, About.of(host), turn.name(host), name);
        }
    }

    /** While a path works, the host gets the time that it needs to leave the others. */
    private static long waitMillis(StepDraft turn, LeaseStatus lease) {
        long wait = (mayHangAlone(turn, lease) ? 2L : 1L) * turn.settings().storageWaitMillis();
        return lease.pathsUp() > 0 ? Math.max(wait, lease.pathPauseMillis() + LeaseProfile.RESUME_MILLIS) : wait;
    }

    /**
     * One request may hang for longer than the default wait while the storage is well: a lost Fibre Channel frame waits
     * for the SCSI time-out, and a hanging disk of Ceph holds up only the hosts whose lease object lies there.
     */
    private static boolean mayHangAlone(StepDraft turn, LeaseStatus lease) {
        Datastore datastore = turn.datastores().get(lease.datastore());
        boolean ceph = datastore != null && datastore.location() instanceof Datastore.Location.Ceph;
        return lease.pathsUp() > 0
                || (ceph && turn.hosts().values().stream().anyMatch(host -> host.leaseSlot() >= SLOTS_PER_CEPH_OBJECT));
    }

    /** The guest can't reach a datastore of its disks, or that is full: whatever it seems to lack comes from there. */
    public static boolean holdsUp(StepDraft turn, VmId id, HostId host) {
        Vm vm = turn.vms().get(id);
        for (DatastoreId datastore : vm == null ? List.<DatastoreId>of() : vm.writableDatastores()) {
            LeaseStatus lease = turn.health(host).lease(datastore);
            if (lease != null
                    && lease.legs().two()
                    && (!fresh(turn, lease) || lease.legs().full())) {
                return true;
            }
        }
        return false;
    }

    /** As {@link #holdsUp}, or such a pause has ended within so many milliseconds. */
    static boolean heldUpWithin(StepDraft turn, Vm vm, HostId host, long millis) {
        for (DatastoreId datastore : vm.writableDatastores()) {
            LeaseStatus lease = turn.health(host).lease(datastore);
            if (lease != null
                    && lease.legs().sincePauseMillis() > 0
                    && lease.legs().sincePauseMillis() < millis) {
                return true;
            }
        }
        return holdsUp(turn, vm.id(), host);
    }
}
