package io.holdfast.core.inventory;

import java.util.List;

/**
 * A switch that is defined once, and that every host of the cluster carries. Its port groups are networks of the
 * cluster.
 *
 * @param uplinks network cards of each host; several form a bond
 * @param hostUplinks for hosts whose cards have other names
 * @param mtu in bytes, 1280..9216
 * @param revision changes whenever the switch is stored; the core assigns it
 * @param removing the hosts are taking it down
 */
public record DistributedSwitch(
        String name,
        List<String> uplinks,
        List<HostUplinks> hostUplinks,
        BondMode bond,
        int mtu,
        List<PortGroup> portGroups,
        long revision,
        boolean removing) {
    /** Agents know the bridge of a port group by this prefix. */
    public static final String BRIDGE_PREFIX = "hfp-";

    public DistributedSwitch {
        uplinks = List.copyOf(uplinks);
        hostUplinks = List.copyOf(hostUplinks);
        portGroups = List.copyOf(portGroups);
    }

    /** How several uplinks work together. */
    public enum BondMode {
        ACTIVE_BACKUP,
        LACP
    }

    /** The uplinks of one host. */
    public record HostUplinks(HostId host, List<String> uplinks) {
        public HostUplinks {
            uplinks = List.copyOf(uplinks);
        }
    }

    /** The cards that this host gives to the switch. */
    public List<String> uplinksOf(HostId host) {
        return hostUplinks.stream()
                .filter(own -> own.host().equals(host))
                .map(HostUplinks::uplinks)
                .findFirst()
                .orElse(uplinks);
    }

    /** Whether this network is one of its port groups. */
    public boolean carries(String network) {
        return portGroups.stream().anyMatch(group -> group.name().equals(network));
    }

    /** The bridge of a port group on every host. Linux allows 15 characters, so the names are hashed (FNV-1a). */
    public String bridge(PortGroup group) {
        long hash = (name + "/" + group.name())
                .chars()
                .asLongStream()
                .reduce(0xcbf29ce484222325L, (sum, next) -> (sum ^ next) * 0x100000001b3L);
        return BRIDGE_PREFIX + Long.toHexString(hash | Long.MIN_VALUE).substring(5);
    }

    /** The networks that a host has once it carries the switch. */
    public List<HostNetwork> networks() {
        return portGroups.stream()
                .map(group -> new HostNetwork(group.name(), bridge(group), List.of()))
                .toList();
    }

    /** The same under another revision. */
    public DistributedSwitch withRevision(long other) {
        return new DistributedSwitch(name, uplinks, hostUplinks, bond, mtu, portGroups, other, removing);
    }

    /** The same while the hosts take it down. Its cards stay taken until then. */
    public DistributedSwitch beingRemoved() {
        return new DistributedSwitch(name, uplinks, hostUplinks, bond, mtu, List.of(), revision, true);
    }
}
