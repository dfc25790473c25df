package io.holdfast.core.health;

import io.holdfast.core.text.Phrase;

/** Why a run ended. */
public enum EndCause {
    NONE(Phrase.END_NONE),
    /** Stopped by the manager's command. */
    COMMANDED(Phrase.END_COMMANDED),
    /** Shut down from inside the guest. */
    GUEST_SHUTDOWN(Phrase.END_GUEST_SHUTDOWN),
    /** QEMU died or was killed by something else. */
    CRASHED(Phrase.END_CRASHED),
    /** Killed by the agent on loss of a lease. */
    SELF_FENCED(Phrase.END_SELF_FENCED),
    /** Killed by the agent, because the ownership record showed a later start. */
    SUPERSEDED(Phrase.END_SUPERSEDED),
    /** The host has been booted since. */
    NEW_BOOT(Phrase.END_NEW_BOOT),
    /** Its guest never ran here. */
    START_FAILED(Phrase.END_START_FAILED),
    /** Handed over to another host completely, and reaped: the guest did not run here after the hand-over. */
    MIGRATED(Phrase.END_MIGRATED),
    /** A run that was to work on the disks only has done so. */
    DISKS_DONE(Phrase.END_DISKS_DONE),
    /** A run that was to work on the disks only could not. */
    DISKS_FAILED(Phrase.END_DISKS_FAILED);

    private final Phrase message;

    EndCause(Phrase message) {
        this.message = message;
    }

    /** As people are told. */
    public Phrase message() {
        return message;
    }
}
