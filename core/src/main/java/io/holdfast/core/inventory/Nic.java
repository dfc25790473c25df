package io.holdfast.core.inventory;

/**
 * A network adapter of a VM.
 *
 * @param connected false: the guest sees no link, as if the cable were pulled
 */
public record Nic(String network, String mac, boolean connected) {
    /** A connected one. */
    public Nic(String network, String mac) {
        this(network, mac, true);
    }

    public Nic withNetwork(String other) {
        return new Nic(other, mac, connected);
    }

    public Nic withMac(String other) {
        return new Nic(network, other, connected);
    }

    public Nic withConnected(boolean other) {
        return new Nic(network, mac, other);
    }
}
