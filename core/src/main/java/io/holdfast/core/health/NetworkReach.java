package io.holdfast.core.health;

import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/** What reports of uplinks say of a network: those of one host, and those of all hosts together. */
public final class NetworkReach {
    private NetworkReach() {}

    /** The networks whose uplinks are all down after this report, and since when. */
    public static PSortedMap<String, Long> down(
            Cluster cluster, @Nullable Host host, PSortedMap<String, Long> before, Report report, long nowNanos) {
        TreeMap<String, Boolean> up = new TreeMap<>();
        for (UplinkStatus uplink : report.uplinks()) {
            up.merge(uplink.network(), uplink.carrier() && uplink.adminUp(), Boolean::logicalOr);
        }
        PSortedMap<String, Long> down = before;
        for (String network : before.keySet()) {
            if (removed(cluster, host, report, network)) {
                down = down.minus(network);
            }
        }
        for (var network : up.entrySet()) {
            if (network.getValue()) {
                down = down.minus(network.getKey());
            } else if (!down.containsKey(network.getKey())) {
                down = down.plus(network.getKey(), nowNanos);
            }
        }
        return down;
    }

    /** It was taken from the cluster or from this host, so no report will show it again. */
    public static boolean removed(Cluster cluster, @Nullable Host host, Report report, String network) {
        boolean wanted = cluster.networks().contains(network)
                && host != null
                && host.networks().stream().anyMatch(own -> own.network().equals(network));
        return !wanted
                && report.uplinks().stream()
                        .noneMatch(uplink -> uplink.network().equals(network));
    }

    /** Another host sends beacons into this network, so an uplink that hears none is isolated. */
    public static boolean othersSend(Collection<HostHealth> hosts, HostId host, String network) {
        return hosts.stream()
                .filter(other -> !other.host().equals(host))
                .flatMap(other -> uplinks(other, network).stream())
                .anyMatch(UplinkStatus::up);
    }

    /**
     * More than half of the hosts that report this port group have lost it, and at least two. Then the physical switch
     * has failed, and moving VMs would only crowd the remaining hosts.
     */
    public static boolean mostHaveLost(Cluster cluster, Collection<HostHealth> hosts, String network) {
        if (!cluster.isPortGroup(network)) {
            return false;
        }
        int all = 0;
        int lost = 0;
        for (HostHealth host : hosts) {
            for (UplinkStatus uplink : uplinks(host, network)) {
                all++;
                if (!uplink.up()
                        || (uplink.trouble() == LinkTrouble.SILENT && othersSend(hosts, host.host(), network))) {
                    lost++;
                }
            }
        }
        return lost >= 2 && 2 * lost > all;
    }

    /** A host reports the whole bond of a port group as one uplink. */
    private static List<UplinkStatus> uplinks(HostHealth host, String network) {
        Report report = host.report();
        return report == null || !host.reporting()
                ? List.of()
                : report.uplinks().stream()
                        .filter(uplink -> uplink.network().equals(network))
                        .toList();
    }
}
