package io.holdfast.lab.planes;

import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.Session;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Leads a host's management network through the distributed switch, and then gives that host an uplink that leads
 * nowhere. Measures how long the host does not answer a ping.
 */
final class RollbackTrial {
    static final String CASE = "management-cut";

    private static final String BOND = "active-backup";
    private static final long LIMIT_MILLIS = 120_000;

    /** The userspace datapath reads a copy of each frame. Linux must not act on the original. */
    private static final String MANAGE_THROUGH_SWITCH = """
            sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.rp_filter=1
            ip link add nowhere up type veth peer name nic3
            ovs-vsctl add-port tor m0 tag=30 -- add-port hfs-bench own tag=30 -- set Interface own type=internal
            ip address flush dev m0
            ip address add %s/24 dev own
            ip link set own up
            """;

    /** The far end of the bad cable, "nowhere", is no part of the host. */
    private static final String SETTINGS = "ovs-vsctl list-ifaces hfs-bench -- get Bridge hfs-bench external_ids"
            + " -- get Port hfb-bench bond_mode lacp; ip -brief address | grep -v ^nowhere | sort";

    private final Session session;
    private final Lab lab;
    private final Cluster cluster;
    private final BondTrial bond;
    private final LabHost host;
    private boolean built;

    RollbackTrial(Session session, BondTrial bond) {
        this.session = session;
        lab = session.lab();
        cluster = session.cluster();
        this.bond = bond;
        host = lab.hosts().getFirst();
    }

    PlanesBench.Outcome run() {
        if (!built) {
            bond.setUp(BOND);
            // That datapath would pass on frames whose checksum is still missing.
            Shell.run("ethtool", "-K", Network.MANAGEMENT.port(host.port()), "tx", "off");
            BondTrial.shell(host, MANAGE_THROUGH_SWITCH.formatted(host.address(Network.MANAGEMENT)));
            built = true;
        }
        awaitAnswer(true);
        new PolicyTrial(session).restore();
        String before = state();
        long began = lab.clock();
        bond.define(BOND, List.of(Map.of("host", host.name(), "uplinks", List.of("nic3"))));
        long cut = awaitAnswer(false);
        long millis = TimeUnit.NANOSECONDS.toMillis(awaitAnswer(true) - cut);
        Waiting.until(
                () -> lab.client().get(BondTrial.SWITCH).has("failure"),
                300,
                LIMIT_MILLIS,
                () -> "the manager does not tell of the failed change");
        new PolicyTrial(session).restore();
        String after = state();
        boolean same = after.equals(before)
                && cluster.vmNames().stream()
                        .allMatch(vm -> lab.qemus().startsAfter(vm, began).isEmpty());
        if (!same) {
            throw new LabException(
                    "a VM was restarted, or the rollback has left\n" + after + "\ninstead of\n" + before);
        }
        bond.define(BOND, List.of());
        bond.awaitApplied();
        return new PlanesBench.Outcome("rolled back", Set.of(), millis, 0, true);
    }

    private String state() {
        return BondTrial.shell(host, SETTINGS)
                + lab.hosts().stream().map(one -> cluster.vmsOn(one.name())).toList();
    }

    /** Gives the instant at which the first ping with this outcome began. */
    private long awaitAnswer(boolean wanted) {
        String ping = "ping -c 3 -i 0.2 -w 1 " + host.address(Network.MANAGEMENT) + " || true";
        long[] began = {0};
        Waiting.until(
                () -> {
                    began[0] = lab.clock();
                    return Shell.run("sh", "-c", ping).contains("bytes from") == wanted;
                },
                10,
                LIMIT_MILLIS,
                () -> host.name() + (wanted ? " does not answer" : " was not cut off"));
        return began[0];
    }
}
