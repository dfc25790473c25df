package io.holdfast.core.crosscluster;

/** What is to become of a running guest when its VM changes the cluster. */
public enum GuestWish {
    /** It pauses where that is possible and does no harm, and else restarts. */
    AUTO,
    /** It pauses, or the VM stays in its cluster. */
    PAUSE,
    RESTART
}
