package io.holdfast.manager.frame.link;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.network.BridgeStatus;
import io.holdfast.core.network.LinkSpeed;
import io.holdfast.core.network.Networking;
import io.holdfast.core.network.PeerReach;
import io.holdfast.core.network.TapStatus;
import io.holdfast.protocol.agent.Report;

/** Translates what an agent says of bridges, taps and peers. A fault that this version does not know is none. */
final class NetworkReports {
    private NetworkReports() {}

    static Networking of(Report report) {
        if (!report.hasNetworking()) {
            return Networking.UNKNOWN;
        }
        var told = report.getNetworking();
        return new Networking(
                told.getBridgesList().stream().map(NetworkReports::bridge).toList(),
                told.getTapsList().stream().map(NetworkReports::tap).toList(),
                told.getAddress(),
                told.getPeersList().stream()
                        .map(peer ->
                                new PeerReach(new HostId(peer.getHostId()), peer.getAddress(), peer.getSilentMillis()))
                        .toList(),
                told.getWithoutSiteLeaseList(),
                told.getLinkSpeedsList().stream()
                        .map(link -> new LinkSpeed(link.getAddress(), link.getMegabits()))
                        .toList());
    }

    private static BridgeStatus bridge(io.holdfast.protocol.agent.BridgeStatus told) {
        BridgeStatus.Fault fault = switch (told.getFault()) {
            case MISSING -> BridgeStatus.Fault.MISSING;
            case DOWN -> BridgeStatus.Fault.DOWN;
            case NO_UPLINK -> BridgeStatus.Fault.NO_UPLINK;
            case LINK_DOWN -> BridgeStatus.Fault.LINK_DOWN;
            case PORT_BLOCKED -> BridgeStatus.Fault.PORT_BLOCKED;
            case UNPATCHED -> BridgeStatus.Fault.UNPATCHED;
            case SOUND, UNRECOGNIZED -> BridgeStatus.Fault.NONE;
        };
        return new BridgeStatus(
                told.getNetwork(),
                told.getBridge(),
                fault,
                told.getDetail(),
                told.getFaultMillis(),
                Math.max(0, told.getMtu()));
    }

    private static TapStatus tap(io.holdfast.protocol.agent.TapStatus told) {
        TapStatus.Trouble trouble = switch (told.getTrouble()) {
            case GONE -> TapStatus.Trouble.GONE;
            case STUCK -> TapStatus.Trouble.STUCK;
            case CONTESTED -> TapStatus.Trouble.CONTESTED;
            case UNFILTERED -> TapStatus.Trouble.UNFILTERED;
            case NONE, UNRECOGNIZED -> TapStatus.Trouble.NONE;
        };
        return new TapStatus(
                new VmId(told.getVmId()),
                told.getTap(),
                told.getBridge(),
                told.getMendedNanos(),
                trouble,
                told.getError());
    }
}
