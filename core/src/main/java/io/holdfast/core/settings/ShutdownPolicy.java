package io.holdfast.core.settings;

import io.holdfast.core.text.Phrase;

/** What happens to the VMs of a host that is shut down or rebooted in an orderly way. */
public enum ShutdownPolicy {
    /** As MIGRATE for those that can. The others as FAILOVER in a shutdown, and as FREEZE in a reboot. */
    CONDITIONAL(Phrase.SHUTDOWN_CONDITIONAL),
    /** Restart them elsewhere. */
    FAILOVER(Phrase.SHUTDOWN_FAILOVER),
    /** Leave them until the host is back. */
    FREEZE(Phrase.SHUTDOWN_FREEZE),
    /** Move them away first, back afterwards. */
    MIGRATE(Phrase.SHUTDOWN_MIGRATE);

    private final Phrase message;

    ShutdownPolicy(Phrase message) {
        this.message = message;
    }

    /** As people are told. */
    public Phrase message() {
        return message;
    }
}
