package io.holdfast.core.health;

import io.holdfast.core.text.Phrase;

/** What a peer found at a host's probe port over the management network. */
public enum PeerAnswer {
    /** The peer could not ask. */
    NOT_ASKED(Phrase.PEER_NOT_ASKED),
    /** The agent replied. */
    AGENT_ANSWERS(Phrase.PEER_AGENT_ANSWERS),
    /** The connection was accepted, but no reply: the agent hangs, the host lives. */
    AGENT_SILENT(Phrase.PEER_AGENT_SILENT),
    /** The host's kernel refused: the host lives, its agent does not. */
    REFUSED(Phrase.PEER_REFUSED),
    /** Nothing. */
    SILENT(Phrase.PEER_SILENT);

    private final Phrase message;

    PeerAnswer(Phrase message) {
        this.message = message;
    }

    /** As people are told. */
    public Phrase message() {
        return message;
    }

    /** Only a host that lives gives this answer. */
    public boolean ofLivingHost() {
        return this == AGENT_ANSWERS || this == AGENT_SILENT || this == REFUSED;
    }
}
