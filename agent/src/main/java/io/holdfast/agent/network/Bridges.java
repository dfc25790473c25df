package io.holdfast.agent.network;

import io.holdfast.agent.vm.DomainXml;
import io.holdfast.protocol.agent.BridgeStatus;
import io.holdfast.protocol.agent.BridgeStatus.Fault;
import io.holdfast.protocol.agent.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Whether a bridge that a person has made leads to its uplinks, by sysfs. It changes nothing. A layout that it can't
 * follow counts as sound, and an uplink without a carrier is left to the watch of the cables.
 */
public final class Bridges {
    /** Libvirt names its taps so. */
    private static final String LIBVIRT_TAP_PREFIX = "vnet";

    /** Disabled, listening and learning. Spanning tree blocks a port only while it has another way. */
    private static final Set<String> NOT_FORWARDING = Set.of("0", "1", "2");

    private static final int IFF_UP = 1;

    private final Path all;
    private final Predicate<String> hasAddress;

    /** From the bridge to one interface, with the first thing in between that stops a frame. */
    private record Way(int mtu, Fault fault, String at) {
        Way stopped(Fault why, String where) {
            return fault == Fault.SOUND ? new Way(mtu, why, where) : this;
        }
    }

    /** @param hasAddress whether the host has an address on an interface; must not wait */
    public Bridges(Predicate<String> hasAddress) {
        this(Cards.ALL, hasAddress);
    }

    /** With another folder than the kernel's. */
    Bridges(Path all, Predicate<String> hasAddress) {
        this.all = all;
        this.hasAddress = hasAddress;
    }

    public BridgeStatus.Builder look(Network network) {
        String bridge = network.getBridge();
        BridgeStatus.Builder status =
                BridgeStatus.newBuilder().setNetwork(network.getName()).setBridge(bridge);
        if (!has(bridge, "bridge")) {
            // A bridge of Open vSwitch shows nothing of itself here.
            boolean card = has(bridge, "device") || !text(bridge, "iflink").equals(text(bridge, "ifindex"));
            return !has(bridge, "flags") || card || has(bridge, "bonding")
                    ? status.setFault(Fault.MISSING)
                    : status.setMtu(number(bridge, "mtu"));
        }
        List<String> uplinks = network.getUplinksList();
        Map<String, Way> ways = ways(bridge, false);
        if (!ways.keySet().containsAll(uplinks)) {
            ways = ways(bridge, true);
        }
        int mtu = number(bridge, "mtu");
        for (String end : uplinks.isEmpty() ? lower(bridge) : uplinks) {
            mtu = ways.get(end) instanceof Way way ? Math.min(mtu, way.mtu()) : mtu;
        }
        status.setMtu(mtu);
        return up(bridge) ? judge(status, uplinks, ways) : status.setFault(Fault.DOWN);
    }

    private BridgeStatus.Builder judge(BridgeStatus.Builder status, List<String> uplinks, Map<String, Way> ways) {
        List<String> strays = new ArrayList<>();
        List<Way> stopped = new ArrayList<>();
        boolean open = false;
        for (String uplink : uplinks) {
            Way way = ways.get(uplink);
            if (!up(uplink) || !text(uplink, "carrier").equals("1")) {
                continue;
            } else if (way == null ? leadsOtherwise(status.getBridge(), uplink) : way.fault() == Fault.SOUND) {
                open = true;
            } else if (way == null) {
                strays.add(uplink);
            } else {
                stopped.add(way);
            }
        }
        if (!open && !stopped.isEmpty()) {
            return status.setFault(stopped.getFirst().fault())
                    .setDetail(stopped.getFirst().at());
        }
        return status.setFault(open || strays.isEmpty() ? Fault.SOUND : Fault.NO_UPLINK)
                .setDetail(String.join(", ", strays));
    }

    /** The host may route or tunnel the guests' traffic over this uplink, or Open vSwitch may carry it there. */
    private boolean leadsOtherwise(String bridge, String uplink) {
        boolean ports = !lower(bridge).isEmpty();
        String master = Cards.master(all, uplink);
        boolean switched = master.equals(Cards.OPEN_VSWITCH)
                || (!master.isEmpty() && Cards.master(all, master).equals(Cards.OPEN_VSWITCH));
        return (switched && ports) || (hasAddress.test(uplink) && (ports || hasAddress.test(bridge)));
    }

    /** @param throughVeth also to other bridges of this host, which takes a look at every interface */
    private Map<String, Way> ways(String bridge, boolean throughVeth) {
        Map<String, Way> ways = new HashMap<>();
        follow(bridge, new Way(Integer.MAX_VALUE, Fault.SOUND, ""), throughVeth, ways);
        return ways;
    }

    private void follow(String name, Way before, boolean throughVeth, Map<String, Way> ways) {
        if (ways.get(name) instanceof Way known && (known.fault() == Fault.SOUND || before.fault() != Fault.SOUND)) {
            return;
        }
        Way here = new Way(Math.min(before.mtu(), number(name, "mtu")), before.fault(), before.at());
        ways.put(name, here);
        Way on = up(name) ? here : here.stopped(Fault.LINK_DOWN, name);
        for (String below : lower(name)) {
            boolean blocked = has(name, "bridge") && up(below) && NOT_FORWARDING.contains(text(below, "brport/state"));
            follow(below, blocked ? on.stopped(Fault.PORT_BLOCKED, below) : on, throughVeth, ways);
        }
        String peer = throughVeth ? peer(name) : "";
        String beyond = peer.isEmpty() ? "" : Cards.master(all, peer);
        if (!beyond.isEmpty()) {
            follow(peer, on, true, ways);
            follow(beyond, up(peer) ? on : on.stopped(Fault.LINK_DOWN, peer), true, ways);
        }
    }

    /** The other end of a veth pair; empty: it has none on this host. */
    private String peer(String name) {
        String own = text(name, "ifindex");
        String other = text(name, "iflink");
        return own.equals(other)
                ? ""
                : names(all).stream()
                        .filter(each -> !isTap(each)
                                && text(each, "ifindex").equals(other)
                                && text(each, "iflink").equals(own))
                        .findFirst()
                        .orElse("");
    }

    /** The ports of a bridge without its guests, the members of a bond, or what a VLAN device stands on. */
    private List<String> lower(String name) {
        return names(all.resolve(name)).stream()
                .filter(entry -> entry.startsWith("lower_"))
                .map(entry -> entry.substring("lower_".length()))
                .filter(below -> !isTap(below))
                .toList();
    }

    private static boolean isTap(String name) {
        return name.startsWith(LIBVIRT_TAP_PREFIX) || name.startsWith(DomainXml.TAP_PREFIX);
    }

    /** A text that changes when a bond below this device takes another member, or when a link below it returns. */
    String activePath(String name) {
        return lower(name).stream()
                .map(below -> below + " " + text(below, "carrier_up_count") + " " + text(below, "bonding/active_slave")
                        + " (" + activePath(below) + ")")
                .collect(Collectors.joining(" "));
    }

    private static List<String> names(Path folder) {
        try {
            return Cards.names(folder);
        } catch (IOException | UncheckedIOException gone) {
            return List.of();
        }
    }

    private boolean has(String name, String entry) {
        return Files.exists(all.resolve(name).resolve(entry));
    }

    private boolean up(String name) {
        return (number(name, "flags") & IFF_UP) != 0;
    }

    private int number(String name, String attribute) {
        String text = text(name, attribute);
        return text.isEmpty() ? 0 : Integer.decode(text);
    }

    private String text(String name, String attribute) {
        return Cards.text(all, name, attribute);
    }
}
