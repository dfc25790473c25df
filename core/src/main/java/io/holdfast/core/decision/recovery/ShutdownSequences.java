package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Guests that shut down in the reverse of their start order. A guest is asked when those of a higher rank in its
 * sequence have ended or have had their grace, so one that ignores the request delays the rest but does not stop them.
 * The orders are stored, so a new leader goes on where the former one was.
 */
public final class ShutdownSequences {
    private ShutdownSequences() {}

    /** Asks the guests whose turn has come. */
    public static void advance(StepDraft turn) {
        Map<VmId, Shutdown> orders = turn.stored().sequenced();
        if (orders.isEmpty() || turn.haFrozen()) {
            return;
        }
        Map<String, Integer> presentRank = new HashMap<>();
        orders.forEach((vm, order) -> {
            if (order.sequence() instanceof Shutdown.Sequence sequence
                    && !order.overdue(turn.wall())
                    && runOf(turn, vm, order) != null) {
                presentRank.merge(sequence.id(), sequence.rank(), Math::max);
            }
        });
        orders.forEach((vm, order) -> {
            if (order.sequence() instanceof Shutdown.Sequence sequence && sequence.waiting()) {
                Placement run = runOf(turn, vm, order);
                if (run == null || !Shutdowns.stillWanted(turn, turn.vm(vm), run, order)) {
                    Shutdowns.store(turn, vm, null);
                } else if (sequence.rank() >= presentRank.getOrDefault(sequence.id(), sequence.rank())) {
                    Shutdowns.begin(turn, run, order.released());
                }
            }
        });
    }

    private static @Nullable Placement runOf(StepDraft turn, VmId vm, Shutdown order) {
        return turn.live(vm) instanceof Placement live
                        && (live.servingRun() == order.run() || live.run() == order.run())
                ? live
                : null;
    }
}
