package io.holdfast.lab.sites;

import io.holdfast.lab.machines.Fabric;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The links between the management networks of three places. Each place has a switch. The ports of the links are
 * isolated from each other, so no place passes anything on for the other two.
 */
public final class SiteLinks {
    static final String EAST = "east";
    static final String WEST = "west";
    static final String THIRD = "third";
    static final int KILOBITS = 100_000;

    private static final List<List<String>> ALL =
            List.of(List.of(EAST, WEST), List.of(EAST, THIRD), List.of(WEST, THIRD));

    private SiteLinks() {}

    static String bridge(String place) {
        return Network.MANAGEMENT.bridge() + (place.equals(EAST) ? "" : "-" + place);
    }

    static void build() {
        List<String> lines = new ArrayList<>();
        for (String place : List.of(WEST, THIRD)) {
            lines.add("link add " + bridge(place) + " up type bridge forward_delay 0 stp_state 0");
        }
        for (List<String> link : ALL) {
            lines.add("link add " + port(link) + " type veth peer name " + port(link.reversed()));
            for (List<String> end : List.of(link, link.reversed())) {
                lines.add("link set " + port(end) + " master " + bridge(end.getFirst()));
                lines.add("link set " + port(end) + " type bridge_slave isolated on");
            }
        }
        Fabric.batch(lines);
        mend();
    }

    /** All links work, at their full speed. */
    public static void mend() {
        Fabric.batch(ALL.stream()
                .flatMap(link -> Stream.of(link, link.reversed()))
                .map(end -> "link set " + port(end) + " up")
                .toList());
        limit(KILOBITS);
    }

    static void mend(String place, String other) {
        Fabric.batch(List.of(
                "link set " + port(List.of(place, other)) + " up", "link set " + port(List.of(other, place)) + " up"));
    }

    /** The speed between the two sites, each way. */
    static void limit(int kilobits) {
        limit(port(List.of(EAST, WEST)), kilobits);
        limit(port(List.of(WEST, EAST)), kilobits);
    }

    /** The speed of what leaves a switch by that port. */
    static void limit(String port, int kilobits) {
        Shell.run(
                "tc",
                "qdisc",
                "replace",
                "dev",
                port,
                "root",
                "tbf",
                "rate",
                kilobits + "kbit",
                "burst",
                "128kb",
                "latency",
                "50ms");
    }

    /** No machine loses its carrier by that. */
    static void cut(String place, String other) {
        Fabric.batch(List.of("link set " + port(List.of(place, other)) + " down"));
    }

    /** Cuts the link between the two sites. */
    public static void cut() {
        cut(EAST, WEST);
    }

    /** All that has crossed between the two sites, both ways, by the kernel's count. */
    static long bytes() {
        String counts = "/sys/class/net/" + port(List.of(EAST, WEST)) + "/statistics/";
        return Shell.run("cat", counts + "tx_bytes", counts + "rx_bytes")
                .lines()
                .mapToLong(Long::parseLong)
                .sum();
    }

    private static String port(List<String> fromTo) {
        return String.join("-", fromTo);
    }
}
