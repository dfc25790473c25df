package io.holdfast.core.connectivity;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.StepView;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.network.BridgeStatus;
import io.holdfast.core.network.Networking;
import io.holdfast.core.network.PeerReach;
import io.holdfast.core.network.TapStatus;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** When the alarms about bridges, taps and addresses begin and end. */
public final class NetworkAlarms {
    /** A quick restart of a host's networking calls nobody. */
    private static final long BRIDGE_MILLIS = 3000;

    /** An alarm that should stand. */
    public record Due(Message alarm, String subject, About about, List<String> arguments) {}

    private final StepView view;
    private final Map<HostId, HostHealth> hosts;

    public NetworkAlarms(StepView view, Map<HostId, HostHealth> hosts) {
        this.view = view;
        this.hosts = hosts;
    }

    /** By the last report of this host. */
    public List<Due> shownBy(HostId host, long nowNanos) {
        Networking told = hosts.get(host) instanceof HostHealth health ? health.networking() : Networking.UNKNOWN;
        List<Due> all = new ArrayList<>();
        for (BridgeStatus bridge : told.bridges()) {
            if (bridge.broken() && bridge.faultMillis() >= BRIDGE_MILLIS) {
                List<String> arguments = List.of(view.name(host), bridge.network(), bridge.why());
                all.add(new Due(
                        Message.ALARM_BRIDGE, host.value() + "/" + bridge.network(), About.of(host), arguments));
            }
        }
        for (TapStatus tap : told.taps()) {
            if (tap.broken() && runsOn(tap.vm(), host)) {
                String subject = host.value() + "/" + tap.vm().value() + "/" + tap.tap();
                List<String> arguments = List.of(view.name(tap.vm()), view.name(host), tap.bridge(), tap.why());
                all.add(new Due(Message.ALARM_TAP, subject, About.of(host, tap.vm()), arguments));
            } else if (tap.unfiltered()) {
                List<String> arguments = List.of(view.name(host), tap.bridge(), tap.error());
                all.add(new Due(
                        Message.ALARM_UNFILTERED, host.value() + "/" + tap.bridge(), About.of(host), arguments));
            }
        }
        for (PeerReach reach : told.peers()) {
            if (view.hosts().get(reach.host()) instanceof Host peer
                    && Addresses.fails(reach, peer)
                    && hosts.get(peer.id()) instanceof HostHealth its
                    && Addresses.steady(its, nowNanos)
                    && hosts.get(host) instanceof HostHealth own
                    && Addresses.steady(own, nowNanos)) {
                List<String> arguments = List.of(peer.name(), Addresses.why(peer, its));
                all.add(new Due(Message.ALARM_ADDRESS, peer.id().value(), About.of(peer.id()), arguments));
            }
        }
        return all;
    }

    /** A host that is silent ends none, unless the guest has left it. */
    public boolean over(Alarm alarm) {
        String[] subject = alarm.subject().split("/", 2);
        HostId host = new HostId(subject[0]);
        Networking told =
                hosts.get(host) instanceof HostHealth health && health.reporting() ? health.networking() : null;
        if (alarm.message() == Message.ALARM_BRIDGE) {
            return told != null && !told.broken().contains(subject[1]);
        }
        if (alarm.message() == Message.ALARM_UNFILTERED) {
            return told != null
                    && told.taps().stream()
                            .noneMatch(tap -> tap.unfiltered() && tap.bridge().equals(subject[1]));
        }
        if (alarm.message() == Message.ALARM_ADDRESS) {
            return told != null && !Addresses.unreached(hosts.values(), view.host(host));
        }
        String[] card = subject[1].split("/", 2);
        return !runsOn(new VmId(card[0]), host)
                || (told != null
                        && told.taps().stream()
                                .noneMatch(tap -> tap.broken() && tap.tap().equals(card[1])));
    }

    private boolean runsOn(VmId vm, HostId host) {
        return view.placements().get(vm) instanceof Placement run
                && run.live()
                && run.servingHost().equals(host);
    }
}
