package io.holdfast.manager.engine;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.replay.Recording;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The loops of all clusters of one manager; read by any thread. */
public final class Clusters {
    private static final long BEHIND_NANOS = 1_000_000_000L;

    private final Map<ClusterId, ClusterLoop> loops = new ConcurrentSkipListMap<>();
    /** Where each host was found last. Every report asks. */
    private final Map<HostId, Home> homes = new ConcurrentHashMap<>();

    /** @param hosts of its cluster at that time */
    private record Home(ClusterLoop loop, Map<HostId, Host> hosts) {}

    private final Lock namingTurn = new ReentrantLock();
    private volatile Limits limits = Limits.NONE;
    private volatile @Nullable Consumer<Recording> records;

    /** Holds for every loop, also for those that come later. */
    public void limitBy(Limits all) {
        limits = all;
    }

    /** Loops that are added from now on hand the records of their failovers over to this, which must not wait. */
    public void recordTo(Consumer<Recording> taker) {
        records = taker;
    }

    public void add(ClusterLoop loop) {
        if (records instanceof Consumer<Recording> taker) {
            loop.recordTo(taker);
        }
        loop.limitBy((before, requests, after) -> limits.require(before, requests, after), namingTurn);
        loops.put(loop.cluster(), loop);
    }

    /** All loops, in order of cluster id. */
    public Collection<ClusterLoop> all() {
        return loops.values();
    }

    /** All states, in order of cluster id. */
    public List<State> states() {
        return loops.values().stream().map(ClusterLoop::state).toList();
    }

    /** Whether any cluster needs the processor now. Work that can wait leaves it to that cluster's loop. */
    public boolean busy() {
        return loops.values().stream().anyMatch(ClusterLoop::busy) || overloaded();
    }

    /** Whether reports wait for so long that a failover would be late. */
    public boolean behind() {
        return loops.values().stream().anyMatch(loop -> loop.behindNanos() > BEHIND_NANOS);
    }

    /** Behind, and so large that it helps to put other work off. */
    public boolean overloaded() {
        return behind()
                && states().stream().mapToInt(state -> state.hosts().size()).sum() > Cluster.CROWD;
    }

    /** The cluster that this host belongs to. */
    @SuppressWarnings("ReferenceEquality") // The state's maps never change.
    public Optional<ClusterLoop> of(HostId host) {
        if (homes.get(host) instanceof Home known
                && known.hosts() == known.loop().state().hosts()) {
            return Optional.of(known.loop());
        }
        for (ClusterLoop loop : loops.values()) {
            Map<HostId, Host> hosts = loop.state().hosts();
            if (hosts.containsKey(host)) {
                homes.put(host, new Home(loop, hosts));
                return Optional.of(loop);
            }
        }
        homes.remove(host);
        return Optional.empty();
    }
}
