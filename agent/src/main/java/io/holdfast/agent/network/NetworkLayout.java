package io.holdfast.agent.network;

import io.holdfast.protocol.agent.HostNetworkConfig;
import io.holdfast.protocol.agent.HostNetworkConfig.Role;
import io.holdfast.protocol.agent.HostNetworksConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The devices of a host's networks, and their files for systemd-networkd. The installer of the ISO gives its devices
 * the same names.
 */
final class NetworkLayout {
    static final String BRIDGE = "vmbr0";
    static final String PREFIX = "50-holdfast-";

    /** Ceph's daemons bind to an address, so it must not depend on the switch. Only a bond's members lack this line. */
    static final String WITHOUT_CARRIER = "ConfigureWithoutCarrier=yes";

    private static final String ACTIVE_BACKUP = "Mode=active-backup\nMIIMonitorSec=20ms\n";
    private static final String LACP =
            "Mode=802.3ad\nLACPTransmitRate=fast\nTransmitHashPolicy=layer3+4\nMIIMonitorSec=20ms\n";

    /** An adapter, or a device that networkd makes. */
    static final class Link {
        final String name;
        final Set<Integer> vlans = new TreeSet<>();
        final List<String> vlanDevices = new ArrayList<>();
        /** The rest of its {@code .netdev} file; empty for an adapter. */
        String definition = "";

        String parent = "";
        String master = "";
        String address = "";
        String gateway = "";
        int mtu;
        /** What its address sends. It is lower than the MTU where another network needs that. */
        int routeMtu;

        Link(String name) {
            this.name = name;
        }

        boolean isAdapter() {
            return definition.isEmpty();
        }

        private List<Object> routing() {
            return List.of(address, gateway, routeMtu < mtu ? routeMtu : 0);
        }
    }

    /** Each stands before those that are built on it. */
    private final Map<String, Link> links = new LinkedHashMap<>();

    NetworkLayout(HostNetworksConfig config) {
        Map<List<String>, Link> uplinks = new LinkedHashMap<>();
        for (HostNetworkConfig network : config.getNetworksList()) {
            uplinks.computeIfAbsent(
                    network.getAdaptersList(), adapters -> uplink(adapters, "bond" + uplinks.size(), config.getLacp()));
        }
        // The guests come first, because an untagged address moves to their bridge.
        for (HostNetworkConfig network : config.getNetworksList().reversed()) {
            Link uplink = uplinks.getOrDefault(network.getAdaptersList(), link(network.getAdapters(0)));
            network.getAdaptersList().forEach(adapter -> raise(link(adapter), network.getLinkMtu()));
            raise(uplink, network.getLinkMtu());
            Link top = network.getVlan() == 0 ? uplink : vlan(uplink, network);
            if (network.getRole() == Role.GUEST) {
                top.master = BRIDGE;
                link(BRIDGE).definition = "Kind=bridge\n\n[Bridge]\nSTP=no\n";
            }
            top = top.master.equals(BRIDGE) ? link(BRIDGE) : top;
            raise(top, network.getMtu());
            top.address = network.getAddress();
            top.routeMtu = network.getMtu();
            top.gateway = network.getRole() == Role.MANAGEMENT ? config.getGateway() : "";
        }
    }

    private Link link(String name) {
        return links.computeIfAbsent(name, Link::new);
    }

    private static void raise(Link link, int mtu) {
        link.mtu = Math.max(link.mtu, mtu);
    }

    private Link uplink(List<String> adapters, String bond, boolean lacp) {
        if (adapters.size() == 1) {
            return link(adapters.getFirst());
        }
        adapters.forEach(adapter -> link(adapter).master = bond);
        link(bond).definition = "Kind=bond\n\n[Bond]\n" + (lacp ? LACP : ACTIVE_BACKUP);
        return link(bond);
    }

    private Link vlan(Link uplink, HostNetworkConfig network) {
        Link vlan = link(network.getRole().name().toLowerCase(Locale.ROOT));
        vlan.definition = "Kind=vlan\n\n[VLAN]\nId=" + network.getVlan() + "\n";
        vlan.parent = uplink.name;
        vlan.mtu = network.getMtu();
        uplink.vlans.add(network.getVlan());
        uplink.vlanDevices.add(vlan.name);
        return vlan;
    }

    Collection<Link> links() {
        return links.values();
    }

    boolean has(String name) {
        return links.containsKey(name);
    }

    /** One without any settings, if this layout lacks it. */
    Link named(String name) {
        return links.getOrDefault(name, new Link(name));
    }

    List<String> members(String master) {
        return links().stream()
                .filter(link -> link.master.equals(master))
                .map(link -> link.name)
                .toList();
    }

    String bridgeUplink() {
        return members(BRIDGE).stream()
                .map(port -> named(port).parent.isEmpty() ? port : named(port).parent)
                .findFirst()
                .orElse("");
    }

    /**
     * The commands that prepare the kernel for another layout. Networkd neither changes nor removes a device that
     * exists, and it keeps old addresses. Each may fail, because a device may be gone.
     */
    List<String> commandsTo(NetworkLayout next) {
        List<String> commands = new ArrayList<>();
        for (Link link : links()) {
            Link then = next.named(link.name);
            if (!link.definition.equals(then.definition) || !link.parent.equals(then.parent)) {
                commands.add("link delete dev " + link.name);
                continue;
            }
            if (!link.address.isEmpty() && !link.routing().equals(then.routing())) {
                commands.add("address delete " + link.address + " dev " + link.name);
            }
            if (!link.master.isEmpty() && !link.master.equals(then.master)) {
                commands.add("link set dev " + link.name + " nomaster");
            }
            if (!next.has(link.name)) {
                commands.add("link set dev " + link.name + " down");
            }
        }
        // From the bottom, because a VLAN takes no higher MTU than its parent has. Networkd keeps no such order.
        next.links().forEach(link -> commands.add("link set dev " + link.name + " mtu " + link.mtu));
        return commands;
    }

    /** @param identity of an adapter: its permanent MAC address, or else its name */
    Map<String, String> files(UnaryOperator<String> identity) {
        Map<String, String> files = new TreeMap<>();
        for (Link link : links()) {
            String id = link.isAdapter() ? identity.apply(link.name) : link.name;
            String match = (id.contains(":") ? "PermanentMACAddress=" : "Name=") + id;
            files.put(PREFIX + id.replace(":", "") + ".network", "[Match]\n" + match + "\n\n" + settings(link));
            if (!link.isAdapter()) {
                files.put(PREFIX + id + ".netdev", "[NetDev]\nName=" + id + "\n" + link.definition);
            }
        }
        return files;
    }

    private static String settings(Link link) {
        List<String> lines = new ArrayList<>(List.of("[Link]", "MTUBytes=" + link.mtu));
        lines.add("RequiredForOnline=" + (link.address.isEmpty() ? "no" : "yes"));
        lines.addAll(List.of("", "[Network]", "LinkLocalAddressing=no", "IPv6AcceptRA=no"));
        if (link.master.isEmpty() || link.master.equals(BRIDGE)) {
            lines.add(WITHOUT_CARRIER);
        }
        link.vlanDevices.forEach(device -> lines.add("VLAN=" + device));
        // KeepMaster: a distributed switch may have it as its uplink.
        lines.add(
                link.master.isEmpty()
                        ? "KeepMaster=yes"
                        : (link.master.equals(BRIDGE) ? "Bridge=" : "Bond=") + link.master);
        if (!link.address.isEmpty()) {
            boolean limited = link.routeMtu < link.mtu;
            String limit = limited ? "\nMTUBytes=" + link.routeMtu : "";
            // Networkd would otherwise remove the virtual IP of a management pair.
            lines.addAll(List.of("KeepConfiguration=static", "", "[Address]", "Address=" + link.address));
            if (limited) {
                lines.addAll(List.of("AddPrefixRoute=no", "", "[Route]", "Destination=" + link.address, "Scope=link"));
                lines.add("PreferredSource=" + link.address.replaceFirst("/.*", "") + limit);
            }
            if (!link.gateway.isEmpty()) {
                lines.addAll(List.of("", "[Route]", "Gateway=" + link.gateway + limit));
            }
        }
        return String.join("\n", lines) + "\n";
    }
}
