package io.holdfast.core.network;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Phrase;

/**
 * The host's end of a guest's network card, if it is in trouble or was put back lately.
 *
 * @param mendedNanos the host's own clock when its agent last put it back; 0: never
 */
public record TapStatus(VmId vm, String tap, String bridge, long mendedNanos, Trouble trouble, String error) {
    /** Why the agent can't keep it in its bridge, or can't filter it there. */
    public enum Trouble {
        NONE,
        GONE,
        STUCK,
        CONTESTED,
        UNFILTERED
    }

    public boolean broken() {
        return trouble != Trouble.NONE && !unfiltered();
    }

    public boolean unfiltered() {
        return trouble == Trouble.UNFILTERED;
    }

    /** What is wrong with a broken one, as an argument of a message. */
    public String why() {
        return switch (trouble) {
            case NONE, UNFILTERED -> throw new IllegalStateException(tap + " is sound");
            case GONE -> Phrase.TAP_GONE.asArgument(tap);
            case STUCK -> Phrase.TAP_STUCK.asArgument(tap, error);
            case CONTESTED -> Phrase.TAP_CONTESTED.asArgument(tap);
        };
    }
}
