package io.holdfast.core;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.patience.Stalls;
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
 * @param graced by host/datastore, the latest grant with a grace for a guest that is never parked
 * @param stalls by host/datastore
 */
public record LeaseMemory(
        long ledSinceNanos,
        PSortedMap<HostId, PSortedMap<DatastoreId, Long>> granted,
        PSortedMap<String, Long> neverHeld,
        UnseenRenewals unseen,
        PSortedMap<String, Long> graced,
        PSortedMap<String, Stalls> stalls) {
    /** Of a leader that has looked for no copies yet. */
    public LeaseMemory(
            long ledSinceNanos,
            PSortedMap<HostId, PSortedMap<DatastoreId, Long>> granted,
            PSortedMap<String, Long> neverHeld) {
        this(ledSinceNanos, granted, neverHeld, UnseenRenewals.NONE, TreePMap.empty(), TreePMap.empty());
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
        return new LeaseMemory(
                ledSinceNanos, granted.plus(host, of(host).plus(datastore, latest)), neverHeld, unseen, graced, stalls);
    }

    /** With other leases that were never held. */
    public LeaseMemory withNeverHeld(PSortedMap<String, Long> other) {
        return new LeaseMemory(ledSinceNanos, granted, other, unseen, graced, stalls);
    }

    /** After another look for copies. */
    public LeaseMemory with(UnseenRenewals other) {
        return new LeaseMemory(ledSinceNanos, granted, neverHeld, other, graced, stalls);
    }

    /** With one more grant that has a grace. */
    public LeaseMemory withGrace(String lease, long nanos) {
        return new LeaseMemory(
                ledSinceNanos,
                granted,
                neverHeld,
                unseen,
                graced.plus(lease, Math.max(nanos, gracedNanos(lease))),
                stalls);
    }

    /** No grant with such a grace is later. */
    public long gracedNanos(String lease) {
        return graced.getOrDefault(lease, ledSinceNanos);
    }

    public LeaseMemory withStalls(String lease, Stalls other) {
        return new LeaseMemory(ledSinceNanos, granted, neverHeld, unseen, graced, stalls.plus(lease, other));
    }

    private PSortedMap<DatastoreId, Long> of(HostId host) {
        return granted.getOrDefault(host, TreePMap.empty());
    }
}
