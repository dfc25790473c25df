package io.holdfast.core.readiness;

import io.holdfast.core.health.Report;
import io.holdfast.core.health.UplinkStatus;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.network.BridgeStatus;
import java.util.ArrayList;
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

    public static List<Check> ofHost(Host host, Report report) {
        NetworkCheck check = new NetworkCheck(host);
        report.hardware().networking().bridges().forEach(check::bridge);
        check.uplinks(report.uplinks());
        return check.lines;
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
                add(
                        all ? Mark.OK : Mark.UNKNOWN,
                        all ? Finding.UPLINKS_SPARE : Finding.UPLINKS_UNKNOWN,
                        host.name());
            }
        }
    }

    private void add(Mark mark, Finding finding, String... arguments) {
        lines.add(new Check(Topic.UPLINKS, host.id(), mark, finding, List.of(arguments)));
    }
}
