package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.Now;
import io.holdfast.core.RunKey;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Strangers;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.FailoverId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.text.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each VM's {@link GuestFence} in step with its runs, and carries its order out (safety argument, section 3,
 * "Proofs for guests").
 */
public final class GuestFences {
    private GuestFences() {}

    public static GuestFence of(StepDraft turn, VmId vm) {
        return turn.stored().fence(vm);
    }

    public static long guestRun(State state, VmId vm) {
        // No time is looked at.
        return guestRun(new StepDraft(state, new Now(1, 1)), vm);
    }

    /** The run of the guest that lives or lived last. Work on disks has none. */
    public static long guestRun(StepDraft turn, VmId vm) {
        return turn.placements().get(vm) instanceof Placement placement
                        && (turn.stored().suspended().containsKey(vm)
                                || (placement.live() && !DiskWork.underWay(turn, vm)))
                ? placement.servingRun()
                : of(turn, vm).lastRun();
    }

    /**
     * The answer to a program. It waits for the writes in flight on a shared disk: a partner may replay a journal
     * there.
     */
    public static boolean hasEnded(State state, VmId vm, long run) {
        StepDraft turn = new StepDraft(state, new Now(Math.max(1, state.working.lastEventNanos()), 1));
        return run <= of(turn, vm).endedRun() && mayTell(turn, vm) && !WritesInFlight.possibleOnSharedDisk(turn, vm);
    }

    /**
     * Whether this state may be quoted to a program. A database that was put back does not know the present guests, and
     * only the hosts can show that it was.
     */
    public static boolean mayTell(State state, VmId vm) {
        return mayTell(new StepDraft(state, new Now(1, 1)), vm);
    }

    /** The guest of a replica runs at the peer site, of which nothing is known here. */
    public static boolean mayTell(StepDraft turn, VmId vm) {
        return turn.leading
                && Unverified.mark(turn.stored(), vm) == null
                && turn.vms().get(vm) instanceof Vm known
                && !known.onStandby()
                && ForgottenRuns.wouldShow(turn, known)
                && !Strangers.runs(turn).containsKey(vm);
    }

    /** Somebody has asked for the end of this VM's present guest, or its role as a replica does. */
    public static boolean doomed(StepDraft turn, VmId vm) {
        return ordered(turn, vm) || ReplicaRuns.mustEnd(turn, vm);
    }

    private static boolean ordered(StepDraft turn, VmId vm) {
        return turn.stored().fences().get(vm) instanceof GuestFence fence && fence.doomed();
    }

    /** Somebody waits for the end of a guest that may live on this host. */
    public static boolean awaited(StepDraft turn, HostId host) {
        return turn.liveOn(host).stream().anyMatch(vm -> ordered(turn, vm))
                || turn.stored().straying().values().stream()
                        .anyMatch(fence -> fence.order() != null
                                && fence.strays().stream()
                                        .anyMatch(stray -> stray.host().equals(host)));
    }

    /** One process has no writer any more. Called by {@link RunEnds#end} only, before the placement changes. */
    static void ended(StepDraft turn, Placement run, List<Proof> proofs, boolean wholeGuest) {
        GuestFence fence = of(turn, run.vm()).after(run, proofs);
        put(turn, wholeGuest ? fence.over(run.lastKnownRun(), proofs) : fence);
    }

    /** Before the next run takes the place of an ended one, from which the record may only be derived. */
    static void keep(StepDraft turn, VmId vm) {
        put(turn, of(turn, vm));
    }

    /** Changes the order alone. The end that an adoption assumes must not be stored while the VM is unverified. */
    public static void reorder(StepDraft turn, VmId vm, GuestFence.@Nullable Order order) {
        put(turn, GuestFence.of(vm, turn.stored().fences().get(vm), null).with(order));
    }

    /** Stores the record, and tells what has come of an order. */
    public static void put(StepDraft turn, GuestFence fence) {
        VmId vm = fence.vm();
        GuestFence before = GuestFence.of(vm, turn.stored().fences().get(vm), null);
        if (fence.equals(before)) {
            return;
        }
        turn.change(new Change.PutGuestFence(fence));
        if (before.order() != null && fence.endedRun() > before.endedRun() && fence.proof() instanceof Proof proof) {
            turn.tell(
                    Message.VM_DECLARED_ENDED,
                    About.of(proof.host(), vm).in(failover(turn, vm)),
                    turn.name(vm),
                    String.valueOf(fence.endedRun()),
                    ProofText.of(turn, proof).asArgument());
        }
        if (fence.held() && fence.order() instanceof GuestFence.Order order) {
            turn.raise(Message.ALARM_VM_HELD, vm.value(), List.of(turn.name(vm), order.actor()));
        } else {
            turn.clear(Message.ALARM_VM_HELD, vm.value());
        }
    }

    private static @Nullable FailoverId failover(StepDraft turn, VmId vm) {
        return turn.recoveries.get(vm) instanceof Recovery recovery ? recovery.failover() : null;
    }

    /** Keeps back the start of a VM that is held. False: it is not, or only its disks are to be worked on. */
    public static boolean holdDown(StepDraft turn, VmId id) {
        if (!(turn.stored().fences().get(id) instanceof GuestFence fence
                && fence.held()
                && fence.order() instanceof GuestFence.Order order
                && turn.vms().get(id) instanceof Vm vm
                && vm.requested() == RequestedState.STARTED
                && !DiskWork.underWay(turn, id))) {
            return false;
        }
        turn.put(vm.withRequested(RequestedState.STOPPED));
        put(turn, fence.with(order.restarting(true)));
        turn.tell(Message.VM_HELD, About.of(id).in(failover(turn, id)), vm.name(), order.actor());
        RunEnds.drop(turn, id, Message.WHY_HELD, order.actor());
        return true;
    }

    /** Has a doomed run killed, unless that is under way. A new leader does so at the run's next report. */
    public static void strike(StepDraft turn, Placement run) {
        if (doomed(turn, run.vm())
                && !turn.haFrozen()
                && !(turn.stops.get(RunKey.of(run)) instanceof LeaderMemory.Stop stop && stop.force())) {
            turn.stop(run, true, 0);
        }
    }

    /** The VM's record goes: it is removed, or an adoption has found that its guest runs. */
    public static void forget(StepDraft turn, VmId vm) {
        if (turn.stored().fences().containsKey(vm)) {
            turn.change(new Change.RemoveGuestFence(vm));
            turn.clear(Message.ALARM_VM_HELD, vm.value());
        }
    }
}
