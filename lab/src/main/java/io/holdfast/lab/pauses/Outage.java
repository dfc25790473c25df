package io.holdfast.lab.pauses;

import io.holdfast.lab.Lab;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Something that is away just now.
 *
 * @param how what was done, for people
 * @param repair brings it back
 * @param afterwards undoes what was prepared for it, once the guests write again
 */
public record Outage(String how, Runnable repair, Runnable afterwards) {

    Outage(String how, Runnable repair) {
        this(how, repair, () -> {});
    }

    /** The same, with one more thing to undo. */
    Outage then(Runnable more) {
        return new Outage(how, repair, () -> {
            afterwards.run();
            more.run();
        });
    }

    /** These switches pass nothing on. Every cable keeps its carrier. */
    public static Outage ofSwitches(Lab lab, List<Network> networks) {
        networks.forEach(lab.fabric()::switchDown);
        return new Outage("silent switch", () -> networks.forEach(lab.fabric()::switchUp));
    }

    /** These hosts lose their carrier, as when their switch reboots. */
    static Outage ofCables(List<LabHost> hosts, Network... networks) {
        hosts.forEach(host -> host.pull(networks));
        return new Outage(
                "no carrier", () -> hosts.stream().filter(LabHost::poweredOn).forEach(host -> host.insert(networks)));
    }

    /** Management and storage network of these hosts pass nothing on. Their cables keep the carrier. */
    static Outage ofHosts(Lab lab, List<LabHost> hosts) {
        Network[] both = {Network.MANAGEMENT, Network.STORAGE};
        hosts.forEach(host -> lab.fabric().mute(host.port(), both));
        return new Outage(
                "silent ports", () -> hosts.forEach(host -> lab.fabric().unmuteWhatIsThere(host.port(), both)));
    }

    /** The same, and their BMCs are silent too. */
    static Outage ofRack(Lab lab, List<LabHost> hosts) {
        hosts.forEach(host -> lab.bmc(host).die());
        Outage ports = ofHosts(lab, hosts);
        return new Outage("silent ports and BMCs", () -> {
            ports.repair.run();
            hosts.forEach(host -> lab.bmc(host).comeBack());
        });
    }

    /** All hosts fall silent at once, and are heard again one by one. */
    static Outage endingHostByHost(Lab lab, int apartSeconds, Network... networks) {
        lab.hosts().forEach(host -> lab.fabric().mute(host.port(), networks));
        return new Outage("back " + apartSeconds + " s apart", () -> {
            for (LabHost host : lab.hosts()) {
                Waiting.pause(host.number() == 1 ? 0 : TimeUnit.SECONDS.toMillis(apartSeconds));
                lab.fabric().unmuteWhatIsThere(host.port(), networks);
            }
        });
    }
}
