package io.holdfast.agent.network;

import io.holdfast.protocol.agent.PortGroupConfig;
import io.holdfast.protocol.agent.SwitchConfig;
import java.io.IOException;
import java.util.Set;

/** A switch's uplink on which the host has VLANs of its own. These hold whichever of the two changes. */
final class SharedUplink {
    private SharedUplink() {}

    static boolean of(SwitchConfig config) throws IOException {
        return config.getUplinksCount() == 1
                && !Cards.vlans(config.getUplinks(0)).isEmpty();
    }

    /** @param vlans the host's own on this card */
    static void require(SwitchConfig config, String card, Set<Integer> vlans, int mtu) throws IOException {
        if (vlans.isEmpty()) {
            return;
        }
        if (config.getUplinksCount() > 1) {
            throw new IOException(card + " carries VLANs of the host, so it must be the only uplink of switch "
                    + config.getName() + "; make a bond of the cards, and name that");
        }
        if (mtu < config.getMtu()) {
            throw new IOException("switch " + config.getName() + " needs the MTU " + config.getMtu() + ", but " + card
                    + " has " + mtu + "; lower the switch's MTU, or give a host network on that card a higher one");
        }
        for (PortGroupConfig group : config.getPortGroupsList()) {
            for (int vlan : vlans) {
                // Its guests could send into the host's network, and would get no answer.
                if (group.getVlan() == vlan || group.getTrunkList().contains(vlan)) {
                    throw new IOException("port group " + group.getName() + " and the host itself cannot both use VLAN "
                            + vlan + " on " + card + "; choose another VLAN");
                }
            }
        }
    }
}
