package io.holdfast.lab.pauses;

import io.holdfast.lab.Lab;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.nio.file.Path;

/**
 * An LACP bond of Open vSwitch that is put between one host and the lab's switches, and carries all of its networks as
 * VLANs. All traffic takes the first member, which is the worst case for that member's loss.
 */
final class LacpBond {
    private static final long LIMIT_MILLIS = 60_000;

    /** Each cable passes the bridge "wire", which can lose every frame while both ends keep their carrier. */
    private static final String CABLING = """
            ovsdb-tool create
            ovsdb-server --remote=punix:db.sock --pidfile --detach
            ovs-vsctl --no-wait init
            ovs-vswitchd --disable-system --pidfile --detach
            for bridge in server wire tor; do ovs-vsctl add-br $bridge -- set Bridge $bridge datapath_type=netdev; done
            ovs-ofctl del-flows wire
            for n in 1 2; do
              ip link add a$n up type veth peer name server$n
              ip link add b$n up type veth peer name tor$n
              ovs-vsctl add-port wire a$n -- add-port wire b$n
              ovs-ofctl add-flow wire in_port=a$n,actions=b$n
              ovs-ofctl add-flow wire in_port=b$n,actions=a$n
            done
            for end in server tor; do
              for n in 1 2; do ip link set $end$n up; done
              ovs-vsctl add-bond $end $end-lag ${end}1 ${end}2 bond_mode=active-backup lacp=active \\
                other_config:lacp-time=fast other_config:bond-primary=${end}1
            done
            """;

    /** Internal ports, because the kernel completes checksums for them. It does not for a veth. */
    private static final String VLAN = """
            ovs-vsctl add-port server %1$s tag=%5$d -- set Interface %1$s type=internal \\
              -- add-port tor %2$s tag=%5$d -- set Interface %2$s type=internal
            ip link add %3$s up type bridge
            ip link set %1$s master %3$s up
            ip link set %2$s master %4$s up
            """;

    private static final String CARD = "card";

    private final Lab lab;
    private final LabHost host;
    private final Path folder;

    /** Returns when the host's traffic goes over the bond. */
    LacpBond(Lab lab, LabHost host) {
        this.lab = lab;
        this.host = host;
        folder = Path.of(Shell.run("mktemp", "-d", "/run/bond.XXXX").strip());
        shell(CABLING);
        for (Network network : Network.values()) {
            shell(VLAN.formatted(
                    network.port("server"),
                    network.port("tor"),
                    network.port(CARD),
                    network.bridge(),
                    network.ordinal() + 1));
        }
        awaitActive(1);
        for (Network network : Network.values()) {
            shell("ip link set " + network.port(host.port()) + " master " + network.port(CARD));
        }
    }

    /** The first member loses every frame. The bond is taken out again when the trial has seen the guests write. */
    Outage silenceMember() {
        awaitActive(1);
        shell("for end in a1 b1; do ovs-ofctl mod-port wire $end no-forward; done");
        return new Outage(
                "silent member of a bond",
                () -> {
                    if (!active(2)) {
                        throw new LabException("the bond has not left its silent member: " + state());
                    }
                    shell("for end in a1 b1; do ovs-ofctl mod-port wire $end forward; done");
                },
                this::remove);
    }

    private void awaitActive(int member) {
        Waiting.until(
                () -> active(member) && !state().contains("may_enable: false"),
                200,
                LIMIT_MILLIS,
                () -> "the bond is not whole: " + state());
    }

    private boolean active(int member) {
        String state = state();
        return state.contains("(server" + member + ")") && state.contains("(tor" + member + ")");
    }

    private String state() {
        return shell("ovs-appctl bond/show");
    }

    private void remove() {
        if (host.poweredOn()) {
            lab.fabric().unmute(host.port(), Network.values());
        }
        shell("""
                for bridge in server wire tor; do ovs-vsctl del-br $bridge; done
                ovs-appctl exit --cleanup
                ovs-appctl -t ovsdb-server exit
                for link in a1 a2 b1 b2; do ip link del $link; done
                """);
        for (Network network : Network.values()) {
            shell("ip link del " + network.port(CARD));
        }
    }

    private String shell(String script) {
        return Shell.run(
                "sh",
                "-ec",
                "export PATH=/usr/sbin:/usr/bin:/sbin:/bin OVS_RUNDIR=$0 OVS_DBDIR=$0 OVS_LOGDIR=$0 OVS_SYSCONFDIR=$0; "
                        + script,
                folder.toString());
    }
}
