package io.holdfast.agent;

import static io.holdfast.agent.Workers.daemon;

import io.holdfast.agent.libvirt.LibVirtConnection;
import io.holdfast.agent.libvirt.LibVirtTuning;
import io.holdfast.agent.link.CommandDesk;
import io.holdfast.agent.link.HardwareLook;
import io.holdfast.agent.link.ManagementInterfaces;
import io.holdfast.agent.link.ManagerLinks;
import io.holdfast.agent.link.PeerWatch;
import io.holdfast.agent.link.ReportContent;
import io.holdfast.agent.network.Bridges;
import io.holdfast.agent.network.GuestAnnouncer;
import io.holdfast.agent.network.Switches;
import io.holdfast.agent.network.TapFilters;
import io.holdfast.agent.network.TapKeeper;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.system.Links;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.BridgeStatus;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Networking;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.Welcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** All that watches this host's networks, and their part of a report. */
final class Networks {
    private final WelcomeMemory welcomes;
    private final Switches switches;
    private final TapFilters filters;
    private final TapKeeper taps;
    private final GuestAnnouncer announcer;
    private final ManagementInterfaces management;
    private final PeerWatch peers;
    private final Links links = new Links();
    private final Bridges bridges;
    private final HardwareLook hardware;
    private final Map<String, Long> faultSince = new HashMap<>();

    Networks(
            String hostId,
            WelcomeMemory welcomes,
            ManagerLinks managers,
            Switches switches,
            HardwareLook hardware,
            LocalRuns runs,
            Predicate<LocalRun> frozen,
            LibVirtConnection libvirt,
            Runnable changed) {
        this.welcomes = welcomes;
        this.switches = switches;
        this.hardware = hardware;
        bridges = new Bridges(hardware::hasAddress);
        management = new ManagementInterfaces(managers::addresses);
        peers = new PeerWatch(hostId, () -> welcomes.last().getPeersList(), System::nanoTime);
        filters = new TapFilters(runs, welcomes::last);
        Supplier<Set<String>> names = () -> welcomes.networksByBridge().keySet();
        taps = new TapKeeper(runs, libvirt, new LibVirtTuning(libvirt), switches, filters, names, changed);
        announcer =
                new GuestAnnouncer(runs, frozen, libvirt, bridges, names, taps::vmsOf, Workers.bounded("announce", 4));
    }

    /** The same work, but each adapter that it gives a guest has its filter first. */
    CommandDesk.Work behindFilters(CommandDesk.Work work) {
        return switches.behindFilters(
                new CommandDesk.Work(work.executor(), command -> filters.carryOut(command, work.action())));
    }

    void start() {
        daemon("routes", management);
        daemon("switches", switches);
        daemon("taps", taps);
        daemon("announcer", announcer);
        daemon("peers", peers);
    }

    /**
     * Bridges stand apart from the uplinks, which alone go into the lease slot: the policy table may end guests for
     * what it reads there.
     */
    synchronized void addTo(Report.Builder report) {
        Welcome welcome = welcomes.last();
        report.addAllUplinks(ReportContent.uplinks(welcome, links));
        management.names().forEach(name -> report.addManagementUplinks(ReportContent.uplink(name, "", links)));
        switches.addTo(report, welcome);
        Networking.Builder all = Networking.newBuilder()
                .addAllTaps(taps.statuses())
                .setAddress(management.address())
                .addAllLinkSpeeds(hardware.speeds())
                .addAllPeers(peers.reaches());
        for (Network network : welcome.getNetworksList()) {
            if (network.getBridge().startsWith(DomainXml.PORT_GROUP_PREFIX)) {
                switches.bridge(network).ifPresent(all::addBridges);
            } else {
                look(network).ifPresent(all::addBridges);
            }
        }
        timeFaults(all.getBridgesBuilderList());
        report.setNetworking(all);
    }

    /** Whether the bridge of this network leads nowhere at this instant, which the last report may not have known. */
    boolean broken(String name) {
        return welcomes.last().getNetworksList().stream()
                .filter(network ->
                        network.getName().equals(name) && !network.getBridge().startsWith(DomainXml.PORT_GROUP_PREFIX))
                .flatMap(network -> look(network).stream())
                .anyMatch(bridge -> bridge.getFault() != BridgeStatus.Fault.SOUND);
    }

    /** A name that no interface can have must not cost the whole report. */
    private Optional<BridgeStatus.Builder> look(Network network) {
        try {
            return Optional.of(bridges.look(network));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    private void timeFaults(List<BridgeStatus.Builder> all) {
        long now = System.nanoTime();
        Map<String, Long> before = Map.copyOf(faultSince);
        faultSince.clear();
        for (BridgeStatus.Builder bridge : all) {
            if (bridge.getFault() != BridgeStatus.Fault.SOUND) {
                long since = before.getOrDefault(bridge.getNetwork(), now);
                faultSince.put(bridge.getNetwork(), since);
                bridge.setFaultMillis((now - since) / 1_000_000);
            }
        }
    }
}
