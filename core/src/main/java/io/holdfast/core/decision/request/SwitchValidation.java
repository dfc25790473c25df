package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.DistributedSwitch;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.PortGroup;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Whether a distributed switch can be. The hosts check what only they know: their cards. */
final class SwitchValidation {
    private static final int LAST_VLAN = 4094;
    private static final int MOST_UPLINKS = 8;

    // Together these keep a switch within 128 KiB, which Linux allows for one argument of ovs-vsctl.
    private static final int MOST_PORT_GROUPS = 100;
    private static final int MOST_FILTERS = 500;
    private static final int MOST_TRUNK_VLANS = 3 * LAST_VLAN;

    private SwitchValidation() {}

    static @Nullable Rejected check(StepDraft turn, DistributedSwitch wanted) {
        if (!wanted.name().matches("[A-Za-z0-9][A-Za-z0-9-]{0,10}")) {
            return reject(Rejected.Code.INVALID, "name", Refusal.REJECT_SWITCH_NAME);
        }
        List<PortGroup> groups = wanted.portGroups();
        int filters = groups.stream()
                .mapToInt(group -> group.firewall().size() + group.addresses().size())
                .sum();
        int trunked = groups.stream().mapToInt(group -> group.trunk().size()).sum();
        Rejected rejected = Rejected.first(
                Validation.range("mtu", wanted.mtu(), 1280, 9216),
                Validation.range("portGroups", groups.size(), 0, MOST_PORT_GROUPS),
                Validation.range("firewall", filters, 0, MOST_FILTERS),
                Validation.range("trunk", trunked, 0, MOST_TRUNK_VLANS),
                uplinks(wanted, wanted.uplinks()));
        for (Host host : turn.hosts().values()) {
            rejected = Rejected.first(
                    rejected, uplinks(wanted, wanted.uplinksOf(host.id())), freeCards(turn, wanted, host));
        }
        for (PortGroup group : groups) {
            rejected = rejected != null
                    ? rejected
                    : Rejected.first(portGroup(group), freeName(turn, wanted, group.name()));
        }
        return rejected;
    }

    private static @Nullable Rejected uplinks(DistributedSwitch wanted, List<String> cards) {
        boolean sound = cards.size() >= (wanted.bond() == DistributedSwitch.BondMode.LACP ? 2 : 1)
                && cards.size() <= MOST_UPLINKS
                && cards.stream().distinct().count() == cards.size()
                && cards.stream().allMatch(card -> card.matches("[A-Za-z][A-Za-z0-9._-]{0,14}"));
        return sound
                ? null
                : reject(Rejected.Code.INVALID, "uplinks", Refusal.REJECT_SWITCH_UPLINKS, String.join(", ", cards));
    }

    private static @Nullable Rejected freeCards(StepDraft turn, DistributedSwitch wanted, Host host) {
        Map<String, String> users = new TreeMap<>();
        host.networks().forEach(network -> network.uplinks().forEach(card -> users.put(card, network.network())));
        for (DistributedSwitch other : turn.cluster().switches()) {
            if (!other.name().equals(wanted.name())) {
                other.uplinksOf(host.id()).forEach(card -> users.put(card, other.name()));
            }
        }
        for (String card : wanted.uplinksOf(host.id())) {
            String user = users.get(card);
            if (user != null) {
                return reject(
                        Rejected.Code.CONFLICT,
                        "uplinks",
                        Refusal.REJECT_SWITCH_CARD_TAKEN,
                        host.name() + "/" + card,
                        user);
            }
        }
        return null;
    }

    private static @Nullable Rejected portGroup(PortGroup group) {
        if (!group.trunk().isEmpty() && (group.vlan() != 0 || group.antiSpoofing())) {
            return reject(Rejected.Code.INVALID, "trunk", Refusal.REJECT_SWITCH_TRUNK, group.name());
        }
        if (!group.antiSpoofing()
                && !(group.firewall().isEmpty() && group.addresses().isEmpty())) {
            return reject(Rejected.Code.INVALID, "antiSpoofing", Refusal.REJECT_SWITCH_UNGUARDED, group.name());
        }
        Rejected rejected =
                Rejected.first(Validation.name(group.name()), Validation.range("vlan", group.vlan(), 0, LAST_VLAN));
        for (int vlan : group.trunk()) {
            rejected = Rejected.first(rejected, Validation.range("trunk", vlan, 1, LAST_VLAN));
        }
        for (PortGroup.FirewallRule rule : group.firewall()) {
            rejected = Rejected.first(rejected, ports(rule));
        }
        return rejected;
    }

    private static @Nullable Rejected ports(PortGroup.FirewallRule rule) {
        if (rule.firstPort() == 0 && rule.lastPort() == 0) {
            return null;
        }
        return rule.protocol() == PortGroup.Protocol.TCP || rule.protocol() == PortGroup.Protocol.UDP
                ? Rejected.first(
                        Validation.range("ports", rule.firstPort(), 1, 65_535),
                        Validation.range("ports", rule.lastPort(), rule.firstPort(), 65_535))
                : reject(Rejected.Code.INVALID, "ports", Refusal.REJECT_SWITCH_PORTS);
    }

    /** A network is one port group or bridges made by hand. No VM could move live between the two kinds. */
    private static @Nullable Rejected freeName(StepDraft turn, DistributedSwitch wanted, String name) {
        boolean twice = wanted.portGroups().stream()
                        .filter(group -> group.name().equals(name))
                        .count()
                > 1;
        boolean elsewhere = turn.cluster().switches().stream()
                .anyMatch(other -> !other.name().equals(wanted.name()) && other.carries(name));
        boolean bridged = turn.hosts().values().stream()
                .flatMap(host -> host.networks().stream())
                .anyMatch(network -> network.network().equals(name) && madeByHand(network));
        return twice || elsewhere || bridged
                ? reject(Rejected.Code.CONFLICT, "portGroups", Refusal.REJECT_NAME_TAKEN, name)
                : null;
    }

    /** A host's own bridge cannot take the name of a port group. */
    static @Nullable Rejected host(StepDraft turn, Host host) {
        for (HostNetwork network : host.networks()) {
            if (madeByHand(network) && turn.cluster().isPortGroup(network.network())) {
                return reject(Rejected.Code.CONFLICT, "networks", Refusal.REJECT_NAME_TAKEN, network.network());
            }
        }
        return null;
    }

    private static boolean madeByHand(HostNetwork network) {
        return !network.bridge().startsWith(DistributedSwitch.BRIDGE_PREFIX);
    }
}
