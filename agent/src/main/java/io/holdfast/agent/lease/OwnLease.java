package io.holdfast.agent.lease;

import io.holdfast.agent.rule.LeaseTimes;

/** This host's lease on one datastore. All methods return at once. */
public interface OwnLease {
    /**
     * Who this host is on this datastore.
     *
     * @param machine mark of the hardware; 0: unknown
     */
    record Identity(String clusterId, String datastoreId, String hostId, int slot, long machine) {}

    Identity identity();

    LeaseTimes times();

    /** The storage leg holds. */
    boolean storageHeld();
}
