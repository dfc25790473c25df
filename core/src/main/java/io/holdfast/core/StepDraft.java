package io.holdfast.core;

import io.holdfast.core.guests.ProbeSight;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.FailoverId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;
import org.pcollections.TreePSet;

/**
 * The working copy of one step: the state so far, the changes and the commands. Lives only inside {@code Core.step}.
 * Every durable record is written by a method here, so that no change of the state can be forgotten in the list of
 * changes.
 */
public final class StepDraft extends StepView {
    public final Now now;
    private StoredState stored;
    /** This manager has the leadership. */
    public boolean leads;
    /** It decides: it leads, and its database is not known to be an old one. */
    public boolean leading;

    public long counter;
    public PSortedMap<FailoverId, Failover> failovers;
    public PSortedMap<VmId, Recovery> recoveries;
    public PSortedMap<HostId, HostHealth> health;
    public PSortedMap<HostId, PSortedSet<VmId>> liveOn;
    public boolean planDue;
    public long plannedNanos;
    public PSortedSet<HostId> suspects;
    public PSortedMap<VmId, Long> startsSent;
    public PSortedMap<VmId, LeaderMemory.Sent> movesSent;
    public long movesPlannedNanos;
    public PSortedMap<VmId, LeaderMemory.Backoff> moveBackoffs;
    public PSortedMap<HostId, Long> cameBack;
    public PSortedMap<RunKey, LeaderMemory.Stop> stops;
    public PSortedMap<VmId, Long> notBefore;
    public PSortedMap<String, Long> inFlightUntil;
    public PSortedMap<VmId, LeaderMemory.Crash> crashes;
    public PSortedMap<VmId, Long> readyNanos;
    public PSortedMap<VmId, LeaderMemory.Booting> booting;
    public PSortedMap<VmId, Long> missing;
    public boolean dispatchDue;
    public long brakeReleasedNanos;
    public PSortedSet<VmId> hung;
    public PSortedMap<VmId, PVector<Long>> resets;
    public PSortedMap<VmId, Long> resetting;
    public PSortedMap<VmId, Long> leftOnIoError;
    public PSortedMap<String, LeaderMemory.LetIn> letIns;
    public PSortedMap<HostId, LeaderMemory.Claim> claims;
    public PSortedMap<RunKey, Long> unknownVms;
    public PSortedSet<String> examined;
    public PSortedMap<String, ProbeSight> probes;
    public LeaseMemory leases;
    public PSortedSet<String> lockedKeys;
    public final LeaderMemory.StandIn lastStandIn;
    /** It is not inherited, so a step that does not confirm it voids it. */
    public LeaderMemory.StandIn standIn = LeaderMemory.StandIn.UNJUDGED;

    final List<Change> changes = new ArrayList<>();
    public final List<Command> commands = new ArrayList<>();
    /** Why a VM waits that is held back by a pause of HA. */
    public static final Waiting HA_PAUSED = new Waiting(Waiting.Reason.HA_PAUSED, List.of());

    /** Written once at the end of the step, in their final form: a step may touch them many times. */
    private PSortedSet<FailoverId> touchedFailovers = TreePSet.empty();

    private PSortedSet<VmId> touchedRecoveries = TreePSet.empty();

    public StepDraft(State state, Now now) {
        this.now = now;
        stored = state.stored;
        leads = state.leading;
        counter = state.counter;
        failovers = state.stored.failovers();
        recoveries = state.stored.recoveries();
        health = state.health;
        liveOn = state.liveOn;
        planDue = state.working.planDue();
        plannedNanos = state.working.plannedNanos();
        suspects = state.working.suspects();
        startsSent = state.working.startsSent();
        movesSent = state.working.movesSent();
        movesPlannedNanos = state.working.movesPlannedNanos();
        moveBackoffs = state.working.moveBackoffs();
        cameBack = state.working.cameBack();
        stops = state.working.stops();
        notBefore = state.working.notBefore();
        inFlightUntil = state.working.inFlightUntil();
        crashes = state.working.crashes();
        readyNanos = state.working.readyNanos();
        booting = state.working.booting();
        missing = state.working.missing();
        dispatchDue = state.working.dispatchDue();
        brakeReleasedNanos = state.working.brakeReleasedNanos();
        hung = state.working.hung();
        resets = state.working.resets();
        resetting = state.working.resetting();
        leftOnIoError = state.working.leftOnIoError();
        letIns = state.working.letIns();
        claims = state.working.claims();
        unknownVms = state.working.unknownVms();
        examined = state.working.examined();
        probes = state.working.probes();
        leases = state.working.leases();
        lockedKeys = state.working.lockedKeys();
        lastStandIn = state.working.standIn();
        leading = leads && !databaseIsOld();
    }

    LeaderMemory working() {
        return new LeaderMemory(
                now.monotonicNanos(),
                planDue,
                plannedNanos,
                suspects,
                startsSent,
                movesSent,
                movesPlannedNanos,
                moveBackoffs,
                cameBack,
                stops,
                notBefore,
                inFlightUntil,
                crashes,
                readyNanos,
                booting,
                missing,
                dispatchDue,
                brakeReleasedNanos,
                hung,
                resets,
                resetting,
                leftOnIoError,
                letIns,
                claims,
                unknownVms,
                examined,
                probes,
                leases,
                lockedKeys,
                standIn);
    }

    /**
     * Changes the stored state. Every durable change of a step goes through here, so that none can be forgotten in the
     * list of changes.
     */
    public void change(Change change) {
        stored = stored.apply(change);
        changes.add(change);
    }

    @Override
    public StoredState stored() {
        return stored;
    }

    public long nanos() {
        return now.monotonicNanos();
    }

    public long wall() {
        return now.wallMillis();
    }

    public OperationId nextOperation() {
        counter++;
        return new OperationId(epoch(), counter);
    }

    public Step done() {
        for (FailoverId id : touchedFailovers) {
            Failover failover = failovers.get(id);
            if (failover != null && !failover.equals(stored.failovers().get(id))) {
                change(new Change.PutFailover(failover));
                if (!failover.open()) {
                    failovers = failovers.minus(id);
                }
            }
        }
        for (VmId vm : touchedRecoveries) {
            Recovery recovery = recoveries.get(vm);
            Recovery before = stored.recoveries().get(vm);
            if (recovery == null && before != null) {
                change(new Change.RemoveRecovery(vm));
            } else if (recovery != null && !recovery.equals(before)) {
                change(new Change.PutRecovery(recovery));
            }
        }
        if (!changes.isEmpty()) {
            boolean first = changes.stream().anyMatch(Change.BeginEpoch.class::isInstance);
            change(new Change.NumberCommit(Math.max(stored.commit() + 1, wall()), first));
        }
        State next = new State(stored, leads, counter, health, liveOn, working());
        return new Step(next, changes, commands, null);
    }

    public void put(Cluster value) {
        change(new Change.PutCluster(value));
    }

    public void put(Host value) {
        change(new Change.PutHost(value));
    }

    public void put(HostFacts value) {
        if (!value.equals(facts().get(value.host()))) {
            change(new Change.PutHostFacts(value));
        }
    }

    public void put(Datastore value) {
        change(new Change.PutDatastore(value));
    }

    public void put(Vm value) {
        Succession.takenUp(volumes().values(), vms().get(value.id()), value).forEach(this::put);
        change(new Change.PutVm(value));
    }

    public void put(Volume value) {
        change(new Change.PutVolume(value));
    }

    public void put(Rule value) {
        change(new Change.PutRule(value));
    }

    /**
     * Writes a placement. The one rule of the platform is held here too (safety argument, sections 1 and 3): a live
     * placement is only ever replaced by itself with its proofs, or by itself as the source of a live migration; and a
     * new run is one that was never used.
     */
    public void put(Placement value) {
        Placement before = placements().get(value.vm());
        if (before != null && !before.mayBecome(value)) {
            throw new IllegalStateException("placement " + before + " must not be replaced by " + value);
        }
        write(before, value);
    }

    /** A host guards a live run by one more lease, because a disk moves there. */
    public void guard(VmId vm, LeaseGeneration lease) {
        Placement before = Objects.requireNonNull(placements().get(vm));
        write(before, before.guardedBy(lease));
    }

    /** A run is to go on under later generations, or fewer leases. Every proof against it must speak of those. */
    public Placement renew(VmId vm, List<LeaseGeneration> later) {
        Placement before = Objects.requireNonNull(placements().get(vm));
        if (!before.live() || before.migrating()) {
            throw new IllegalStateException("placement " + before + " must not get the generations " + later);
        }
        Placement after = before.under(later);
        write(before, after);
        return after;
    }

    /**
     * One of the two hosts of a migration is proven to have no writer: the placement is the other's alone, and no run
     * is alive that was not before.
     *
     * @param ended the part of the placement that has ended
     * @param proofs cover every writable disk against the host of that part
     */
    public void settle(Placement ended, List<Proof> proofs) {
        Placement before = Objects.requireNonNull(placements().get(ended.vm()));
        if (!before.migrating() || proofs.isEmpty() || !ended.equals(before.on(ended.host()))) {
            throw new IllegalStateException(ended + " must not be taken from " + before + " by " + proofs);
        }
        proofs.forEach(proof -> change(new Change.RecordProof(ended.vm(), ended.run(), proof)));
        write(before, before.host().equals(ended.host()) ? before.sourceOnly() : before.targetOnly());
    }

    /**
     * Writes what runs in truth over what an old database says ({@code Adoption}).
     *
     * @param word of the person who has this done: the proof for what the database said before
     */
    public void adopt(Placement value, Proof word) {
        Placement before = placements().get(value.vm());
        if (before != null) {
            change(new Change.RecordProof(value.vm(), before.run(), word));
        }
        if (!value.live()) {
            change(new Change.RecordProof(value.vm(), value.run(), word));
        }
        write(before, value);
    }

    private void write(@Nullable Placement before, Placement value) {
        if (before != null) {
            liveOn = liveOn.plus(before.host(), liveOn(before.host()).minus(value.vm()));
            liveOn = liveOn.plus(
                    before.servingHost(), liveOn(before.servingHost()).minus(value.vm()));
        }
        if (value.live()) {
            liveOn = liveOn.plus(value.host(), liveOn(value.host()).plus(value.vm()));
            liveOn =
                    liveOn.plus(value.servingHost(), liveOn(value.servingHost()).plus(value.vm()));
        }
        change(new Change.PutPlacement(value));
    }

    /**
     * The placement of this very run on this host, if a process of it may be alive; else null. In live migration: the
     * part of it that concerns this host.
     */
    public PSortedSet<VmId> liveOn(HostId host) {
        PSortedSet<VmId> found = liveOn.get(host);
        return found == null ? TreePSet.empty() : found;
    }

    /** {@link #liveOn} without the replicas. */
    public PSortedSet<VmId> guestsOn(HostId host) {
        return stored.withoutReplicas(liveOn(host));
    }

    public void put(Failover value) {
        failovers = failovers.plus(value.id(), value);
        touchedFailovers = touchedFailovers.plus(value.id());
    }

    public void put(Recovery value) {
        recoveries = recoveries.plus(value.vm(), value);
        touchedRecoveries = touchedRecoveries.plus(value.vm());
    }

    public void removeRecovery(VmId vm) {
        recoveries = recoveries.minus(vm);
        touchedRecoveries = touchedRecoveries.plus(vm);
        startsSent = startsSent.minus(vm);
    }

    public void put(Move value) {
        if (!value.equals(moves().get(value.vm()))) {
            change(new Change.PutMove(value));
        }
    }

    public void removeMove(VmId vm) {
        if (moves().containsKey(vm)) {
            change(new Change.RemoveMove(vm));
        }
        movesSent = movesSent.minus(vm);
        moveBackoffs = moveBackoffs.minus(vm);
        clear(Message.ALARM_MOVE, vm.value());
    }

    public void put(HostWork value) {
        if (!value.equals(hostWork().get(value.host()))) {
            change(new Change.PutHostWork(value));
        }
    }

    public void removeWork(HostId host) {
        if (hostWork().containsKey(host)) {
            change(new Change.RemoveHostWork(host));
        }
    }

    public void put(HostHealth value) {
        health = health.plus(value.host(), value);
    }

    /** The proof that this run's process has ended, as of now. */
    public Proof.ProcessEnded ended(Placement run, EndCause cause, Proof.ProcessEnded.How how) {
        return new Proof.ProcessEnded(run.host(), wall(), run.vm(), run.run(), cause, how);
    }

    /** The host must be suspect. */
    public Suspicion suspicion(HostId host) {
        return Objects.requireNonNull(health(host).suspicion());
    }

    /** What is known of a host; never null for a host of the inventory. */
    public HostHealth health(HostId host) {
        HostHealth found = health.get(host);
        return found == null ? HostHealth.unknown(host, 0) : found;
    }

    public void put(HostId host, Suspicion suspicion) {
        put(health(host).withSuspicion(suspicion));
    }

    public void raise(Message message, String subject, List<String> arguments) {
        Alarm alarm = new Alarm(message, subject, arguments, wall());
        Alarm before = alarms().get(alarm.key());
        if (before == null || !before.arguments().equals(alarm.arguments())) {
            change(new Change.RaiseAlarm(alarm));
        }
    }

    /** Raises an alarm and tells of it in the timeline, unless it stands already. */
    public void announce(Message alarm, String subject, About about, String... arguments) {
        if (!alarmed(alarm, subject)) {
            raise(alarm, subject, List.of(arguments));
            tell(alarm, about, arguments);
        }
    }

    public void clear(Message message, String subject) {
        String key = message.name() + "/" + subject;
        if (alarms().containsKey(key)) {
            change(new Change.ClearAlarm(key));
        }
    }

    /** A line in the timeline. */
    public void tell(Message message, About about, String... arguments) {
        change(new Change.AppendTimeline(TimelineEntry.of(wall(), message, about, List.of(arguments))));
    }

    /** Evidence that is not tied to a suspicion. */
    public List<Evidence> evidence(HostId host, Evidence.Plane plane, Message message, String... arguments) {
        return List.of(new Evidence(host, plane, wall(), 0, message, List.of(arguments)));
    }

    /** Has a run stopped. Its end, reported, is the proof; the command is sent again until then. */
    public void stop(Placement placement, boolean force, int graceMillis) {
        stop(placement.host(), RunKey.of(placement), force, graceMillis);
    }

    /** The same for any run on that host, placed or not. */
    public void stop(HostId host, RunKey run, boolean force, int graceMillis) {
        OperationId operation = nextOperation();
        LeaderMemory.Stop before = stops.get(run);
        int forced = !force ? 0 : before != null && before.recent(nanos()) ? before.forcedInARow() + 1 : 1;
        stops = stops.plus(run, new LeaderMemory.Stop(host, run.run(), operation, force, graceMillis, nanos(), forced));
        commands.add(new Command.StopVm(operation, epoch(), host, run.vm(), run.run(), force, graceMillis));
    }

    /** The work on a host with which a VM is frozen, or null. */
    public @Nullable HostWork frozenWith(VmId vm) {
        for (HostWork work : hostWork().values()) {
            if (work.frozen().contains(vm)) {
                return work;
            }
        }
        return null;
    }

    /** The host is about to go down and takes no VMs. */
    public boolean goingDown(HostId host) {
        HostWork work = hostWork().get(host);
        return work != null && work.kind() != HostWork.Kind.MAINTENANCE && !work.back();
    }

    /** A run here is to end because of work on its host: the stop is sent again when it was lost. */
    public boolean stopsForWork(Placement placement) {
        HostWork work = hostWork().get(placement.host());
        Recovery recovery = recoveries.get(placement.vm());
        boolean frozen = work != null && !work.back() && work.frozen().contains(placement.vm());
        boolean leaving = recovery != null && recovery.leaving() && recovery.stage() == Stage.ISOLATING;
        return frozen || leaving;
    }

    /** A VM has left a host; if that was for work on it, it goes back afterwards. */
    public void leftForWork(HostId host, VmId vm) {
        HostWork work = hostWork().get(host);
        if (work != null && work.drains()) {
            put(work.left(vm));
        }
    }

    /**
     * A VM runs on this host: if it belongs to work on it, that is settled. Works whose last VM is settled are over.
     */
    public void runsAfterWork(HostId host, VmId vm) {
        HostWork work = hostWork().get(host);
        if (work != null
                && (work.away().contains(vm) || (work.back() && work.frozen().contains(vm)))) {
            put(work.settled(vm));
        }
    }

    /**
     * The host has booted anew: an orderly shutdown or reboot is over. Maintenance goes on until the operator ends it.
     */
    public void rebootedForWork(HostId host) {
        HostWork work = hostWork().get(host);
        if (work != null && work.kind() != HostWork.Kind.MAINTENANCE) {
            put(work.over());
            planDue = true;
        }
    }

    /** The database is known to be older than the cluster ({@code OldDatabase}). */
    public boolean databaseIsOld() {
        return stored.old();
    }
}
