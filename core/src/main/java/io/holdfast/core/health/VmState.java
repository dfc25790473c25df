package io.holdfast.core.health;

/** State of one run of a VM as its agent reports it. */
public enum VmState {
    UNKNOWN,
    STARTING,
    RUNNING,
    /** QEMU lives but the guest does not run: somebody paused it. */
    PAUSED,
    /**
     * QEMU lives but the guest does not run: a disk answered with an error. The agent lets it go on by itself while the
     * host's leases are held.
     */
    IO_ERROR,
    /** As {@link #IO_ERROR}, but a thin volume on a SAN is full. The guest goes on when its host has extended it. */
    NO_ROOM,
    STOPPING,
    /** Is being handed over to another host; the guest runs, or is paused for the last moment of it. */
    MIGRATING,
    /** Accepted from another host; the guest has never run here yet, and writes nothing. */
    INCOMING,
    /** Frozen by its host on the loss of a lease, with no write under way. Only the leader's command wakes it. */
    PARKED,
    /** The process has been reaped. Reported until the manager acknowledges. */
    ENDED
}
