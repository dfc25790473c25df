package io.holdfast.core.inventory;

import io.holdfast.core.text.Phrase;

/** What the operator wants of a VM. */
public enum RequestedState {
    /** Runs, and is brought back when it does not. */
    STARTED(Phrase.STATE_STARTED),
    /** Does not run; still belongs to HA. */
    STOPPED(Phrase.STATE_STOPPED),
    /** Does not run, and requests to start it are refused. */
    DISABLED(Phrase.STATE_DISABLED),
    /**
     * Not managed: Holdfast neither starts nor stops nor restarts the VM. Its placement still says who may write to its
     * disks.
     */
    IGNORED(Phrase.STATE_IGNORED);

    private final Phrase message;

    RequestedState(Phrase message) {
        this.message = message;
    }

    /** As people are told. */
    public Phrase message() {
        return message;
    }
}
