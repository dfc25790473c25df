package io.holdfast.agent.network;

import io.holdfast.agent.network.NetworkLayout.Link;
import io.holdfast.protocol.agent.HostNetworkConfig;
import io.holdfast.protocol.agent.HostNetworksConfig;
import io.holdfast.protocol.agent.NetworkPeer;
import io.holdfast.protocol.agent.SwitchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What is asked of a host's networks before and after a change. Each check throws what is wrong. */
final class NetworkChecks {
    private static final Path SUPERVISOR = Path.of("/etc/holdfast/supervisor.properties");
    private static final String IPV4 = "[0-9.]{7,15}";
    private static final int HEADER_BYTES = 28;
    private static final int SMALL_BYTES = 84;

    /** Waiting will not mend it. */
    static final class Lasting extends IOException {
        private static final long serialVersionUID = 1;

        Lasting(String message) {
            super(message);
        }
    }

    private NetworkChecks() {}

    /** Names and addresses go into scripts unquoted. */
    static void requirePlain(HostNetworksConfig config, List<NetworkPeer> peers) throws IOException {
        boolean plain = config.getNetworksCount() > 0
                && config.getGateway().matches("|" + IPV4)
                && peers.stream().allMatch(peer -> peer.getAddress().matches(IPV4));
        for (HostNetworkConfig network : config.getNetworksList()) {
            plain &= network.getRole() != HostNetworkConfig.Role.UNRECOGNIZED
                    && network.getAddress().matches("|" + IPV4 + "/\\d{1,2}")
                    && network.getAdaptersCount() > 0
                    && network.getAdaptersList().stream().allMatch(name -> name.matches("[A-Za-z][\\w.-]{0,14}"));
        }
        if (!plain) {
            throw new IOException("the networks have a malformed name or address");
        }
    }

    static void requirePossible(NetworkLayout from, NetworkLayout to) throws IOException {
        for (Link link : to.links()) {
            if (link.isAdapter() && !Cards.exists(link.name)) {
                throw new IOException(
                        "it has no adapter " + link.name + ", only " + String.join(", ", Adapters.names()));
            }
            if (link.isAdapter() && !Adapters.names().contains(link.name)) {
                throw new IOException(link.name + " is no adapter; name the adapters under it");
            }
            if (!from.has(link.name) && Cards.exists(link.name) && (!link.isAdapter() || inUse(link.name))) {
                throw new IOException(link.name + " is in use already; free it, or choose other adapters");
            }
        }
        for (Link link : from.links()) {
            String address = link.address.replaceFirst("/.*", "");
            if (!address.isEmpty()
                    && to.links().stream().noneMatch(then -> then.address.startsWith(address + "/"))
                    && !Programs.run("ss", "-Hltn", "src", address).isEmpty()) {
                throw new IOException("a service such as Ceph listens on " + address + "; keep that network's subnet");
            }
            if (!address.isEmpty()
                    && !to.named(link.name).address.startsWith(address + "/")
                    && holdsVirtualIp(link.name)) {
                throw new IOException("the virtual IP of the management pair needs " + link.name
                        + "; type \"holdfast ha disable\" before this change, and make the pair anew afterwards");
            }
            if (Cards.master(Cards.ALL, link.name).equals(Cards.OPEN_VSWITCH)) {
                requireUplinkStays(from, to, link.name);
            }
        }
    }

    private static boolean holdsVirtualIp(String device) throws IOException {
        return Files.exists(SUPERVISOR) && Files.readAllLines(SUPERVISOR).contains("vip.interface=" + device);
    }

    private static boolean inUse(String adapter) throws IOException {
        return Cards.hasAddress(adapter)
                || Cards.names(Cards.ALL.resolve(adapter)).stream().anyMatch(entry -> entry.startsWith("upper_"));
    }

    private static void requireUplinkStays(NetworkLayout from, NetworkLayout to, String name) throws IOException {
        Link then = to.named(name);
        boolean sameCables = then.isAdapter() || to.members(name).stream().anyMatch(from.members(name)::contains);
        if (!to.has(name) || !then.master.isEmpty() || !then.address.isEmpty() || !sameCables) {
            throw new IOException(name + " is the uplink of a distributed switch; keep it, with tagged VLANs only");
        }
        for (SwitchConfig config : OvsDatabase.read().switches()) {
            if (config.getUplinksList().contains(name)) {
                SharedUplink.require(config, name, then.vlans, then.mtu);
            }
        }
    }

    /** Networkd only logs what it cannot do, so the kernel is asked. */
    static void requireInPlace(NetworkLayout from, NetworkLayout to) throws IOException {
        for (Link link : to.links()) {
            if (!Cards.exists(link.name)) {
                throw new IOException("systemd-networkd has not made " + link.name + "; see its journal");
            }
            if (Cards.number(link.name, "mtu") != link.mtu) {
                throw new IOException(link.name + " does not take the MTU " + link.mtu);
            }
            if (!link.master.isEmpty() && !Cards.master(Cards.ALL, link.name).equals(link.master)) {
                throw new IOException(link.name + " has not joined " + link.master);
            }
            if (!link.address.isEmpty()
                    && !Programs.run("ip", "-o", "address", "show", "dev", link.name)
                            .contains(" " + link.address + " ")) {
                throw new IOException(link.name + " has not got the address " + link.address
                        + "; see the journal of systemd-networkd");
            }
            if (!link.address.isEmpty()) {
                requireLink(link.name);
            }
            // A broken cable must not hold up a change that leaves its bond alone.
            boolean newBond = link.definition.startsWith("Kind=bond")
                    && !(link.definition.equals(from.named(link.name).definition)
                            && to.members(link.name).equals(from.members(link.name)));
            if (newBond) {
                requireWhole(link, to.members(link.name));
            } else if (link.isAdapter() && !from.has(link.name)) {
                requireLink(link.name);
            }
        }
    }

    private static void requireWhole(Link bond, List<String> members) throws IOException {
        for (String member : members) {
            requireLink(member);
        }
        if (bond.definition.contains("802.3ad") && Cards.number(bond.name, "bonding/ad_num_ports") < members.size()) {
            throw new IOException("not every adapter of " + bond.name
                    + " has an LACP partner; set up LACP on the physical switch, or choose active-backup");
        }
    }

    private static void requireLink(String adapter) throws IOException {
        if (Cards.number(adapter, "carrier") == 0) {
            throw new IOException(adapter + " has no link; check its cable");
        }
    }

    static void requireAnswer(NetworkPeer peer) throws IOException {
        if (answers(peer.getAddress(), peer.getMtu())) {
            return;
        }
        String who = peer.getName() + " (" + peer.getAddress() + ")";
        if (!answers(peer.getAddress(), SMALL_BYTES)) {
            throw new IOException(who + " does not answer a ping; check the VLAN on the physical switch");
        }
        // The path may have come up between the two pings.
        if (!answers(peer.getAddress(), peer.getMtu())) {
            throw new Lasting(who + " gets small packets, but none of " + peer.getMtu()
                    + " bytes; check the MTU on the physical switch");
        }
    }

    static NetworkPeer gateway(String address) {
        return NetworkPeer.newBuilder()
                .setName("the gateway")
                .setAddress(address)
                .setMtu(SMALL_BYTES)
                .build();
    }

    static boolean answers(String address, int bytes) {
        try {
            Programs.run(("ping -n -q -c 1 -i 0.3 -w 2 -M do -s " + (bytes - HEADER_BYTES) + " " + address).split(" "));
            return true;
        } catch (IOException silent) {
            return false;
        }
    }
}
