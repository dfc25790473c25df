package io.holdfast.core.healing;

import io.holdfast.core.arbiter.ArbiterCandidate;
import io.holdfast.core.healing.HealingSight.Ended;
import io.holdfast.core.healing.HealingSight.Nodes;
import io.holdfast.core.healing.HealingSight.Peer;
import io.holdfast.core.healing.Roster.Replacement;
import io.holdfast.core.healing.Roster.Retired;
import io.holdfast.core.healing.Roster.Spare;
import io.holdfast.core.text.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * How the leader replaces a lost management node: its memory as a value, and one pure step. A step either changes the
 * {@link Roster} or wants a job, never both. So every job rests on what is stored, and a new leader goes on from there.
 *
 * <table>
 * <caption>What is done; the first row that fits</caption>
 * <tr><th>roster</th><th>seen</th><th>done</th></tr>
 * <tr><td>of a pair</td><td>a single node leads</td><td>nodes are forgotten</td></tr>
 * <tr><td>copying</td><td>the lost node is back, or the copy failed</td><td>given up</td></tr>
 * <tr><td>copying</td><td>the copy is complete and on disk</td><td>decided</td></tr>
 * <tr><td>copying</td><td></td><td>{@link Kind#COPY}</td></tr>
 * <tr><td>decided</td><td>the new node serves</td><td>ended</td></tr>
 * <tr><td>decided</td><td>a former node runs, or a used spare waits</td><td>as below</td></tr>
 * <tr><td>decided</td><td>the new node is lost, and a spare is ready</td><td>ended; it is a used spare</td></tr>
 * <tr><td>decided</td><td></td><td>{@link Kind#SWITCH}, again and again</td></tr>
 * <tr><td>a used spare</td><td>it has started as a node after all</td><td>it is no spare</td></tr>
 * <tr><td>a former node</td><td>its supervisor runs</td><td>{@link Kind#DISMISS}; then it is a spare</td></tr>
 * <tr><td>a used spare</td><td>it waits</td><td>{@link Kind#CLEAN}</td></tr>
 * <tr><td>a spare without obstacle</td><td>the other node is lost for the set time</td><td>copying</td></tr>
 * </table>
 *
 * <p>Of more than two nodes one is replaced at a time. A node that a person {@link Membership#add adds} takes the same
 * steps, and nobody is retired for it.
 *
 * @param watched address of the other node that {@code lostNanos} is about
 * @param lostNanos monotonic instant since which that node is silent and has no vote; null: it is there
 * @param rests by address: when a job there last failed, and why
 */
public record HealingRule(String watched, @Nullable Long lostNanos, PSortedMap<String, Rest> rests) {
    /** Before anything was seen. */
    public static final HealingRule BEGIN = new HealingRule("", null, TreePMap.empty());

    /** Each copy costs the leader's database a short pause, so a spare that fails is not tried at once again. */
    public static final long COPY_REST_NANOS = 120_000_000_000L;

    /** Between two tries of any other job. */
    public static final long REST_NANOS = 15_000_000_000L;

    private static final long SECOND_NANOS = 1_000_000_000L;

    /** What the supervisor's program can be told to do. Each may be repeated. */
    public enum Kind {
        /** The spare gets keys and configuration, and its database a full copy. Nothing changes on this node. */
        COPY,
        /** This node takes the spare for its peer. Only then the spare starts supervisor and manager. */
        SWITCH,
        /** A spare leaves the database's group in order, and erases what it got. */
        CLEAN,
        /** A former node does the same, and waits as a spare. */
        DISMISS
    }

    /** Work on another machine. @param code sealed; empty for a former node, which is known by its certificate */
    public record Job(Kind kind, String name, String address, String code) {
        static Job of(Kind kind, Spare spare) {
            return new Job(kind, spare.name(), spare.address(), spare.code());
        }
    }

    /** No job of this kind is tried there until that monotonic instant. */
    public record Rest(long untilNanos, String problem) {}

    /** Why a spare cannot become a node now. */
    public enum Obstacle {
        HOST_REMOVED,
        NOT_WAITING,
        HOST_NOT_WELL,
        RUNS_ARBITER,
        FAILED,
        USED
    }

    /** A line for the timeline. */
    public record Line(Message message, List<String> arguments) {}

    /**
     * What comes out.
     *
     * @param roster to be stored, or null
     * @param line to be told once that is stored, or null
     * @param job that shall run; any other one is ended
     */
    public record Outcome(
            HealingRule next,
            @Nullable Roster roster,
            @Nullable Line line,
            @Nullable Job job) {}

    /** One look of the leader. */
    public Outcome step(Roster roster, HealingSight seen) {
        if (!seen.pair() && !roster.equals(roster.single())) {
            return new Outcome(BEGIN, roster.single(), null, null);
        }
        HealingRule memory = timed(roster, seen);
        Replacement replacement = roster.replacement();
        if (replacement == null) {
            return memory.between(roster, seen);
        }
        return replacement.decided()
                ? memory.switching(roster, replacement, seen)
                : memory.copying(roster, replacement, seen);
    }

    private HealingRule timed(Roster roster, HealingSight seen) {
        Nodes nodes = seen.nodes();
        if (nodes == null) {
            return this;
        }
        // A spare's database is a member, too. Its vote must not pass for that of the lost node.
        boolean spareMayVote =
                roster.replacement() != null || roster.spares().stream().anyMatch(Spare::used);
        Peer peer = concerned(roster, nodes);
        if (peer.heard() || nodes.members() >= nodes.allVotes() + (spareMayVote ? 1 : 0)) {
            return new HealingRule(peer.address(), null, rests);
        }
        boolean another = nodes.peers().size() > 1 && !peer.address().equals(watched);
        return lostNanos == null || another ? new HealingRule(peer.address(), seen.nowNanos(), rests) : this;
    }

    /** The other node to look after: the one of the replacement, else a silent one. In a pair it is the peer. */
    private Peer concerned(Roster roster, Nodes nodes) {
        return Optional.ofNullable(roster.replacement())
                .flatMap(under -> nodes.peer(under.decided() ? under.to().address() : under.lost()))
                .or(() -> nodes.peer(watched).filter(peer -> !peer.heard()))
                .or(() -> nodes.peers().stream().filter(peer -> !peer.heard()).findFirst())
                .orElse(nodes.peers().getFirst());
    }

    /** Whether the other node has been lost for the set time. */
    public boolean due(Roster roster, long nowNanos) {
        return roster.afterSeconds() > 0
                && lostNanos != null
                && nowNanos - lostNanos >= roster.afterSeconds() * SECOND_NANOS;
    }

    private Outcome copying(Roster roster, Replacement replacement, HealingSight seen) {
        Job copy = Job.of(Kind.COPY, replacement.to());
        Nodes nodes = seen.nodes();
        if (nodes == null) {
            return want(copy);
        }
        String to = replacement.to().name();
        boolean otherLeader = !nodes.self().name().equals(replacement.by());
        if (otherLeader && roster.many()) {
            return store(roster.replacing(null), Message.MANAGER_COPY_FAILED, to, "another node has become the leader");
        }
        if (otherLeader || (lostNanos == null && !replacement.adds())) {
            return store(roster.replacing(null), Message.MANAGER_NODE_BACK, to);
        }
        Ended ended = endOf(copy, seen);
        if (ended == null) {
            return want(copy);
        }
        if (!ended.problem().isEmpty()) {
            return resting(ended, seen).store(roster.replacing(null), Message.MANAGER_COPY_FAILED, to, ended.problem());
        }
        Retired lost = new Retired(
                replacement.lost(),
                seen.hostAt(replacement.lost()).map(ArbiterCandidate::host).orElse(null));
        // From here on the time is that of the new node.
        HealingRule next = new HealingRule(watched, null, rests);
        Roster decided = roster.decided(replacement, nodes.self(), lost);
        return replacement.adds()
                ? next.store(decided)
                : next.store(decided, Message.MANAGER_RETIRED, lost.address(), to);
    }

    private Outcome switching(Roster roster, Replacement replacement, HealingSight seen) {
        Spare to = replacement.to();
        Ended last = seen.ended();
        if (last != null && tidies(last.job())) {
            return afterTidying(roster, last, seen);
        }
        if (tidies(seen.running())) {
            return want(seen.running());
        }
        Nodes nodes = seen.nodes();
        if (nodes != null) {
            boolean switched = nodes.has(roster.nodes());
            boolean serves = nodes.peer(to.address()).filter(Peer::serves).isPresent();
            if (nodes.self().address().equals(to.address()) || (switched && serves)) {
                return store(roster.replacing(null), Message.MANAGER_REPLACED, to.name());
            }
            // Before the switch the former node is still this node's peer.
            Optional<Job> tidying = switched && !seen.busy() && seen.running() == null && last == null
                    ? tidying(roster, seen)
                    : Optional.empty();
            if (tidying.isPresent()) {
                return want(tidying.get());
            }
            if (switched
                    && nodes.members() < nodes.allVotes()
                    && due(roster, seen.nowNanos())
                    && anyReady(roster, seen)) {
                // It may come back as a spare that holds every key. The failed copy puts it behind the other spares.
                return resting(new Ended(Job.of(Kind.COPY, to), "it did not start as a node", "", ""), seen)
                        .store(roster.with(to.markedUsed(true)).replacing(null));
            }
        }
        Job job = Job.of(Kind.SWITCH, to);
        Ended ended = endOf(job, seen);
        if (ended != null) {
            // It outlives this node's services, so only the sight of the new node tells that it went well.
            return resting(ended, seen).want(null);
        }
        return want(seen.busy() || rest(job, seen).isPresent() ? null : job);
    }

    private Outcome between(Roster roster, HealingSight seen) {
        Ended ended = seen.ended();
        if (ended != null) {
            return afterTidying(roster, ended, seen);
        }
        if (tidies(seen.running())) {
            // A node that is being dismissed listens no more.
            return want(seen.running());
        }
        Nodes nodes = seen.nodes();
        Optional<Spare> started = roster.spares().stream()
                .filter(spare -> spare.used() && nodes != null && nodes.supervisorAt(spare.address()))
                .filter(spare -> !roster.isRetired(spare.address()))
                .findFirst();
        if (started.isPresent()) {
            return store(
                    roster.without(started.get().address()),
                    Message.MANAGER_REPLACED,
                    started.get().name());
        }
        if (seen.busy()) {
            return want(null);
        }
        Optional<Job> tidying = tidying(roster, seen);
        if (tidying.isPresent()) {
            return want(tidying.get());
        }
        if (nodes == null
                || nodes.members() == 0
                || nodes.members() >= nodes.allVotes()
                || !due(roster, seen.nowNanos())) {
            return want(null);
        }
        if (!Membership.settled(roster, nodes)) {
            return want(null);
        }
        String lost = concerned(roster, nodes).address();
        return roster.spares().stream()
                .filter(spare -> obstacle(spare, seen).isEmpty())
                .min(Comparator.comparing((Spare spare) -> rests.containsKey(key(Job.of(Kind.COPY, spare))))
                        .thenComparing(spare -> seen.besideVote(spare.address(), lost))
                        .thenComparing(spare -> seen.hostAt(spare.address())
                                .filter(ArbiterCandidate::degraded)
                                .isPresent())
                        .thenComparing(Spare::name))
                .map(spare -> store(
                        roster.with(spare.markedUsed(true))
                                .replacing(new Replacement(nodes.self().name(), lost, spare, false)),
                        Message.MANAGER_NODE_LOST,
                        lost,
                        spare.name()))
                .orElse(want(null));
    }

    /** Whoever may be a member of the database's group without being a node goes first. */
    private Optional<Job> tidying(Roster roster, HealingSight seen) {
        Nodes nodes = seen.nodes();
        // Then the second vote may be a former node's. Were it killed instead of leaving in order, writes would stop.
        boolean voteNeeded = nodes != null
                && nodes.members() == 2
                && nodes.arbiterSilent()
                && nodes.peers().stream().noneMatch(peer -> peer.serves() && !roster.isRetired(peer.address()));
        List<Job> dismissals = roster.retired().stream()
                .filter(node -> !voteNeeded)
                .map(node -> new Job(Kind.DISMISS, "", node.address(), ""))
                .toList();
        List<Job> cleanings = roster.spares().stream()
                .filter(Spare::used)
                .map(spare -> Job.of(Kind.CLEAN, spare))
                .toList();
        return List.of(dismissals, cleanings).stream()
                .flatMap(List::stream)
                .filter(job -> seen.listening().contains(job.address())
                        && rest(job, seen).isEmpty())
                .findFirst();
    }

    private static boolean tidies(@Nullable Job job) {
        return job != null && (job.kind() == Kind.DISMISS || job.kind() == Kind.CLEAN);
    }

    private Outcome afterTidying(Roster roster, Ended ended, HealingSight seen) {
        return ended.problem().isEmpty()
                ? tidied(roster, ended)
                : resting(ended, seen).want(null);
    }

    private Outcome tidied(Roster roster, Ended ended) {
        String address = ended.job().address();
        if (ended.job().kind() == Kind.DISMISS) {
            return roster.retired().stream()
                    .filter(node -> node.address().equals(address))
                    .findFirst()
                    .map(node -> store(
                            roster.with(new Spare(ended.name(), address, node.host(), ended.code(), false)),
                            Message.MANAGER_DISMISSED,
                            ended.name()))
                    .orElse(want(null));
        }
        Roster next = roster.spare(address)
                .filter(spare -> ended.job().kind() == Kind.CLEAN)
                .map(spare -> roster.with(spare.markedUsed(false)))
                .orElse(null);
        return new Outcome(this, next, null, null);
    }

    /** Whether a spare could become a node now. */
    public boolean anyReady(Roster roster, HealingSight seen) {
        return roster.spares().stream().anyMatch(spare -> obstacle(spare, seen).isEmpty());
    }

    /** Why this spare cannot become a node now; empty: it can. */
    public Optional<Obstacle> obstacle(Spare spare, HealingSight seen) {
        Optional<ArbiterCandidate> host = seen.hosts().stream()
                .filter(each -> each.host().equals(spare.host()))
                .findFirst();
        if (spare.host() != null && host.isEmpty()) {
            return Optional.of(Obstacle.HOST_REMOVED);
        }
        if (!seen.listening().contains(spare.address())) {
            return Optional.of(Obstacle.NOT_WAITING);
        }
        if (host.filter(there -> !there.reporting() || !there.enabled()).isPresent()) {
            return Optional.of(Obstacle.HOST_NOT_WELL);
        }
        if (spare.address().equals(seen.arbiter())) {
            // Ending the arbiter for it would take one of the two votes that are left.
            return Optional.of(Obstacle.RUNS_ARBITER);
        }
        if (!problem(spare, seen).isEmpty()) {
            return Optional.of(Obstacle.FAILED);
        }
        return spare.used() ? Optional.of(Obstacle.USED) : Optional.empty();
    }

    /** Why this spare has failed lately, in a copy or in its check; empty: it has not. */
    public String problem(Spare spare, HealingSight seen) {
        return rest(Job.of(Kind.COPY, spare), seen)
                .map(Rest::problem)
                .orElse(seen.objections().getOrDefault(spare.address(), ""));
    }

    /** Why this former node runs on, although it was told to end; empty: it does not. */
    public String problem(Retired node, HealingSight seen) {
        Rest rest = rests.get(key(new Job(Kind.DISMISS, "", node.address(), "")));
        return rest != null && seen.listening().contains(node.address()) ? rest.problem() : "";
    }

    private Optional<Rest> rest(Job job, HealingSight seen) {
        return Optional.ofNullable(rests.get(key(job))).filter(rest -> seen.nowNanos() - rest.untilNanos() < 0);
    }

    private HealingRule resting(Ended ended, HealingSight seen) {
        long nanos = ended.job().kind() == Kind.COPY ? COPY_REST_NANOS : REST_NANOS;
        return new HealingRule(
                watched, lostNanos, rests.plus(key(ended.job()), new Rest(seen.nowNanos() + nanos, ended.problem())));
    }

    private static String key(Job job) {
        return job.kind() + " " + job.address();
    }

    private static @Nullable Ended endOf(Job job, HealingSight seen) {
        Ended ended = seen.ended();
        return ended != null && ended.job().equals(job) ? ended : null;
    }

    private Outcome want(@Nullable Job job) {
        return new Outcome(this, null, null, job);
    }

    private Outcome store(Roster roster) {
        return new Outcome(this, roster, null, null);
    }

    private Outcome store(Roster roster, Message message, String... arguments) {
        return new Outcome(this, roster, new Line(message, List.of(arguments)), null);
    }
}
