package io.holdfast.core.decision.movement;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.connectivity.Mtus;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.recovery.LiveMigrations;
import io.holdfast.core.decision.recovery.RestartPlanning;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** When load balancing may move a VM. Such a move is live or not at all. */
public final class BalancingMoves {
    private BalancingMoves() {}

    /** Why balancing rests now; null: it does not. */
    public static @Nullable Refusal whyResting(StepDraft turn) {
        if (turn.haPaused()) {
            return Refusal.REJECT_BALANCE_PAUSED;
        }
        if (turn.recoveries.values().stream().anyMatch(recovery -> recovery.failover() != null)
                || turn.health.values().stream()
                        .anyMatch(host ->
                                !host.reporting() && !turn.guestsOn(host.host()).isEmpty())) {
            return Refusal.REJECT_BALANCE_FAILOVER;
        }
        boolean busy = turn.moves().values().stream().anyMatch(Move::underWay)
                || turn.recoveries.values().stream().anyMatch(recovery -> recovery.stage() != Stage.WAITING);
        return busy ? Refusal.REJECT_BALANCE_BUSY : null;
    }

    /** The VM can move live, and nothing else wants to move it. */
    public static boolean movable(StepDraft turn, VmId vm) {
        return !turn.moves().containsKey(vm)
                && turn.frozenWith(vm) == null
                && LiveMigrations.obstacle(turn, vm) == null;
    }

    /** Begins the move, or says why not. */
    public static @Nullable Rejected begin(StepDraft turn, Request.BalanceVm request) {
        Refusal rests = whyResting(turn);
        if (rests != null) {
            return reject(Rejected.Code.NOT_NOW, "", rests);
        }
        Vm vm = turn.vms().get(request.vm());
        Host host = turn.hosts().get(request.host());
        boolean begun = vm != null
                && host != null
                && movable(turn, vm.id())
                && HostCapacity.welcomes(turn, host)
                && !turn.health(host.id()).degradedFor(vm)
                && new Mtus(turn.health, turn.placements()).drop(vm, host.id()) == null
                && RestartPlanning.whyNotThere(turn, List.of(vm), host) == null
                && LiveMigrations.begin(
                        turn, Move.wanted(vm.id(), Move.Why.BALANCING, host.id(), turn.wall()), host.id());
        return begun ? null : reject(Rejected.Code.NOT_NOW, "", Refusal.REJECT_BALANCE_STALE);
    }
}
