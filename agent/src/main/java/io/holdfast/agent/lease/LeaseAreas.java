package io.holdfast.agent.lease;

import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.protocol.agent.Datastore;

/** Makes the lease area of a datastore's kind. */
public interface LeaseAreas {
    /** A new connection of its own; nothing is touched before its first use. */
    LeaseArea open(Datastore datastore, LeaseTimes times);

    /** Whether a new connection costs a login, or an event of udev. */
    default boolean costly(Datastore datastore) {
        return false;
    }

    /** Whether the storage may refuse this host's paths until a new generation registers them again. */
    default boolean registersPaths(Datastore datastore) {
        return false;
    }
}
