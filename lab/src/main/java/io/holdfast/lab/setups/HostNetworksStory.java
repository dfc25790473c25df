package io.holdfast.lab.setups;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** Two hosts begin with the network files of the ISO's installer, on one adapter. See {@code lab-switch.sh}. */
@Command(
        name = "host-networks",
        mixinStandardHelpOptions = true,
        description = "One LACP bond gets all networks and a distributed switch. A wrong VLAN and MTU are undone.")
public final class HostNetworksStory extends SetupStory {
    private static final String NETWORKS = "/clusters/default/host-networks";

    /** A device that is made anew has another index, which stands first. */
    private static final String STORAGE = "ip -d -o link show storage | grep -oE '^[0-9]+| mtu [0-9]+| id [0-9]+'";

    private static final String KERNEL = """
        for link in eno1 eno2 bond0 management storage; do
          ip -d -o link show $link | grep -oE ' mtu [0-9]+| master [^ ]+| id [0-9]+'
        done
        ip -4 -brief address | sort; ip route; cat /etc/systemd/network/50-holdfast*; ls /run/systemd/network
        """;

    @Override
    Setup setup() {
        return Setup.NFS;
    }

    @Override
    public boolean managerApart() {
        return true;
    }

    @Override
    void fetch() {
        ReferenceCluster.fetchOpenVswitch();
    }

    @Override
    public void prepare(DebianServer server) {
        if (server.number() == 1) {
            return;
        }
        Path home = Programs.here().home();
        InstallerNetworks.write(
                server, "management-vlan=10", "management-adapters=eno1", "storage-vlan=20", "guest-adapters=none");
        server.bring(home.resolve("lab/src/main/resources/io/holdfast/lab/host/lab-switch.sh"));
        server.bring(home.resolve(ReferenceCluster.OPEN_VSWITCH));
        server.type("tar -C / --skip-old-files -xf open-vswitch.tar");
    }

    @Override
    List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster, SetupGuests guests) {
        long began = SetupGuests.now();
        return List.of(
                Map.entry("bad input changes nothing", () -> badInput(cluster)),
                Map.entry("one LACP bond", () -> bond(cluster)),
                Map.entry("a distributed switch on it", () -> distributedSwitch(cluster)),
                Map.entry("a wrong VLAN", () -> wrongVlan(cluster)),
                Map.entry("a wrong MTU", () -> wrongMtu(cluster)),
                Map.entry("the former profile again", () -> restore(cluster)),
                Map.entry("a host that is edited by hand", () -> byHand(cluster)),
                Map.entry("no guest was parked", () -> unharmed(cluster, guests, began)));
    }

    private static String badInput(ReferenceCluster cluster) {
        says(cluster.first(), "holdfast host-network set storage --only --adapters eno7", "has no adapter eno7");
        LabException.require(
                cluster.client().get(NETWORKS).at("/profile/revision").asInt(-1) == 0, "it was stored");
        return "refused";
    }

    private String bond(ReferenceCluster cluster) {
        long began = SetupGuests.now();
        cluster.first().type("holdfast host-network set management --adapters eno1,eno2 --bond lacp");
        figures.put("bondMillis", SetupGuests.now() - began);
        for (DebianServer host : cluster.hypervisors()) {
            host.typeOnHypervisor("""
                    grep -x 2 /sys/class/net/bond0/bonding/ad_num_ports
                    ls /sys/class/net/{management,storage}/lower_bond0 /etc/systemd/network/50-holdfast-bond0.netdev
                    """);
        }
        return "both hosts have two LACP partners";
    }

    private static String distributedSwitch(ReferenceCluster cluster) {
        cluster.first()
                .type(
                        "holdfast switch create vms --uplinks bond0; holdfast port-group add vms office --vlan 30 --no-anti-spoofing");
        says(cluster.first(), "holdfast port-group add vms spy --vlan 20", "cannot both use VLAN 20");
        says(cluster.first(), "holdfast host-network set storage --vlan 30", "cannot both use VLAN 30");
        cluster.hypervisors().forEach(host -> host.typeOnHypervisor("""
                ip netns add desk
                ip link add desk up type veth peer name eth0 netns desk
                ovs-vsctl add-port $(ovs-vsctl list-br | grep -v ^hfs-) desk
                ip -netns desk address add 10.77.3.1%d/24 dev eth0
                ip -netns desk link set eth0 up
                """.formatted(host.number())));
        requirePortGroup(cluster);
        return "its port group carries traffic between the hosts";
    }

    private static void requirePortGroup(ReferenceCluster cluster) {
        cluster.server("server2").typeOnHypervisor("ip netns exec desk ping -c 1 -w 20 10.77.3.13");
    }

    private static List<String> onEach(ReferenceCluster cluster, String lines) {
        return cluster.hypervisors().stream()
                .map(host -> host.typeOnHypervisor(lines))
                .toList();
    }

    /** One host has tried it and undone it, and the storage network of the other was not touched. */
    private static String undone(ReferenceCluster cluster, String options, String reason) {
        List<String> before = onEach(cluster, STORAGE);
        says(cluster.first(), "holdfast host-network set storage " + options, reason);
        String failure = cluster.client().get(NETWORKS).at("/failure/text/en").asText();
        List<String> after = onEach(cluster, STORAGE);
        int tried = failure.contains("Host server2") ? 0 : 1;
        LabException.require(
                before.get(1 - tried).equals(after.get(1 - tried)), "it has reached a second host: " + after);
        LabException.require(
                before.get(tried)
                        .lines()
                        .skip(1)
                        .toList()
                        .equals(after.get(tried).lines().skip(1).toList()),
                "it is not undone: " + after);
        cluster.await(() -> alarms(cluster).contains("alarm-host-networks"), "there is no alarm");
        return failure;
    }

    private String wrongVlan(ReferenceCluster cluster) {
        List<String> before = onEach(cluster, KERNEL);
        long began = SetupGuests.now();
        String failure = undone(cluster, "--vlan 21", "check the VLAN");
        figures.put("wrongVlanMillis", SetupGuests.now() - began);
        List<String> after = onEach(cluster, KERNEL);
        LabException.require(before.equals(after), "the rollback has left " + after + "\nof " + before);
        return failure;
    }

    private String wrongMtu(ReferenceCluster cluster) {
        long began = SetupGuests.now();
        String failure = undone(cluster, "--vlan 20 --mtu 9000", "but none of 9000 bytes");
        figures.put("wrongMtuMillis", SetupGuests.now() - began);
        return failure;
    }

    private static String restore(ReferenceCluster cluster) {
        cluster.first().type("holdfast host-network set storage --mtu 1500");
        cluster.await(() -> cluster.client().items("/alarms").isEmpty(), "an alarm stays");
        LabException.require(states(cluster).equals(List.of("applied", "applied")), "the hosts are " + states(cluster));
        LabException.require(
                onEach(cluster, KERNEL).stream().noneMatch(said -> said.matches("(?s).*\\b9000\\b.*")),
                "an MTU has stayed");
        requirePortGroup(cluster);
        return "the alarm has ended, and the switch works";
    }

    private static List<String> states(ReferenceCluster cluster) {
        return cluster.client().get(NETWORKS).findValuesAsText("state");
    }

    private static String byHand(ReferenceCluster cluster) {
        DebianServer edited = cluster.server("server3");
        edited.typeOnHypervisor("echo '# mine' >>/etc/systemd/network/50-holdfast-storage.network");
        String before = edited.typeOnHypervisor(KERNEL);
        cluster.first().type("holdfast host-network set migration --vlan 40 --addresses 10.77.4.11-10.77.4.19/24");
        cluster.server("server2").typeOnHypervisor("ip -o address show migration | grep -F 10.77.4.11/24");
        LabException.require(
                states(cluster).equals(List.of("applied", "manual")) && before.equals(edited.typeOnHypervisor(KERNEL)),
                "server3 was changed");
        return "it stays as it is, and the other gets a migration network";
    }

    private String unharmed(ReferenceCluster cluster, SetupGuests guests, long began) {
        cluster.await(
                () -> cluster.client().hosts().stream()
                        .noneMatch(host -> host.work().exists()),
                "a guest does not return");
        List<JsonNode> events = cluster.client().items("/events?limit=1000");
        LabException.require(
                !events.isEmpty() && !events.toString().contains("parked"), "a guest was parked: " + events);
        return longestGap(cluster, guests, began);
    }
}
