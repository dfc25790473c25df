package io.holdfast.core.decision.report;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.GuestHeartbeats;
import io.holdfast.core.decision.recovery.IoErrors;
import io.holdfast.core.decision.recovery.LiveMigrations;
import io.holdfast.core.decision.recovery.ParkedRuns;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.ReplicaRuns;
import io.holdfast.core.decision.recovery.RunEnds;
import io.holdfast.core.decision.recovery.Shutdowns;
import io.holdfast.core.decision.recovery.Suspensions;
import io.holdfast.core.decision.recovery.WritesInFlight;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.pcollections.PSortedSet;

/** Compares the runs that a host reports with the placements, which are the authority (safety argument, section 1). */
public final class RunReports {
    private static final long STOP_AGAIN_NANOS = 5_000_000_000L;
    /**
     * A placed run that complete reports do not name for this long is ended explicitly; shorter gaps are the agent
     * looking in the middle of a start.
     */
    private static final long MISSING_NANOS = 5_000_000_000L;

    private static final int RELEASE_AGAIN_REPORTS = 10;

    /** So begins the detail of a run that its agent has ended because KVM gave the guest up. The reason follows. */
    private static final String HALTED = "halted: ";

    private RunReports() {}

    public static void reported(StepDraft turn, HostId host, Report report) {
        int matched = 0;
        List<Placement> parked = new ArrayList<>();
        for (VmStatus status : report.vms()) {
            Placement placement = turn.live(status.vm(), host, status.run());
            if (status.state() == VmState.ENDED) {
                turn.stops = turn.stops.minus(new RunKey(status.vm(), status.run()));
                if (placement != null) {
                    ended(turn, placement, status.endCause(), status.detail());
                    matched++;
                }
                if (status.endCause() == EndCause.SUPERSEDED) {
                    // The owner's look has caught a wrong proof. That is over, but a person must look at the disks.
                    VmId vm = status.vm();
                    turn.announce(
                            Message.ALARM_RAN_TWICE, vm.value(), About.of(host, vm), turn.name(vm), turn.name(host));
                }
                acknowledge(turn, host, status);
            } else if (placement != null) {
                matched++;
                alive(turn, followLeases(turn, placement, status, report), status);
                if (status.state() == VmState.PARKED && ReplicaRuns.work(turn, status.vm()) == null) {
                    parked.add(turn.liveHere(status.vm(), host));
                }
            } else {
                unexpected(turn, host, status);
            }
        }
        ParkedRuns.reported(turn, report, parked);
        if (report.inventoryComplete()) {
            lookForMissing(turn, host, report, matched);
        }
    }

    private static void acknowledge(StepDraft turn, HostId host, VmStatus status) {
        turn.commands.add(
                new Command.AcknowledgeEnded(turn.nextOperation(), turn.epoch(), host, status.vm(), status.run()));
    }

    /**
     * A run gives back the lease of a datastore on which it has no writable disk any more. The placement drops it
     * first, because a later generation of any lease there counts as a proof. For the same reason the placement takes
     * the generations of a wake through the mailbox that a restored database has forgotten.
     */
    private static Placement followLeases(StepDraft turn, Placement run, VmStatus status, Report report) {
        boolean awake = status.state() == VmState.RUNNING || status.state() == VmState.PAUSED;
        if ((status.leased().size() <= 1 && run.leasesStillHeld(turn.health(run.host())))
                || !(awake || status.state() == VmState.PARKED)
                || turn.placement(run.vm()).migrating()) {
            return run;
        }
        Vm vm = turn.vm(run.vm());
        List<DatastoreId> needed = vm.writableDatastores();
        boolean spare = !needed.isEmpty()
                && status.leased().size() > needed.size()
                && status.leased().containsAll(needed)
                && UnfinishedDisks.mirrorOf(turn, vm.id()) == null;
        Placement next = spare ? run.under(run.generationsOn(needed)) : run;
        next = awake ? next.under(next.generationsBy(report::renewed)) : next;
        if (spare && (!next.equals(run) || report.sequence() % RELEASE_AGAIN_REPORTS == 0)) {
            List<Disk> disks =
                    vm.disks().stream().filter(disk -> !disk.readOnly()).toList();
            turn.commands.add(new Command.ReleaseLeases(
                    turn.nextOperation(), turn.epoch(), run.host(), vm.id(), run.run(), disks, report.sentNanos()));
        }
        return next.equals(run) ? run : turn.renew(vm.id(), next.generations());
    }

    private static void alive(StepDraft turn, Placement placement, VmStatus status) {
        if (!turn.missing.isEmpty()) {
            turn.missing = turn.missing.minus(placement.vm());
        }
        if (ReplicaRuns.work(turn, placement.vm()) != null) {
            ReplicaRuns.reported(turn, placement, status);
            return;
        }
        GuestFences.strike(turn, placement);
        switch (status.state()) {
            case RUNNING -> {
                Recoveries.running(turn, placement);
                LiveMigrations.running(turn, placement);
                GuestHeartbeats.reported(turn, placement, status);
            }
            case PAUSED, IO_ERROR, NO_ROOM -> {
                LiveMigrations.paused(turn, placement);
                GuestHeartbeats.reported(turn, placement, status);
            }

            case INCOMING -> LiveMigrations.incoming(turn, placement);
            case MIGRATING -> LiveMigrations.copying(turn, status);
            case UNKNOWN, STARTING, STOPPING, PARKED, ENDED -> {}
        }
        GuestLayouts.reported(turn, status);
        PausedGuests.reported(turn, placement, status);
        MissingTuning.reported(turn, placement, status);
        IoErrors.reported(turn, placement, status);
        Shutdowns.reported(turn, placement, status);
    }

    /**
     * A process runs that is placed elsewhere, or not at all. Whatever proof replaced it was wrong, or a command was
     * very late: it is killed at once.
     */
    private static void unexpected(StepDraft turn, HostId host, VmStatus status) {
        if (!turn.vms().containsKey(status.vm()) && !RemovedVms.covers(turn, host, status.vm(), status.run())) {
            return; // Perhaps the database has forgotten it: OldDatabase finds out.
        }
        if (turn.health(host).suspicion() != null) {
            return; // A new leader reads the last report of a silent host. If it lives, its next report tells.
        }
        RunKey key = new RunKey(status.vm(), status.run());
        LeaderMemory.Stop stop = turn.stops.get(key);
        boolean sentLately = stop != null && turn.nanos() - stop.sentNanos() < STOP_AGAIN_NANOS;
        if (sentLately || status.state() == VmState.UNKNOWN) {
            return;
        }
        turn.stop(host, key, true, 0);
        turn.tell(
                Message.VM_UNEXPECTED,
                About.of(host, status.vm()),
                turn.name(host),
                turn.name(status.vm()),
                String.valueOf(status.run()));
    }

    private static void lookForMissing(StepDraft turn, HostId host, Report report, int matched) {
        PSortedSet<VmId> live = turn.liveOn(host);
        if (matched >= live.size() && turn.missing.isEmpty()) {
            return;
        }
        for (VmId vm : live) {
            Placement placement = turn.liveHere(vm, host);
            Recovery recovery = turn.recoveries.get(vm);
            boolean starting = recovery != null && recovery.stage() == Stage.STARTING;
            boolean preparing = turn.placement(vm).migrating()
                    && turn.moves().containsKey(vm)
                    && Objects.requireNonNull(turn.moves().get(vm)).stage() == Move.Stage.PREPARING;
            if (starting || preparing || report.status(vm, placement.run()) != null) {
                turn.missing = turn.missing.minus(vm);
            } else if (!turn.missing.containsKey(vm)) {
                turn.missing = turn.missing.plus(vm, turn.nanos());
            } else if (turn.nanos() - Objects.requireNonNull(turn.missing.get(vm)) > MISSING_NANOS) {
                turn.missing = turn.missing.minus(vm);
                turn.stop(placement, true, 0);
            }
        }
    }

    /** The agent says that the process has been reaped. */
    static void ended(StepDraft turn, Placement placement, EndCause cause, String detail) {
        if (ReplicaRuns.work(turn, placement.vm()) != null) {
            ReplicaRuns.ended(turn, placement, cause, detail);
            return;
        }
        Suspensions.told(turn, placement, cause, detail);
        VmId vm = placement.vm();
        HostId host = placement.host();
        Recovery recovery = turn.recoveries.get(vm);
        if (cause == EndCause.CRASHED && detail.startsWith(HALTED)) {
            String reason = detail.substring(HALTED.length());
            turn.tell(Message.VM_HALTED, About.of(host, vm), turn.name(vm), turn.name(host), reason);
        }
        boolean failedStart = cause == EndCause.START_FAILED || cause == EndCause.CRASHED;
        boolean migrating = turn.placement(vm).migrating();
        if (failedStart && !migrating && recovery != null && recovery.stage() == Stage.STARTING) {
            WritesInFlight.ended(turn, placement, cause); // A process that crashed may have written already.
            Recoveries.startFailed(turn, placement, false, detail);
            return;
        }
        if (!migrating || host.equals(turn.placement(vm).servingHost())) {
            affectByEnd(turn, placement, cause);
        }
        if (detail.equals(Shutdowns.KILLED)) {
            Shutdowns.tellKilled(turn, placement);
        }
        if (cause == EndCause.DISKS_FAILED) {
            DiskWork.explain(turn, vm, detail);
        }
        RunEnds.told(turn, placement, cause, Proof.ProcessEnded.How.REPORT);
        Recovery after = turn.recoveries.get(vm);
        if (cause == EndCause.CRASHED && after != null) {
            Recoveries.crashed(turn, vm);
            turn.put(preferring(after, host));
        }
    }

    private static Recovery preferring(Recovery recovery, HostId host) {
        return Recovery.begin(recovery.vm(), recovery.failover(), recovery.stage(), host, recovery.sinceWallMillis());
    }

    private static void affectByEnd(StepDraft turn, Placement placement, EndCause cause) {
        HostId host = placement.host();
        String name = turn.name(placement.vm());
        List<Evidence> evidence = turn.evidence(
                host,
                Evidence.Plane.MANAGEMENT,
                Message.SEEN_VM_ENDED,
                name,
                String.valueOf(placement.run()),
                cause.message().asArgument());
        switch (cause) {
            case CRASHED -> {
                turn.tell(Message.VM_CRASHED, About.of(host, placement.vm()), name, turn.name(host));
                Recoveries.affect(turn, placement.vm(), host, Verdict.VM_ENDED, evidence);
            }
            case SELF_FENCED -> {
                turn.tell(Message.VM_SELF_FENCED, About.of(host, placement.vm()), name, turn.name(host));
                Recoveries.affect(turn, placement.vm(), host, Verdict.STORAGE_LOST, evidence);
            }
            case SUPERSEDED -> Recoveries.affect(turn, placement.vm(), host, Verdict.VM_ENDED, evidence);
            case NEW_BOOT -> Recoveries.affect(turn, placement.vm(), host, Verdict.REBOOTED, evidence);
            case NONE, COMMANDED, GUEST_SHUTDOWN, START_FAILED, MIGRATED, DISKS_DONE, DISKS_FAILED -> {}
        }
    }
}
