package io.holdfast.core.decision.readiness;

import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Reserve;
import io.holdfast.core.text.Sentence;
import io.holdfast.core.volumes.DrillCopy;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether the standby could run a plan. It can take a second, like any proof of the reserve. */
public final class PlanRoom {
    private PlanRoom() {}

    private static void end(StepDraft turn, VmId id) {
        if (turn.live(id) instanceof Placement run && !run.migrating()) {
            turn.put(run.endedBy(List.of(turn.ended(run, EndCause.COMMANDED, Proof.ProcessEnded.How.REPORT))));
        }
    }

    /**
     * Why some of these replicas would stay down after a failover: room, networks, rules. Changes nothing.
     *
     * @param withReserve also why the cluster's reserve would not hold with them
     * @return null if they fit
     */
    public static @Nullable Sentence objection(State state, Now now, Collection<VmId> replicas, boolean withReserve) {
        StepDraft turn = new StepDraft(state, now);
        for (VmId id : replicas) {
            if (turn.vms().get(id) instanceof Vm vm && vm.onStandby()) {
                end(turn, id);
                turn.put(vm.withReplica(null).withRequested(RequestedState.STARTED));
            }
        }
        // A failover cancels the drill of its plan.
        for (Vm copy : state.vms().values()) {
            if (DrillCopy.is(copy)
                    && replicas.stream()
                            .flatMap(id -> Stream.ofNullable(state.vms().get(id)))
                            .flatMap(vm -> vm.disks().stream())
                            .anyMatch(disk -> DrillCopy.reads(copy, disk.datastore(), disk.volume()))) {
                end(turn, copy.id());
                turn.put(copy.withRequested(RequestedState.STOPPED));
            }
        }
        Occupancy occupancy = Occupancy.of(turn);
        var down = new TreeMap<>(occupancy.unplaced());
        down.keySet().retainAll(replicas);
        if (!down.isEmpty()) {
            return ReserveCheck.sentence(turn, new Reserve.Gap(List.of(), true, down));
        }
        if (!withReserve || !turn.settings().reserve().wanted()) {
            return null;
        }
        Reserve reserve = new ReserveProof(occupancy, ReserveProof.MOST_WORK, 1).run();
        return reserve.gaps().isEmpty()
                ? null
                : ReserveCheck.sentence(turn, reserve.gaps().getFirst());
    }
}
