package io.holdfast.core.decision.readiness;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StepDraft;
import io.holdfast.core.TimelineEntry;
import io.holdfast.core.decision.Core;
import io.holdfast.core.decision.placement.Graces;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.guests.Probe;
import io.holdfast.core.guests.ProbeSight;
import io.holdfast.core.guests.Service;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Evacuation;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Prediction;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Sentence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plays changes and an outage on today's state with the real core, in virtual time. A state is an immutable value, and
 * the commands of the play go to a {@link PlayedCluster}. So nothing is stored, and no host hears of it.
 */
public final class WhatIf {
    private static final long TICK_MILLIS = 100;
    /** Beyond the lease and the missed reports: the core looks again at what waits every 5 s. */
    private static final long CALM_MILLIS = 10_000;
    /** Limits the computing time to seconds, whatever the settings are. */
    private static final int MOST_STEPS = 60_000;

    private static final long MOST_MILLIS = 1_800_000;
    /** Assumed for the standby of a pair (docs/reference/management-figures.md). */
    static final long TAKEOVER_MILLIS = 2000;

    private final Now begin;
    private final ManagerFacts facts;
    private final PlayedCluster cluster;
    private final TreeMap<Long, List<Command>> underWay = new TreeMap<>();
    private final List<TimelineEntry> timeline = new ArrayList<>();
    private final Map<VmId, HostId> before;
    private final Map<VmId, Long> downMillis = new HashMap<>();
    private State state;
    private long millis;
    private long reportedMillis;
    private long busyMillis;
    /** For so long the core may do nothing about the outage, on purpose. */
    private long waitMillis;

    private int steps;
    private boolean changed;

    /** @param state of a manager that leads */
    public WhatIf(State state, Now now, ManagerFacts facts) {
        this.state = state;
        this.facts = facts;
        // At the state's own instant: the time since then would look like reports that were missed.
        begin = new Now(Math.max(1, state.working.lastEventNanos()), now.wallMillis());
        cluster = new PlayedCluster(new StepDraft(state, begin), facts);
        before = new TreeMap<>(cluster.serving());
    }

    /** Makes a change on the copy. Returns why the core would refuse it, or null. */
    public @Nullable Rejected change(String actor, Request request) {
        changed = true;
        return feed(new Event.Requested(now(), actor, request));
    }

    /** Lets the changes take effect, and then plays the outage until nothing more happens. To be called once. */
    public Prediction play(Outage outage) {
        boolean complete = !changed || runUntilCalm();
        Check reserve = changed
                ? ReadinessCheck.of(state, now(), facts).checks().stream()
                        .filter(check -> check.topic() == Topic.RESERVE)
                        .findFirst()
                        .orElse(null)
                : null;
        long zero = begin.wallMillis();
        if (outage.any()) {
            zero += millis;
            cluster.suffer(outage);
            String site = outage.silences() ? outage.site() : "";
            boolean voteLost = !site.isEmpty() && !facts.votes().at(site).isEmpty();
            boolean leaderLost = facts.votes().leaderAt(site);
            if (facts.votes().needs(site) || (voteLost && !leaderLost && outage.leader())) {
                loseLeader(false);
            } else if (outage.leader()
                    || leaderLost
                    || (outage.silences() && outage.hosts().stream().anyMatch(facts.nodes()::contains))) {
                loseLeader(!outage.standby());
            } else if (outage.standby() || voteLost) {
                loseStandby();
            }
            ClusterSettings settings = state.cluster().settings();
            waitMillis = Math.max(
                    settings.patienceMillis(),
                    outage.plane() == Outage.Plane.STORAGE ? settings.storageWaitMillis() : 0);
            complete &= runUntilCalm();
        }
        List<Prediction.OfVm> vms = new ArrayList<>();
        Map<VmId, HostId> after = cluster.serving();
        before.forEach((vm, from) -> {
            HostId to = after.get(vm);
            if (!from.equals(to) || downMillis.containsKey(vm)) {
                Sentence why = to == null ? whyDown(vm, from) : null;
                String network = cluster.host(from).lostNetwork(vm);
                boolean runsOn = why != null && network != null;
                if (why != null && network != null) {
                    why = new Sentence(Message.PLAYED_RUNS_CUT_OFF, List.of(network, why.asArgument()));
                }
                vms.add(new Prediction.OfVm(vm, from, to, downMillis.getOrDefault(vm, 0L), why, runsOn));
            }
        });
        return new Prediction(zero, timeline, vms, reserve, complete);
    }

    /** Lets changes that begin work on these hosts take effect. In the place of {@link #play}. */
    public Evacuation evacuate(Collection<HostId> hosts) {
        boolean complete = runUntilCalm();
        Map<VmId, HostId> after = cluster.serving();
        Set<VmId> migrated = timeline.stream()
                .filter(line -> line.message() == Message.MOVE_DONE)
                .map(TimelineEntry::vm)
                .collect(Collectors.toSet());
        List<Evacuation.OfVm> vms = new ArrayList<>();
        before.forEach((vm, from) -> {
            if (hosts.contains(from)) {
                Evacuation.Fate fate = fate(vm, after.get(vm), hosts, migrated.contains(vm));
                boolean unresolved = fate == Evacuation.Fate.BLOCKS || fate == Evacuation.Fate.DOWN;
                vms.add(new Evacuation.OfVm(vm, fate, unresolved ? whyDown(vm, from) : null));
            }
        });
        return new Evacuation(vms, complete);
    }

    /** @param to where it is up in the end; null: nowhere */
    private Evacuation.Fate fate(VmId vm, @Nullable HostId to, Collection<HostId> left, boolean migrated) {
        if (to == null) {
            boolean frozen = state.hostWork().values().stream()
                    .anyMatch(work -> work.frozen().contains(vm));
            return frozen ? Evacuation.Fate.FREEZE : Evacuation.Fate.DOWN;
        }
        return left.contains(to) ? Evacuation.Fate.BLOCKS : migrated ? Evacuation.Fate.MIGRATE : Evacuation.Fate.COLD;
    }

    /** The state when the changes have taken effect. In the place of {@link #play}. */
    State settled() {
        boolean _ = runUntilCalm();
        return state;
    }

    /** Guests that answer today go on doing so. One that was started answers after its slowest measured start. */
    private void probe() {
        for (Service service : state.services().values()) {
            for (Service.Member member : service.members()) {
                String key = ProbeSight.key(service.name(), member.vm());
                if (state.working.probes().get(key) instanceof ProbeSight sight
                        && state.guestPlacement(member.vm()) instanceof Placement placement
                        && answers(member, sight)) {
                    feed(new Event.GuestProbed(
                            now(), service.name(), member.vm(), placement.servingRun(), Probe.Result.ANSWERS, ""));
                }
            }
        }
    }

    private boolean answers(Service.Member member, ProbeSight sight) {
        if (!sight.boots()) {
            return sight.answered() && !sight.fails() && now().millisSince(sight.heardNanos()) >= CALM_MILLIS;
        }
        return member.slowestBootMillis() >= 0 && now().millisSince(sight.startedNanos()) >= member.slowestBootMillis();
    }

    /** Whether the room for the reserve is proven as the play stands now. */
    boolean keepsReserve() {
        return new ReserveProof(Occupancy.of(new StepDraft(state, now())), ReserveProof.MOST_WORK, 1)
                        .run()
                        .mark()
                == Mark.OK;
    }

    /** The leader needs a second vote to go on. */
    private void loseStandby() {
        if (facts.pair() instanceof ManagerFacts.Pair pair && !Boolean.TRUE.equals(pair.arbiterCounts())) {
            loseLeader(false);
        } else {
            note(Message.PLAYED_WITHOUT_STANDBY);
        }
    }

    private void note(Message message) {
        timeline.add(TimelineEntry.of(now().wallMillis(), message, About.CLUSTER, List.of()));
    }

    private void loseLeader(boolean otherNodeLives) {
        feed(new Event.LostLeadership(now()));
        ManagerFacts.Pair pair = facts.pair();
        boolean standby = otherNodeLives
                && pair != null
                && Boolean.TRUE.equals(pair.inSync())
                && Boolean.TRUE.equals(pair.arbiterCounts());
        if (standby) {
            for (long waited = 0; waited < TAKEOVER_MILLIS; waited += TICK_MILLIS) {
                tick();
            }
            state = state.reload(state.stored());
        }
        note(standby ? Message.PLAYED_TAKEOVER : Message.PLAYED_NO_MANAGER);
        if (standby) {
            feed(new Event.BecameLeader(now(), state.epoch() + 1));
        }
    }

    private Sentence whyDown(VmId vm, HostId from) {
        if (!state.leading()) {
            return new Sentence(Message.PLAYED_NO_MANAGER, List.of());
        }
        Recovery recovery = state.recoveries().get(vm);
        Move move = state.moves().get(vm);
        Waiting why = recovery != null ? recovery.waiting() : move != null ? move.waiting() : null;
        if (why != null) {
            return new Sentence(why.reason().message(), why.arguments());
        }
        Vm its = requireNonNull(state.vms().get(vm));
        if (state.cluster().settings().haMode() != HaMode.ACTIVE) {
            return new Sentence(Message.WAIT_HA_PAUSED, List.of());
        }
        if (its.requested() == RequestedState.IGNORED) {
            return new Sentence(Message.PLAYED_UNMANAGED, List.of());
        }
        if (its.priority() == RestartPriority.NEVER && cluster.host(from).lostNetwork(vm) == null) {
            return new Sentence(Message.PLAYED_NEVER_RESTARTED, List.of());
        }
        return cluster.host(from).lostDatastore(vm) instanceof DatastoreId lost
                ? new Sentence(
                        Message.PLAYED_AWAITS_DATASTORE,
                        List.of(requireNonNull(state.datastores().get(lost)).name()))
                : new Sentence(Message.PLAYED_LEFT_ALONE, List.of());
    }

    /** False: a limit was reached first. */
    private boolean runUntilCalm() {
        ClusterSettings settings = state.cluster().settings();
        StepDraft turn = new StepDraft(state, now());
        long expiry = 0;
        for (HostId host : state.hosts().keySet()) {
            expiry = Math.max(expiry, LeaseInForce.of(turn, host).expiryMillis() + Graces.millis(turn, host));
        }
        long calm = CALM_MILLIS + Math.max(expiry, waitMillis) + settings.silenceNanos() / 1_000_000;
        busyMillis = millis;
        // The brake may hold a proof back for the length of its window.
        while (millis - busyMillis
                        < calm
                                + (state.recoveries().values().stream()
                                                .anyMatch(recovery -> recovery.stage() == Stage.ISOLATING)
                                        ? settings.brake().windowMillis()
                                        : 0)
                || (state.leading()
                        && !(state.working.readyNanos().isEmpty()
                                && state.working.inFlightUntil().isEmpty())
                        && !state.recoveries().isEmpty())) {
            if (steps > MOST_STEPS || millis > MOST_MILLIS) {
                return false;
            }
            tick();
        }
        return true;
    }

    private void tick() {
        Map<VmId, HostId> serving = cluster.serving();
        before.keySet().stream()
                .filter(vm -> !serving.containsKey(vm))
                .forEach(vm -> downMillis.merge(vm, TICK_MILLIS, Long::sum));
        millis += TICK_MILLIS;
        ClusterSettings settings = state.cluster().settings();
        if (millis == TICK_MILLIS || millis - reportedMillis >= settings.reportIntervalMillis()) {
            cluster.reports(now(), millis - reportedMillis, settings.lease(), state.epoch())
                    .forEach(this::feed);
            reportedMillis = millis;
        }
        feed(new Event.Tick(now()));
        probe();
        while (!underWay.isEmpty() && underWay.firstKey() <= millis) {
            for (Command command : requireNonNull(underWay.pollFirstEntry()).getValue()) {
                Event answer = cluster.carryOut(command, now());
                if (answer != null) {
                    feed(answer);
                }
            }
        }
    }

    private @Nullable Rejected feed(Event event) {
        Step step = Core.step(state, event);
        state = step.state();
        steps++;
        for (Change change : step.changes()) {
            if (change instanceof Change.AppendTimeline line) {
                // The play ends before the guests have booted, so it could not tell of a service's return.
                if (!line.entry().message().name().startsWith("SERVICE_")) {
                    timeline.add(line.entry());
                }
            } else if (change instanceof Change.PutPlacement) {
                busyMillis = Math.max(busyMillis, millis);
            }
        }
        for (Command command : step.commands()) {
            long due = millis + Math.max(1, cluster.duration(command));
            underWay.computeIfAbsent(due, key -> new ArrayList<>()).add(command);
            if (state.health().get(command.host()) instanceof HostHealth health
                    && health.reporting()
                    && (command instanceof Command.MigrateVm || command instanceof Command.StopVm)) {
                busyMillis = Math.max(busyMillis, due);
            }
        }
        return step.rejected();
    }

    private Now now() {
        return new Now(begin.monotonicNanos() + millis * 1_000_000, begin.wallMillis() + millis);
    }
}
