package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.LiveTargets;
import io.holdfast.core.decision.placement.MoveWays;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.MemoryCopy;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.movement.Headway;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Live migration (safety argument, section 1); the transition table is in {@link Move}. The placement belongs to both
 * hosts until one of them is proven to have ended. The target may let the guest run only after the source's agent has
 * said that it handed the guest over and reaped its process, and that is committed: any other end of the source means
 * that the memory at the target may be older than the disk, so that run is ended too and the VM is started afresh.
 */
public final class LiveMigrations {
    /**
     * A migration without progress for this long is cancelled: the network carries nothing, or less than the guest
     * changes of its memory.
     */
    private static final long NO_PROGRESS_NANOS = 600_000_000_000L;

    /** An older agent tells no progress. Its move has the time that this rate needs: a third of 1 Gbit/s. */
    private static final long UNTOLD_BYTES_PER_SECOND = 32L << 20;

    private static final long PREPARE_LIMIT_NANOS = 30_000_000_000L;
    private static final long RESUME_AGAIN_NANOS = 2_000_000_000L;
    private static final long CANCEL_AGAIN_NANOS = 10_000_000_000L;
    /** A source that has not given a stalled move up after so long hangs. The move is then ended at its target. */
    private static final long CANCEL_LIMIT_NANOS = 120_000_000_000L;

    private LiveMigrations() {}

    /** Why this VM cannot be moved live now, whatever the target; null: it can. */
    public static @Nullable Message obstacle(StepDraft turn, VmId id) {
        Vm vm = turn.vms().get(id);
        Placement placement = turn.placements().get(id);
        if (vm == null || placement == null || !placement.live() || vm.requested() != RequestedState.STARTED) {
            return Message.MOVE_NOT_RUNNING;
        }
        if (placement.migrating() || turn.recoveries.containsKey(id) || turn.stops.containsKey(RunKey.of(placement))) {
            return Message.MOVE_BUSY;
        }
        if (DiskWork.freezes(turn, id)) {
            return Message.MOVE_BUSY; // A guest that is moved while it is frozen would stay so.
        }
        if (UnfinishedDisks.mirrorOf(turn, id) != null) {
            return Message.MOVE_DISK_MOVES;
        }
        if (!vm.ha().liveMigration()) {
            return Message.MOVE_NOT_LIVE;
        }
        if (UnfinishedDisks.overlay(turn, vm.disks()) != null) {
            return Message.MOVE_READS_BACKUP;
        }
        return unsteady(turn, placement);
    }

    /** Why the run of this VM can't be changed now; null: it can. */
    public static @Nullable Message busy(StepDraft turn, VmId id) {
        Message obstacle = obstacle(turn, id);
        return obstacle == Message.MOVE_NOT_LIVE || obstacle == Message.MOVE_READS_BACKUP
                ? unsteady(turn, turn.placement(id))
                : obstacle;
    }

    private static @Nullable Message unsteady(StepDraft turn, Placement placement) {
        boolean runs = turn.health(placement.host()).reporting()
                && state(turn, placement) == VmState.RUNNING
                && placement.leasesStillHeld(turn.health(placement.host()))
                && placement.generations().stream()
                        .allMatch(lease -> turn.health(placement.host()).renews(lease.datastore()));
        return runs ? null : Message.MOVE_NOT_RUNNING;
    }

    /** State of this run as its host last reported it. */
    static VmState state(StepDraft turn, Placement placement) {
        return turn.health(placement.host()).report() instanceof Report report
                        && report.status(placement.vm(), placement.run()) instanceof VmStatus status
                ? status.state()
                : VmState.UNKNOWN;
    }

    /** The guest of this run is paused, as its host last reported: QEMU lives, the VM does not run. */
    public static boolean standsStill(StepDraft turn, Placement placement) {
        VmState state = state(turn, placement);
        return state == VmState.PAUSED
                || state == VmState.IO_ERROR
                || state == VmState.NO_ROOM
                || state == VmState.PARKED;
    }

    /**
     * Commits the placement with two hosts, and asks the target to accept the new run.
     *
     * @return false: the VM cannot leave, or the target cannot take it, right now
     */
    public static boolean begin(StepDraft turn, Move move, HostId targetId) {
        Vm vm = turn.vms().get(move.vm());
        Placement placement = turn.placements().get(move.vm());
        Host target = turn.hosts().get(targetId);
        if (vm == null || placement == null || target == null || obstacle(turn, move.vm()) != null) {
            return false;
        }
        HostHealth health = turn.health(targetId);
        List<LeaseGeneration> held = HostCapacity.heldGenerations(health, vm);
        if (placement.host().equals(targetId)
                || HostCapacity.whyNotEligible(turn, target) != null
                || new LiveTargets(turn).whyNot(vm, targetId) != null
                || held == null
                || health.hello() == null) {
            return false;
        }
        Placement both = placement.migratingTo(targetId, health.hello().bootId(), held);
        OperationId operation = turn.nextOperation();
        turn.put(both);
        turn.clear(Message.ALARM_MOVE, move.vm().value());
        turn.put(move.to(Move.Stage.PREPARING, targetId, operation, turn.wall()));
        send(turn, move.vm());
        turn.tell(
                Message.MOVE_BEGUN,
                About.of(targetId, move.vm()),
                vm.name(),
                turn.name(placement.host()),
                target.name(),
                String.valueOf(both.run()));
        return true;
    }

    /** Sends the command of the present stage, again under the same operation. */
    static void send(StepDraft turn, VmId id) {
        Move move = turn.moves().get(id);
        Placement placement = turn.placements().get(id);
        Vm vm = turn.vms().get(id);
        if (move == null || placement == null || vm == null || move.operation() == null) {
            turn.movesSent = turn.movesSent.minus(id);
            return;
        }
        OperationId operation = move.operation();
        LeaderMemory.Sent before = turn.movesSent.get(id);
        turn.movesSent = turn.movesSent.plus(
                id,
                before != null && before.operation().equals(operation)
                        ? before.again(turn.nanos())
                        : new LeaderMemory.Sent(operation, turn.nanos(), turn.nanos(), Headway.from(turn.nanos())));
        Placement.Source source = placement.source();
        if (move.stage() == Move.Stage.PREPARING && source != null) {
            to(
                    turn,
                    new Command.PrepareIncoming(
                            operation,
                            turn.epoch(),
                            placement.host(),
                            vm,
                            placement.run(),
                            placement.generations(),
                            source.host()));
        } else if (move.stage() == Move.Stage.MIGRATING && source != null) {
            to(
                    turn,
                    new Command.MigrateVm(
                            operation,
                            turn.epoch(),
                            source.host(),
                            id,
                            source.run(),
                            placement.run(),
                            placement.host(),
                            MoveWays.between(turn, source.host(), placement.host()),
                            source.generations()));
        } else if (move.stage() == Move.Stage.RESUMING && !vm.onStandby()) {
            to(
                    turn,
                    new Command.ResumeVm(
                            operation, turn.epoch(), placement.host(), id, placement.run(), placement.generations()));
        }
    }

    private static void to(StepDraft turn, Command.ToAgent command) {
        if (turn.health(command.host()).connected()) {
            turn.commands.add(command);
        }
    }

    /** The answer to a command of a live move; false: it is about something else. */
    public static boolean result(StepDraft turn, Event.CommandResult event) {
        for (Move move : turn.moves().values()) {
            if (event.operation().equals(move.operation())) {
                answered(turn, move, turn.placement(move.vm()), event);
                return true;
            }
        }
        return false;
    }

    private static void answered(StepDraft turn, Move move, Placement placement, Event.CommandResult event) {
        boolean done = event.outcome() == Event.Outcome.DONE;
        boolean fromTarget = event.host().equals(placement.host());
        boolean fromSource = placement.migrating() && event.host().equals(placement.servingHost());
        switch (move.stage()) {
            case PREPARING -> {
                if (fromTarget && done) {
                    turn.put(move.to(Move.Stage.MIGRATING, placement.host(), turn.nextOperation(), turn.wall()));
                    send(turn, move.vm());
                } else if (fromTarget && event.nothingRunning()) {
                    turn.put(move.failed(event.message()));
                    RunEnds.told(
                            turn, placement.targetOnly(), EndCause.START_FAILED, Proof.ProcessEnded.How.START_REFUSED);
                } else if (fromTarget) {
                    abort(turn, move.failed(event.message()));
                }
            }
            case MIGRATING -> {
                if (fromSource && done && event.nothingRunning()) {
                    RunEnds.told(turn, placement.sourceOnly(), EndCause.MIGRATED, Proof.ProcessEnded.How.REPORT);
                } else if (fromSource && !done) {
                    abort(turn, move.failed(whyFailed(turn, move, placement, event.message())));
                }
            }
            case RESUMING -> {
                // Only a report completes the move. An older one may follow this answer, and say that the run waits.
                if (fromTarget
                        && !done
                        && (event.nothingRunning()
                                || (placement.leasesStillHeld(turn.health(placement.host()))
                                        && !StorageLoss.holdsUp(turn, move.vm(), placement.host())))) {
                    // Until the target's storage is seen to work, the guest waits there, and the command is repeated.
                    turn.put(move.failed(event.message()));
                    giveUpMemory(turn, placement);
                }
            }
            case WAITING, ABORTING -> {}
        }
    }

    private static String whyFailed(StepDraft turn, Move move, Placement placement, String said) {
        if (turn.movesSent.get(move.vm()) instanceof LeaderMemory.Sent sent && stalled(turn, move, sent.headway())) {
            return Message.MOVE_NO_PROGRESS.asArgument();
        }
        if (wouldLoseANetwork(turn, placement)) {
            return Message.MOVE_TARGET_NO_NETWORK.asArgument();
        }
        return StorageLoss.holdsUp(turn, move.vm(), placement.host())
                ? Message.MOVE_TARGET_NO_STORAGE.asArgument()
                : said;
    }

    private static boolean wouldLoseANetwork(StepDraft turn, Placement move) {
        return turn.vm(move.vm()).nics().stream()
                .anyMatch(nic -> !turn.health(move.host()).carries(nic.network())
                        && turn.health(move.servingHost()).carries(nic.network()));
    }

    /** The target's run is ended; the VM goes on where it is. */
    static void abort(StepDraft turn, Move move) {
        Placement placement = turn.placements().get(move.vm());
        if (placement == null || placement.source() == null) {
            return;
        }
        turn.put(move.to(Move.Stage.ABORTING, placement.host(), null, turn.wall()));
        turn.movesSent = turn.movesSent.minus(move.vm());
        cancel(turn, placement);
        turn.stop(placement.targetOnly(), true, 0);
    }

    /**
     * The target is of no use any more. It is not killed, for it may have the guest already: the source's answer
     * decides. May be called with each report.
     */
    static void callOff(StepDraft turn, Placement placement) {
        if (turn.moves().get(placement.vm()) instanceof Move move
                && move.stage() == Move.Stage.MIGRATING
                && turn.movesSent.get(move.vm()) instanceof LeaderMemory.Sent sent
                && turn.nanos() - sent.lastNanos() > RESUME_AGAIN_NANOS) {
            cancel(turn, placement);
            send(turn, move.vm());
        }
    }

    static void cancel(StepDraft turn, Placement placement) {
        if (placement.migrating()) {
            cancel(turn, placement.sourceOnly(), placement.run());
        }
    }

    private static void cancel(StepDraft turn, Placement source, long targetRun) {
        OperationId operation = turn.nextOperation();
        to(
                turn,
                new Command.CancelMigration(
                        operation, turn.epoch(), source.host(), source.vm(), source.run(), targetRun));
    }

    /** One part of a placement with two hosts has no writer any more. Called by {@link RunEnds#end} only. */
    static void settled(StepDraft turn, Placement ended, List<Proof> proofs, @Nullable EndCause cause) {
        VmId id = ended.vm();
        boolean target = ended.host().equals(turn.placement(id).host());
        turn.settle(ended, proofs);
        turn.planDue = true;
        Move move = turn.moves().get(id);
        About about = About.of(ended.host(), id);
        if (cause == (target ? EndCause.COMMANDED : EndCause.MIGRATED)) {
            Message harmless = target ? Message.VM_TARGET_RELEASED : Message.VM_HANDED_OVER;
            turn.tell(harmless, about, turn.name(id), turn.name(ended.host()));
        } else {
            String proof = ProofText.of(turn, proofs.getFirst()).asArgument();
            turn.tell(Message.VM_PROVEN, about, turn.name(id), String.valueOf(ended.run()), proof);
        }
        if (target) {
            backAtSource(turn, move, turn.placement(id));
            return;
        }
        Placement placement = turn.placement(id);
        if (cause == EndCause.MIGRATED
                && ForcedRelocation.mayHaveArrived(turn, id)
                && !turn.stops.containsKey(RunKey.of(placement))) {
            ForcedRelocation.arrived(turn, id);
        }
        Recovery recovery = turn.recoveries.get(id);
        if (recovery != null) {
            FailoverStory.outcome(turn, recovery.failover(), id, outcome -> outcome.alsoProven(proofs));
        }
        Vm vm = turn.vms().get(id);
        boolean kept = recovery == null
                && vm != null
                && vm.requested() != RequestedState.STOPPED
                && vm.requested() != RequestedState.DISABLED;
        boolean askedLater = Shutdowns.awaitsMove(turn, id) && (recovery == null || recovery.failover() == null);
        if ((kept || askedLater)
                && cause == EndCause.MIGRATED
                && move != null
                && move.stage() == Move.Stage.MIGRATING) {
            turn.put(move.to(Move.Stage.RESUMING, placement.host(), turn.nextOperation(), turn.wall()));
            turn.leftForWork(ended.host(), id);
            send(turn, id);
        } else {
            RunEnds.shutDownByGuest(turn, ended, cause);
            giveUpMemory(turn, placement);
        }
    }

    /** The migration came to nothing: the VM runs on where it was, or its own host's failure goes its own way. */
    private static void backAtSource(StepDraft turn, @Nullable Move move, Placement source) {
        if (move == null) {
            return;
        }
        About about = About.of(source.host(), move.vm());
        boolean stopped = turn.vms().get(move.vm()) instanceof Vm vm
                && (vm.requested() == RequestedState.STOPPED || vm.requested() == RequestedState.DISABLED)
                && (move.lastError().isEmpty() || turn.stops.containsKey(RunKey.of(source)));
        if (stopped) {
            turn.tell(Message.MOVE_ENDED_BY_STOP, about, turn.name(move.vm()));
        } else {
            String why = move.lastError().isEmpty() ? Message.MOVE_TARGET_ENDED.asArgument() : move.lastError();
            turn.tell(Message.MOVE_FAILED, about, turn.name(move.vm()), turn.name(source.host()), why);
        }
        HostId target = move.target();
        if (move.why() == Move.Why.OPERATOR || target == null) {
            turn.removeMove(move.vm());
        } else {
            turn.movesSent = turn.movesSent.minus(move.vm());
            backOff(turn, move, target);
        }
    }

    /** The guest's memory at the target cannot be used: that run is ended, and the VM is started afresh. */
    private static void giveUpMemory(StepDraft turn, Placement target) {
        VmId id = target.vm();
        Vm vm = turn.vms().get(id);
        turn.removeMove(id);
        if (vm != null && vm.requested() == RequestedState.STARTED && !turn.recoveries.containsKey(id)) {
            turn.put(Recovery.begin(id, null, Stage.ISOLATING, null, turn.wall()));
        }
        turn.stop(target, true, 0);
    }

    /** A run is reported that has come from another host and has not been let run yet. */
    public static void incoming(StepDraft turn, Placement here) {
        Placement placement = turn.placement(here.vm());
        Move move = turn.moves().get(here.vm());
        boolean wanted = placement.migrating() || (move != null && move.stage() == Move.Stage.RESUMING);
        // What a host said before it heard of this leader may be older than the end of the move.
        boolean fresh =
                turn.health(here.host()).report() instanceof Report report && report.highestEpoch() >= turn.epoch();
        if (!wanted && fresh && !turn.stops.containsKey(RunKey.of(here))) {
            giveUpMemory(turn, placement);
        }
    }

    /** The target says that the guest runs there. */
    public static void running(StepDraft turn, Placement here) {
        Move move = turn.moves().get(here.vm());
        if (!letGoTooEarly(turn, here) && move != null && move.stage() == Move.Stage.RESUMING) {
            completed(turn, turn.placement(here.vm()));
        }
    }

    /**
     * The target says that the guest has run there, and is paused now: the move is complete only when the guest runs.
     */
    public static void paused(StepDraft turn, Placement here) {
        letGoTooEarly(turn, here);
    }

    /**
     * A guest must not run at the target while the source is not proven to have ended. An agent that lets it breaks the
     * contract: that run is ended.
     */
    private static boolean letGoTooEarly(StepDraft turn, Placement here) {
        Placement placement = turn.placement(here.vm());
        boolean tooEarly = placement.migrating() && here.host().equals(placement.host());
        if (tooEarly && !turn.stops.containsKey(RunKey.of(here))) {
            turn.stop(here, true, 0);
        }
        return tooEarly;
    }

    private static void completed(StepDraft turn, Placement placement) {
        Move move = Objects.requireNonNull(turn.moves().get(placement.vm()));
        turn.removeMove(placement.vm());
        turn.runsAfterWork(placement.host(), placement.vm());
        turn.planDue = true;
        turn.tell(
                Message.MOVE_DONE,
                About.of(placement.host(), placement.vm()),
                turn.name(placement.vm()),
                turn.name(placement.host()),
                String.valueOf(Math.max(0, turn.wall() - move.sinceWallMillis())));
    }

    /** Commands without an answer are sent again; what takes too long is given up. */
    public static void tick(StepDraft turn) {
        for (var entry : turn.movesSent.entrySet()) {
            Move move = turn.moves().get(entry.getKey());
            Placement placement = turn.placements().get(entry.getKey());
            if (move == null || placement == null) {
                turn.movesSent = turn.movesSent.minus(entry.getKey());
                continue;
            }
            long since = turn.nanos() - entry.getValue().lastNanos();
            long age = turn.nanos() - entry.getValue().firstNanos();
            switch (move.stage()) {
                case PREPARING -> {
                    if (age > PREPARE_LIMIT_NANOS) {
                        abort(turn, move.failed(Message.MOVE_NO_ANSWER.asArgument()));
                    } else if (since > 1_000_000L * turn.settings().startTimeoutMillis()) {
                        send(turn, entry.getKey());
                    }
                }
                case MIGRATING -> migratingTick(turn, move, placement, entry.getValue());
                case RESUMING -> {
                    if (since > RESUME_AGAIN_NANOS) {
                        send(turn, entry.getKey());
                    }
                }
                case WAITING, ABORTING -> turn.movesSent = turn.movesSent.minus(entry.getKey());
            }
        }
    }

    private static void migratingTick(StepDraft turn, Move move, Placement placement, LeaderMemory.Sent sent) {
        long since = turn.nanos() - sent.lastNanos();
        if (stalled(turn, move, sent.headway())) {
            VmState source = state(turn, placement.sourceOnly());
            if (turn.nanos() - sent.headway().lastNanos()
                            > patienceNanos(turn, move, sent.headway()) + CANCEL_LIMIT_NANOS
                    && turn.health(placement.servingHost()).reporting()
                    && source != VmState.ENDED
                    && source != VmState.UNKNOWN) {
                abort(turn, move.failed(Message.MOVE_NO_PROGRESS.asArgument()));
            } else if (since > CANCEL_AGAIN_NANOS) {
                turn.movesSent = turn.movesSent.plus(move.vm(), sent.again(turn.nanos()));
                cancel(turn, placement);
            }
        } else if (wouldLoseANetwork(turn, placement)) {
            callOff(turn, placement);
        } else if (since > 1_000_000L * turn.settings().startTimeoutMillis()) {
            send(turn, move.vm());
        }
    }

    private static boolean stalled(StepDraft turn, Move move, Headway headway) {
        return turn.nanos() - headway.lastNanos() > patienceNanos(turn, move, headway);
    }

    private static long patienceNanos(StepDraft turn, Move move, Headway headway) {
        Vm vm = turn.vms().get(move.vm());
        long untoldSeconds = vm != null && !headway.told() ? vm.memoryBytes() / UNTOLD_BYTES_PER_SECOND : 0;
        return Math.max(NO_PROGRESS_NANOS, untoldSeconds * 1_000_000_000L);
    }

    /** The source of a live move tells how far it has copied. */
    public static void copying(StepDraft turn, VmStatus status) {
        LeaderMemory.Sent sent = turn.movesSent.get(status.vm());
        MemoryCopy copy = status.copy();
        if (sent != null && copy != null) {
            Headway headway = sent.headway().seen(copy.remainingBytes(), turn.nanos());
            turn.movesSent = turn.movesSent.plus(
                    status.vm(), new LeaderMemory.Sent(sent.operation(), sent.firstNanos(), sent.lastNanos(), headway));
        }
    }

    /** A new leader, or a host that has connected again: what is under way goes on. */
    public static void resume(StepDraft turn, @Nullable HostId host) {
        for (Move move : turn.moves().values()) {
            Placement placement = turn.placements().get(move.vm());
            if (placement == null || !move.underWay()) {
                continue;
            }
            boolean concerns = host == null
                    || placement.host().equals(host)
                    || placement.servingHost().equals(host);
            if (!concerns) {
                continue;
            }
            if (move.stage() == Move.Stage.ABORTING) {
                abort(turn, move);
            } else if (turn.health(placement.host()).connected()
                    && turn.health(placement.servingHost()).connected()) {
                // Not before both have spoken: one of them may show that the database is old, and the move long done.
                send(turn, move.vm());
            }
        }
    }

    /**
     * A new leader gives up the moves that it does not know. An adoption keeps the source alone where it does not know
     * the target. So nobody would let the guest run there.
     */
    public static void cancelUnknown(StepDraft turn) {
        for (HostHealth health : turn.health.values()) {
            Report report = health.report();
            for (VmStatus status : report == null ? List.<VmStatus>of() : report.vms()) {
                if (status.state() == VmState.MIGRATING
                        && turn.live(status.vm(), health.host(), status.run()) != null
                        && turn.placements().get(status.vm()) instanceof Placement whole
                        && !whole.migrating()) {
                    cancel(turn, whole, whole.highestRun());
                }
            }
        }
    }

    /** After a failed attempt: the next one is later each time, and not always to the same host. */
    static void backOff(StepDraft turn, Move move, HostId target) {
        long seconds = Math.min(300, 10L << Math.min(5, Math.max(0, move.failures() - 1)));
        turn.moveBackoffs = turn.moveBackoffs.plus(
                move.vm(), new LeaderMemory.Backoff(turn.nanos() + seconds * 1_000_000_000L, target));
        turn.put(move.waitFor(new Waiting(Waiting.Reason.MOVE_FAILED, List.of(move.lastError())), turn.wall()));
    }
}
