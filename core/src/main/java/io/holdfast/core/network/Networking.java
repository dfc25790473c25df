package io.holdfast.core.network;

import io.holdfast.core.inventory.Vm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What lies between the guests and the cables of a host, and between the host and its peers. None of it is ever a
 * reason to end a guest.
 *
 * @param address from which the host reaches its managers; empty: unknown
 * @param peers the few whose addresses it tries
 * @param withoutSiteLease PLAN/HOME of each site lease under which it would refuse a guest
 */
public record Networking(
        List<BridgeStatus> bridges,
        List<TapStatus> taps,
        String address,
        List<PeerReach> peers,
        List<String> withoutSiteLease,
        List<LinkSpeed> linkSpeeds) {
    /** Of an older agent. */
    public static final Networking UNKNOWN = new Networking(List.of(), List.of(), "", List.of());

    public Networking {
        bridges = List.copyOf(bridges);
        taps = List.copyOf(taps);
        peers = List.copyOf(peers);
        withoutSiteLease = List.copyOf(withoutSiteLease);
        linkSpeeds = List.copyOf(linkSpeeds);
    }

    public Networking(List<BridgeStatus> bridges, List<TapStatus> taps, String address, List<PeerReach> peers) {
        this(bridges, taps, address, peers, List.of(), List.of());
    }

    /** Null: not told. */
    public @Nullable BridgeStatus bridge(String network) {
        for (BridgeStatus bridge : bridges) {
            if (bridge.network().equals(network)) {
                return bridge;
            }
        }
        return null;
    }

    /** The networks whose bridges are broken. */
    public List<String> broken() {
        return bridges.isEmpty()
                ? List.of()
                : bridges.stream()
                        .filter(BridgeStatus::broken)
                        .map(BridgeStatus::network)
                        .toList();
    }

    /** The bridge of one of the VM's networks has been broken for so long. */
    public boolean brokenFor(Vm vm, long millis) {
        return !bridges.isEmpty()
                && vm.connectedNetworks().stream()
                        .anyMatch(network -> bridge(network) instanceof BridgeStatus bridge
                                && bridge.broken()
                                && bridge.faultMillis() >= millis);
    }

    /** A bridge, a tap or a disconnected adapter keeps this guest from a network. */
    public boolean cutsOff(Vm vm) {
        return vm.disconnected()
                || brokenFor(vm, 0)
                || taps.stream().anyMatch(tap -> tap.broken() && tap.vm().equals(vm.id()));
    }

    /** The taps that were put back since an earlier report. */
    public List<TapStatus> mendedSince(Networking earlier) {
        return taps.equals(earlier.taps)
                ? List.of()
                : taps.stream()
                        .filter(tap -> tap.mendedNanos() != 0
                                && earlier.taps.stream()
                                        .noneMatch(was -> was.mendedNanos() == tap.mendedNanos()
                                                && was.tap().equals(tap.tap())))
                        .toList();
    }
}
