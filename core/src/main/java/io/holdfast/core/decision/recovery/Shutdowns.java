package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.text.Message;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Orderly ends of guests. The grace is a minimum: it begins anew whenever it is in doubt that the guest was asked, as
 * after a lost command, a restart of the agent or a change of leader.
 */
public final class Shutdowns {
    /** What an agent says of a run whose grace has run out (agent.proto, StopVm). */
    public static final String KILLED = "killed after its grace";

    private static final long AGAIN_NANOS = 5_000_000_000L;
    /** A guest that boots, or sleeps, misses the power button. */
    private static final long ASK_AGAIN_NANOS = 20_000_000_000L;

    private Shutdowns() {}

    /** Somebody has asked for the end of this VM's live run. While HA is frozen, the order is only stored. */
    public static void asked(StepDraft turn, Placement live, int graceMillis, boolean kills) {
        asked(turn, live, graceMillis, kills, null);
    }

    /** The same for a guest that may have to wait for others of its sequence. */
    public static void asked(
            StepDraft turn, Placement live, int graceMillis, boolean kills, Shutdown.@Nullable Sequence sequence) {
        Shutdown order = new Shutdown(live.servingRun(), graceMillis, kills, false, 0).withSequence(sequence);
        if (turn.haFrozen()) {
            store(turn, live.vm(), order);
        } else {
            begin(turn, live, order);
        }
    }

    /** Holdfast needs the end of this VM's live run. It cuts the power only if the VM's settings allow that. */
    public static void needed(StepDraft turn, Placement live) {
        needed(turn, live, null);
    }

    /** The same in a sequence. A migrating guest does not wait, because it would leave the host that is worked on. */
    public static void needed(StepDraft turn, Placement live, Shutdown.@Nullable Sequence sequence) {
        Shutdown order = byOwnersLeave(turn, live).withSequence(sequence);
        begin(turn, live, live.migrating() ? order.released() : order);
    }

    private static Shutdown byOwnersLeave(StepDraft turn, Placement live) {
        Vm vm = turn.vm(live.vm());
        return new Shutdown(
                live.servingRun(), vm.ha().shutdownGraceMillis(), vm.ha().mayPowerOff(), workedOn(turn, live), 0);
    }

    private static boolean workedOn(StepDraft turn, Placement live) {
        HostWork work = turn.hostWork().get(live.servingHost());
        return work != null && !work.back();
    }

    static void begin(StepDraft turn, Placement live, Shutdown wanted) {
        // A guest that has been asked already must hear of the new terms at once.
        Shutdown order = turn.stops.containsKey(RunKey.of(live)) ? wanted.released() : wanted;
        if (order.waits() && !live.migrating()) {
            store(turn, live.vm(), order);
            return;
        }
        if (live.migrating() && (!order.kills() || order.waits())) {
            // The guest may be at the target already, so that is not killed. It is asked when the move is over.
            store(turn, live.vm(), order);
            LiveMigrations.cancel(turn, live);
            return;
        }
        if (live.migrating()) {
            turn.stop(live.targetOnly(), true, 0);
        }
        send(turn, live.migrating() ? live.sourceOnly() : live, order);
    }

    static void send(StepDraft turn, Placement run, Shutdown order) {
        if (order.sinceWallMillis() == 0) {
            store(turn, run.vm(), order.since(turn.wall()));
        }
        if (order.kills()) {
            turn.stop(run, order.graceMillis() == 0, order.graceMillis());
        } else {
            turn.stop(run, false, Command.StopVm.NEVER_KILLS);
        }
    }

    static void store(StepDraft turn, VmId id, @Nullable Shutdown order) {
        Vm vm = turn.findVm(id);
        if (vm != null && !Objects.equals(vm.shutdown(), order)) {
            turn.put(vm.withShutdown(order));
            turn.clear(Message.ALARM_SHUTDOWN_IGNORED, id.value());
            turn.clear(Message.ALARM_SHUTDOWN_FAILED, id.value());
        }
    }

    /** How this run was told to end; null: it was not. */
    public static @Nullable Shutdown of(StepDraft turn, Placement run) {
        Vm vm = turn.findVm(run.vm());
        Shutdown order = vm == null ? null : vm.shutdown();
        return order != null && order.run() == run.run() ? order : null;
    }

    /** A host reports this run as alive: if it is to end, the stop is sent again, or given up. */
    public static void reported(StepDraft turn, Placement run, VmStatus status) {
        if (GuestRestarts.leavesAlone(turn, run)) {
            return;
        }
        Vm vm = turn.findVm(run.vm());
        LeaderMemory.Stop stop = turn.stops.get(RunKey.of(run));
        if (stop == null && (awaitsMove(turn, run.vm()) || ForcedRelocation.spares(turn, run))) {
            return;
        }
        Shutdown order = of(turn, run);
        if (stop == null && order != null && order.waits()) {
            return;
        }
        boolean restarts = order != null && order.restarts();
        if (vm != null
                && order != null
                && !restarts
                && order.overdue(turn.wall())
                && (stop == null || neverKills(stop))) {
            if (!stillWanted(turn, vm, run, order)) {
                withdraw(turn, run);
                return;
            }
            if (stop != null && vm.ha().mayPowerOff() && turn.stopsForWork(run)) {
                send(turn, run, byOwnersLeave(turn, run));
                return;
            }
            if (stop != null) {
                raise(turn, Message.ALARM_SHUTDOWN_IGNORED, run, seconds(order.graceMillis()));
            }
        }
        if (stop != null) {
            repeat(turn, run, status, stop, order);
        } else if (vm == null) {
            turn.stop(run, false, 60_000);
        } else if ((off(vm) && !turn.haFrozen()) || turn.stopsForWork(run) || restarts) {
            send(turn, run, order != null ? order : withoutOrder(turn, vm, run));
        }
    }

    /** An order that never kills, or whose turn has not come, waits for the end of this VM's live move. */
    static boolean awaitsMove(StepDraft turn, VmId id) {
        Vm vm = turn.findVm(id);
        if (vm == null
                || vm.shutdown() == null
                || (vm.shutdown().kills() && !vm.shutdown().waits())
                || vm.shutdown().restarts()) {
            return false;
        }
        Move move = turn.moves().get(id);
        return move != null && move.underWay();
    }

    /** For a stop that a policy has decided, or an older version. */
    private static Shutdown withoutOrder(StepDraft turn, Vm vm, Placement run) {
        Recovery recovery = turn.recoveries.get(vm.id());
        return off(vm) || (recovery != null && recovery.failover() != null) || !workedOn(turn, run)
                ? new Shutdown(run.run(), vm.ha().shutdownGraceMillis(), true, false, 0)
                : byOwnersLeave(turn, run);
    }

    private static void repeat(
            StepDraft turn, Placement run, VmStatus status, LeaderMemory.Stop stop, @Nullable Shutdown order) {
        long since = turn.nanos() - stop.sentNanos();
        if (neverKills(stop)) {
            if (since > ASK_AGAIN_NANOS) {
                turn.stop(run, false, Command.StopVm.NEVER_KILLS);
            }
        } else if (!stop.force() && order != null && status.state() != VmState.STOPPING) {
            // An agent kills a parked run on any StopVm.
            boolean wakes = status.state() == VmState.PARKED && !ParkedRuns.leaves(turn, run.vm());
            if (since > AGAIN_NANOS && !wakes) {
                turn.stop(run, false, stop.graceMillis());
            }
        } else if (since > AGAIN_NANOS + stop.graceMillis() * 1_000_000L) {
            if (!stop.force() && !status.detail().equals(KILLED)) {
                tellKilled(turn, run);
            }
            turn.stop(run, true, 0);
        }
    }

    private static boolean neverKills(LeaderMemory.Stop stop) {
        return stop.graceMillis() == Command.StopVm.NEVER_KILLS;
    }

    private static boolean off(Vm vm) {
        return vm.requested() == RequestedState.STOPPED || vm.requested() == RequestedState.DISABLED;
    }

    static boolean stillWanted(StepDraft turn, Vm vm, Placement run, Shutdown order) {
        Recovery recovery = turn.recoveries.get(vm.id());
        return off(vm)
                || (recovery != null && recovery.failover() != null)
                || (order.forWork() ? workedOn(turn, run) : turn.stopsForWork(run));
    }

    /** The guest has not reacted, and nobody needs its end any more: it is a VM like any other again. */
    private static void withdraw(StepDraft turn, Placement run) {
        store(turn, run.vm(), null);
        turn.stops = turn.stops.minus(RunKey.of(run));
        turn.removeRecovery(run.vm());
        turn.planDue = true;
        turn.tell(Message.VM_SHUTDOWN_WITHDRAWN, About.of(run.host(), run.vm()), turn.name(run.vm()));
    }

    /** The agent's answer to a stop, while the run lives on. */
    public static void answered(StepDraft turn, Placement run, Event.CommandResult answer) {
        Shutdown order = of(turn, run);
        if (answer.outcome() == Event.Outcome.DONE) {
            turn.clear(Message.ALARM_SHUTDOWN_FAILED, run.vm().value());
        } else if (order != null && !order.kills()) {
            raise(turn, Message.ALARM_SHUTDOWN_FAILED, run, answer.message());
        }
    }

    private static void raise(StepDraft turn, Message alarm, Placement run, String detail) {
        turn.announce(
                alarm,
                run.vm().value(),
                About.of(run.host(), run.vm()),
                turn.name(run.vm()),
                turn.name(run.host()),
                detail);
    }

    /** The guest's power was cut because its grace ran out. */
    public static void tellKilled(StepDraft turn, Placement run) {
        turn.tell(Message.VM_KILLED_AFTER_GRACE, About.of(run.host(), run.vm()), turn.name(run.vm()));
    }

    /**
     * Forgets the order of a run that has ended, or passes it on to the run that its guest has moved to.
     *
     * @return whether its guest had been asked to shut down
     */
    static boolean ended(StepDraft turn, Placement run, @Nullable EndCause cause) {
        Shutdown order = of(turn, run);
        boolean moved = cause == EndCause.MIGRATED && turn.placement(run.vm()).migrating();
        if (order != null && moved && order.restarts()) {
            store(turn, run.vm(), order.late(turn.placement(run.vm()).run()));
        } else if (order != null && cause == EndCause.MIGRATED && awaitsMove(turn, run.vm())) {
            long next = turn.placement(run.vm()).run();
            if (order.forWork()) {
                leftLive(turn, run.vm());
            } else {
                store(turn, run.vm(), order.withRun(next).since(0));
            }
            HostWork frozen = turn.frozenWith(run.vm());
            if (frozen != null) {
                turn.put(frozen.settled(run.vm()));
            }
        } else if (order != null) {
            store(turn, run.vm(), null);
        }
        return order != null && order.sinceWallMillis() != 0;
    }

    /** The guest has left the host that is worked on, so it need not end. */
    private static void leftLive(StepDraft turn, VmId vm) {
        store(turn, vm, null);
        if (turn.recoveries.get(vm) instanceof Recovery recovery && recovery.failover() == null) {
            turn.removeRecovery(vm);
        }
    }

    private static String seconds(int millis) {
        return String.valueOf(millis / 1000);
    }
}
