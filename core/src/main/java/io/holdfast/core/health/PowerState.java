package io.holdfast.core.health;

import io.holdfast.core.text.Phrase;

/** What a read of the host's power through its BMC gave. */
public enum PowerState {
    ON(Phrase.POWER_ON),
    OFF(Phrase.POWER_OFF),
    /** No answer within the driver's time limit. */
    UNREACHABLE(Phrase.POWER_UNREACHABLE),
    /** It answered, and refused the user or password. */
    WRONG_PASSWORD(Phrase.POWER_WRONG_PASSWORD),
    /** It answered with something else. */
    ERROR(Phrase.POWER_ERROR);

    private final Phrase message;

    PowerState(Phrase message) {
        this.message = message;
    }

    /** As people are told. */
    public Phrase message() {
        return message;
    }
}
