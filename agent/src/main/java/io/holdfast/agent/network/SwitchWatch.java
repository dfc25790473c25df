package io.holdfast.agent.network;

import io.holdfast.protocol.agent.HostSwitches;
import io.holdfast.protocol.agent.PortGroupConfig;
import io.holdfast.protocol.agent.SwitchConfig;
import io.holdfast.protocol.agent.SwitchStatus;
import io.holdfast.protocol.agent.UplinkStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Looks at this host's switches, and keeps up what Open vSwitch does not store: links that are up, and flows. Reports
 * take the last sight, so they never wait for Open vSwitch.
 */
final class SwitchWatch {
    private static final long ROUND_NANOS = 1_000_000_000L;

    /** An upgrade restarts Open vSwitch. That alone must not drive the VMs away. */
    private static final long PATIENCE_NANOS = 15_000_000_000L;

    private static final int LLDP_ROUNDS = 5;
    private static final int FILTER_ROUNDS = 60;

    /** @param uplinks by the bridge of each port group */
    record Sight(HostSwitches switches, Map<String, UplinkStatus> uplinks) {}

    private final DeadManTimer timer;
    private final SwitchPorts ports = new SwitchPorts();
    private final Map<String, BondWatch> bonds = new HashMap<>();
    private final Map<String, String> installed = new HashMap<>();
    private final Map<String, Long> failingSince = new HashMap<>();
    private final Set<Integer> raisedCards = new HashSet<>();
    private long roundNanos = System.nanoTime() - ROUND_NANOS;
    private long rounds;
    private boolean idle;
    private volatile long seenNanos = System.nanoTime();
    private volatile @Nullable Sight sight;

    SwitchWatch(DeadManTimer timer) {
        this.timer = timer;
    }

    /** Null: not known yet. */
    @Nullable
    Sight sight() {
        return sight;
    }

    /** A look has failed. When that lasts, the port groups count as down. */
    void failed(String why) {
        if (System.nanoTime() - seenNanos > PATIENCE_NANOS) {
            sight = new Sight(HostSwitches.newBuilder().setError(why).build(), Map.of());
        }
    }

    /** The host has no switch, so there is nothing to watch until a change comes. */
    synchronized boolean idle() {
        return idle;
    }

    synchronized boolean due() {
        return System.nanoTime() - roundNanos >= ROUND_NANOS;
    }

    synchronized Sight look() throws IOException {
        boolean round = due();
        if (round) {
            roundNanos = System.nanoTime();
            rounds++;
        }
        idle = false;
        // Asked before and after: a change or a rollback may happen during the reading.
        boolean unconfirmed = !timer.unconfirmed().isEmpty();
        OvsDatabase database = timer.everUsed() ? OvsDatabase.read() : new OvsDatabase(Map.of());
        HostSwitches.Builder all = HostSwitches.newBuilder()
                .setUnconfirmed(unconfirmed || !timer.unconfirmed().isEmpty());
        Map<String, UplinkStatus> uplinks = new HashMap<>();
        for (SwitchConfig config : database.switches()) {
            BondWatch bond = bonds.computeIfAbsent(config.getName(), name -> new BondWatch());
            if (round) {
                round(config, database, bond);
            }
            SwitchStatus status = bond.status(config, database, ports);
            all.addSwitches(status);
            for (PortGroupConfig group : config.getPortGroupsList()) {
                if (database.interfaceNamed(SwitchScript.patchPort(group)).attached()
                        && tended(config, group, database)) {
                    uplinks.put(group.getBridge(), BondWatch.summary(status).build());
                }
            }
        }
        Sight now = new Sight(all.build(), uplinks);
        idle = all.getSwitchesCount() == 0 && !all.getUnconfirmed();
        seenNanos = System.nanoTime();
        sight = now;
        return now;
    }

    private void round(SwitchConfig config, OvsDatabase database, BondWatch bond) throws IOException {
        for (String card : config.getUplinksList()) {
            // Cards are down after a boot. Only once: a person may take a card down on purpose.
            if (Cards.exists(card) && raisedCards.add(Cards.number(card, "ifindex"))) {
                Programs.run("ip", "link", "set", "dev", card, "up");
            }
        }
        if (!bond.round(config, database) || rounds % FILTER_ROUNDS == 0) {
            installed.clear();
        }
        if (rounds % LLDP_ROUNDS == 1) {
            ports.look(config.getUplinksList());
        }
    }

    /** False: this port group cannot get its filter, and counts as down. The other port groups do not suffer for it. */
    private boolean tended(SwitchConfig config, PortGroupConfig group, OvsDatabase database) throws IOException {
        try {
            tend(config, group, database);
            failingSince.remove(group.getBridge());
            return true;
        } catch (IOException failure) {
            long since = failingSince.computeIfAbsent(group.getBridge(), bridge -> System.nanoTime());
            if (System.nanoTime() - since < PATIENCE_NANOS / 2) {
                throw failure;
            }
            return false;
        }
    }

    private void tend(SwitchConfig config, PortGroupConfig group, OvsDatabase database) throws IOException {
        List<PortFilter.Guest> guests = new ArrayList<>();
        for (OvsDatabase.Row guest : database.guests(group.getBridge())) {
            String tap = guest.text("name");
            if (!Cards.exists(tap)) {
                // Left by a power cut. The next VM that gets this name would land in the wrong network.
                Programs.run("ovs-vsctl", "--timeout=5", "--if-exists", "del-port", tap);
            } else if (guest.attached()) {
                guests.add(new PortFilter.Guest(
                        guest.text("ofport"),
                        guest.externalId("attached-mac"),
                        guest.externalId("vm-id"),
                        1 + Cards.number(tap, "ifindex") % 0xffff));
            }
        }
        String uplink = database.interfaceNamed(SwitchScript.patchPort(group)).text("ofport");
        String inputs = config.getRevision() + " " + uplink + " " + guests;
        if (!inputs.equals(installed.get(group.getBridge()))) {
            install(group, PortFilter.flows(group, uplink, guests));
            installed.put(group.getBridge(), inputs);
        }
    }

    /** As a bundle: no packet meets half a filter. */
    private static void install(PortGroupConfig group, String flows) throws IOException {
        Programs.feed(flows, List.of("ovs-ofctl", "--no-names", "--bundle", "replace-flows", group.getBridge(), "-"));
    }
}
