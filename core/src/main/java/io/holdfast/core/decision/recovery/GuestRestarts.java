package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.placement.PlanProblem;
import io.holdfast.core.placement.PlanVm;
import io.holdfast.core.placement.Planner;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Restarts that people ask for. All that is stored is the order for the run's end. No recovery exists while the guest
 * runs, so a failure of its host is treated as for any other VM.
 */
public final class GuestRestarts {
    /** Longer than a guest installs updates. After that, a shutdown from inside means what it says again. */
    private static final long LATE_MILLIS = 86_400_000;

    private GuestRestarts() {}

    public static void begin(StepDraft turn, Placement run, int graceMillis, boolean kills) {
        Shutdowns.send(turn, run, new Shutdown(run.run(), graceMillis, kills, false, 0, Shutdown.Restart.ASKED));
    }

    static boolean ordered(StepDraft turn, Placement run) {
        return Shutdowns.of(turn, run) instanceof Shutdown order && order.restarts();
    }

    /** For a run that is reported alive. True: it has outlived the grace of its restart, and is asked no more. */
    static boolean leavesAlone(StepDraft turn, Placement run) {
        if (!(Shutdowns.of(turn, run) instanceof Shutdown order) || !order.restarts()) {
            return false;
        }
        RunKey key = RunKey.of(run);
        boolean asked = turn.stops.get(key) instanceof LeaderMemory.Stop stop
                && stop.graceMillis() == Command.StopVm.NEVER_KILLS;
        if (turn.vm(run.vm()).requested() != RequestedState.STARTED || turn.stopsForWork(run)) {
            // Another decision has taken its place, with its own terms.
            Shutdowns.store(turn, run.vm(), null);
            turn.stops = asked ? turn.stops.minus(key) : turn.stops;
            return false;
        }
        if (order.restart() == Shutdown.Restart.LATE) {
            if (order.overdue(turn.wall() - LATE_MILLIS) && !turn.recoveries.containsKey(run.vm())) {
                Shutdowns.store(turn, run.vm(), null);
            }
            return !turn.stops.containsKey(key);
        }
        if (!asked || !order.overdue(turn.wall())) {
            return false;
        }
        // A stop that is under way would bar migrations, and the reset of a guest that hangs.
        turn.stops = turn.stops.minus(key);
        Shutdowns.store(turn, run.vm(), order.late(run.run()));
        turn.planDue = true;
        String seconds = String.valueOf(order.graceMillis() / 1000);
        turn.tell(Message.VM_RESTART_LATE, About.of(run.host(), run.vm()), turn.name(run.vm()), seconds);
        return true;
    }

    /** The guest has ended as it was told. In a failover, the failover brings it back. */
    static void ended(StepDraft turn, Placement run) {
        if (!turn.recoveries.containsKey(run.vm()) && turn.vm(run.vm()).requested() == RequestedState.STARTED) {
            turn.put(Recovery.begin(run.vm(), null, Stage.ISOLATED, null, turn.wall())
                    .sentTo(run.host()));
        }
    }

    /** Why no host could start this running VM with its saved changes; null: one could. */
    static @Nullable Waiting whyNoHost(StepDraft turn, Vm vm, Placement run) {
        PlanProblem without = RestartPlanning.problem(
                        turn, List.of(RestartPlanning.startDemand(turn, vm.atNextStart(), null)))
                .after(
                        List.of(RestartPlanning.startDemand(turn, turn.vm(vm.id()), null)),
                        Map.of(vm.id(), run.host()),
                        -1);
        return Planner.plan(without).refused().get(vm.id()) instanceof Waiting why
                ? RestartPlanning.whyNotStarted(turn, vm.id(), why)
                : null;
    }

    /**
     * The joint plan, in which restarted VMs go first: none loses its room to a VM that has waited for some. They take
     * their saved changes unless that leaves any VM without a host.
     */
    static Plan plan(StepDraft turn, List<PlanVm> vms) {
        List<Vm> own = new ArrayList<>();
        List<PlanVm> others = new ArrayList<>();
        for (PlanVm vm : vms) {
            if (returns(turn, vm.id())) {
                own.add(turn.vm(vm.id()));
            } else {
                others.add(vm);
            }
        }
        if (own.isEmpty()) {
            return RestartPlanning.planOnSoundHosts(turn, vms);
        }
        Plan unchanged = ownFirst(turn, own, others);
        // A suspended guest that is sent to its former host needs the hardware that it had.
        List<Vm> next = own.stream()
                .map(vm -> turn.stored().suspended().containsKey(vm.id()) ? vm : vm.atNextStart())
                .toList();
        Plan changed = next.equals(own) ? unchanged : ownFirst(turn, next, others);
        if (!changed.placed().keySet().containsAll(unchanged.placed().keySet())) {
            return unchanged;
        }
        next.stream()
                .filter(vm -> changed.placed().containsKey(vm.id()) && !vm.equals(turn.vm(vm.id())))
                .forEach(turn::put);
        return changed;
    }

    private static boolean returns(StepDraft turn, VmId vm) {
        return turn.recoveries.get(vm) instanceof Recovery recovery
                && recovery.leaving()
                && recovery.failover() == null
                && recovery.lastError().isEmpty()
                && turn.placements().get(vm) instanceof Placement former
                && former.host().equals(recovery.preferredHost())
                && turn.frozenWith(vm) == null;
    }

    private static Plan ownFirst(StepDraft turn, List<Vm> own, List<PlanVm> others) {
        List<PlanVm> free = own.stream()
                .map(vm -> RestartPlanning.startDemand(turn, vm, turn.recoveries.get(vm.id())))
                .toList();
        List<PlanVm> atHome = free.stream()
                .map(vm ->
                        RestartPlanning.onlyOn(turn, vm, turn.placement(vm.id()).host()))
                .toList();
        Plan first = Planner.plan(RestartPlanning.problem(turn, atHome));
        first = first.refused().isEmpty() ? first : RestartPlanning.planOnSoundHosts(turn, free);
        return others.isEmpty()
                ? first
                : first.and(RestartPlanning.planAvoiding(
                        RestartPlanning.problem(turn, others).after(free, first.placed(), 1),
                        RestartPlanning.hostsToAvoid(turn, others)));
    }
}
