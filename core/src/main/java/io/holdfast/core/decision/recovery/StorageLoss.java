package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What it means that a host which reports no longer renews on a datastore. Its guests wait for their disks, or are
 * parked. They are ended only when the fault is this host's alone and another host takes them.
 *
 * <pre>
 * no other host renews there, or the storage is full          nothing
 * no carrier or no path, and most others renew undisturbed    restart elsewhere after 3 s
 * silent, and no host has come back for storageWait           restart elsewhere after storageWait
 * </pre>
 *
 * <p>The same holds for a guest that is leaving by a live move. A move to such a host is cancelled.
 */
public final class StorageLoss {
    private static final long MILLI = 1_000_000L;

    /** A card that resets its link is back sooner. */
    private static final int NO_CARRIER_MILLIS = 3000;

    /**
     * A host with one leg kills its guests at F anyway. Later than this, a switch's ports may be coming up one by one.
     */
    private static final int ONE_LEG_UNTIL_MILLIS = 5000;

    private static final int SLOTS_PER_CEPH_OBJECT = 16;

    private StorageLoss() {}

    /** @param last the host's report before; null: none, or it has been away since */
    public static void reported(StepDraft turn, HostId host, @Nullable Report last, Report report) {
        for (int at = 0; at < report.leases().size(); at++) {
            LeaseStatus lease = report.leases().get(at);
            if (lease.legs().full()) {
                // No restart could help. The waiting begins when there is room again.
                turn.leases = turn.leases.withReturn(lease.datastore(), turn.nanos());
            } else if (!fresh(turn, lease)) {
                if (last != null
                        && at < last.leases().size()
                        && readsAgain(turn, last.leases().get(at), lease)) {
                    turn.leases = turn.leases.withReturn(lease.datastore(), turn.nanos());
                }
                judge(turn, host, lease);
            } else if (last == null
                    || at >= last.leases().size()
                    || !fresh(turn, last.leases().get(at))
                    // The first port of a restarted switch may be back before its host's lease counts as paused.
                    || (last.leases().get(at).noCarrier() && !lease.noCarrier())) {
                turn.leases = turn.leases.withReturn(lease.datastore(), turn.nanos());
            }
        }
    }

    private static boolean fresh(StepDraft turn, LeaseStatus lease) {
        return lease.renews() && lease.ageMillis() < turn.settings().lease().pausedMillis();
    }

    /** A host that can't begin a generation, for example with a full disk, shows its return only by its reads. */
    private static boolean readsAgain(StepDraft turn, LeaseStatus before, LeaseStatus lease) {
        if (lease.held() || lease.readAfter().epoch() != turn.epoch()) {
            return false;
        }
        long pausedNanos = MILLI * turn.settings().lease().pausedMillis();
        // A host that was without grants could not tell when it read.
        return before.readAfter().epoch() == turn.epoch()
                ? lease.readAfter().nanos() - before.readAfter().nanos() >= pausedNanos
                : turn.nanos() - lease.readAfter().nanos() < pausedNanos;
    }

    private static void judge(StepDraft turn, HostId host, LeaseStatus lease) {
        if (turn.liveOn(host).isEmpty()) {
            return;
        }
        int renewing = 0;
        int failing = 0;
        long calmMillis = (turn.nanos() - turn.leases.returnedNanos(lease.datastore())) / MILLI;
        for (HostHealth other : turn.health.values()) {
            LeaseStatus its = other.reporting() ? other.lease(lease.datastore()) : null;
            if (its != null && !other.host().equals(host) && its.legs().sincePauseMillis() > 0) {
                // A short pause may fall between two reports.
                calmMillis =
                        Math.min(calmMillis, its.legs().sincePauseMillis() + turn.now.millisSince(other.heardNanos()));
            }
            if (its != null && fresh(turn, its) && !its.noCarrier()) {
                renewing++;
            } else if (its != null || cannotTell(other, lease.datastore())) {
                failing++;
            }
        }
        // Without an age, the host can read the datastore and can't begin a generation there.
        long silentMillis = lease.ageMillis() >= 0
                ? lease.ageMillis()
                : turn.now.millisSince(
                        turn.leases.neverHeld().getOrDefault(HostCapacity.key(host, lease.datastore()), turn.nanos()));
        long waitMillis = turn.settings().storageWaitMillis();
        if (renewing >= failing && cutOff(lease, calmMillis) && anotherWentOn(turn, lease)) {
            leave(turn, host, lease.datastore(), Message.SEEN_NO_CARRIER);
        } else if (renewing > 0
                && lease.legs().two()
                && silentMillis >= (mayHangAlone(turn, lease) ? 2 * waitMillis : waitMillis)
                && (calmMillis >= waitMillis || waitedLongEnough(turn, lease, silentMillis))) {
            leave(turn, host, lease.datastore(), Message.SEEN_STORAGE_SILENT);
        }
    }

    /** The host lives and does not report. It may have been without its carrier too. */
    private static boolean cannotTell(HostHealth health, DatastoreId datastore) {
        return health.suspicion() instanceof Suspicion suspicion
                && suspicion.verdict() != Verdict.DEAD
                && health.lease(datastore) != null;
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

    /** Another host has renewed well after this one's last renewal: the storage has not stopped for all of them. */
    private static boolean anotherWentOn(StepDraft turn, LeaseStatus lease) {
        long youngerThan = lease.ageMillis() - 2L * turn.settings().lease().renewMillis();
        return turn.health.values().stream().anyMatch(other -> {
            LeaseStatus its = other.reporting() ? other.lease(lease.datastore()) : null;
            return its != null
                    && its.renews()
                    && its.ageMillis() + turn.now.millisSince(other.heardNanos()) < youngerThan;
        });
    }

    /** The host has positive evidence, and no other host has come back since: so no switch is restarting. */
    private static boolean cutOff(LeaseStatus lease, long calmMillis) {
        boolean noWay = lease.noCarrier() || (!lease.paths().isEmpty() && lease.pathsUp() == 0);
        return noWay
                && lease.ageMillis() >= NO_CARRIER_MILLIS
                && calmMillis >= lease.ageMillis()
                && (lease.legs().two() || (lease.held() && lease.ageMillis() <= ONE_LEG_UNTIL_MILLIS));
    }

    /** A third host comes and goes, while another one has renewed without a pause for many waits. */
    private static boolean waitedLongEnough(StepDraft turn, LeaseStatus lease, long silentMillis) {
        long limitMillis =
                (long) ClusterSettings.MOST_STORAGE_WAITS * turn.settings().storageWaitMillis();
        return silentMillis >= limitMillis
                && turn.health.values().stream().anyMatch(other -> {
                    LeaseStatus its = other.reporting() ? other.lease(lease.datastore()) : null;
                    return its != null
                            && fresh(turn, its)
                            && its.legs().two()
                            && turn.now.millisSince(other.steadySinceNanos()) >= limitMillis
                            && (its.legs().sincePauseMillis() >= limitMillis
                                    || (its.legs().sincePauseMillis() == 0
                                            && its.sequence()
                                                            * turn.settings()
                                                                    .lease()
                                                                    .renewMillis()
                                                    >= limitMillis));
                });
    }

    private static void leave(StepDraft turn, HostId host, DatastoreId datastore, Message seen) {
        List<Vm> candidates = new ArrayList<>();
        List<Vm> taken = new ArrayList<>();
        for (VmId id : turn.liveOn(host)) {
            Vm vm = turn.vms().get(id);
            Placement whole = Objects.requireNonNull(turn.placements().get(id));
            if (vm == null || !vm.writableDatastores().contains(datastore)) {
                continue;
            }
            if (!whole.servingHost().equals(host)) {
                LiveMigrations.callOff(turn, whole);
            } else if (ForcedRelocation.wanted(turn, vm, turn.liveHere(id, host))) {
                (hasRoomAtTarget(turn, vm, whole) ? taken : candidates).add(vm);
            }
        }
        if (!candidates.isEmpty()) {
            taken.addAll(RestartPlanning.takenElsewhere(turn, candidates, host));
        }
        if (!taken.isEmpty()) {
            turn.tell(Message.HOST_VERDICT_STORAGE_LOST, About.of(host), turn.name(host), turn.name(datastore));
        }
        taken.forEach(vm -> ForcedRelocation.begin(turn, turn.liveHere(vm.id(), host), seen, turn.name(datastore)));
    }

    /** The room that a live move holds is this VM's own, though no plan sees it as free. */
    private static boolean hasRoomAtTarget(StepDraft turn, Vm vm, Placement whole) {
        HostHealth health = turn.health(whole.host());
        return whole.migrating()
                && turn.hosts().get(whole.host()) instanceof Host target
                && HostCapacity.whyNotEligible(turn, target) == null
                && vm.nics().stream().noneMatch(nic -> health.networksDown().containsKey(nic.network()))
                && vm.writableDatastores().stream()
                        .allMatch(id ->
                                health.lease(id) instanceof LeaseStatus its && fresh(turn, its) && !its.noCarrier());
    }

    /** The guest can't reach a datastore of its disks, or that is full: whatever it seems to lack comes from there. */
    static boolean holdsUp(StepDraft turn, VmId id, HostId host) {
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
