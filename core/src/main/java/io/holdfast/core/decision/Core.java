package io.holdfast.core.decision;

import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.LeaseMemory;
import io.holdfast.core.Now;
import io.holdfast.core.Rejected;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.detection.Lateness;
import io.holdfast.core.decision.detection.SuspectProbing;
import io.holdfast.core.decision.detection.Suspicions;
import io.holdfast.core.decision.isolation.BmcIdentity;
import io.holdfast.core.decision.isolation.FencedHosts;
import io.holdfast.core.decision.isolation.IsolationProofs;
import io.holdfast.core.decision.isolation.OnlyCopies;
import io.holdfast.core.decision.isolation.PowerFencing;
import io.holdfast.core.decision.isolation.StorageFencing;
import io.holdfast.core.decision.movement.MigrationPlanning;
import io.holdfast.core.decision.movement.SiteFailback;
import io.holdfast.core.decision.placement.Architectures;
import io.holdfast.core.decision.placement.MoveWays;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.decision.placement.WithdrawnHosts;
import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.decision.recovery.GuestHeartbeats;
import io.holdfast.core.decision.recovery.HomeHolds;
import io.holdfast.core.decision.recovery.LiveMigrations;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.ReplicaRuns;
import io.holdfast.core.decision.recovery.RestartPlanning;
import io.holdfast.core.decision.recovery.Services;
import io.holdfast.core.decision.recovery.ShutdownSequences;
import io.holdfast.core.decision.recovery.StorageLoss;
import io.holdfast.core.decision.recovery.WritesInFlight;
import io.holdfast.core.decision.report.AlarmEnds;
import io.holdfast.core.decision.report.Degradations;
import io.holdfast.core.decision.report.FailingHardware;
import io.holdfast.core.decision.report.ForgedRecords;
import io.holdfast.core.decision.report.HostIdentity;
import io.holdfast.core.decision.report.HostPlanes;
import io.holdfast.core.decision.report.HostReports;
import io.holdfast.core.decision.report.OldDatabase;
import io.holdfast.core.decision.report.RunReports;
import io.holdfast.core.decision.report.StuckStops;
import io.holdfast.core.decision.request.Requests;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.leadership.OperationId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/** The decider. */
public final class Core {
    /** Half of what fits into {@link OperationId#toLong}: the other half is left to count on. */
    private static final long COUNTERS = 0x7f_ffff;

    private Core() {}

    /**
     * Takes one event in. Same state and event, same step, always.
     *
     * @return the next state, what must be committed, and what may be commanded once it is
     */
    public static Step step(State state, Event event) {
        StepDraft turn = new StepDraft(state, event.now());
        Suspicions.forgiveStall(turn, state.working.lastEventNanos());
        Rejected rejected = take(turn, event);
        if (rejected != null) {
            return new Step(state, List.of(), List.of(), rejected);
        }
        if (turn.leading) {
            HomeHolds.review(turn);
            boolean due = turn.planDue;
            RestartPlanning.run(turn);
            MigrationPlanning.run(turn, due);
        }
        return turn.done();
    }

    /**
     * Whether the machine that says this Hello is the host whose name it gives. Asked before its connection takes the
     * place of the host's own; where the answer is no, the connection is refused and {@link Event.HostClaimed} told.
     */
    public static boolean admits(State state, Now now, HostId host, Hello hello) {
        return !HostIdentity.another(new StepDraft(state, now), host, hello);
    }

    /**
     * Whether a large cluster needs the processor now: a crowd of its hosts is late, one has yet to connect, or a host
     * has just become suspect. Work that can wait should wait then.
     */
    public static boolean busy(State state, Now now) {
        return Lateness.busy(new StepDraft(state, now));
    }

    private static @Nullable Rejected take(StepDraft turn, Event event) {
        switch (event) {
            case Event.BecameLeader leader -> lead(turn, leader.epoch());
            case Event.LostLeadership ignored -> {
                turn.leads = false;
                turn.leading = false;
            }
            case Event.Tick tick -> tick(turn, tick.readNanos());
            case Event.HostConnected connected -> {
                if (turn.hosts().containsKey(connected.host())) {
                    HostReports.connected(turn, connected.host(), connected.hello());
                }
            }
            case Event.HostClaimed claimed -> HostIdentity.claimed(turn, claimed.host(), claimed.hello());
            case Event.HostDisconnected disconnected -> {
                if (turn.hosts().containsKey(disconnected.host())) {
                    HostReports.disconnected(turn, disconnected.host());
                    SuspectProbing.pursue(turn, disconnected.host());
                }
            }
            case Event.HostReported reported -> {
                if (turn.hosts().containsKey(reported.host())) {
                    HostReports.reported(turn, reported.host(), reported.report());
                }
            }
            case Event.SealsChecked checked -> ForgedRecords.checked(turn, checked);
            case Event.CpuTold told -> HostReports.cpuTold(turn, told.host(), told.cpu());
            case Event.CommandResult result -> HostReports.result(turn, result);
            case Event.PeerProbed probed -> SuspectProbing.probed(turn, probed);
            case Event.PowerRead read -> SuspectProbing.powerRead(turn, read);
            case Event.BmcIdentified read -> BmcIdentity.read(turn, read);
            case Event.HardwareRead read -> FailingHardware.read(turn, read);
            case Event.KeysLocked locked -> {
                turn.lockedKeys = TreePSet.from(locked.keys());
                turn.planDue = true;
            }
            case Event.CopiesRead read -> OnlyCopies.read(turn, read);
            case Event.WithdrawalRead read -> {
                WithdrawnHosts.read(turn, read);
                StorageLoss.withdrawn(turn, read);
            }
            case Event.PoolRead read -> SiteFailback.poolRead(turn, read);
            case Event.GuestProbed probed -> Services.probed(turn, probed);
            case Event.MoveFellBack fell -> MoveWays.fellBack(turn, fell);
            case Event.PowerOffDone done -> SuspectProbing.powerOffDone(turn, done);
            case Event.PowerOnDone done -> FencedHosts.switchedOn(turn, done);
            case Event.LockOutDone done -> {
                if (StorageFencing.done(turn, done)) {
                    SuspectProbing.pursue(turn, done.host());
                }
            }
            case Event.LetInDone done -> StorageFencing.letInDone(turn, done);
            case Event.Requested requested -> {
                return Requests.handle(turn, requested.actor(), requested.request());
            }
        }
        return null;
    }

    /**
     * Goes on where the former leader stopped. Hosts that this process has never heard of get time to connect before
     * they are suspect (safety argument, section 5).
     */
    private static void lead(StepDraft turn, long epoch) {
        if (epoch <= turn.epoch()) {
            throw new IllegalArgumentException("epoch " + epoch + " is not higher than " + turn.epoch());
        }
        turn.leads = true;
        turn.leases = LeaseMemory.since(turn.nanos());
        // Other operations than those of this epoch before a backup was put back, or agents would give their old
        // answers.
        turn.counter = turn.wall() & COUNTERS;
        turn.change(new Change.BeginEpoch(epoch));
        long graceUntil = turn.nanos() + 1_000_000L * turn.settings().connectGraceMillis();
        for (HostHealth host : turn.health.values()) {
            if (host.heardNanos() == 0) {
                turn.put(host.withGrace(graceUntil));
            }
            if (host.suspicion() != null) {
                turn.put(host.host(), host.suspicion().forgetQuestions());
            }
        }
        turn.leading = !turn.databaseIsOld() && !OldDatabase.shownToStandby(turn);
        if (!turn.leading) {
            return;
        }
        WritesInFlight.takeOver(turn); // Before the reports, which may name a run to wake.
        HomeHolds.resume(turn);
        Suspicions.restoreHolds(turn);
        Degradations.restore(turn);
        SharedVolumes.review(turn);
        Architectures.review(turn);
        for (HostId host : turn.hosts().keySet()) {
            if (HostReports.ofAnotherBoot(turn, host)) {
                continue;
            }
            HostReports.learn(turn, host);
            if (turn.health(host).report() != null) {
                HostPlanes.leases(
                        turn,
                        host,
                        null,
                        Objects.requireNonNull(turn.health(host).report()),
                        true);
                RunReports.reported(
                        turn, host, Objects.requireNonNull(turn.health(host).report()));
            }
        }
        DiskWork.resume(turn);
        Recoveries.resume(turn);
        LiveMigrations.resume(turn, null);
        LiveMigrations.cancelUnknown(turn);
        GuestHeartbeats.restore(turn);
        turn.planDue = true;
    }

    private static void tick(StepDraft turn, long readNanos) {
        Suspicions.tick(turn, readNanos);
        if (!turn.leading) {
            return;
        }
        SuspectProbing.tick(turn);
        IsolationProofs.seekOnReportingHosts(turn);
        ReplicaRuns.tick(turn);
        Recoveries.resendStarts(turn);
        Recoveries.tellReasons(turn);
        LiveMigrations.tick(turn);
        PowerFencing.tick(turn);
        HostIdentity.tick(turn);
        StuckStops.tick(turn);
        ShutdownSequences.advance(turn);
        Services.tick(turn);
        AlarmEnds.tick(turn);
    }
}
