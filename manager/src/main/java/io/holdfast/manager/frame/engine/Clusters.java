package io.holdfast.manager.frame.engine;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.replay.Recording;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiFunction;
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

    /** Two loops that each waited for the other would both stand still. */
    private final Semaphore jointTurn = new Semaphore(1);

    private final StampedLock publication = new StampedLock();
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
        loop.whenRetired(() -> loops.remove(loop.cluster()));
        loops.put(loop.cluster(), loop);
    }

    /** Ends the loops of clusters that a leader has removed. */
    public void keepOnly(List<ClusterId> stored) {
        loops.values().stream().filter(loop -> !stored.contains(loop.cluster())).forEach(ClusterLoop::retire);
    }

    /** All loops, in order of cluster id. */
    public Collection<ClusterLoop> all() {
        return loops.values();
    }

    /** All states, in order of cluster id. A VM that changes its cluster is in exactly one of them. */
    public List<State> states() {
        return List.copyOf(statesByLoop().values());
    }

    /** The same, each with its loop. */
    public Map<ClusterLoop, State> statesByLoop() {
        while (true) {
            long stamp = publication.tryOptimisticRead();
            Map<ClusterLoop, State> states = new LinkedHashMap<>();
            loops.values().forEach(loop -> states.put(loop, loop.state()));
            if (publication.validate(stamp)) {
                return states;
            }
            publication.unlockRead(publication.readLock());
        }
    }

    /**
     * As {@link ClusterLoop#ask}, with requests of a second cluster in the same transaction.
     *
     * @param share is made of the states of the first cluster and the second, as they were before
     */
    public CompletableFuture<Answer> askBoth(
            ClusterLoop first,
            Submission submission,
            ClusterLoop second,
            BiFunction<State, State, List<Request>> share) {
        if (!jointTurn.tryAcquire()) {
            return CompletableFuture.failedFuture(new BusyException());
        }
        CompletableFuture<Answer> answer =
                first.ask(submission, new JointCommit(second, share, publication.asWriteLock()));
        var _ = answer.whenComplete((_, _) -> jointTurn.release());
        return answer;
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
        for (Map.Entry<ClusterLoop, State> each : statesByLoop().entrySet()) {
            ClusterLoop loop = each.getKey();
            Map<HostId, Host> hosts = each.getValue().hosts();
            if (hosts.containsKey(host)) {
                homes.put(host, new Home(loop, hosts));
                return Optional.of(loop);
            }
        }
        homes.remove(host);
        return Optional.empty();
    }
}
