package io.holdfast.core.network;

import io.holdfast.core.text.Phrase;
import java.util.List;

/**
 * The bridge of one network on one host.
 *
 * @param detail the interfaces at fault; of a sound bridge, named uplinks that lead elsewhere
 * @param faultMillis how long it has had any fault
 * @param mtu the smallest on the way to its uplinks; 0: unknown
 */
public record BridgeStatus(String network, String bridge, Fault fault, String detail, long faultMillis, int mtu) {
    /** Why its guests do not reach the network, whatever the cables do. */
    public enum Fault {
        NONE,
        MISSING,
        DOWN,
        NO_UPLINK,
        LINK_DOWN,
        PORT_BLOCKED,
        UNPATCHED
    }

    public boolean broken() {
        return fault != Fault.NONE;
    }

    /** What is wrong with a broken one and what to do, as an argument of a message. */
    public String why() {
        Phrase phrase = switch (fault) {
            case NONE -> throw new IllegalStateException(bridge + " is sound");
            case MISSING -> Phrase.BRIDGE_MISSING;
            case DOWN -> Phrase.BRIDGE_DOWN;
            case NO_UPLINK -> Phrase.BRIDGE_NO_UPLINK;
            case LINK_DOWN -> Phrase.BRIDGE_LINK_DOWN;
            case PORT_BLOCKED -> Phrase.BRIDGE_PORT_BLOCKED;
            case UNPATCHED -> Phrase.BRIDGE_UNPATCHED;
        };
        return phrase.asArgument(List.of(bridge, detail).subList(0, phrase.arity()));
    }
}
