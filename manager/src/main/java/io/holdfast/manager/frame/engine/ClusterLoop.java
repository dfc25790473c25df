package io.holdfast.manager.frame.engine;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.Core;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.health.Hello;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.manager.frame.engine.Inbox.Item;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.OperationRecord;
import io.holdfast.manager.frame.store.StorageException;
import io.holdfast.manager.frame.store.TimelineRecord;
import io.holdfast.manager.frame.store.Transaction;
import io.holdfast.manager.frame.work.ManagerClock;
import io.holdfast.replay.Recorder;
import io.holdfast.replay.Recording;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shell round the core for one cluster: one queue, one thread, and for each event, or each group of them: step →
 * commit → commands (docs/development/architecture.md, "The step function").
 *
 * <p>Nothing is carried out, and no request is answered, before its changes are committed, and nothing at all is unless
 * the process may act under the state's epoch. A failed commit leaves the outcome unknown: the state is loaded again
 * from the database, the leadership is taken anew (operation ids rely on fresh epochs), and a single manager steps the
 * event once more. One of a pair becomes a follower until it has taken the row anew, and takes the event in as such;
 * clients repeat their requests. A deposed manager follows, or, where it is the only one, decides nothing more.
 */
public final class ClusterLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLoop.class);
    private static final long RETRY_MILLIS = 500;

    private final ClusterId cluster;
    private final Ledger ledger;
    private final ManagerClock clock;
    private final Shell shell;
    private final Inbox inbox;
    private final Thread thread;
    private volatile State state;
    private volatile boolean stopped;
    private volatile Limits limits = Limits.NONE;
    private volatile Lock namingTurn = new ReentrantLock();
    private volatile Runnable retired = () -> {};
    private volatile CompletableFuture<Boolean> nextCommit = new CompletableFuture<>();
    private volatile @Nullable Recorder recorder;
    private volatile boolean busy;
    private volatile boolean calm;
    private volatile @Nullable Long doneNanos;

    /**
     * What the loop needs from outside. Its methods are called on the loop's thread, and must not wait for the network.
     */
    public interface Shell {
        /** Carries a command out, or drops it when its agent isn't connected. */
        void carryOut(ClusterLoop loop, Command command);

        /** Tells what has been committed, or only learned (no changes). */
        void stepped(ClusterLoop loop, State state, List<Change> changes, List<TimelineRecord> lines);

        /** Whether the process may act now, under exactly this epoch. Asked before each commit and each command. */
        boolean mayAct(long epoch);

        /**
         * After a failed commit: takes the leadership anew, for every cluster of this manager.
         *
         * @return the new epoch; empty: it will come through {@link #takeOver}, and until then this process doesn't
         *     lead
         */
        OptionalLong retakeLeadership(ClusterLoop asking, long epoch);

        /** Another manager leads, or this process may not act under this epoch any more. */
        void deposed(long epoch, DeposedException cause);
    }

    /**
     * @param restored the state to begin with, from the database
     * @param clock monotonic, the same for all loops of a process
     */
    public ClusterLoop(State restored, Ledger ledger, ManagerClock clock, Shell shell) {
        this.cluster = restored.cluster().id();
        this.state = restored;
        this.ledger = ledger;
        this.clock = clock;
        this.shell = shell;
        inbox = new Inbox(cluster, clock, event -> calm && RoutineReports.isRoutine(state, event));
        this.thread =
                Thread.ofPlatform().name("cluster-" + restored.cluster().name()).unstarted(this::run);
    }

    /** Begins to step, as the leader of this epoch. */
    public void lead(long epoch) {
        busy = Core.busy(state, clock.get());
        learn(now -> new Event.BecameLeader(now, epoch));
        thread.start();
    }

    /** Begins to step, as a follower. */
    public void start() {
        thread.start();
    }

    /**
     * Leads from now on under this epoch, with the health known to this process.
     *
     * @param stored what the database holds since the epoch was taken; null: what was given to {@link #follow} last
     */
    public void takeOver(long epoch, @Nullable StoredState stored) {
        inbox.put(new Item.TakeOver(clock.get(), epoch, stored));
    }

    /** Takes in what another leader has written. */
    public void follow(StoredState stored) {
        inbox.put(new Item.Follow(stored));
    }

    /** Completes when everything that waits now has been dealt with. */
    public CompletableFuture<Boolean> mark() {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        inbox.put(new Item.Mark(reached));
        return reached;
    }

    /** @param turn is shared by all loops */
    void limitBy(Limits all, Lock turn) {
        limits = all;
        namingTurn = turn;
    }

    void whenRetired(Runnable forget) {
        retired = forget;
    }

    /** The database has this cluster no more. Nothing that waits is decided. */
    void retire() {
        stopped = true;
        retired.run();
        inbox.refuseAll();
    }

    void recordTo(Consumer<Recording> records) {
        recorder = new Recorder(records);
    }

    private void record(State before, Event event, Step step) {
        if (recorder instanceof Recorder watching) {
            watching.stepped(before, event, step);
        }
    }

    /** Waits until a committed state passes the test, and gives the latest state in any case; any thread. */
    public State await(Predicate<State> test, Duration limit) throws InterruptedException {
        long end = clock.get().monotonicNanos() + limit.toNanos();
        while (true) {
            CompletableFuture<Boolean> commit = nextCommit;
            State seen = state;
            long left = end - clock.get().monotonicNanos();
            if (left <= 0 || stopped || test.test(seen)) {
                return seen;
            }
            // Health changes without a commit.
            clock.awaitSignal(commit, Duration.ofNanos(Math.min(left, TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS))));
        }
    }

    /** Refuses what the limits would refuse now, before work is done for it. Promises nothing for later. */
    public void previewLimits(List<Request> requests) {
        State before = state;
        State after = before;
        for (Request request : requests) {
            after = RequestPreview.after(after, request);
        }
        limits.require(before, requests, after);
    }

    /** The cluster's id. */
    public ClusterId cluster() {
        return cluster;
    }

    /** The state after the latest committed step; any thread. */
    public State state() {
        return state;
    }

    /** {@link Core#busy} as of the last tick; any thread. */
    boolean busy() {
        return busy;
    }

    /** The age of the oldest report that may not have been dealt with yet; any thread. */
    long behindNanos() {
        return doneNanos instanceof Long done ? clock.get().monotonicNanos() - done : 0;
    }

    /** Whether the machine that says Hello is this host; by the state as of now. */
    public boolean admits(HostId host, Hello hello) {
        return Core.admits(state, clock.get(), host, hello);
    }

    /**
     * Puts an event into the queue, with the present time. Never blocks: when the queue is full, the event is dropped,
     * as a network may do, too.
     */
    public void learn(Function<Now, Event> what) {
        inbox.learn(what);
    }

    /** Lets time pass. See {@link Event.Tick#readNanos}. */
    public void tick(long readNanos) {
        inbox.tick(readNanos);
    }

    /**
     * Hands in a request. The future completes after the commit, or exceptionally with {@link RejectedException},
     * {@link DeposedException}, {@link StorageException} (outcome unknown) or what the submission itself throws; then
     * nothing was changed.
     */
    public CompletableFuture<Answer> ask(Submission submission) {
        return ask(submission, null);
    }

    CompletableFuture<Answer> ask(Submission submission, @Nullable JointCommit joint) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        if (stopped || !inbox.ask(submission, answer, joint)) {
            answer.completeExceptionally(new BusyException());
        }
        return answer;
    }

    /** Ends the thread after the present event. Events that still wait are dropped. */
    @Override
    public void close() {
        stopped = true;
        inbox.stop();
        if (Thread.currentThread() != thread) {
            try {
                thread.join(10_000);
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void run() {
        try {
            boolean favoured = false;
            while (!stopped) {
                if (!favoured && state.hosts().size() > Cluster.CROWD) {
                    // A lost rack is a second of this thread's work, and all its starts wait for that.
                    ThreadPriority.raise();
                    favoured = true;
                }
                take(inbox.take());
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    /** An error inside must not end the loop: a cluster that nobody steps any more is one without high availability. */
    private void take(Item item) throws InterruptedException {
        try {
            switch (item) {
                case Item.Learned learned -> learned(learned.event());
                case Item.Asked asked -> asked(asked);
                case Item.Pause pause -> pause(pause.joint());
                case Item.TakeOver take -> takenOver(take);
                case Item.Follow follow -> followed(follow.stored());
                case Item.Mark mark -> mark.reached().complete(true);
                case Item.Stop stop -> stopped = true;
            }
        } catch (RuntimeException failure) {
            LOG.error(
                    "An error inside: {} of cluster {} is dropped",
                    item.getClass().getSimpleName(),
                    cluster,
                    failure);
            if (state.leading()) {
                reload(clock.get());
            }
        }
    }

    private void learned(Event first) throws InterruptedException {
        Event event = first;
        for (int tries = 1; !stopped; tries++) {
            StepGroup group = new StepGroup(state, event);
            group.fillFrom(inbox);
            event = group.steps().getLast().event();
            State before = state;
            try {
                commitAndCarryOut(group);
                leadAboveRaisedEpoch(group.steps().getLast().step().changes(), event.now());
                return;
            } catch (StorageException failure) {
                LOG.error(
                        "Commit failed ({} times): {}; loading the state again", tries, failure.getMessage(), failure);
                state = group.keepWhatWasLearned(before, state);
                if (!reload(event.now())) {
                    followed(event);
                    return;
                }
            } catch (DeposedException lost) {
                state = group.keepWhatWasLearned(before, state);
                stepDown(lost, event.now());
                followed(event);
                return;
            } catch (RuntimeException failure) {
                state = group.keepWhatWasLearned(before, state);
                throw failure;
            }
        }
    }

    /** Agents have seen higher epochs than this manager's: they obey the next one only. */
    private void leadAboveRaisedEpoch(List<Change> committed, Now now) throws InterruptedException {
        if (committed.stream().anyMatch(Change.RaiseEpoch.class::isInstance)) {
            LOG.info("Cluster {}: agents have seen higher epochs; leading anew above them", cluster);
            reload(now);
        }
    }

    /**
     * What was decided is lost, what was learned must not be: an agent says once in which boot it speaks, and whoever
     * went on with the boot before would take the present one for a later one when it leads again.
     */
    private void followed(Event event) {
        if (!state.leading() && !(event instanceof Event.BecameLeader)) {
            publish(Core.step(state, event).state(), List.of(), List.of(), List.of());
        }
    }

    private void takenOver(Item.TakeOver take) {
        if (!shell.mayAct(take.epoch())) {
            return;
        }
        StoredState known = take.stored() == null ? state.stored() : take.stored();
        state = state.reload(known.beforeEpoch(take.epoch()));
        try {
            lead(take.now(), take.epoch());
        } catch (StorageException failure) {
            LOG.error("Epoch {} can't be begun: {}", take.epoch(), failure.getMessage(), failure);
            shell.retakeLeadership(this, take.epoch());
            loseLeadership(take.now());
        } catch (DeposedException lost) {
            shell.deposed(take.epoch(), lost);
        }
    }

    private void lead(Now now, long epoch) throws DeposedException {
        commitAndCarryOut(new StepGroup(state, new Event.BecameLeader(now, epoch)));
    }

    private void followed(StoredState stored) {
        if (!state.leading()) {
            State next = state.reload(stored);
            publish(next, List.of(), List.of(), List.of());
        }
    }

    private void commitAndCarryOut(StepGroup group) throws DeposedException {
        List<Change> changes = group.changes();
        String cause = group.steps().getFirst().event().getClass().getSimpleName();
        List<TimelineRecord> lines = changes.isEmpty()
                ? List.of()
                : commit(new Transaction(
                        cluster, cause, changes, Map.of(), null, group.state().epoch()));
        int left = group.steps().size();
        for (StepGroup.Taken taken : group.steps()) {
            Step step = taken.step();
            publish(step.state(), step.changes(), step.commands(), --left == 0 ? lines : List.of());
            record(taken.before(), taken.event(), step);
            if (taken.event() instanceof Event.Tick tick) {
                doneNanos = tick.readNanos();
                busy = Core.busy(state, tick.now());
                calm = RoutineReports.calm(state);
            }
        }
    }

    private List<TimelineRecord> commit(Transaction transaction) throws DeposedException {
        if (!shell.mayAct(transaction.epoch())) {
            throw new DeposedException("This process", transaction.epoch());
        }
        return ledger.commit(transaction);
    }

    private void publish(State next, List<Change> changes, List<Command> commands, List<TimelineRecord> lines) {
        state = next;
        for (Command command : commands) {
            // A process can be paused anywhere: each command is asked for anew.
            if (shell.mayAct(next.epoch())) {
                shell.carryOut(this, command);
            }
        }
        if (!changes.isEmpty()) {
            CompletableFuture<Boolean> reached = nextCommit;
            nextCommit = new CompletableFuture<>();
            reached.complete(true);
        }
        shell.stepped(this, next, changes, lines);
    }

    /**
     * Retried until the database answers: without it nothing may be decided.
     *
     * @return whether this process leads again
     */
    private boolean reload(Now now) throws InterruptedException {
        long doubtful = state.epoch();
        while (!stopped) {
            try {
                OptionalLong epoch = shell.retakeLeadership(this, doubtful);
                if (epoch.isEmpty()) {
                    loseLeadership(now);
                    return false;
                }
                if (!ledger.clusters().contains(cluster)) {
                    retire();
                    return false;
                }
                state = state.reload(ledger.load(cluster));
                lead(now, epoch.getAsLong());
                return true;
            } catch (StorageException again) {
                LOG.error("The database is out of reach: {}; trying again", again.getMessage());
                Thread.sleep(RETRY_MILLIS);
            } catch (DeposedException lost) {
                loseLeadership(now);
                shell.deposed(doubtful, lost);
                return false;
            }
        }
        return false;
    }

    /** Leads no more, and tells so. What is in doubt is loaded by the next leader, this process or another. */
    private void loseLeadership(Now now) {
        Step step = Core.step(state, new Event.LostLeadership(now));
        publish(step.state(), List.of(), List.of(), List.of());
    }

    private void stepDown(DeposedException cause, Now now) {
        if (state.leading()) {
            LOG.error("{}", cause.getMessage());
            loseLeadership(now);
            shell.deposed(state.epoch(), cause);
        }
    }

    private void asked(Item.Asked asked) {
        Submission submission = asked.submission();
        boolean inDoubt = false;
        try {
            asked.answer().complete(answer(asked.now(), submission, asked.joint()));
        } catch (StorageException failure) {
            inDoubt = true;
            LOG.error("Commit of {} failed: {}", submission.cause(), failure.getMessage(), failure);
            asked.answer().completeExceptionally(failure);
            try {
                reload(asked.now());
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        } catch (DeposedException lost) {
            stepDown(lost, asked.now());
            asked.answer().completeExceptionally(lost);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        } catch (RejectedException | CompletionException refused) {
            asked.answer().completeExceptionally(refused);
        } catch (RuntimeException failure) {
            asked.answer().completeExceptionally(failure);
        } finally {
            if (asked.joint() instanceof JointCommit joint) {
                joint.end(inDoubt);
            }
        }
    }

    /** All requests of a submission take effect together, or none. */
    private Answer answer(Now now, Submission submission, @Nullable JointCommit joint)
            throws DeposedException, RejectedException, InterruptedException {
        if (!state.leading()) {
            throw new DeposedException("This process", state.epoch());
        }
        String key = submission.idempotencyKey();
        if (key != null) {
            OperationRecord earlier = ledger.operation(key).orElse(null);
            if (earlier != null) {
                return submission.replay(earlier);
            }
        }
        Decision own = Decision.of(
                state, now, submission.actor(), submission.requests().apply(state));
        Decision share = joint == null ? null : joint.decide(state, submission.actor());
        // The limits read the names of other clusters, so no other loop gives one out until this one is published.
        Lock turn = own.namesAVm() ? namingTurn : new ReentrantLock();
        Answer answer;
        turn.lockInterruptibly();
        try {
            Stream.concat(Stream.of(own), Stream.ofNullable(share))
                    .forEach(each -> limits.require(each.before(), each.requests(), each.after()));
            answer = submission.render().apply(own.after());
            List<TimelineRecord> lines =
                    own.transaction(submission, answer, share) instanceof Transaction whole ? commit(whole) : List.of();
            if (joint != null && share != null) {
                joint.publish(this, own, share, lines);
            }
            publish(own, lines);
        } finally {
            turn.unlock();
        }
        if (answer.attached() instanceof Answer.Attached attached) {
            attached.stored().run();
        }
        if (own.changes().contains(new Change.RemoveCluster())) {
            retire();
        }
        leadAboveRaisedEpoch(own.changes(), now);
        return answer;
    }

    /** Has this loop stand still for a joint commit, and returns the time of its share. */
    Now pauseFor(JointCommit joint) {
        inbox.put(new Item.Pause(joint));
        return clock.get();
    }

    private void pause(JointCommit joint) {
        if (joint.pause()) {
            state = state.reload(ledger.load(cluster));
        }
    }

    /** Only for a {@link JointCommit}. */
    void show(State committed) {
        state = committed;
    }

    void publish(Decision committed, List<TimelineRecord> lines) {
        List<TimelineRecord> own =
                lines.stream().filter(line -> line.cluster().equals(cluster)).toList();
        publish(committed.after(), committed.changes(), committed.commands(), own);
        committed.steps().forEach(taken -> record(taken.before(), taken.event(), taken.step()));
    }
}
