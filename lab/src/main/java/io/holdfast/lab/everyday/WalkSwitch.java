package io.holdfast.lab.everyday;

import io.holdfast.lab.Lab;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Waiting;
import io.holdfast.lab.walk.Site;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The distributed switch of a walk. Its uplink is a card of its own on each host, so it does not depend on the host's
 * bridge. It is made when the first guest needs it.
 */
final class WalkSwitch {
    private static final String CARD = "nic1";
    private static final long LOOK_EVERY_MILLIS = 100;

    /** The database outlasts a power cut, as on a real host. */
    private static final String START = """
            export PATH=/usr/sbin:/usr/bin:/sbin:/bin
            mkdir -p /run/openvswitch
            [ -e /var/lib/walk.db ] || ovsdb-tool create /var/lib/walk.db
            ovsdb-server /var/lib/walk.db --remote=punix:/run/openvswitch/db.sock --pidfile --detach
            ovs-vsctl --no-wait init
            ovs-vswitchd --disable-system --pidfile --detach
            """;

    private final Lab lab;
    private boolean added;

    WalkSwitch(Lab lab) {
        this.lab = lab;
    }

    void add() {
        if (!added) {
            added = true;
            lab.hosts().forEach(this::afterBoot);
            Map<String, ?> group = Map.of("name", Site.PORT_GROUP, "antiSpoofing", true);
            lab.client()
                    .put(
                            Site.SWITCHES + "/" + Site.SWITCH,
                            Map.of("uplinks", List.of(CARD), "portGroups", List.of(group)));
            awaitWell();
        }
    }

    /** Plugs the host's card and starts its Open vSwitch, unless it has them. */
    void afterBoot(LabHost host) {
        if (!added) {
            return;
        }
        // Only then the host has its own /var and /run.
        Waiting.until(
                () -> host.libvirtd().isPresent(),
                LOOK_EVERY_MILLIS,
                WalkSite.PATIENCE_MILLIS,
                () -> host.name() + " does not boot");
        if (!host.run("ls", "/sys/class/net").contains(CARD)) {
            lab.fabric().plugCard(host.libvirtd().orElseThrow().pid(), host.port() + "-v", Network.BUSINESS, CARD);
            host.run("sh", "-ec", START);
        }
    }

    /** Waits until each host has the switch, and a good uplink. */
    void awaitWell() {
        Waiting.until(
                () -> !added || isWell(),
                LOOK_EVERY_MILLIS,
                WalkSite.PATIENCE_MILLIS,
                () -> "the switch is not well: " + lab.client().get(Site.SWITCHES));
    }

    private boolean isWell() {
        var all = lab.client().get(Site.SWITCHES);
        int hosts = lab.hosts().size();
        return Collections.frequency(all.findValuesAsText("state"), "applied") == hosts
                && Collections.frequency(all.findValuesAsText("verdict"), "ok") == hosts;
    }
}
