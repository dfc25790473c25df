package io.holdfast.core.readiness;

/** How long a host stands still, by its own settings, until it has left a part that failed. */
public sealed interface Pause {
    /**
     * A bond of Linux leaves a member.
     *
     * @param option the option of the bond that takes this time; empty: none makes it shorter
     * @param millis {@link #NEVER}: it does not watch its members
     */
    record Bond(String name, String option, long millis) implements Pause {
        public static final long NEVER = -1;
    }

    /** Multipath leaves a silent path to the SAN of this name. */
    record SanPath(String datastore, long millis) implements Pause {}
}
