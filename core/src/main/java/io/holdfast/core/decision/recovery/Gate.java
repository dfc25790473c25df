package io.holdfast.core.decision.recovery;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Graces;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.VmGroups;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The one place that lets HA end a guest which may live (safety argument, section 5). Proofs are sought freely. But an
 * expired lease is used, and force, the mailbox or a kill is sent, only for a VM that has passed here.
 */
public final class Gate {
    /** A plan looks at every host, so all suspects together get one in this time. */
    private static final long PLAN_NANOS = 100_000_000L;

    /** A shorter wait is not worth an alarm for each VM. */
    private static final long TELL_MILLIS = 5000;

    private Gate() {}

    /**
     * Lets those of these VMs through whose end was asked for, or that another host starts now. Each of the latter
     * belongs to the failover of its host afterwards, and prefers the host that has room for it.
     *
     * @param waited {@link Patience} is over for this VM
     */
    public static List<VmId> pass(
            StepDraft turn, HostId host, List<Vm> vms, Predicate<Vm> waited, Verdict verdict, List<Evidence> evidence) {
        return pass(turn, host, vms, waited, vm -> asked(turn, vm, host), verdict, evidence);
    }

    /** A person who replaces a host asks for the end of all its guests. Their patience still counts. */
    public static List<VmId> passForReplacement(StepDraft turn, HostId host, List<Vm> vms, Predicate<Vm> waited) {
        return pass(turn, host, vms, waited, _ -> true, Verdict.DEAD, List.of());
    }

    private static List<VmId> pass(
            StepDraft turn,
            HostId host,
            List<Vm> vms,
            Predicate<Vm> waited,
            Predicate<Vm> asked,
            Verdict verdict,
            List<Evidence> evidence) {
        List<VmId> passed = new ArrayList<>();
        List<Vm> toPlace = new ArrayList<>();
        List<VmId> notRestarted = new ArrayList<>();
        for (Vm vm : vms) {
            if (GuestFences.doomed(turn, vm.id())) {
                passed.add(vm.id());
            } else if (turn.haPaused() && (turn.haFrozen() || !asked.test(vm))) {
                keep(turn, vm.id(), StepDraft.HA_PAUSED);
            } else if (!waited.test(vm) && !ParkedRuns.lockedOut(turn, turn.liveHere(vm.id(), host))) {
                keep(turn, vm.id(), new Waiting(Waiting.Reason.PATIENCE, List.of(turn.name(host))));
            } else if (asked.test(vm)) {
                passed.add(vm.id());
            } else if (vm.requested() != RequestedState.STARTED || vm.priority() == RestartPriority.NEVER) {
                notRestarted.add(vm.id());
            } else if (otherEndTells(turn, vm.id(), host)) {
                toPlace.add(vm);
            }
        }
        notRestarted.forEach(vm -> addWaitingPartners(turn, vm, toPlace));
        if (!toPlace.isEmpty() && mayPlan(turn, host)) {
            RestartPlanning.Room room = RestartPlanning.elsewhere(turn, toPlace, host, notRestarted);
            Plan plan = room.plan();
            room.storePromises(turn);
            plan.refused().forEach((vm, why) -> keep(turn, vm, RestartPlanning.whyNotStarted(turn, vm, why)));
            plan.placed().forEach((vm, to) -> {
                Recoveries.affect(turn, vm, host, verdict, evidence);
                if (turn.recoveries.get(vm) instanceof Recovery recovery && !to.equals(recovery.preferredHost())) {
                    turn.put(recovery.promised(to, turn.wall()));
                }
                if (turn.live(vm) != null) {
                    passed.add(vm);
                }
            });
            // A strict group passes as one, or a member that is never restarted would keep the others down.
            notRestarted.stream()
                    .filter(vm -> VmGroups.boundTogether(turn, vm).stream().anyMatch(plan.placed()::containsKey))
                    .forEach(passed::add);
        }
        notRestarted.removeAll(passed);
        notRestarted.forEach(vm ->
                keep(turn, vm, new Waiting(Waiting.Reason.NOT_RESTARTED, List.of(turn.name(host), turn.name(vm)))));
        return passed;
    }

    /** Those of its strict group whose runs have ended already, and that wait for a place. */
    private static void addWaitingPartners(StepDraft turn, VmId vm, List<Vm> toPlace) {
        for (VmId partner : VmGroups.boundTogether(turn, vm)) {
            if (turn.recoveries.get(partner) instanceof Recovery recovery
                    && recovery.stage() == Stage.WAITING
                    && recovery.failover() != null
                    && !toPlace.contains(turn.vm(partner))) {
                toPlace.add(turn.vm(partner));
            }
        }
    }

    /** The same for guests that their host is told to end. Gives those that are leaving it now. */
    public static List<VmId> evict(
            StepDraft turn, HostId host, List<Vm> vms, Predicate<Vm> waited, Verdict verdict, List<Evidence> evidence) {
        List<Vm> started = vms.stream()
                .filter(vm -> vm.requested() == RequestedState.STARTED)
                .toList();
        List<VmId> leaving = pass(turn, host, started, waited, verdict, evidence);
        leaving.removeIf(vm -> !Recoveries.affect(turn, vm, host, verdict, evidence));
        leaving.forEach(vm -> turn.put(requireNonNull(turn.recoveries.get(vm)).leave()));
        return leaving;
    }

    /** No guest outlives the expiry of this run's leases: it has none, or its host can't park it. */
    public static boolean endsWithItsLease(StepDraft turn, Placement run) {
        return !turn.placement(run.vm()).servingHost().equals(run.host())
                || DiskWork.underWay(turn, run.vm())
                || Graces.neverParked(turn, run.host(), turn.vm(run.vm()))
                || !Grants.parks(turn, run.host());
    }

    /** Work on a host asks its guests to shut down, and not for their end at any price. */
    private static boolean asked(StepDraft turn, Vm vm, HostId host) {
        return vm.requested() == RequestedState.STOPPED
                || vm.requested() == RequestedState.DISABLED
                || GuestFences.of(turn, vm.id()).order() != null
                || (turn.stopsForWork(turn.liveHere(vm.id(), host))
                        && !(vm.shutdown() instanceof Shutdown order && order.forWork()));
    }

    /** A restart needs both ends of a live move. So its source goes last, unless the target can tell of its own end. */
    private static boolean otherEndTells(StepDraft turn, VmId vm, HostId host) {
        HostId target = turn.placement(vm).host();
        return target.equals(host) || turn.health(target).reporting();
    }

    private static boolean mayPlan(StepDraft turn, HostId host) {
        if (!(turn.health(host).suspicion() instanceof Suspicion suspicion)) {
            return true;
        }
        long agoNanos = turn.nanos() - suspicion.plannedNanos();
        if (agoNanos > 0 && agoNanos < PLAN_NANOS * turn.suspects.size()) {
            return false;
        }
        turn.put(host, suspicion.withPlanned(turn.nanos()));
        return true;
    }

    /** The guest stays where it is, and no room is held for it. */
    private static void keep(StepDraft turn, VmId vm, Waiting why) {
        if (turn.recoveries.get(vm) instanceof Recovery recovery
                && Recoveries.isolating(recovery)
                && !recovery.leaving()
                && (recovery.waiting() == null || recovery.waiting().reason() != why.reason())
                && (recovery.preferredHost() != null || turn.wall() - recovery.sinceWallMillis() >= TELL_MILLIS)) {
            Recoveries.tell(turn, recovery.promised(null, recovery.sinceWallMillis()), why);
        }
    }
}
