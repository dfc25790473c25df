package io.holdfast.core.decision.request;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.Suspensions;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Refusal;
import org.jspecify.annotations.Nullable;

/** Orders of programs about the end of a guest. */
final class FenceRequests {
    private FenceRequests() {}

    static @Nullable Rejected fence(StepDraft turn, String actor, Request.FenceVm asked) {
        Vm vm = turn.vms().get(asked.vm());
        if (vm == null) {
            return Rejected.unknown(asked.vm());
        }
        boolean present =
                asked.run() == 0 || asked.run() > GuestFences.of(turn, vm.id()).lastRun();
        if (present && (turn.live(vm.id()) == null || DiskWork.underWay(turn, vm.id()))) {
            Suspensions.shelve(turn, vm.id());
        }
        GuestFence fence = GuestFences.of(turn, vm.id());
        long guest = GuestFences.guestRun(turn, vm.id());
        boolean lives = guest > fence.lastRun();
        boolean former = asked.run() != 0 && asked.run() <= fence.lastRun();
        Rejected rejected = Rejected.first(
                asked.kills() || asked.holds()
                        ? null
                        : Rejected.reject(Rejected.Code.INVALID, "hold", Refusal.REJECT_FENCE_NOTHING),
                unknownRun(turn, vm, asked.run()),
                Unverified.refusal(turn.stored(), vm.id()),
                lives && former && asked.holds() ? runsAgain(vm, asked.run(), guest) : null,
                lives && !former && asked.kills() && turn.haFrozen() ? Rejected.frozen(vm.name()) : null);
        if (rejected != null) {
            return rejected;
        }
        // A repeated order must not hit the guest that was started since.
        if (!(lives && former) && (asked.holds() || guest > fence.endedRun())) {
            GuestFences.put(turn, fence.with(merged(fence, guest, actor, asked)));
            carryOut(turn, vm.id());
        }
        return null;
    }

    private static GuestFence.Order merged(GuestFence fence, long guest, String actor, Request.FenceVm asked) {
        GuestFence.Order before = fence.order();
        if (before != null && before.holds()) {
            return new GuestFence.Order(
                    before.run(), before.kills() || asked.kills(), true, before.actor(), before.restarts());
        }
        return new GuestFence.Order(guest, asked.kills() || fence.doomed(), asked.holds(), actor, false);
    }

    private static void carryOut(StepDraft turn, VmId vm) {
        Placement live = turn.live(vm);
        if (live == null) {
            GuestFences.holdDown(turn, vm);
        } else if (live.migrating()) {
            GuestFences.strike(turn, live.targetOnly());
            GuestFences.strike(turn, live.sourceOnly());
        } else {
            GuestFences.strike(turn, live);
        }
    }

    private static @Nullable Rejected unknownRun(StepDraft turn, Vm vm, long run) {
        long highest = turn.placements().get(vm.id()) instanceof Placement placement ? placement.highestRun() : 0;
        return run >= 0 && run <= highest
                ? null
                : Rejected.reject(
                        Rejected.Code.INVALID, "run", Refusal.REJECT_FENCE_RUN, vm.name(), String.valueOf(run));
    }

    private static Rejected runsAgain(Vm vm, long former, long guest) {
        return Rejected.reject(
                Rejected.Code.CONFLICT,
                "run",
                Refusal.REJECT_FENCE_RUNS_AGAIN,
                vm.name(),
                String.valueOf(former),
                String.valueOf(guest));
    }

    static @Nullable Rejected release(StepDraft turn, VmId id) {
        Vm vm = turn.vms().get(id);
        if (vm == null) {
            return Rejected.unknown(id);
        }
        GuestFence fence = GuestFences.of(turn, id);
        GuestFences.reorder(turn, id, null);
        boolean starts = fence.order() instanceof GuestFence.Order order
                && order.restarts()
                && vm.requested() == RequestedState.STOPPED;
        return starts ? VmRequests.start(turn, id) : null;
    }

    /** A person wants the VM off, so its release starts nothing. */
    static void stopped(StepDraft turn, VmId vm) {
        GuestFence fence = GuestFences.of(turn, vm);
        if (fence.order() instanceof GuestFence.Order order) {
            GuestFences.reorder(turn, vm, order.restarting(false));
        }
    }
}
