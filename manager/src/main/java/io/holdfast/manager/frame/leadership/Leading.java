package io.holdfast.manager.frame.leadership;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.leadership.LeadershipTerms;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.engine.CommandRunner;
import io.holdfast.manager.frame.link.AgentConfigurations;
import io.holdfast.manager.frame.link.AgentLink;
import io.holdfast.manager.frame.link.VmCopies;
import io.holdfast.manager.frame.store.AccessRecord;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.LeadershipStore;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.OperationRecord;
import io.holdfast.manager.frame.store.StorageException;
import io.holdfast.manager.frame.store.TimelineRecord;
import io.holdfast.manager.frame.store.Transaction;
import io.holdfast.manager.frame.view.EventHub;
import io.holdfast.manager.frame.view.LiveView;
import io.holdfast.manager.frame.work.ManagerClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the loop of each cluster under this manager's leadership: alone at once, or as one of a pair in its turn. */
public final class Leading {
    private static final Logger LOG = LoggerFactory.getLogger(Leading.class);
    /** How often a standby looks whether the leader has written. */
    private static final long FOLLOW_MILLIS = 250;
    /** So long at most a planned switch-over waits for what was taken in before. */
    private static final long HAND_OVER_MILLIS = 250;

    private final String managerId;
    private final Node node;
    private final Ledger ledger;
    private final Clusters clusters;
    private final CommandRunner runner;
    private final VmCopies copies;
    private final EventHub hub;
    private final LiveView live;
    private final Consumer<State> welcome;
    private final Object welcoming = new Object();
    private final LeadershipView leadership;
    private final @Nullable PairLeadership pairLeadership;
    private final @Nullable PairRole role;
    private volatile long epoch;
    private volatile long ledSinceNanos;

    /**
     * What one of a pair needs besides.
     *
     * @param store closed by the manager
     * @param clock monotonic, counts suspend
     * @param migrate brings the schema up to date, called while this process leads
     * @param supervisor what the supervisor of this node says
     */
    public record Pair(
            LeadershipStore store,
            LeadershipTerms terms,
            LongSupplier clock,
            Runnable migrate,
            Supplier<SupervisorWatch.Sight> supervisor) {}

    /**
     * The management node.
     *
     * @param pair null: a single manager
     * @param deposed ends a single manager in whose place another process leads
     */
    public record Node(
            String managerId,
            ManagerClock clock,
            Ledger ledger,
            @Nullable Pair pair,
            Runnable deposed) {}

    /**
     * A single manager leads when this returns.
     *
     * @param welcome sends each host of a cluster its Welcome
     */
    public Leading(
            Node node,
            Clusters clusters,
            CommandRunner runner,
            VmCopies copies,
            EventHub hub,
            LiveView live,
            Consumer<State> welcome) {
        managerId = node.managerId();
        this.node = node;
        this.clusters = clusters;
        this.runner = runner;
        this.copies = copies;
        this.hub = hub;
        this.live = live;
        this.welcome = welcome;
        ledger = node.ledger();
        ledSinceNanos = nanos();
        Pair pair = node.pair();
        if (pair == null) {
            role = null;
            pairLeadership = null;
            leadership = new SoloLeadership(managerId, () -> epoch);
            epoch = ledger.takeLeadership(holder());
            lead();
        } else {
            String process = UUID.randomUUID().toString().substring(0, 13).replace("-", "");
            role = new PairRole(roleParts(pair, managerId + "/" + process));
            pairLeadership = new PairLeadership(managerId, process, pair.terms(), pair.store(), pair.clock(), role);
            leadership = pairLeadership;
        }
    }

    /** Starts the ticks, at a fixed rate. They end when the returned thread is interrupted. */
    public Thread startTicks(Duration period, AgentLink link) {
        return Thread.ofPlatform()
                .name("timers")
                .daemon()
                .start(node.clock().tracked("timers", () -> tickEvery(period, link)));
    }

    private void tickEvery(Duration period, AgentLink link) {
        try {
            for (long due = nanos() + period.toNanos(); ; due = Math.max(due + period.toNanos(), nanos())) {
                node.clock().sleep(Duration.ofNanos(Math.max(0, due - nanos())));
                long readNanos = nanos() - link.unreadNanos();
                clusters.all().forEach(loop -> loop.tick(readNanos));
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private long nanos() {
        return node.clock().get().monotonicNanos();
    }

    /** One of a pair begins to watch the leadership, and to take it when it is free. */
    public void compete() {
        if (pairLeadership != null) {
            pairLeadership.start(FOLLOW_MILLIS);
        }
    }

    public LeadershipView view() {
        return leadership;
    }

    /** Since when no other process has led, on the manager's clock. It holds only while this one leads. */
    public long ledSinceNanos() {
        return ledSinceNanos;
    }

    public boolean handingOver() {
        return role != null && role.handingOver();
    }

    private String holder() {
        return managerId + "/" + UUID.randomUUID().toString().substring(0, 13).replace("-", "");
    }

    private PairRole.Parts roleParts(Pair pair, String holder) {
        return new PairRole.Parts(
                managerId,
                holder,
                ledger,
                clusters,
                this::loop,
                this::createFirst,
                pair.migrate(),
                () -> ledSinceNanos = nanos(),
                hub,
                () -> node.clock().get().wallMillis());
    }

    private ClusterLoop loop(State state) {
        return new ClusterLoop(state, ledger, node.clock(), new LoopShell());
    }

    /** Gives the leadership up once everything that was taken in has been dealt with. */
    public void handOver(@Nullable OperationRecord answer) throws DeposedException {
        PairLeadership pair = Objects.requireNonNull(pairLeadership, "a single manager has nobody to hand over to");
        long present = pair.epoch();
        if (answer != null) {
            ClusterId any = ledger.clusters().getFirst();
            try {
                ledger.commit(new Transaction(any, "SwitchOver", List.of(), Map.of(), answer, present));
            } catch (StorageException unknown) {
                pair.outcomeInDoubt(present);
                throw unknown;
            }
        }
        LOG.info("Hands the leadership over");
        Objects.requireNonNull(role).handOver();
        var _ = takenInIsDealtWith().whenComplete((done, late) -> pair.stepDown());
    }

    /** See {@link LeadershipStore#offer}. */
    public void offer(AccessRecord word) {
        Objects.requireNonNull(node.pair()).store().offer(word);
    }

    private CompletableFuture<Void> takenInIsDealtWith() {
        CompletableFuture<?>[] marks =
                clusters.all().stream().map(ClusterLoop::mark).toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(marks).orTimeout(HAND_OVER_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** First of all at an orderly end: the other node leads while this one still closes. */
    public void giveUpLeadership() {
        PairLeadership pair = pairLeadership;
        if (pair == null) {
            return;
        }
        if (pair.leads() && role != null) {
            role.handOver();
            takenInIsDealtWith().exceptionally(late -> null).join();
        }
        pair.close();
    }

    private void lead() {
        if (ledger.clusters().isEmpty()) {
            createFirst();
        }
        for (ClusterId cluster : ledger.clusters()) {
            ClusterLoop loop = loop(State.restore(ledger.load(cluster)));
            clusters.add(loop);
            loop.lead(epoch);
        }
    }

    private void createFirst() {
        create(new ClusterId(UUID.randomUUID().toString()), "default");
    }

    private void create(ClusterId id, String name) {
        try {
            ledger.commit(Transaction.of(id, "CreateCluster", List.of(new Change.PutCluster(Cluster.of(id, name)))));
        } catch (DeposedException lost) {
            throw new StorageException("Another manager leads: cluster " + name + " was not stored", lost);
        }
    }

    /** Stores a new cluster and starts its loop. */
    public ClusterLoop createCluster(ClusterId id, String name) {
        create(id, name);
        ClusterLoop loop = loop(State.restore(ledger.load(id)));
        clusters.add(loop);
        if (pairLeadership == null) {
            loop.lead(epoch);
        } else {
            loop.start();
            loop.takeOver(pairLeadership.epoch(), null);
        }
        return loop;
    }

    /** Sends each host of a cluster its Welcome. A host keeps the last, so an older state must not overtake a newer. */
    public void tellAgents(State seen) {
        synchronized (welcoming) {
            State state = clusters.states().stream()
                    .filter(each -> each.cluster().id().equals(seen.cluster().id()))
                    .findFirst()
                    .orElse(seen);
            if (leadership.mayAct(state.epoch())) {
                welcome.accept(state);
            }
        }
    }

    /** A commit of this epoch outside the loops may or may not have taken effect. A single manager reads it again. */
    public void inDoubt(long doubtful) {
        if (pairLeadership != null) {
            pairLeadership.outcomeInDoubt(doubtful);
        }
    }

    /** Between the loops and everything else. */
    private final class LoopShell implements ClusterLoop.Shell {
        @Override
        public void carryOut(ClusterLoop loop, Command command) {
            runner.carryOut(loop, command);
        }

        @Override
        public void stepped(ClusterLoop loop, State state, List<Change> changes, List<TimelineRecord> lines) {
            if (changes.stream().anyMatch(AgentConfigurations::concernsAgents)) {
                tellAgents(state);
            }
            runner.formerRuns().committed(changes);
            copies.changed(state, changes);
            live.stepped(state, changes, lines);
        }

        @Override
        public boolean mayAct(long asked) {
            return leadership.mayAct(asked);
        }

        @Override
        public OptionalLong retakeLeadership(ClusterLoop asking, long doubtful) {
            if (pairLeadership != null) {
                pairLeadership.outcomeInDoubt(doubtful);
                return OptionalLong.empty();
            }
            synchronized (clusters) {
                long taken = ledger.takeLeadership(holder());
                epoch = taken;
                // The others lead by the former epoch, which no commit would accept any more.
                clusters.all().stream()
                        .filter(other -> other != asking)
                        .forEach(other -> other.learn(now -> new Event.BecameLeader(now, taken)));
                return OptionalLong.of(taken);
            }
        }

        @Override
        public void deposed(long lost, DeposedException cause) {
            if (pairLeadership != null) {
                pairLeadership.foundDeposed(lost);
                return;
            }
            if (lost != epoch) {
                return; // By this very process: the new epoch waits in the loop's queue.
            }
            clusters.all().forEach(loop -> loop.learn(Event.LostLeadership::new));
            node.deposed().run();
        }
    }
}
