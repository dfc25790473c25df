package io.holdfast.agent.network;

import io.holdfast.agent.system.Uplinks;
import io.holdfast.agent.xml.Dom;
import java.io.IOException;
import java.util.List;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/**
 * The host's end of a guest's network card, where libvirt has put it.
 *
 * @param mac the guest's
 * @param interfaceId by which Open vSwitch knows it; empty: its bridge is one of Linux
 * @param kilobytes its limit for each second; 0: none
 */
record Tap(String name, String bridge, String mac, String interfaceId, long kilobytes) {
    /** Those of a live definition. */
    static List<Tap> of(Document live) {
        return Dom.elements(live.getDocumentElement(), "interface").stream()
                .map(card -> new Tap(
                        attribute(card, "target", "dev"),
                        attribute(card, "source", "bridge"),
                        attribute(card, "mac", "address"),
                        attribute(card, "parameters", "interfaceid"),
                        Long.parseLong("0" + attribute(card, "inbound", "average"))))
                .filter(tap -> !tap.name().isEmpty() && !tap.bridge().isEmpty())
                .toList();
    }

    private static String attribute(Element card, String child, String name) {
        List<Element> found = Dom.elements(card, child);
        return found.isEmpty() ? "" : found.getFirst().getAttribute(name);
    }

    boolean ofPortGroup() {
        return !interfaceId.isEmpty();
    }

    String master() {
        return Cards.master(Cards.ALL, name);
    }

    boolean up() {
        return Uplinks.of(name).adminUp();
    }

    /** Libvirt gives a tap its guest's address with another first byte. */
    boolean hasGuestsAddress() {
        return Cards.text(Cards.ALL, name, "address").endsWith(mac.substring(2));
    }

    /** Takes it out of whatever bridge has it. */
    void release() throws IOException {
        if (ofPortGroup() || master().equals(Cards.OPEN_VSWITCH)) {
            Programs.run("ovs-vsctl", "--timeout=5", "--if-exists", "del-port", name);
        }
        if (!master().isEmpty()) {
            Programs.run("ip", "link", "set", "dev", name, "nomaster");
        }
    }

    /** It keeps its MTU, unless that would lower the bridge's. */
    void attach(String vmUuid) throws IOException {
        String mtu = String.valueOf(Math.max(Cards.number(name, "mtu"), Cards.number(bridge, "mtu")));
        if (!ofPortGroup()) {
            Programs.run("ip", "link", "set", "dev", name, "mtu", mtu, "master", bridge);
            return;
        }
        Programs.run("ip", "link", "set", "dev", name, "mtu", mtu);
        // The filter finds the guest by these ids, and libvirt its limit.
        Programs.run(
                ("ovs-vsctl --timeout=5 add-port %1$s %2$s -- set Interface %2$s external_ids:attached-mac=\"%3$s\""
                                + " external_ids:iface-id=%4$s external_ids:vm-id=%5$s external_ids:iface-status=active")
                        .formatted(bridge, name, mac, interfaceId, vmUuid)
                        .split(" "));
    }

    void raise() throws IOException {
        Programs.run("ip", "link", "set", "dev", name, "up");
    }
}
