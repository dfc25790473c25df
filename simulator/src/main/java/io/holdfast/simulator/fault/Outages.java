package io.holdfast.simulator.fault;

import io.holdfast.simulator.world.Inventory;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimStorage;
import io.holdfast.simulator.world.World;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Faults that take a network or a storage from all hosts at once, or from a rack. The hosts may come back one by one.
 */
public final class Outages {
    private static final long MILLI = 1_000_000;
    private static final long LONGEST_GAP_MILLIS = 20_000;

    private final World world;

    Outages(World world) {
        this.world = world;
    }

    void apply(Fault fault, boolean on) {
        switch (fault.kind()) {
            case STORAGE_TAKE_OVER -> {
                SimStorage storage =
                        world.storages().get(fault.target() % world.storages().size());
                oneByOne(fault, on, (host, cut) -> storage.cut(host.index, cut));
            }
            case STORAGE_SWITCH_DOWN -> oneByOne(fault, on, this::unplugStorage);
            case MANAGEMENT_SWITCH_DOWN -> {
                oneByOne(fault, on, (host, cut) -> world.network.cut(host.index, true, true, cut));
            }
            case BOTH_SWITCHES_DOWN -> {
                oneByOne(fault, on, (host, cut) -> cutOff(world, host, cut));
                if (on && fault.part() % 2 == 1) {
                    managersToo(fault);
                }
            }
            case ETHERNET_SWITCH_DOWN ->
                oneByOne(fault, on, (host, cut) -> {
                    world.network.cut(host.index, true, true, cut);
                    host.business(cut);
                });
            case RACK_SWITCH_DOWN ->
                oneByOne(fault, rack(fault), on, (host, cut) -> {
                    cutOff(world, host, cut);
                    if (fault.part() % 2 == 1) {
                        host.bmc.dead(cut);
                    }
                });
            case RACK_POWER_CUT ->
                rack(fault).forEach(host -> {
                    host.lastFaultAt = world.now();
                    host.bmc.dead(on);
                    host.bmc.cutSupply(on, "power cut of its rack");
                });
            case LINKS_FLAP -> {
                if (on) {
                    flap(fault);
                }
            }
            default -> throw new IllegalArgumentException(fault + " is no outage");
        }
    }

    /** Each time is shorter than the default wait for that fault. */
    private void flap(Fault fault) {
        SimHost host = world.hosts().get(fault.target() % world.hosts().size());
        boolean both = fault.part() % 2 == 0;
        long awayMillis = both ? 12_000 : 25_000;
        for (long at = 0; at + awayMillis < fault.durationMillis(); at += awayMillis + 3000) {
            for (boolean away : List.of(true, false)) {
                world.at(world.now() + MILLI * (away ? at : at + awayMillis), () -> {
                    host.lastFaultAt = world.now();
                    world.network.cut(host.index, both, both, away);
                    world.storages().forEach(storage -> storage.cut(host.index, away));
                });
            }
        }
    }

    /** Both networks of one host. */
    public static void cutOff(World world, SimHost host, boolean on) {
        world.network.cut(host.index, true, true, on);
        world.storages().forEach(storage -> storage.cut(host.index, on));
    }

    private List<SimHost> rack(Fault fault) {
        int hosts = world.hosts().size();
        int rack = Inventory.rackOf(fault.target() % hosts, hosts);
        return world.hosts().stream()
                .filter(host -> Inventory.rackOf(host.index, hosts) == rack)
                .toList();
    }

    private void unplugStorage(SimHost host, boolean on) {
        world.storages().forEach(storage -> storage.unplug(host.index, on));
    }

    /** They hang on the same switch, and come back with the first host. */
    private void managersToo(Fault fault) {
        int hosts = world.hosts().size();
        for (int manager = hosts; manager < hosts + 2; manager++) {
            int node = manager;
            world.network.cut(node, true, true, true);
            world.at(backAt(fault, hosts - 1), () -> world.network.cut(node, true, true, false));
        }
    }

    private void oneByOne(Fault fault, boolean on, BiConsumer<SimHost, Boolean> cut) {
        oneByOne(fault, world.hosts(), on, cut);
    }

    /** The last host comes back when the fault ends. */
    private void oneByOne(Fault fault, List<SimHost> hit, boolean on, BiConsumer<SimHost, Boolean> cut) {
        int hosts = hit.size();
        for (SimHost host : hit) {
            host.lastFaultAt = world.now();
            int fromLast = (int) ((host.index + fault.durationMillis()) % hosts);
            if (on) {
                cut.accept(host, true);
            }
            if (on && fromLast > 0) {
                world.at(backAt(fault, fromLast), () -> cut.accept(host, false));
            } else if (!on && fromLast == 0) {
                cut.accept(host, false);
            }
        }
    }

    /** The fault's instant chooses the gap between two hosts: none, a third of the longest, two thirds, or all. */
    private long backAt(Fault fault, int fromLast) {
        long longest = Math.min(
                LONGEST_GAP_MILLIS, fault.durationMillis() / world.hosts().size());
        long gap = longest * (fault.atMillis() % 4) / 3;
        return world.now() + MILLI * (fault.durationMillis() - fromLast * gap);
    }
}
