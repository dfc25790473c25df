package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.DeviceStock;
import io.holdfast.core.decision.placement.EncryptedVms;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.RestartLine;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.VmOutcome;
import io.holdfast.core.text.Message;
import java.util.List;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * What guests say of themselves: when those that wait for one may start, and what happens when one hangs.
 *
 * <p>A guest hangs when it has answered since its start and then leaves its open channel unanswered for as long as its
 * settings say. That is an alarm; a reset, where its settings say so, is an ordinary stop and start: the new run begins
 * when the old one is proven to have ended.
 */
public final class GuestHeartbeats {
    private static final int RESETS = 3;
    private static final long RESET_WINDOW_NANOS = 3_600_000_000_000L;

    /** A guest agent that answers later than this was installed or started by hand. */
    private static final long MAX_BOOT_MILLIS = 3_600_000;

    private GuestHeartbeats() {}

    /** The VM runs now: from when on those after it may start. */
    static void started(StepDraft turn, Vm vm) {
        long waitMillis = switch (vm.ha().nextWhen()) {
            case STARTED -> 0;
            case DELAY -> vm.ha().delayMillis();
            case GUEST_HEARTBEAT -> vm.ha().heartbeatWaitMillis();
            case PROBE -> Services.of(turn, vm.id()).isEmpty() ? 0 : vm.ha().heartbeatWaitMillis();
        };
        if (waitMillis > 0) {
            turn.readyNanos = turn.readyNanos.plus(vm.id(), turn.nanos() + 1_000_000L * waitMillis);
        }
    }

    /** Waits that are over. */
    static void tick(StepDraft turn) {
        for (var entry : turn.readyNanos.entrySet()) {
            if (entry.getValue() > turn.nanos()) {
                continue;
            }
            turn.readyNanos = turn.readyNanos.minus(entry.getKey());
            turn.dispatchDue = true;
            Vm vm = turn.vms().get(entry.getKey());
            if (vm != null && vm.ha().nextWhen() != HaSettings.NextWhen.DELAY) {
                turn.tell(
                        Message.VM_NO_HEARTBEAT,
                        About.of(vm.id()),
                        vm.name(),
                        String.valueOf(vm.ha().heartbeatWaitMillis() / 1000));
            }
        }
    }

    /**
     * A new leader does not know how long those that others wait for have run: their wait begins anew, for VMs of open
     * failovers only. A guest that has answered ends it with its next report.
     */
    public static void restore(StepDraft turn) {
        for (Failover failover : turn.failovers.values()) {
            for (VmOutcome outcome : failover.vms()) {
                Vm vm = turn.vms().get(outcome.vm());
                Placement placement = turn.placements().get(outcome.vm());
                boolean runs = placement != null && placement.live() && !turn.recoveries.containsKey(outcome.vm());
                if (vm != null && runs && outcome.result() == VmOutcome.Result.RUNNING) {
                    started(turn, vm);
                }
            }
        }
        for (Alarm alarm : turn.alarms().values()) {
            VmId vm = new VmId(alarm.subject());
            if (alarm.message() == Message.ALARM_GUEST_HUNG) {
                turn.hung = turn.hung.plus(vm);
            }
        }
    }

    /**
     * VMs whose wait holds up lower priorities: those of a failover that is open. Who started another VM by hand
     * meanwhile holds up nobody.
     */
    static boolean holdsUpOthers(StepDraft turn, VmId vm) {
        for (Failover failover : turn.failovers.values()) {
            VmOutcome outcome = FailoverStory.outcomeOf(failover, vm);
            if (outcome != null && outcome.result() == VmOutcome.Result.RUNNING) {
                return true;
            }
        }
        return false;
    }

    /** A report names this run as alive. */
    public static void reported(StepDraft turn, Placement placement, VmStatus status) {
        VmId id = placement.vm();
        if (status.heartbeat().answered()) {
            ready(turn, id, HaSettings.NextWhen.GUEST_HEARTBEAT);
            tellFirstAnswer(turn, placement);
        }
        long silentMillis =
                status.state() == VmState.RUNNING ? status.heartbeat().silentMillis() : 0;
        if (silentMillis > 0) {
            silent(turn, placement, silentMillis);
        } else if (turn.hung.contains(id)) {
            well(turn, id);
        }
    }

    /** Adds the guest's own boot to the story of its failover. Nothing is decided by it. */
    private static void tellFirstAnswer(StepDraft turn, Placement placement) {
        if (turn.booting.get(placement.vm()) instanceof LeaderMemory.Booting booting) {
            turn.booting = turn.booting.minus(placement.vm());
            long millis = turn.now.millisSince(booting.sinceNanos());
            if (millis <= MAX_BOOT_MILLIS) {
                About about = About.of(placement.host(), placement.vm()).in(booting.failover());
                turn.tell(Message.VM_GUEST_ANSWERS, about, turn.name(placement.vm()), RestartLine.duration(millis));
            }
        }
    }

    /** A probe of one of its services has an answer. */
    static void probeAnswered(StepDraft turn, VmId id) {
        ready(turn, id, HaSettings.NextWhen.PROBE);
    }

    private static void ready(StepDraft turn, VmId id, HaSettings.NextWhen sign) {
        if (turn.readyNanos.containsKey(id)
                && turn.vms().get(id) instanceof Vm vm
                && vm.ha().nextWhen() == sign) {
            turn.readyNanos = turn.readyNanos.minus(id);
            turn.dispatchDue = true;
        }
    }

    private static void silent(StepDraft turn, Placement placement, long silentMillis) {
        VmId id = placement.vm();
        Vm vm = turn.vms().get(id);
        if (vm == null
                || vm.requested() != RequestedState.STARTED
                || silentMillis < vm.ha().hungAfterMillis()
                // A guest that waits for its disks does not hang.
                || StorageLoss.heldUpWithin(turn, vm, placement.host(), vm.ha().hungAfterMillis())) {
            return;
        }
        boolean isNew = !turn.hung.contains(id);
        if (isNew) {
            turn.hung = turn.hung.plus(id);
            String host = turn.name(placement.host());
            turn.raise(Message.ALARM_GUEST_HUNG, id.value(), List.of(vm.name(), host));
            tell(turn, placement, Message.VM_HUNG, vm.name(), host);
        }
        if (vm.ha().hungAction() == HaSettings.HungAction.RESET && mayReset(turn, placement)) {
            reset(turn, placement, vm, Message.VM_RESET, isNew);
        }
    }

    static boolean mayReset(StepDraft turn, Placement placement) {
        Placement whole = turn.placements().get(placement.vm());
        return !turn.haPaused()
                && whole != null
                && !whole.migrating()
                && !(turn.findVm(placement.vm()) instanceof Vm vm && wouldStayDown(turn, vm, placement))
                && !turn.recoveries.containsKey(placement.vm())
                && !turn.stops.containsKey(RunKey.of(placement))
                && turn.frozenWith(placement.vm()) == null;
    }

    /** Its key is locked, or its device is gone and no host has another. */
    private static boolean wouldStayDown(StepDraft turn, Vm vm, Placement run) {
        return EncryptedVms.locked(turn, vm) != null
                || (vm.hasPassthrough()
                        && DeviceStock.of(turn, turn.host(run.host())).free().values().stream()
                                .anyMatch(free -> free < 0)
                        && GuestRestarts.whyNoHost(turn, vm.but().next(null).build(), run) != null);
    }

    static void reset(StepDraft turn, Placement placement, Vm vm, Message why, boolean isNew) {
        PVector<Long> before = turn.resets.getOrDefault(vm.id(), TreePVector.empty());
        while (!before.isEmpty() && turn.nanos() - before.get(0) > RESET_WINDOW_NANOS) {
            before = before.minus(0);
        }
        if (before.size() >= RESETS) {
            if (isNew) {
                String times = String.valueOf(before.size());
                tell(turn, placement, Message.VM_RESET_LIMIT, vm.name(), times);
            }
            return;
        }
        turn.resets = turn.resets.plus(vm.id(), before.plus(turn.nanos()));
        turn.resetting = turn.resetting.plus(vm.id(), turn.nanos());
        turn.put(Recovery.begin(vm.id(), null, Stage.ISOLATING, placement.host(), turn.wall())
                .leave());
        turn.removeMove(vm.id());
        turn.stop(placement, true, 0);
        tell(turn, placement, why, vm.name(), turn.name(placement.host()));
    }

    private static void tell(StepDraft turn, Placement placement, Message message, String... arguments) {
        turn.tell(message, About.of(placement.host(), placement.vm()), arguments);
    }

    /** The run has ended: nobody waits for its guest, and it hangs no longer. */
    static void ended(StepDraft turn, VmId vm) {
        turn.booting = turn.booting.minus(vm);
        if (turn.readyNanos.containsKey(vm)) {
            turn.readyNanos = turn.readyNanos.minus(vm);
            turn.dispatchDue = true;
        }
        well(turn, vm);
    }

    private static void well(StepDraft turn, VmId vm) {
        if (turn.hung.contains(vm)) {
            turn.hung = turn.hung.minus(vm);
            turn.clear(Message.ALARM_GUEST_HUNG, vm.value());
        }
    }
}
