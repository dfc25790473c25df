package io.holdfast.core.readiness;

import io.holdfast.core.StepView;
import io.holdfast.core.connectivity.Addresses;
import io.holdfast.core.connectivity.Mtus;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.UplinkStatus;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.network.BridgeStatus;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The lines about the networks of a host that reports. */
public final class NetworkCheck {
    private final Host host;
    private final List<Check> lines = new ArrayList<>();

    private NetworkCheck(Host host) {
        this.host = host;
    }

    public static List<Check> ofHost(StepView view, Map<HostId, HostHealth> hosts, HostHealth health, Report report) {
        NetworkCheck check = new NetworkCheck(view.host(health.host()));
        check.address(view, hosts.values(), health);
        for (BridgeStatus bridge : health.networking().bridges()) {
            check.bridge(bridge);
            check.mtu(view, hosts.values(), bridge.network(), Mtus.of(health, bridge.network()));
        }
        check.uplinks(report.uplinks());
        return check.lines;
    }

    private void address(StepView view, Collection<HostHealth> hosts, HostHealth health) {
        boolean unreached = view.alarmed(Message.ALARM_ADDRESS, host.id().value());
        if (unreached || Addresses.untriedAndForeign(hosts, host, health)) {
            Mark mark = unreached ? Mark.PROBLEM : Mark.WARNING;
            lines.add(new Check(
                    Topic.AGENT, host.id(), mark, Finding.ADDRESS_WRONG, List.of(Addresses.why(host, health))));
        }
    }

    private void mtu(StepView view, Collection<HostHealth> hosts, String network, int own) {
        hosts.stream()
                .filter(other -> own > 0 && Mtus.of(other, network) > own)
                .max(Comparator.comparingInt(other -> Mtus.of(other, network)))
                .ifPresent(other -> add(
                        Mark.WARNING,
                        Finding.MTU_SMALLER,
                        network,
                        Integer.toString(own),
                        Integer.toString(Mtus.of(other, network)),
                        view.name(other.host())));
    }

    private void bridge(BridgeStatus bridge) {
        if (bridge.broken()) {
            add(Mark.PROBLEM, Finding.BRIDGE_BROKEN, bridge.network(), bridge.why());
        } else if (!bridge.detail().isEmpty()) {
            add(Mark.WARNING, Finding.UPLINK_ASTRAY, bridge.network(), bridge.detail(), bridge.bridge());
        }
    }

    /** The worst network is told. A bond counts as many cables as it has members that carry. */
    private void uplinks(List<UplinkStatus> uplinks) {
        Map<String, Integer> cables = new TreeMap<>();
        Map<String, String> names = new TreeMap<>();
        for (UplinkStatus uplink : uplinks) {
            cables.merge(uplink.network(), uplink.up() ? Math.max(1, uplink.members()) : 0, Integer::sum);
            names.merge(uplink.network(), uplink.interfaceName(), (one, other) -> one + ", " + other);
        }
        if (cables.isEmpty()) {
            if (!host.networks().isEmpty()) {
                add(Mark.UNKNOWN, Finding.UPLINKS_UNKNOWN, host.name());
            }
            return;
        }
        String weakest = "";
        int fewest = Integer.MAX_VALUE;
        for (Map.Entry<String, Integer> network : cables.entrySet()) {
            if (network.getValue() < fewest) {
                weakest = network.getKey();
                fewest = network.getValue();
            }
        }
        String interfaces = names.getOrDefault(weakest, "");
        switch (fewest) {
            case 0 -> add(Mark.PROBLEM, Finding.UPLINK_DOWN, weakest, interfaces);
            case 1 -> add(Mark.WARNING, Finding.UPLINK_SINGLE, weakest, interfaces);
            default -> {
                boolean all = host.networks().stream().allMatch(network -> cables.containsKey(network.network()));
                add(all ? Mark.OK : Mark.UNKNOWN, all ? Finding.UPLINKS_SPARE : Finding.UPLINKS_UNKNOWN, host.name());
            }
        }
    }

    private void add(Mark mark, Finding finding, String... arguments) {
        lines.add(new Check(Topic.UPLINKS, host.id(), mark, finding, List.of(arguments)));
    }
}
