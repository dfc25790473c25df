package io.holdfast.core;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.renewals.UnseenRenewals;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What one leader remembers of the hosts' leases; instants are monotonic nanoseconds. A new leader knows nothing of the
 * time before it, so its take-over counts as a grant to every host.
 *
 * @param ledSinceNanos the take-over
 * @param granted the latest grant for each lease
 * @param neverHeld leases, as host/datastore, that their host has not got in this boot, and since when that is seen
 * @param unseen renewals that observers do not show
 */
public record LeaseMemory(
        long ledSinceNanos,
        PSortedMap<HostId, PSortedMap<DatastoreId, Long>> granted,
        PSortedMap<String, Long> neverHeld,
        UnseenRenewals unseen) {
    /** Of a leader that has looked for no copies yet. */
    public LeaseMemory(
            long ledSinceNanos,
            PSortedMap<HostId, PSortedMap<DatastoreId, Long>> granted,
            PSortedMap<String, Long> neverHeld) {
        this(ledSinceNanos, granted, neverHeld, UnseenRenewals.NONE);
    }

    /** Of a leader that took over at this instant. */
    public static LeaseMemory since(long nanos) {
        return new LeaseMemory(nanos, TreePMap.empty(), TreePMap.empty());
    }

    /** No grant for this lease is later. */
    public long grantedNanos(HostId host, DatastoreId datastore) {
        return Math.max(ledSinceNanos, of(host).getOrDefault(datastore, 0L));
    }

    /** No grant to this host is later. */
    public long grantedNanos(HostId host) {
        return of(host).values().stream().reduce(ledSinceNanos, Math::max);
    }

    /** With one more grant. */
    public LeaseMemory withGrant(HostId host, DatastoreId datastore, long nanos) {
        // Never backwards: events are not taken in the order of their instants.
        long latest = Math.max(nanos, grantedNanos(host, datastore));
        return new LeaseMemory(ledSinceNanos, granted.plus(host, of(host).plus(datastore, latest)), neverHeld, unseen);
    }

    /** With other leases that were never held. */
    public LeaseMemory withNeverHeld(PSortedMap<String, Long> other) {
        return new LeaseMemory(ledSinceNanos, granted, other, unseen);
    }

    /** After another look for copies. */
    public LeaseMemory with(UnseenRenewals other) {
        return new LeaseMemory(ledSinceNanos, granted, neverHeld, other);
    }

    private PSortedMap<DatastoreId, Long> of(HostId host) {
        return granted.getOrDefault(host, TreePMap.empty());
    }
}
