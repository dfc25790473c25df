package io.holdfast.lab.planes;

import io.holdfast.lab.Lab;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Breaks each member of a distributed switch's bond in turn, and measures the longest gap in a ping every 2 ms. In each
 * host, a second bridge of Open vSwitch plays the physical switch.
 */
public final class BondTrial {
    static final List<String> CASES =
            List.of("active-backup-carrier", "active-backup-silent", "lacp-carrier", "lacp-silent");

    static final String SWITCH = "/clusters/default/switches/bench";

    /** Each cable passes the bridge "wire", which can lose every frame while both ends keep their link. */
    private static final String CABLING = """
            mkdir -p /run/openvswitch
            ovsdb-tool create /run/conf.db
            ovsdb-server /run/conf.db --remote=punix:/run/openvswitch/db.sock --pidfile --detach
            ovs-vsctl --no-wait init
            ovs-vswitchd --disable-system --pidfile --detach
            for bridge in tor wire; do ovs-vsctl add-br $bridge -- set Bridge $bridge datapath_type=netdev; done
            for n in 1 2; do
              ip link add a$n up type veth peer name nic$n
              ip link add b$n up type veth peer name p$n
              ip link set p$n up
              ovs-vsctl add-port wire a$n -- add-port wire b$n
              ovs-ofctl add-flow wire in_port=a$n,actions=b$n
              ovs-ofctl add-flow wire in_port=b$n,actions=a$n
            done
            ip link add spine up master vmbr0 type veth peer name leaf
            ip link set leaf up
            ovs-vsctl add-port tor leaf
            """;

    private static final String ENDS =
            PingGap.ENDS + "ovs-vsctl add-port $(ovs-vsctl list-br | grep hfp-) end1 -- add-port tor end2 tag=20";

    private final Lab lab;
    private String mode = "";

    BondTrial(Lab lab) {
        this.lab = lab;
    }

    PlanesBench.Outcome run(String name) {
        setUp(name.substring(0, name.lastIndexOf('-')));
        long longest = 0;
        for (int member = 1; member <= 2; member++) {
            longest = Math.max(
                    longest,
                    name.endsWith("silent")
                            ? gapMillis(
                                    member,
                                    7,
                                    "ovs-ofctl mod-port wire $end no-forward",
                                    "ovs-ofctl mod-port wire $end forward")
                            : gapMillis(member, 3, "ip link set $end down", "ip link set $end up"));
        }
        return new PlanesBench.Outcome("traffic went on", Set.of(), longest, 0, true);
    }

    private long gapMillis(int member, int seconds, String fault, String repair) {
        // LACP takes up to 30 s to bring the member of the last trial back.
        Waiting.until(
                () -> !shell(lab.hosts().getFirst(), "ovs-appctl bond/show").contains("may_enable: false"),
                300,
                120_000,
                () -> "the bond is not whole again");
        String bothEnds = "for end in a" + member + " b" + member + "; do ";
        return PingGap.millis(
                script -> shell(lab.hosts().getFirst(), script),
                seconds,
                bothEnds + fault + "; done",
                bothEnds + repair + "; done");
    }

    /** Gives every host the switch with this kind of bond. */
    void setUp(String wanted) {
        if (wanted.equals(mode)) {
            return;
        }
        String ports = "for port in lag p1 p2; do ovs-vsctl --if-exists del-port $port; done; ovs-vsctl "
                + (wanted.equals("lacp")
                        ? "add-bond tor lag p1 p2 bond_mode=balance-tcp lacp=passive other_config:lacp-time=fast"
                        : "add-port tor p1 -- add-port tor p2");
        lab.hosts().forEach(host -> shell(host, (mode.isEmpty() ? CABLING : "") + ports));
        define(wanted, List.of());
        awaitApplied();
        if (mode.isEmpty()) {
            shell(lab.hosts().getFirst(), ENDS);
        }
        mode = wanted;
    }

    /** Stores the switch, and the manager begins to roll it out. */
    void define(String bond, List<Map<String, ?>> hostUplinks) {
        List<?> groups = List.of(Map.of("name", "bench", "vlan", 20, "antiSpoofing", false));
        List<String> cards = List.of("nic1", "nic2");
        lab.client()
                .put(SWITCH, Map.of("uplinks", cards, "hostUplinks", hostUplinks, "bond", bond, "portGroups", groups));
    }

    void awaitApplied() {
        Waiting.until(
                () -> lab.client().get(SWITCH).findValuesAsText("state").stream()
                        .allMatch("applied"::equals),
                300,
                120_000,
                () -> "the switch is not applied: " + lab.client().get(SWITCH));
    }

    public static String shell(LabHost host, String script) {
        return host.run("sh", "-ec", "export PATH=/usr/sbin:/usr/bin:/sbin:/bin; " + script);
    }
}
