package io.holdfast.core.renewals;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What a leader remembers while it looks for copies of datastores; instants are monotonic nanoseconds.
 *
 * @param lookedNanos its latest look
 * @param first for each datastore, a renewal that some observer has not shown yet
 */
public record UnseenRenewals(long lookedNanos, PSortedMap<DatastoreId, Unseen> first) {
    /** Before the first look. */
    public static final UnseenRenewals NONE = new UnseenRenewals(0, TreePMap.empty());

    /** The host had reported this renewal by this instant. */
    public record Unseen(HostId host, Renewal renewal, long nanos) {}
}
