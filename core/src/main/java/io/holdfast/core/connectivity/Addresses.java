package io.holdfast.core.connectivity;

import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.NetworkAddress;
import io.holdfast.core.network.PeerReach;
import io.holdfast.core.text.Phrase;
import java.util.Collection;
import java.util.List;

/**
 * Whether the stored address of a host leads to it. Its peers judge that, for the address may be a name, or translated.
 */
public final class Addresses {
    /** Longer than a restart of networking, and than a peer needs to try again. */
    private static final long SILENT_MILLIS = 10_000;

    private Addresses() {}

    /** This peer has long failed to reach the host at its present address. */
    static boolean fails(PeerReach reach, Host host) {
        return reach.silentMillis() >= SILENT_MILLIS
                && reach.host().equals(host.id())
                && reach.address().contains(host.managementAddress());
    }

    /** It reports, and has for a while. What peers say of a host that has just returned is about its absence. */
    static boolean steady(HostHealth host, long nowNanos) {
        return host.reporting()
                && host.comebacks().stream()
                        .noneMatch(back -> back.unheard() && nowNanos - back.backNanos() < SILENT_MILLIS * 1_000_000);
    }

    /** Some host that reports fails to reach this one. */
    static boolean unreached(Collection<HostHealth> hosts, Host host) {
        return hosts.stream()
                .filter(HostHealth::reporting)
                .flatMap(peer -> peer.networking().peers().stream())
                .anyMatch(reach -> fails(reach, host));
    }

    /** No peer tries its address, which is one of IPv4 that the host does not have. */
    public static boolean untriedAndForeign(Collection<HostHealth> hosts, Host host, HostHealth health) {
        return host.managementAddress().matches("(?!127\\.)[0-9.]+(:\\d+)?")
                && moved(host, health)
                && hosts.stream()
                        .flatMap(peer -> peer.networking().peers().stream())
                        .noneMatch(reach -> reach.host().equals(host.id()));
    }

    /** What is wrong with its address and what to do, as an argument of a message. */
    public static String why(Host host, HostHealth health) {
        return moved(host, health)
                ? Phrase.ADDRESS_CHANGED.asArgument(
                        host.managementAddress(), health.networking().address(), host.name())
                : Phrase.ADDRESS_BLOCKED.asArgument(host.managementAddress(), host.name());
    }

    private static boolean moved(Host host, HostHealth health) {
        String stored = host.managementAddress().replaceFirst("^([^:]+|\\[.+\\]):\\d+$", "$1");
        String own = health.networking().address();
        List<String> others =
                health.report() instanceof Report report ? report.hardware().addresses() : List.of();
        return !own.isEmpty() && !NetworkAddress.same(own, stored) && !others.contains(stored);
    }
}
