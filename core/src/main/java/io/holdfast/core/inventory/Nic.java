package io.holdfast.core.inventory;

import org.jspecify.annotations.Nullable;

/**
 * A network adapter of a VM.
 *
 * @param connected false: the guest sees no link, as if the cable were pulled
 * @param model null: that of its VM
 */
public record Nic(String network, String mac, boolean connected, GuestDevices.@Nullable NicModel model) {
    /** A connected one. */
    public Nic(String network, String mac) {
        this(network, mac, true);
    }

    public Nic(String network, String mac, boolean connected) {
        this(network, mac, connected, null);
    }

    public Nic withNetwork(String other) {
        return new Nic(other, mac, connected, model);
    }

    public Nic withMac(String other) {
        return new Nic(network, other, connected, model);
    }

    public Nic withConnected(boolean other) {
        return new Nic(network, mac, other, model);
    }
}
