package io.holdfast.lab;

import java.util.List;

/**
 * Something that is away just now.
 *
 * @param how what was done, for people
 * @param repair brings it back
 */
record Outage(String how, Runnable repair) {
    private static final long APART_MILLIS = 20_000;

    /** These switches pass nothing on. Every cable keeps its carrier. */
    static Outage ofSwitches(Lab lab, List<Network> networks) {
        networks.forEach(lab.fabric()::switchDown);
        return new Outage("silent switch", () -> networks.forEach(lab.fabric()::switchUp));
    }

    /** These hosts lose their carrier, as when their switch reboots. */
    static Outage ofCables(List<LabHost> hosts, Network... networks) {
        hosts.forEach(host -> host.pull(networks));
        return new Outage(
                "no carrier", () -> hosts.stream().filter(LabHost::poweredOn).forEach(host -> host.insert(networks)));
    }

    /** All hosts fall silent at once, and are heard again one by one. */
    static Outage endingHostByHost(Lab lab, Network... networks) {
        lab.hosts().forEach(host -> lab.fabric().mute(host.port(), networks));
        return new Outage("back " + APART_MILLIS / 1000 + " s apart", () -> {
            for (LabHost host : lab.hosts()) {
                Waiting.pause(host.number() == 1 ? 0 : APART_MILLIS);
                if (host.poweredOn()) {
                    lab.fabric().unmute(host.port(), networks);
                }
            }
        });
    }
}
