package io.holdfast.lab.machines;

import io.holdfast.lab.system.Shell;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The switches and cables: bridges and veth pairs in the lab's network namespace. Pulling a cable is taking its port
 * down.
 */
public final class Fabric {

    /**
     * The lab's own address on the management network, from which it talks to the manager as a person's browser does.
     */
    public static final int OPERATOR = 1;

    /** The switch of each port that is not in its network's own. */
    private final Map<String, String> elsewhere = new ConcurrentHashMap<>();

    /** From now on, that cable of the machine goes into another switch. */
    public void place(String machine, Network network, String bridge) {
        elsewhere.put(network.port(machine), bridge);
    }

    private String bridge(String machine, Network network) {
        return elsewhere.getOrDefault(network.port(machine), network.bridge());
    }

    /** Makes the three switches. */
    public void build() {
        List<String> lines = new ArrayList<>();
        for (Network network : Network.values()) {
            // A bridge without an address of its own takes the lowest of its ports': that of the lab's clients would
            // change with each cable.
            lines.add("link add " + network.bridge() + " address " + network.mac(OPERATOR)
                    + " type bridge forward_delay 0 stp_state 0");
            lines.add("link set " + network.bridge() + " up");
        }
        lines.add("addr add " + Network.MANAGEMENT.address(OPERATOR) + "/24 dev " + Network.MANAGEMENT.bridge());
        batch(lines);
    }

    /**
     * Plugs a cable between a machine and a switch.
     *
     * @param pid a process in the machine's network namespace
     * @param last last number of the machine's address, for its hardware address
     */
    public void plug(long pid, String machine, Network network, int last) {
        String port = network.port(machine);
        batch(List.of(
                "link add " + port + " type veth peer name " + network.interfaceName() + " address " + network.mac(last)
                        + " netns " + pid,
                "link set " + port + " master " + bridge(machine, network),
                "link set " + port + " up"));
    }

    /** The same for a further card of the machine. It replaces a cable that is left from the machine's last boot. */
    public void plugCard(long pid, String port, Network network, String card) {
        batchIgnoringErrors(List.of("link del " + port));
        batch(List.of(
                "link add " + port + " type veth peer name " + card + " netns " + pid,
                "link set " + port + " master " + network.bridge() + " up"));
    }

    /** The same for a VM, whose card is a tap. A pulled cable leaves the VM its carrier: the path falls silent. */
    public void plugTap(String machine, Network network) {
        String port = network.port(machine);
        batch(List.of(
                "tuntap add " + port + " mode tap",
                "link set " + port + " master " + bridge(machine, network) + " up"));
    }

    /** Pulls the machine's cables out of these switches, all at once. The far end sees no carrier. */
    public void pull(String machine, Network... networks) {
        batch(Arrays.stream(networks)
                .map(network -> "link set " + network.port(machine) + " down")
                .toList());
    }

    /** Puts them in again. */
    public void insert(String machine, Network... networks) {
        batch(Arrays.stream(networks)
                .map(network -> "link set " + network.port(machine) + " up")
                .toList());
    }

    /** The switches pass nothing on from or to these ports, which keep their carrier. */
    public void mute(String machine, Network... networks) {
        batch(Arrays.stream(networks)
                .map(network -> "link set " + network.port(machine) + " nomaster")
                .toList());
    }

    /** Isolated ports reach all others, but not each other. */
    public void isolate(String machine, boolean on, Network... networks) {
        batch(Arrays.stream(networks)
                .map(network ->
                        "link set " + network.port(machine) + " type bridge_slave isolated " + (on ? "on" : "off"))
                .toList());
    }

    /** They pass everything on again. */
    public void unmute(String machine, Network... networks) {
        batch(Arrays.stream(networks)
                .map(network -> "link set " + network.port(machine) + " master " + bridge(machine, network))
                .toList());
    }

    /** The same for a machine that may have been switched off meanwhile, and has no ports then. */
    public void unmuteWhatIsThere(String machine, Network... networks) {
        batchIgnoringErrors(Arrays.stream(networks)
                .map(network -> "link set " + network.port(machine) + " master " + bridge(machine, network))
                .toList());
    }

    /**
     * Takes the cables away for good. The kernel ends a namespace some time after its last process: without this the
     * next power-on would find the old ports still there.
     */
    public void remove(String machine, Network... networks) {
        batchIgnoringErrors(Arrays.stream(networks)
                .map(network -> "link del " + network.port(machine))
                .toList());
    }

    /** A switch loses its power: nobody on it reaches anybody. */
    public void switchDown(Network network) {
        batch(List.of("link set " + network.bridge() + " down"));
    }

    /** It is back. */
    public void switchUp(Network network) {
        batch(List.of("link set " + network.bridge() + " up"));
    }

    public static void batch(List<String> lines) {
        Shell.feed(String.join("\n", lines) + "\n", List.of("ip", "-batch", "-"));
    }

    private static void batchIgnoringErrors(List<String> lines) {
        Shell.feed(String.join("\n", lines) + "\n", List.of("sh", "-c", "ip -force -batch - 2>/dev/null || true"));
    }
}
