package io.holdfast.core.inventory;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A network of a {@link DistributedSwitch}.
 *
 * @param vlan 1..4094; 0: untagged, or a trunk
 * @param trunk VLANs that guests tag themselves; empty for an access port group
 * @param antiSpoofing a VM may send only from its own MAC address; addresses and firewall need this
 * @param addresses a VM that is listed may send only from its listed IP addresses
 * @param firewall the first rule that matches a new connection decides; without one, the connection passes
 */
public record PortGroup(
        String name,
        int vlan,
        List<Integer> trunk,
        boolean antiSpoofing,
        List<Address> addresses,
        List<FirewallRule> firewall) {
    public PortGroup {
        trunk = trunk.stream().distinct().sorted().toList();
        addresses = List.copyOf(addresses);
        firewall = List.copyOf(firewall);
    }

    /** An IP address or subnet that a VM may use. */
    public record Address(VmId vm, String cidr) {}

    /**
     * One rule.
     *
     * @param vm null: every VM of the port group
     * @param remote address or subnet of the other side; empty: any
     * @param firstPort of the destination, 1..65535, for TCP and UDP; 0 in both ports: any
     */
    public record FirewallRule(
            @Nullable VmId vm,
            Direction direction,
            Decision action,
            Protocol protocol,
            String remote,
            int firstPort,
            int lastPort) {}

    /** As the VM sees it. */
    public enum Direction {
        IN,
        OUT
    }

    /** What a rule does with a connection. */
    public enum Decision {
        ALLOW,
        DENY
    }

    /** Each means IPv4 and IPv6. */
    public enum Protocol {
        ANY,
        TCP,
        UDP,
        ICMP
    }
}
