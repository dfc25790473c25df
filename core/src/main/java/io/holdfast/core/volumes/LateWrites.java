package io.holdfast.core.volumes;

/** What becomes of a write that a datastore, or the network before it, still holds when its writer has ended. */
public enum LateWrites {
    /** The host has not tried it yet, or its agent does not tell. */
    UNKNOWN,
    /** It may land at any time. */
    POSSIBLE,
    /** A start on this host has the storage refuse it. The host has seen that work. */
    REFUSED,
    /** There is none: the directory lies on a file system of this host. */
    NONE,
    /** When this host locks another one out of a SAN, it can have the array end it. */
    ENDED
}
