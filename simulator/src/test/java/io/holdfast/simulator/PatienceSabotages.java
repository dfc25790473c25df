package io.holdfast.simulator;

import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.PlaneState;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.SlotVm;
import io.holdfast.simulator.world.ProductRules;
import java.util.function.UnaryOperator;

/** Broken rules that spare a guest which has just moved live. */
final class PatienceSabotages {
    private PatienceSabotages() {}

    /** A slot tells that the source of a live move has ended, and not that it handed its guest over. */
    static final class OverlookHandOver extends CoreSabotages.FalseObservations {
        OverlookHandOver() {
            super(OverlookHandOver::merelyEnded);
        }

        private static LeaseObservation merelyEnded(LeaseObservation seen) {
            return Copies.with(
                    seen,
                    "vms",
                    seen.vms().stream()
                            .map(run -> new SlotVm(run.vm(), run.run(), run.ended()))
                            .toList());
        }
    }

    /** The slot never shows that the keeper writes it alone. */
    static final class OverlookHangingAgent extends CoreSabotages.FalseObservations {
        OverlookHangingAgent() {
            super(seen ->
                    seen.management() == PlaneState.UNKNOWN ? Copies.with(seen, "management", PlaneState.OK) : seen);
        }
    }

    /** A new leader takes what it heard as a standby for answers to itself. */
    static final class BelieveReportsOfBefore extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            if (!(event instanceof Event.BecameLeader leader)) {
                return super.step(state, event);
            }
            UnaryOperator<Report> fresh = last -> Copies.with(last, "highestEpoch", leader.epoch());
            return super.step(Reports.remembered(state, known -> Reports.withLast(known, fresh)), event);
        }
    }
}
