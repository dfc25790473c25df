package io.holdfast.simulator.fault;

import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimStorage;
import io.holdfast.simulator.world.World;
import java.util.function.BiConsumer;

/** Faults that take a network or a storage from all hosts at once. The hosts may come back one by one. */
final class Outages {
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
                oneByOne(fault, on, this::cutOff);
                if (on && fault.part() % 2 == 1) {
                    managersToo(fault);
                }
            }
            default -> throw new IllegalArgumentException(fault + " is no outage");
        }
    }

    /** Both networks of one host. */
    void cutOff(SimHost host, boolean on) {
        world.network.cut(host.index, true, true, on);
        world.storages().forEach(storage -> storage.cut(host.index, on));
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

    /** The last host comes back when the fault ends. */
    private void oneByOne(Fault fault, boolean on, BiConsumer<SimHost, Boolean> cut) {
        int hosts = world.hosts().size();
        for (SimHost host : world.hosts()) {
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
