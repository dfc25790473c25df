package io.holdfast.core.decision.recovery;

import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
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
import java.util.function.Predicate;

/**
 * Kills a guest that can't use its disks on a host that reports, so that the guest starts elsewhere. The proof is the
 * agent's word that the process has ended. {@link IoErrors} and {@link StorageLoss} say when.
 *
 * <p>A live move is no shelter, for its source hangs without its disks. Only the source is killed. If its agent says
 * that it has handed the guest over before that, the guest goes on at the target.
 */
final class ForcedRelocation {
    private ForcedRelocation() {}

    /**
     * Kills those of these guests that the {@link Gate} lets go, and returns them.
     *
     * @param seen the evidence, with {@code what} as its only argument
     */
    static List<VmId> begin(
            StepDraft turn, HostId host, List<Vm> vms, Predicate<Vm> waited, Message seen, String what) {
        List<Vm> wanted = vms.stream()
                .filter(vm -> wanted(turn, vm, turn.liveHere(vm.id(), host)))
                .toList();
        List<Evidence> evidence = turn.evidence(host, Evidence.Plane.STORAGE, seen, what);
        List<VmId> killed = Gate.evict(turn, host, wanted, waited, Verdict.STORAGE_LOST, evidence);
        for (VmId id : killed) {
            // This host counts as one that failed to run it: it is not the next one to be tried.
            turn.put(Objects.requireNonNull(turn.recoveries.get(id))
                    .forgetFailures()
                    .startFailed(host, false, new Sentence(seen, List.of(what)).asArgument(), turn.wall())
                    .to(Stage.ISOLATING, turn.wall())
                    .leave());
            turn.stop(turn.liveHere(id, host), true, 0);
        }
        return killed;
    }

    /** The VM may change its host, and nothing else is being done with it. */
    private static boolean wanted(StepDraft turn, Vm vm, Placement run) {
        Recovery recovery = turn.recoveries.get(vm.id());
        return vm.ha().maxRelocations() > 0
                && !turn.haPaused()
                && !turn.stops.containsKey(RunKey.of(run))
                && (recovery == null || !recovery.leaving())
                && turn.frozenWith(vm.id()) == null;
    }

    /** The source of this VM's live move has failed, and may yet turn out to have handed its guest over. */
    static boolean mayHaveArrived(StepDraft turn, VmId id) {
        return turn.recoveries.get(id) instanceof Recovery recovery
                && recovery.failover() != null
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
                && mayHaveArrived(turn, run.vm());
    }

    /** The guest was handed over in time, so there is nothing to recover. */
    static void arrived(StepDraft turn, VmId id) {
        Recovery recovery = Objects.requireNonNull(turn.recoveries.get(id));
        turn.removeRecovery(id);
        turn.clear(Message.ALARM_VM_DOWN, id.value());
        FailoverStory.result(turn, recovery, VmOutcome.Result.KEPT, Message.VM_ARRIVED, List.of(turn.name(id)));
    }
}
