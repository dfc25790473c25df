package io.holdfast.simulator.world;

import io.holdfast.agent.rule.TwoHostRule;
import io.holdfast.core.Event;
import io.holdfast.core.ceph.CurrentCopies;
import io.holdfast.core.ceph.PoolDisk;
import io.holdfast.core.decision.isolation.OnlyCopies;
import io.holdfast.core.inventory.HostId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A Ceph whose monitors and disks are on the first three hosts, or on two hosts with a witness. It pauses when one of
 * them goes off, until its peers have given it up, and it stands still without a majority. Of two hosts, one that was
 * away has old data until it has caught up, and serves nothing without the other. If its OSDs start while the two do
 * not reach each other, the pool stands still until they do.
 */
public final class SimCeph {
    private static final int SERVERS = 3;
    private static final int NOBODY = -1;
    private static final long SECOND = 1_000_000_000L;

    /** Ceph's osd_max_markdown_period: an OSD that was marked down waits this long for its peers, and then starts. */
    private static final long MARKDOWN_PERIOD = 600 * SECOND;

    private static final long AGENTS_LOOK = 4 * SECOND;

    private final World world;
    private final List<SimStorage> pools;
    private final Set<Integer> lost = new TreeSet<>();
    private final List<TwoHostRule> agentsRules = List.of(new TwoHostRule(), new TwoHostRule());

    /** The hosts with the flag noup, by their index. */
    private Set<String> keptOut = Set.of();

    /** Each host may have written without the other. */
    private boolean diverged;

    private int splits;
    private int behind = NOBODY;
    private int cutOff = NOBODY;
    private int stopped = NOBODY;
    private int pauses;
    private boolean standing;

    /** Counts the losses, each of which interrupts a catching up. */
    private int losses;

    /** @param pools none: no host serves a Ceph */
    SimCeph(World world, List<SimStorage> pools) {
        this.world = world;
        this.pools = pools;
        if (small()) {
            world.at(10 * SECOND, this::tellLeader);
            world.at(AGENTS_LOOK, this::agentsLook);
        }
    }

    private boolean small() {
        return !pools.isEmpty() && world.settings().hosts() == 2;
    }

    public boolean servedBy(SimHost host) {
        return !pools.isEmpty() && host.index < SERVERS;
    }

    /** Its monitors carry no order out now. */
    boolean withoutMajority(SimStorage storage) {
        return standing && pools.contains(storage);
    }

    void off(SimHost host) {
        boolean givenUp = cutOff == host.index && behind == host.index;
        if (servedBy(host) && lost.add(host.index) && !givenUp) {
            pause(world.dice().between(5 * SECOND, 25 * SECOND));
        }
    }

    void booted(SimHost host) {
        if (lost.remove(host.index)) {
            startOsds(host.index);
            cameBack();
        }
    }

    /** Two hosts lose each other, and Ceph goes on with one after so long. */
    public void split(int winner, long pauseNanos) {
        cutOff = 1 - winner;
        cut(world.hosts.get(cutOff), true);
        pause(pauseNanos);
        int split = ++splits;
        world.at(world.now() + pauseNanos + MARKDOWN_PERIOD, () -> {
            if (split == splits && !lost.contains(1 - winner)) {
                startOsds(1 - winner);
            }
        });
    }

    /** They reach the witness, and accuse the other host's. */
    private void startOsds(int host) {
        if (cutOff == host && behind == host && !isKeptOut(host)) {
            diverged = true;
            judge();
        }
    }

    private boolean isKeptOut(int host) {
        return keptOut.contains(String.valueOf(host));
    }

    private void agentsLook() {
        world.at(world.now() + AGENTS_LOOK, this::agentsLook);
        for (SimHost host : world.hosts) {
            if (!lost.contains(host.index) && host.agent().works()) {
                List<TwoHostRule.Side> sides = List.of(side(0), side(1));
                boolean reached = cutOff == NOBODY && lost.isEmpty() && (away(0) || away(1));
                Set<String> before = keptOut;
                keptOut = world.rules.keptOut(agentsRules.get(host.index), sides, reached, world.now());
                if (!keptOut.containsAll(before)) {
                    cameBack();
                }
            }
        }
    }

    /** The host that is behind went down in map 1, in which the other served. Any other loss came later. */
    private TwoHostRule.Side side(int host) {
        return new TwoHostRule.Side(
                String.valueOf(host), !away(host), behind == host ? 1 : 2, behind == 1 - host ? 1 : 0, isKeptOut(host));
    }

    public void mend() {
        cut(world.hosts.get(cutOff), false);
        cutOff = NOBODY;
        diverged = false;
        cameBack();
    }

    /** The disks of this host are down for so long, without a pause. Then it catches up. */
    public void stopDisks(int host, long nanos) {
        behind = host;
        stopped = host;
        world.at(world.now() + nanos, () -> {
            stopped = NOBODY;
            cameBack();
        });
    }

    private void catchUp(long nanos) {
        int begun = losses;
        world.at(world.now() + nanos, () -> behind = begun == losses ? NOBODY : behind);
    }

    private void pause(long nanos) {
        losses++;
        pauses++;
        stall(true);
        world.at(world.now() + nanos, () -> {
            pauses--;
            if (small() && behind == NOBODY && away(0) != away(1)) {
                behind = away(0) ? 0 : 1;
            }
            stall(false);
        });
        judge();
    }

    private void cameBack() {
        judge();
        if (behind != NOBODY && !away(0) && !away(1)) {
            catchUp(world.dice().between(15 * SECOND, 60 * SECOND));
        }
    }

    private boolean away(int host) {
        return lost.contains(host) || cutOff == host || stopped == host || isKeptOut(host);
    }

    private void judge() {
        boolean stands =
                small() ? diverged || (away(0) && away(1)) || (behind != NOBODY && away(1 - behind)) : lost.size() > 1;
        if (stands != standing) {
            standing = stands;
            stall(stands);
        }
    }

    /** As the manager does with each answer of Ceph. */
    private void tellLeader() {
        world.at(world.now() + 10 * SECOND, this::tellLeader);
        if (!(world.leader() instanceof SimManager leader)) {
            return;
        }
        List<PoolDisk> disks = world.hosts.stream()
                .map(host -> new PoolDisk(
                        host.index,
                        host.id.value(),
                        "",
                        !away(host.index),
                        true,
                        false,
                        0,
                        null,
                        PoolDisk.Health.UNKNOWN,
                        ""))
                .toList();
        CurrentCopies.Data data = pauses > 0
                ? CurrentCopies.Data.UNKNOWN
                : standing ? CurrentCopies.Data.MISSING : CurrentCopies.Data.SERVED;
        CurrentCopies copies = new CurrentCopies(disks, data, behind == NOBODY && !away(0) && !away(1));
        for (SimStorage pool : pools) {
            Optional<String> stored =
                    OnlyCopies.of(leader.state(), pool.id).map(host -> host.id().value());
            Optional<String> only = copies.only(stored);
            if (!only.equals(stored)) {
                leader.learn(now ->
                        new Event.CopiesRead(now, pool.id, only.map(HostId::new).orElse(null)));
            }
        }
    }

    private void stall(boolean on) {
        world.hosts.forEach(host -> cut(host, on));
    }

    private void cut(SimHost host, boolean on) {
        host.lastFaultAt = world.now();
        pools.forEach(pool -> pool.cut(host.index, on));
    }
}
