package io.holdfast.core.health;

import io.holdfast.core.text.Phrase;
import org.jspecify.annotations.Nullable;

/**
 * How a host has mounted a datastore on NFS.
 *
 * @param lockMillis the server keeps a dead host's locks for so long; 0: no lock holds a start up
 */
public record NfsMount(Flaw flaw, String version, int lockMillis) {
    /** What makes a mount unsafe. */
    public enum Flaw {
        NONE,
        /** A write may be given up, and land later all the same. */
        SOFT,
        /** NFS 3 keeps the locks of a dead host until that host boots again. */
        LASTING_LOCKS,
        /** All I/O of a guest fails once a server of NFS 4 has dropped its locks. */
        LOST_LOCKS
    }

    /** What is unsafe and what to do, as an argument of a message; null: it is safe. */
    public @Nullable String danger() {
        return switch (flaw) {
            case NONE -> null;
            case SOFT -> Phrase.MOUNT_SOFT.asArgument();
            case LASTING_LOCKS -> Phrase.MOUNT_LASTING_LOCKS.asArgument();
            case LOST_LOCKS -> Phrase.MOUNT_LOST_LOCKS.asArgument();
        };
    }
}
