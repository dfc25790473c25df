package io.holdfast.simulator;

import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.isolation.Proof;
import io.holdfast.simulator.world.ProductRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Broken rules of the proofs for guests. */
final class FenceSabotages {
    private FenceSabotages() {}

    /** Tells of the ends that the core has not declared. */
    private abstract static class Declares extends ProductRules {
        /** Null: nothing more than the core. */
        abstract @Nullable GuestFence declared(Change change);

        @Override
        public Step step(State state, Event event) {
            Step step = super.step(state, event);
            List<Change> changes = new ArrayList<>(step.changes());
            for (Change change : step.changes()) {
                if (declared(change) instanceof GuestFence fence) {
                    changes.add(changes.size() - 1, new Change.PutGuestFence(fence));
                }
            }
            return new Step(step.state(), changes, step.commands(), step.rejected());
        }
    }

    /** A guest that can write no more counts as ended. */
    static final class LockOutEndsTheGuest extends Declares {
        @Override
        @Nullable
        GuestFence declared(Change change) {
            return change instanceof Change.PutGuestFence put
                            && !put.fence().strays().isEmpty()
                    ? new GuestFence(
                            put.fence().vm(), put.fence().lastRun(), put.fence().lastRun(), null, List.of(), null)
                    : null;
        }
    }

    /** The end of the source of a live move counts as the end of its guest. */
    static final class MoveEndsTheGuest extends Declares {
        @Override
        @Nullable
        GuestFence declared(Change change) {
            return change instanceof Change.RecordProof record
                            && record.proof() instanceof Proof.ProcessEnded ended
                            && ended.cause() == EndCause.MIGRATED
                    ? new GuestFence(record.vm(), record.run(), record.run(), ended, List.of(), null)
                    : null;
        }
    }
}
