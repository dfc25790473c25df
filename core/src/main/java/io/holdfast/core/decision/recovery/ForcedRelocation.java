package io.holdfast.core.decision.recovery;

import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.VmOutcome;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Sentence;
import java.util.List;
import java.util.Objects;

/**
 * Kills a guest that can't use its disks on a host that reports, so that the guest starts elsewhere. The proof is the
 * agent's word that the process has ended. {@link IoErrors} and {@link StorageLoss} say when.
 *
 * <p>A live move is no shelter, for its source hangs without its disks. Only the source is killed. If its agent says
 * that it has handed the guest over before that, the guest goes on at the target.
 */
final class ForcedRelocation {
    private ForcedRelocation() {}

    /** It is {@link #wanted}, and another host takes the VM. */
    static boolean allowed(StepDraft turn, Vm vm, Placement placement) {
        return wanted(turn, vm, placement) && RestartPlanning.anotherHostTakes(turn, vm, placement.host());
    }

    /** The VM may be restarted elsewhere, and nothing else is being done with it. */
    static boolean wanted(StepDraft turn, Vm vm, Placement placement) {
        Recovery recovery = turn.recoveries.get(vm.id());
        return vm.requested() == RequestedState.STARTED
                && vm.priority() != RestartPriority.NEVER
                && vm.ha().maxRelocations() > 0
                && !turn.haPaused()
                && endsItsMove(turn, placement)
                && !turn.stops.containsKey(RunKey.of(placement))
                && (recovery == null || !recovery.leaving())
                && turn.frozenWith(vm.id()) == null;
    }

    /** It does not move, or it is the source of a move whose target can tell of its own end: a restart needs both. */
    private static boolean endsItsMove(StepDraft turn, Placement run) {
        Placement whole = Objects.requireNonNull(turn.placements().get(run.vm()));
        return !whole.migrating()
                || (whole.servingHost().equals(run.host())
                        && turn.health(whole.host()).reporting());
    }

    /** The source of this VM's live move is being killed, and may yet turn out to have handed its guest over. */
    static boolean mayHaveArrived(StepDraft turn, VmId id, HostId source) {
        return turn.recoveries.get(id) instanceof Recovery recovery
                && ParkedRuns.leaves(turn, id)
                && recovery.failedHosts().contains(source)
                && turn.moves().get(id) instanceof Move move
                && move.stage() == Move.Stage.MIGRATING
                && turn.vms().get(id) instanceof Vm vm
                && vm.requested() == RequestedState.STARTED;
    }

    /** This run is the target of such a move. It is kept until the source has said how it ended. */
    static boolean spares(StepDraft turn, Placement run) {
        return turn.recoveries.containsKey(run.vm())
                && turn.placements().get(run.vm()) instanceof Placement whole
                && !whole.servingHost().equals(run.host())
                && mayHaveArrived(turn, run.vm(), whole.servingHost());
    }

    /** The guest was handed over before the kill, so there is nothing to recover. */
    static void arrived(StepDraft turn, VmId id) {
        Recovery recovery = Objects.requireNonNull(turn.recoveries.get(id));
        turn.removeRecovery(id);
        turn.clear(Message.ALARM_VM_DOWN, id.value());
        FailoverStory.outcome(
                turn,
                recovery.failover(),
                id,
                outcome -> outcome.withResult(VmOutcome.Result.KEPT, Message.VM_ARRIVED, List.of(turn.name(id))));
    }

    /**
     * @param seen the evidence, with {@code what} as its only argument
     * @return false when nothing was done
     */
    static boolean begin(StepDraft turn, Placement placement, Message seen, String what) {
        HostId host = placement.host();
        List<Evidence> evidence = turn.evidence(host, Evidence.Plane.STORAGE, seen, what);
        if (!Recoveries.affect(turn, placement.vm(), host, Verdict.STORAGE_LOST, evidence)) {
            return false;
        }
        // This host counts as one that failed to run it: it is not the next one to be tried.
        Recovery recovery = Objects.requireNonNull(turn.recoveries.get(placement.vm()));
        turn.put(recovery.forgetFailures()
                .startFailed(host, false, new Sentence(seen, List.of(what)).asArgument(), turn.wall())
                .to(Stage.ISOLATING, turn.wall())
                .leave());
        turn.stop(placement, true, 0);
        return true;
    }
}
