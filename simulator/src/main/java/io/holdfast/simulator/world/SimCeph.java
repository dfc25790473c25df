package io.holdfast.simulator.world;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A Ceph whose monitors and disks are on the first three hosts. It pauses when one of them goes off, until its peers
 * have given it up, and it stands still without a majority.
 */
public final class SimCeph {
    private static final int SERVERS = 3;
    private static final long SECOND = 1_000_000_000L;

    private final World world;
    private final List<SimStorage> pools;
    private final Set<Integer> lost = new TreeSet<>();

    /** @param pools none: no host serves a Ceph */
    SimCeph(World world, List<SimStorage> pools) {
        this.world = world;
        this.pools = pools;
    }

    public boolean servedBy(SimHost host) {
        return !pools.isEmpty() && host.index < SERVERS;
    }

    /** Its monitors carry no order out now. */
    boolean withoutMajority(SimStorage storage) {
        return lost.size() > 1 && pools.contains(storage);
    }

    void off(SimHost host) {
        if (servedBy(host) && lost.add(host.index)) {
            stall(true);
            world.at(world.now() + world.dice().between(5 * SECOND, 25 * SECOND), () -> stall(false));
            if (lost.size() == 2) {
                stall(true);
            }
        }
    }

    void booted(SimHost host) {
        if (lost.remove(host.index) && lost.size() == 1) {
            stall(false);
        }
    }

    private void stall(boolean on) {
        for (SimHost host : world.hosts) {
            host.lastFaultAt = world.now();
            pools.forEach(pool -> pool.cut(host.index, on));
        }
    }
}
