package io.holdfast.agent.network;

import io.holdfast.protocol.agent.PortGroupConfig;
import io.holdfast.protocol.agent.SwitchConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The shell script that takes a switch from one configuration to another. The rollback is the same script in the other
 * direction. Open vSwitch changes in one transaction, and a script may run twice.
 */
final class SwitchScript {
    private final StringBuilder text = new StringBuilder("set -e\novs-vsctl --timeout=15");
    private final String datapath;

    private SwitchScript(String datapath) {
        this.datapath = datapath;
    }

    static String bridge(SwitchConfig config) {
        return "hfs-" + config.getName();
    }

    /** The bond, or the only card. */
    static String uplinkPort(SwitchConfig config) {
        return config.getUplinksCount() == 1 ? config.getUplinks(0) : "hfb-" + config.getName();
    }

    /** The port by which a port group's bridge reaches the switch. */
    static String patchPort(PortGroupConfig group) {
        return group.getBridge() + "-up";
    }

    /** Its other end, on the switch. */
    static String peerPort(PortGroupConfig group) {
        return group.getBridge() + "-down";
    }

    /** Names and addresses go into scripts and flows unquoted. Throws unless they are harmless there. */
    static void requirePlain(SwitchConfig config) throws IOException {
        List<String> names = new ArrayList<>(config.getUplinksList());
        List<String> addresses = new ArrayList<>();
        names.add(bridge(config));
        for (PortGroupConfig group : config.getPortGroupsList()) {
            names.add(group.getBridge());
            group.getAddressesList().forEach(address -> addresses.add(address.getCidr()));
            group.getRulesList().forEach(rule -> addresses.add(rule.getRemote()));
            group.getRulesList().forEach(rule -> names.add(rule.getProtocol()));
        }
        if (!names.stream().allMatch(name -> name.matches("[A-Za-z][A-Za-z0-9._-]{0,14}"))
                || !addresses.stream().allMatch(address -> address.matches("[0-9a-fA-F.:/]*"))) {
            throw new IOException("the switch has a malformed name or address");
        }
    }

    /** The port groups that a change removes. */
    static List<PortGroupConfig> leaving(SwitchConfig from, SwitchConfig to) {
        List<String> staying =
                to.getPortGroupsList().stream().map(PortGroupConfig::getBridge).toList();
        return from.getPortGroupsList().stream()
                .filter(group -> !staying.contains(group.getBridge()))
                .toList();
    }

    /** @param shared the host has VLANs of its own on the uplink, so the switch leaves its MTU alone */
    static String between(SwitchConfig from, SwitchConfig to, String datapath, boolean shared) {
        SwitchScript script = new SwitchScript(datapath);
        for (PortGroupConfig group : leaving(from, to)) {
            script.add("--if-exists del-br", group.getBridge());
            script.add("--if-exists del-port", peerPort(group));
        }
        if (to.getUplinksCount() == 0) {
            script.add("--if-exists del-br", bridge(to));
        } else {
            script.addBridge(bridge(to), to.getMtu());
            String stored = Base64.getUrlEncoder().withoutPadding().encodeToString(to.toByteArray());
            script.add("br-set-external-id", bridge(to), OvsDatabase.CONFIG, stored);
            script.addUplinks(from, to, shared);
            to.getPortGroupsList().forEach(group -> script.addPortGroup(to, group));
        }
        script.text.append('\n');
        to.getUplinksList().forEach(card -> script.text.append(setLink(card, "up")));
        return script.text.toString();
    }

    /** A card that has died must not hold up a rollback. */
    static String setLink(String card, String settings) {
        return "ip link set dev " + card + " " + settings + " || true\n";
    }

    private void addBridge(String name, int mtu) {
        add("--may-exist add-br", name);
        add("set Bridge", name, "datapath_type=" + datapath);
        add("set Interface", name, "mtu_request=" + mtu);
    }

    private void addUplinks(SwitchConfig from, SwitchConfig to, boolean shared) {
        if (from.getUplinksCount() > 0 && !from.getUplinksList().equals(to.getUplinksList())) {
            add("--if-exists del-port", uplinkPort(from));
        }
        if (to.getUplinksCount() == 1) {
            add("--may-exist add-port", bridge(to), uplinkPort(to));
        } else {
            add("--may-exist add-bond", bridge(to), uplinkPort(to), String.join(" ", to.getUplinksList()));
            // Slow LACP needs 90 s to notice a silent loss. The fallback keeps VMs online when the partner is missing.
            add(
                    "set Port",
                    uplinkPort(to),
                    to.getLacp() ? "bond_mode=balance-tcp lacp=active" : "bond_mode=active-backup lacp=off",
                    "other_config:lacp-time=fast other_config:lacp-fallback-ab=true");
        }
        to.getUplinksList().forEach(card -> add("set Interface", card, "mtu_request=" + (shared ? "[]" : to.getMtu())));
    }

    private void addPortGroup(SwitchConfig to, PortGroupConfig group) {
        String down = peerPort(group);
        addBridge(group.getBridge(), to.getMtu());
        // A secure bridge forwards nothing until its filter is installed.
        add("set-fail-mode", group.getBridge(), group.getAntiSpoofing() ? "secure" : "standalone");
        add("--may-exist add-port", group.getBridge(), patchPort(group));
        add("set Interface", patchPort(group), "type=patch options:peer=" + down);
        add("--may-exist add-port", bridge(to), down);
        add("set Interface", down, "type=patch options:peer=" + patchPort(group));
        add("clear Port", down, "tag trunks");
        String trunk = group.getTrunkList().stream().map(String::valueOf).collect(Collectors.joining(","));
        add(
                "set Port",
                down,
                trunk.isEmpty() ? "vlan_mode=access tag=" + group.getVlan() : "vlan_mode=trunk trunks=" + trunk);
    }

    private void add(String... words) {
        text.append(" \\\n  -- ").append(String.join(" ", words));
    }
}
