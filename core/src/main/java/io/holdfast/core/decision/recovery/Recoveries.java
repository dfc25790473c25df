package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.ClusterCpus;
import io.holdfast.core.decision.placement.Graces;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.FailoverId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.VmOutcome;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recovery state machine of each VM (safety argument, section 6); its transition table is in {@link Recovery}.
 * Placing is {@link RestartPlanning}'s.
 */
public final class Recoveries {
    /** A lease that expires is read within a few seconds of that. */
    private static final long PROOF_SLACK_MILLIS = 5000;

    private static final long RETRY_NANOS = 1_000_000_000L;

    /** So many further tries are made on a host that refuses a start. Then that counts as a failure there. */
    private static final int TRIES_AFTER_REFUSALS = 20;
    /** A process that keeps dying is started again ever later, at most a minute. */
    private static final List<Long> CRASH_PAUSES_SECONDS = List.of(0L, 2L, 10L, 30L, 60L);

    private static final long CRASH_MEMORY_NANOS = 600_000_000_000L;

    private Recoveries() {}

    /**
     * The VM's live run is affected by a failure of this host: it belongs to the failover about that host, and proofs
     * are sought. Twice is once.
     *
     * @return false when the VM is not to be restarted, or there is nothing alive
     */
    public static boolean affect(StepDraft turn, VmId id, HostId host, Verdict verdict, List<Evidence> evidence) {
        Vm vm = turn.vms().get(id);
        Placement placement = turn.placements().get(id);
        if (vm == null || placement == null || !placement.live() || vm.requested() != RequestedState.STARTED) {
            return false;
        }
        if (!placement.servingHost().equals(host)) {
            return false; // The target of a live migration: the VM runs elsewhere.
        }
        Recovery present = turn.recoveries.get(id);
        if (present != null && isolating(present) && present.failover() != null) {
            return true;
        }
        boolean isNew = verdict == Verdict.VM_ENDED || FailoverStory.sameStory(turn, host, id) == null;
        Failover failover = FailoverStory.open(turn, host, verdict, evidence, id);
        if (isNew) {
            announceFailover(turn, host, failover.id(), verdict);
        }
        if (present != null && present.failover() != null && !present.failover().equals(failover.id())) {
            List<String> by = List.of(failover.id().value());
            FailoverStory.result(turn, present, VmOutcome.Result.SUPERSEDED, Message.WHY_SUPERSEDED, by);
        }
        FailoverStory.addVm(turn, failover.id(), VmOutcome.affected(id, host, placement.servingRun()));
        Recovery base = present != null
                ? (isolating(present) ? present : present.stay()).withFailover(failover.id())
                : Recovery.begin(id, failover.id(), Stage.ISOLATING, null, turn.wall());
        turn.put(base.to(turn.haPaused() ? Stage.AFFECTED : Stage.ISOLATING, turn.wall()));
        turn.startsSent = turn.startsSent.minus(id);
        return true;
    }

    static boolean isolating(Recovery recovery) {
        return recovery.stage() == Stage.ISOLATING || recovery.stage() == Stage.AFFECTED;
    }

    private static void announceFailover(StepDraft turn, HostId host, FailoverId failover, Verdict verdict) {
        if (verdict != Verdict.VM_ENDED) {
            FailoverStory.announce(turn, host);
            FailoverStory.openingRungs(turn, host);
            turn.tell(
                    Message.FAILOVER_OPENED,
                    About.of(host).in(failover),
                    failover.value(),
                    String.valueOf(turn.guestsOn(host).size()),
                    turn.name(host));
        }
    }

    /** The host came back, and the run lives on there: nothing was lost. */
    public static void kept(StepDraft turn, VmId vm) {
        Recovery recovery = turn.recoveries.get(vm);
        if (recovery != null && isolating(recovery) && !recovery.leaving()) {
            turn.removeRecovery(vm);
            turn.clear(Message.ALARM_VM_DOWN, vm.value());
            turn.tell(Message.VM_KEPT, About.of(vm).in(recovery.failover()), turn.name(vm));
            FailoverStory.result(turn, recovery, VmOutcome.Result.KEPT, Message.VM_KEPT, List.of(turn.name(vm)));
        }
    }

    /** The agent says that the run lives. */
    public static void running(StepDraft turn, Placement placement) {
        Suspensions.running(turn, placement);
        VmId id = placement.vm();
        Recovery recovery = turn.recoveries.get(id);
        if (recovery == null || recovery.stage() != Stage.STARTING) {
            return;
        }
        turn.removeRecovery(id);
        IoErrors.notYetWell(turn, id);
        turn.runsAfterWork(placement.host(), id);
        turn.dispatchDue = true;
        turn.notBefore = turn.notBefore.minus(id);
        turn.clear(Message.ALARM_VM_DOWN, id.value());
        Vm vm = turn.vms().get(id);
        if (vm != null) {
            GuestHeartbeats.started(turn, vm);
            Services.started(turn, id);
        }
        turn.tell(
                Message.VM_RUNNING,
                About.of(placement.host(), id).in(recovery.failover()),
                turn.name(id),
                turn.name(placement.host()));
        FailoverStory.tellRestart(turn, recovery, placement.host());
        FailoverStory.outcome(turn, recovery.failover(), id, outcome -> outcome.running(turn.wall()));
    }

    /** The agent refused or failed the start, and is certain that nothing of that run lives or ever will. */
    public static void startFailed(StepDraft turn, Placement placement, boolean refused, String error) {
        VmId id = placement.vm();
        Recovery recovery = turn.recoveries.get(id);
        RunEnds.told(
                turn,
                placement,
                EndCause.START_FAILED,
                refused ? Proof.ProcessEnded.How.START_REFUSED : Proof.ProcessEnded.How.REPORT);
        Vm vm = turn.vms().get(id);
        if (recovery == null || vm == null || !turn.recoveries.containsKey(id)) {
            return;
        }
        // A refusal mostly means that the plan was made for a host that has changed since: planning again, after its
        // next report, is the remedy. But a host may also go on refusing for a reason that no report shows.
        boolean retryThere = recovery.localRetries() < vm.ha().maxRestarts() + (refused ? TRIES_AFTER_REFUSALS : 0);
        turn.put(recovery.startFailed(placement.host(), retryThere, error, turn.wall()));
        turn.notBefore = turn.notBefore.plus(id, turn.nanos() + RETRY_NANOS);
        turn.tell(
                Message.VM_START_FAILED,
                About.of(placement.host(), id).in(recovery.failover()),
                turn.name(id),
                turn.name(placement.host()),
                error);
    }

    /**
     * The process died by itself: restarted, on the same host if that is possible, after a pause that grows when it
     * keeps dying.
     */
    public static void crashed(StepDraft turn, VmId vm) {
        LeaderMemory.Crash before = turn.crashes.get(vm);
        int count = before != null && turn.nanos() - before.atNanos() < CRASH_MEMORY_NANOS
                ? Math.min(before.count() + 1, CRASH_PAUSES_SECONDS.size() - 1)
                : 0;
        turn.crashes = turn.crashes.plus(vm, new LeaderMemory.Crash(count, turn.nanos()));
        if (count > 0) {
            turn.notBefore = turn.notBefore.plus(vm, turn.nanos() + CRASH_PAUSES_SECONDS.get(count) * 1_000_000_000L);
        }
    }

    /**
     * A start without an answer is sent again, under the same operation: its first sending may be lost, and the agent
     * knows it by that id.
     */
    public static void resendStarts(StepDraft turn) {
        long againNanos = 1_000_000L * turn.settings().startTimeoutMillis();
        for (var sent : turn.startsSent.entrySet()) {
            if (turn.nanos() - sent.getValue() >= againNanos) {
                resend(turn, sent.getKey());
            }
        }
    }

    /**
     * Why VMs of a failure are not placed yet: HA is paused, or, when that takes longer than a lease to expire, there
     * is no proof. The search for proofs goes on all the same. A start that hangs is told for any VM.
     */
    public static void tellReasons(StepDraft turn) {
        for (Recovery recovery : turn.recoveries.values()) {
            boolean told = recovery.failover() != null
                    || (WaitLimits.startOverdue(turn, recovery)
                            && !DiskWork.underWay(turn, recovery.vm())
                            && !turn.stored().suspended().containsKey(recovery.vm()));
            Waiting why = recovery.waiting() != null || !told ? null : reason(turn, recovery);
            if (why != null) {
                tell(turn, recovery, why);
            }
        }
    }

    /** The VM stays in its stage, and people are told why. */
    static void tell(StepDraft turn, Recovery recovery, Waiting why) {
        turn.put(recovery.because(why));
        say(turn, recovery, why, true);
    }

    private static void say(StepDraft turn, Recovery recovery, Waiting why, boolean isNews) {
        Message message = why.reason().message();
        String[] names = {turn.name(recovery.vm()), message.asArgument(why.arguments())};
        FailoverStory.result(turn, recovery, VmOutcome.Result.WAITING, message, why.arguments());
        turn.raise(Message.ALARM_VM_DOWN, recovery.vm().value(), List.of(names));
        if (isNews) {
            turn.tell(Message.VM_WAITS, About.of(recovery.vm()).in(recovery.failover()), names);
        }
    }

    private static @Nullable Waiting reason(StepDraft turn, Recovery recovery) {
        if (recovery.stage() == Stage.AFFECTED) {
            return new Waiting(Waiting.Reason.HA_PAUSED, List.of());
        }
        boolean up = recovery.stage() == Stage.ISOLATING || recovery.stage() == Stage.STARTING;
        if (up && IoErrors.lasts(turn, recovery.vm())) {
            return new Waiting(Waiting.Reason.IO_ERROR, List.of());
        }
        if (WaitLimits.startOverdue(turn, recovery) && recovery.plannedHost() != null) {
            return new Waiting(Waiting.Reason.START_OVERDUE, List.of(turn.name(recovery.plannedHost())));
        }
        Placement placement = turn.placements().get(recovery.vm());
        boolean late = turn.wall() - recovery.sinceWallMillis()
                > turn.settings().lease().expiryMillis() + PROOF_SLACK_MILLIS;
        return recovery.stage() == Stage.ISOLATING && late && placement != null
                ? new Waiting(Waiting.Reason.NO_PROOF, List.of(turn.name(placement.servingHost())))
                : null;
    }

    /** No proof has come, though the grace of the host's leases has run out too. Its room is held no longer. */
    static boolean proofOverdue(StepDraft turn, Recovery recovery) {
        if (recovery.waiting() == null || recovery.waiting().reason() != Waiting.Reason.NO_PROOF) {
            return false;
        }
        HostId host = turn.placement(recovery.vm()).servingHost();
        long expiry = LeaseInForce.of(turn, host).expiryMillis() + Graces.millis(turn, host);
        return !Grants.within(turn, host, expiry + PROOF_SLACK_MILLIS);
    }

    public static void resend(StepDraft turn, VmId id) {
        Recovery recovery = turn.recoveries.get(id);
        Placement placement = turn.placements().get(id);
        Vm vm = turn.vms().get(id);
        if (recovery == null
                || recovery.stage() != Stage.STARTING
                || recovery.operation() == null
                || placement == null
                || !placement.live()
                || vm == null) {
            turn.startsSent = turn.startsSent.minus(id);
            return;
        }
        turn.startsSent = turn.startsSent.plus(id, turn.nanos());
        if (turn.health(placement.host()).connected() && DiskWork.awaitsHome(turn, vm) == null) {
            turn.commands.add(new Command.StartVm(
                    recovery.operation(),
                    turn.epoch(),
                    placement.host(),
                    ClusterCpus.asStartedOn(turn, vm, placement.host()),
                    placement.run(),
                    placement.generations(),
                    DiskWork.of(turn, id),
                    Suspensions.load(turn, id)));
        }
    }

    /** A new leader reads the journal and goes on where the old one stopped. */
    public static void resume(StepDraft turn) {
        for (Recovery recovery : turn.recoveries.values()) {
            if (recovery.stage() == Stage.STARTING) {
                resend(turn, recovery.vm());
            }
        }
        for (Vm vm : turn.vms().values()) {
            boolean down = turn.live(vm.id()) == null;
            if (vm.requested() == RequestedState.STARTED && down && !turn.recoveries.containsKey(vm.id())) {
                begin(turn, Recovery.begin(vm.id(), null, Stage.ISOLATED, null, turn.wall()), turn.haPaused());
            }
        }
    }

    static void wait(StepDraft turn, Recovery recovery, Waiting waiting) {
        if (recovery.stage() == Stage.WAITING && waiting.equals(recovery.waiting())) {
            return;
        }
        turn.put(recovery.waitFor(waiting, turn.wall()));
        say(
                turn,
                recovery,
                waiting,
                recovery.waiting() == null || recovery.waiting().reason() != waiting.reason());
    }

    /** Begins a start that belongs to no failover; while it is held back, it waits with the reason. */
    public static void begin(StepDraft turn, Recovery recovery, boolean held) {
        if (held) {
            wait(turn, recovery, StepDraft.HA_PAUSED);
        } else {
            turn.put(recovery);
        }
    }

    /** This VM is not to be started now: it is down by a failure, or somebody asked for it while HA was frozen. */
    public static boolean holds(StepDraft turn, Recovery recovery) {
        return turn.haPaused() && (recovery.failover() != null || StepDraft.HA_PAUSED.equals(recovery.waiting()));
    }

    /** Stops a VM to start it again elsewhere: on the host given, if it can take it then. */
    public static void cold(StepDraft turn, VmId id, @Nullable HostId to, boolean byOperator) {
        Placement placement = turn.placements().get(id);
        if (placement == null || !placement.live() || turn.recoveries.containsKey(id)) {
            return;
        }
        turn.put(Recovery.begin(id, null, Stage.ISOLATING, to, turn.wall()).leave());
        if (!placement.migrating()) {
            turn.removeMove(id);
        }
        if (byOperator) {
            Vm vm = turn.vm(id);
            Shutdowns.asked(
                    turn, placement, vm.ha().shutdownGraceMillis(), vm.ha().mayPowerOff());
        } else {
            Shutdowns.needed(turn, placement);
        }
        turn.tell(
                Message.MOVE_COLD,
                About.of(placement.servingHost(), id),
                turn.name(id),
                turn.name(placement.servingHost()));
    }
}
