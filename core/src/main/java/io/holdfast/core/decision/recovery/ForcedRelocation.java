package io.holdfast.core.decision.recovery;

import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Sentence;
import java.util.List;
import java.util.Objects;

/**
 * Kills a guest that can't use its disks on a host that reports, so that the guest starts elsewhere. The proof is the
 * agent's word that the process has ended. {@link IoErrors} and {@link StorageLoss} say when.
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
                && !Objects.requireNonNull(turn.placements().get(vm.id())).migrating()
                && !turn.stops.containsKey(RunKey.of(placement))
                && (recovery == null || !recovery.leaving())
                && turn.frozenWith(vm.id()) == null;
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
