package io.holdfast.core.datastores;

import io.holdfast.core.Alarm;
import io.holdfast.core.StoredState;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.renewals.Renewal;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What follows while a datastore exists as two copies: no VM crosses between them. {@link CopySearch} finds them. */
public record Copies(StoredState stored, Map<HostId, HostHealth> health) {
    /** A report is up to one interval older than another, and a read up to half a renewal older than its report. */
    static final int LATE_RENEWALS = 4;

    /** So many peers tell whether a host has come up on a copy. */
    private static final int PEERS = 8;

    private @Nullable Alarm alarm(DatastoreId datastore) {
        return stored.alarms().isEmpty()
                ? null
                : stored.alarms().get(Message.ALARM_DATASTORE_COPIES.name() + "/" + datastore.value());
    }

    Sides sides(DatastoreId datastore) {
        return Sides.of(alarm(datastore));
    }

    @Nullable
    LeaseStatus lease(HostId host, DatastoreId datastore) {
        return health.get(host) instanceof HostHealth known ? known.lease(datastore) : null;
    }

    @Nullable
    Renewal renewal(HostId host, DatastoreId datastore) {
        return Renewal.of(lease(host, datastore), stored.cluster().settings().lease());
    }

    boolean leadsElsewhere(HostId host, DatastoreId datastore) {
        return lease(host, datastore) instanceof LeaseStatus lease
                && lease.legs().leadsElsewhere();
    }

    /** The hosts that would open another copy of this VM's disks than the one with its latest data. */
    public List<HostId> barred(Vm vm) {
        List<HostId> result = new ArrayList<>();
        if (!stored.alarms().isEmpty()) {
            vm.datastores().forEach(datastore -> result.addAll(barred(vm, datastore)));
        }
        return result;
    }

    private List<HostId> barred(Vm vm, DatastoreId datastore) {
        if (alarm(datastore) == null) {
            return List.of();
        }
        Sides sides = sides(datastore);
        int side = sides.of(stored.placements().get(vm.id()), datastore);
        return stored.hosts().keySet().stream()
                .filter(host -> off(sides, side, host, datastore))
                .toList();
    }

    private boolean off(Sides sides, int side, HostId host, DatastoreId datastore) {
        return leadsElsewhere(host, datastore) || (sides.split() && (side == Sides.UNKNOWN || sides.of(host) != side));
    }

    /** Why this host is {@link #barred}; null: it is not. */
    public @Nullable Waiting whyNot(Vm vm, HostId host) {
        for (DatastoreId id : vm.datastores()) {
            if (barred(vm, id).contains(host) && stored.datastores().get(id) instanceof Datastore datastore) {
                String name = Objects.requireNonNull(stored.hosts().get(host)).name();
                return new Waiting(Waiting.Reason.TWO_COPIES, List.of(name, datastore.name()));
            }
        }
        return null;
    }

    /** A datastore of this VM whose latest data this host would miss if it dialled now; null: there is none. */
    public @Nullable DatastoreId missed(Vm vm, HostId host) {
        return vm.datastores().stream()
                .filter(id -> barred(vm, id).contains(host) || cameUpOnACopy(host, id) || unwitnessed(host, id))
                .findFirst()
                .orElse(null);
    }

    /** The host has found its slot older, and none of the datastore's other hosts has seen it renew since. */
    private boolean unwitnessed(HostId host, DatastoreId datastore) {
        if (!(lease(host, datastore) instanceof LeaseStatus own && own.legs().fellBack())) {
            return false;
        }
        List<Host> peers = stored.hosts().values().stream()
                .filter(peer -> !peer.id().equals(host) && peer.datastores().contains(datastore))
                .toList();
        return !peers.isEmpty() && peers.stream().noneMatch(peer -> sees(peer.id(), host, own));
    }

    private boolean sees(HostId peer, HostId host, LeaseStatus own) {
        return health.get(peer) instanceof HostHealth known
                && known.report() instanceof Report report
                && report.observationsOf(host).stream()
                        .anyMatch(slot ->
                                slot.datastore().equals(own.datastore()) && slot.generation() >= own.generation());
    }

    /** This host must not work on the volumes there. */
    public boolean astray(HostId host, DatastoreId datastore) {
        Sides sides = sides(datastore);
        return off(sides, sides.original(), host, datastore) || cameUpOnACopy(host, datastore);
    }

    /**
     * The observer may read another copy than the host renews on. There the slot stands still whatever the host does.
     */
    public boolean apart(HostId observer, HostId host, DatastoreId datastore) {
        Sides sides = sides(datastore);
        return leadsElsewhere(observer, datastore)
                || (sides.of(host) != Sides.UNKNOWN && sides.of(host) != sides.of(observer));
    }

    /**
     * For the seconds before the alarm: a peer lacks this host's renewals, and the host has found its slot older, or
     * holds a new generation and lacks the peer's. A host that is cut off lacks them too, but holds none.
     */
    public boolean cameUpOnACopy(HostId host, DatastoreId datastore) {
        if (!(health.get(host) instanceof HostHealth known && known.report() instanceof Report report)
                || !(known.lease(datastore) instanceof LeaseStatus own)
                || sides(datastore).split()) {
            return false;
        }
        return report.observations().stream()
                .filter(slot -> slot.datastore().equals(datastore)
                        && health.get(slot.host()) instanceof HostHealth peer
                        && peer.renews(datastore))
                .limit(PEERS)
                .anyMatch(slot ->
                        (own.legs().fellBack() || (own.held() && behind(slot))) && lackedFor(slot.host(), host, own));
    }

    /** In a large cluster the peer may not read this host's slot. Then those who do speak for it. */
    private boolean lackedFor(HostId peer, HostId host, LeaseStatus own) {
        boolean unread = health.get(peer) instanceof HostHealth known
                && known.report() instanceof Report report
                && report.leavesOut(own.datastore())
                && report.observationsOf(host).isEmpty();
        return unread
                ? health.values().stream()
                        .anyMatch(other -> other.renews(own.datastore()) && lacks(other.host(), host, own))
                : lacks(peer, host, own);
    }

    private boolean behind(LeaseObservation slot) {
        return renewal(slot.host(), slot.datastore()) instanceof Renewal made
                && made.generation() == slot.generation()
                && made.missedBy(slot, LATE_RENEWALS);
    }

    private boolean lacks(HostId peer, HostId host, LeaseStatus own) {
        return health.get(peer) instanceof HostHealth known
                && known.report() instanceof Report report
                && report.observationsOf(host).stream()
                        .anyMatch(slot -> slot.datastore().equals(own.datastore())
                                && slot.observerHeld()
                                && (slot.generation() < own.generation()
                                        || (own.legs().fellBack()
                                                && slot.unchangedMillis()
                                                        >= 2L
                                                                * stored.cluster()
                                                                        .settings()
                                                                        .lease()
                                                                        .renewMillis()
                                                && own.sequence() - slot.sequence() > LATE_RENEWALS)));
    }
}
