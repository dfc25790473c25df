package io.holdfast.core.decision.report;

import io.holdfast.core.About;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.List;

/** Tells a datastore that is away for everybody from a host that has lost its path. This only chooses the words. */
final class DatastoreOutage {
    /** Beyond E, for which a host may wait before it takes over its slot. Mounts and logins at boot take less. */
    private static final int NEVER_HELD_MILLIS = 20_000;

    private DatastoreOutage() {}

    /**
     * A host no longer renews its lease there. The alarm names the datastore if no host can write there, else the host.
     */
    static void alarm(StepDraft turn, HostId host, DatastoreId datastore) {
        String name = turn.name(datastore);
        LeaseStatus own = turn.health(host).lease(datastore);
        if (own != null && own.legs().full()) {
            turn.raise(Message.ALARM_DATASTORE_NO_ROOM, datastore.value(), List.of(name));
            return;
        }
        if (turn.alarmed(Message.ALARM_DATASTORE_DOWN, datastore.value())) {
            return;
        }
        if (!forEverybody(turn, datastore)) {
            turn.raise(Message.ALARM_STORAGE, host.value() + "/" + datastore.value(), List.of(turn.name(host), name));
        } else {
            turn.announce(Message.ALARM_DATASTORE_DOWN, datastore.value(), About.CLUSTER, name);
        }
    }

    /**
     * Two hosts or more report on it, and none renews. Hosts reach F one after the other, so half of F counts. One host
     * is enough where it may store that Ceph itself.
     */
    static boolean forEverybody(StepDraft turn, DatastoreId datastore) {
        int failing = 0;
        boolean stores = false;
        for (HostHealth host : turn.health.values()) {
            LeaseStatus lease = host.reporting() ? host.lease(datastore) : null;
            if (lease != null) {
                if (lease.renews()
                        && lease.ageMillis() < turn.settings().lease().lossMillis() / 2) {
                    return false;
                }
                failing++;
                stores |= host.report() instanceof Report report && report.serviceMemoryBytes() > 0;
            }
        }
        return failing >= 2
                || (stores
                        && turn.datastores().get(datastore) instanceof Datastore known
                        && known.location() instanceof Datastore.Location.Ceph);
    }

    /** Some host says that the datastore refuses its renewals for lack of room. */
    static boolean full(StepDraft turn, DatastoreId datastore) {
        return turn.health.values().stream().anyMatch(host -> {
            LeaseStatus lease = host.reporting() ? host.lease(datastore) : null;
            return lease != null && lease.legs().full();
        });
    }

    /** A host that has booted without its datastore loses no lease, so nothing else would tell. */
    static void neverHeld(StepDraft turn, HostId host, LeaseStatus lease) {
        boolean never = !lease.held() && lease.ageMillis() < 0;
        if (!never && turn.leases.neverHeld().isEmpty()) {
            return;
        }
        String subject = host.value() + "/" + lease.datastore().value();
        Long since = turn.leases.neverHeld().get(subject);
        if (!never) {
            turn.leases = turn.leases.withNeverHeld(turn.leases.neverHeld().minus(subject));
        } else if (since == null) {
            turn.leases = turn.leases.withNeverHeld(turn.leases.neverHeld().plus(subject, turn.nanos()));
        } else if (turn.now.millisSince(since)
                        >= NEVER_HELD_MILLIS + turn.settings().lease().expiryMillis()
                && !turn.alarmed(Message.ALARM_STORAGE_MISSING, subject)
                && !turn.alarmed(Message.ALARM_STORAGE, subject)
                && !turn.alarmed(Message.ALARM_DATASTORE_DOWN, lease.datastore().value())) {
            turn.raise(
                    Message.ALARM_STORAGE_MISSING,
                    subject,
                    List.of(turn.name(host), turn.name(lease.datastore()), lease.error()));
        }
    }

    /** The outage is over. Each host that still lacks its lease gets an alarm of its own. */
    static void over(StepDraft turn, DatastoreId datastore) {
        for (HostHealth host : turn.health.values()) {
            LeaseStatus lease = host.lease(datastore);
            if (host.reporting() && lease != null && !lease.renews()) {
                alarm(turn, host.host(), datastore);
            }
        }
    }
}
