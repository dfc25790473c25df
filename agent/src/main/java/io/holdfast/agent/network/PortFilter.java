package io.holdfast.agent.network;

import io.holdfast.agent.vm.DomainXml;
import io.holdfast.protocol.agent.FilterRule;
import io.holdfast.protocol.agent.GuestAddress;
import io.holdfast.protocol.agent.PortGroupConfig;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Anti-spoofing and firewall of a port group, as flows of its bridge (see ovs-fields(7) and ovs-actions(7)).
 *
 * <p>Table 0 checks the sender's MAC address, table 1 its IP address. Tables 2 and 3 are the sender's firewall. Table 4
 * finds the receivers, and tables 5 and 6 are their firewall. Register 0 holds the port of the VM in question. A packet
 * that matches nothing is dropped. Each packet of an open connection is judged as its first packet would be now, so a
 * changed rule holds at once, and ends only what it denies.
 */
final class PortFilter {
    /** Neighbour discovery and multicast listeners: IPv6 does not work without them. */
    private static final List<Integer> VITAL_ICMP6 = List.of(130, 131, 133, 134, 135, 136, 143);

    /** Where the part of a UUID begins that a restored VM inherits. */
    private static final int LINEAGE_AT = 19;

    private static final int TCP = 6;
    private static final int UDP = 17;

    private final StringBuilder flows = new StringBuilder();
    private final PortGroupConfig group;

    /**
     * @param zone of connection tracking, 1..65535: two VMs may have the same IP address
     * @param newer the filter that has come with it; null: that of the port group holds
     */
    record Guest(
            String port,
            String mac,
            String uuid,
            int zone,
            @Nullable PortGroupConfig newer) {
        PortGroupConfig filter(PortGroupConfig group) {
            return newer == null ? group : newer;
        }

        /**
         * Also a VM in whose place it was restored: their ids end alike. So it is behind its firewall from its first
         * packet on, and not only when the changed switch has reached this host.
         */
        boolean is(String vmId) {
            return uuid.endsWith(DomainXml.uuid(vmId).substring(LINEAGE_AT));
        }
    }

    private PortFilter(PortGroupConfig group) {
        this.group = group;
    }

    static String flows(PortGroupConfig group, String uplink, List<Guest> guests) {
        PortFilter filter = new PortFilter(group);
        // A guest's own filter may come before the change that turns filtering on.
        if (!group.getAntiSpoofing()
                && (group.getTrunkCount() > 0 || guests.stream().allMatch(guest -> guest.newer() == null))) {
            if (group.getTrunkCount() == 0) {
                // An access port strips a tag of VLAN 0. A second tag behind it would take the frame into any VLAN.
                filter.add(0, 1, "vlan_tci=0x1000/0x1000", "drop");
            }
            filter.add(0, 0, "", "NORMAL");
            return filter.flows.toString();
        }
        StringBuilder everybody = new StringBuilder("output:" + uplink);
        for (Guest guest : guests) {
            String deliver = "set_field:" + guest.port() + "->reg0,resubmit(,5)";
            everybody.append(",clone(").append(deliver).append(')');
            filter.macGuard(guest);
            filter.ipGuard(guest);
            filter.firewall(guest, 2, false, "resubmit(,4)");
            filter.add(4, 2, "dl_dst=" + guest.mac(), deliver);
            filter.firewall(guest, 5, true, "output:" + guest.port());
        }
        // A second VLAN tag would hide the IP header from the firewall.
        filter.add(0, 3, "dl_type=0x8100", "drop");
        filter.add(0, 3, "dl_type=0x88a8", "drop");
        filter.add(0, 1, "in_port=" + uplink, "resubmit(,4)");
        filter.add(4, 1, "dl_dst=01:00:00:00:00:00/01:00:00:00:00:00", everybody.toString());
        filter.add(4, 0, "", "output:" + uplink);
        return filter.flows.toString();
    }

    private void macGuard(Guest guest) {
        String own = "in_port=" + guest.port() + ",vlan_tci=0,dl_src=" + guest.mac();
        String pass = "set_field:" + guest.port() + "->reg0,resubmit(,1)";
        add(0, 3, own + ",arp,arp_sha=" + guest.mac(), pass);
        add(0, 2, own + ",arp", "drop");
        add(0, 1, own, pass);
    }

    private void ipGuard(Guest guest) {
        String own = "reg0=" + guest.port() + ",";
        String pass = "resubmit(,2)";
        add(1, 0, own, pass);
        List<String> allowed = new ArrayList<>(guest.filter(group).getAddressesList().stream()
                .filter(address -> guest.is(address.getVmId()))
                .map(GuestAddress::getCidr)
                .toList());
        if (allowed.isEmpty()) {
            return;
        }
        List.of("ip", "arp", "ipv6").forEach(protocol -> add(1, 1, own + protocol, "drop"));
        // What a guest sends before it has an address.
        List.of("udp,nw_src=0.0.0.0,tp_src=68,tp_dst=67", "arp,arp_spa=0.0.0.0", "icmp6,ipv6_src=::")
                .forEach(match -> add(1, 2, own + match, pass));
        // Router and neighbour advertisements, and redirects, draw the traffic of others.
        List.of(134, 136, 137).forEach(type -> add(1, 3, own + "icmp6,icmp_type=" + type, "drop"));
        allowed.add(linkLocal(guest.mac()));
        for (String address : allowed) {
            if (address.contains(":")) {
                add(1, 2, own + "ipv6,ipv6_src=" + address, pass);
                add(1, 4, own + "icmp6,icmp_type=136,icmp_code=0,nd_target=" + address, pass);
            } else {
                add(1, 2, own + "ip,nw_src=" + address, pass);
                add(1, 2, own + "arp,arp_spa=" + address, pass);
            }
        }
    }

    /** The address that follows from a MAC address (RFC 4291, appendix A). Any other one may be the router's. */
    private static String linkLocal(String mac) {
        String[] bytes = mac.split(":", -1);
        int first = Integer.parseInt(bytes[0], 16) ^ 2;
        return "fe80::%x%s:%sff:fe%s:%s%s".formatted(first, bytes[1], bytes[2], bytes[3], bytes[4], bytes[5]);
    }

    private void firewall(Guest guest, int table, boolean inbound, String pass) {
        String own = "reg0=" + guest.port() + ",";
        add(table, 0, own, pass);
        List<FilterRule> rules = guest.filter(group).getRulesList().stream()
                .filter(rule -> rule.getVmId().isEmpty() || guest.is(rule.getVmId()))
                .toList();
        if (rules.isEmpty()) {
            return;
        }
        VITAL_ICMP6.forEach(type -> add(table, 2, own + "icmp6,icmp_type=" + type, pass));
        String allow = "ct(commit,zone=" + guest.zone() + ")," + pass;
        for (String family : List.of("ip", "ipv6")) {
            add(table, 1, own + family, "ct(table=" + (table + 1) + ",zone=" + guest.zone() + ")");
            add(table + 1, 0, own + family, allow);
        }
        int priority = 2 * rules.size() + 2;
        add(table + 1, priority, own + "ct_state=+trk+rel", pass);
        for (FilterRule rule : rules) {
            priority--;
            String open = own + "ct_state=+trk+est" + (rule.getInbound() == inbound ? "-rpl," : "+rpl,");
            for (String match : matches(rule, true)) {
                add(table + 1, priority, open + match, rule.getAllow() ? pass : "drop");
            }
        }
        add(table + 1, --priority, own + "ct_state=+trk+est", pass);
        for (FilterRule rule : rules) {
            priority--;
            for (String match : rule.getInbound() == inbound ? matches(rule, false) : List.<String>of()) {
                add(table + 1, priority, own + match, rule.getAllow() ? allow : "drop");
            }
        }
    }

    /** @param tracked the fields are those of the connection's first packet, not those of this one */
    private static List<String> matches(FilterRule rule, boolean tracked) {
        String prefix = tracked ? ",ct_" : ",";
        String four = family(rule, tracked, false);
        String six = family(rule, tracked, true);
        String remote = (rule.getInbound() ? "_src=" : "_dst=") + rule.getRemote();
        List<String> families = rule.getRemote().isEmpty()
                ? List.of(four, six)
                : List.of(remote.contains(":") ? six + prefix + "ipv6" + remote : four + prefix + "nw" + remote);
        return families.stream()
                .flatMap(family -> ports(rule, prefix).stream().map(family::concat))
                .toList();
    }

    private static String family(FilterRule rule, boolean tracked, boolean six) {
        String any = six ? "ipv6" : "ip";
        String named = rule.getProtocol() + (six ? "6" : "");
        if (rule.getProtocol().equals("any")) {
            return any;
        }
        // A reply has the protocol of its request, but the tracked port needs the tracked protocol.
        return tracked && rule.getFirstPort() > 0
                ? named + ",ct_nw_proto=" + (rule.getProtocol().equals("tcp") ? TCP : UDP)
                : named;
    }

    /** OpenFlow knows no ranges, so a range becomes aligned blocks with masks. */
    private static List<String> ports(FilterRule rule, String prefix) {
        if (rule.getFirstPort() <= 0) {
            return List.of("");
        }
        List<String> blocks = new ArrayList<>();
        for (int port = rule.getFirstPort(); port <= rule.getLastPort(); ) {
            int size = Math.min(Integer.lowestOneBit(port), Integer.highestOneBit(rule.getLastPort() - port + 1));
            blocks.add(prefix + "tp_dst=" + port + "/" + (0x10000 - size));
            port += size;
        }
        return blocks;
    }

    private void add(int table, int priority, String match, String actions) {
        flows.append("table=" + table + ",priority=" + priority + "," + match + " actions=" + actions + "\n");
    }
}
