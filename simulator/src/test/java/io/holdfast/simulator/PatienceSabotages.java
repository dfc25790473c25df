package io.holdfast.simulator;

import io.holdfast.core.Event;
import io.holdfast.core.LeaseMemory;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaderInstant;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.PlaneState;
import io.holdfast.core.health.SlotVm;
import io.holdfast.core.inventory.HostId;
import io.holdfast.simulator.world.ProductRules;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;

/** Broken rules of when the core waits instead of ending a guest. */
final class PatienceSabotages {
    private static final long MANY_RENEWALS = 1000;

    private PatienceSabotages() {}

    private static LeaseStatus steady(LeaseStatus lease) {
        return neverPaused(longHeld(lease));
    }

    private static LeaseStatus neverPaused(LeaseStatus lease) {
        return lease.with(Copies.with(lease.legs(), "sincePauseMillis", 0L), lease.readAfter());
    }

    private static LeaseStatus longHeld(LeaseStatus lease) {
        return Copies.with(lease, "sequence", lease.sequence() + MANY_RENEWALS);
    }

    /** Falsifies every lease in every report. */
    private abstract static class FalseLeases extends ProductRules {
        private final UnaryOperator<LeaseStatus> change;

        FalseLeases(UnaryOperator<LeaseStatus> change) {
            this.change = change;
        }

        @Override
        public Step step(State state, Event event) {
            return super.step(state, Reports.changed(event, report -> Reports.withLeases(report, change)));
        }
    }

    /** No witness tells that it was away itself. */
    static final class NoHomecoming extends FalseLeases {
        NoHomecoming() {
            super(PatienceSabotages::steady);
        }
    }

    /** The first host always seems to renew, so the others seem to have lost their storage alone. */
    static final class RelocateInOutage extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            boolean first = event instanceof Event.HostReported reported
                    && reported.host().equals(state.hosts().firstKey());
            return super.step(
                    state,
                    first ? Reports.changed(event, report -> Reports.withLeases(report, Reports::renewed)) : event);
        }
    }

    /** A host that comes back to a datastore does not begin the wait for the others anew. */
    static final class ForgetReturns extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            if (!(event instanceof Event.HostReported)) {
                return super.step(state, event);
            }
            LeaseMemory known = state.working.leases();
            return super.step(
                    GrantSabotages.with(
                            state,
                            new LeaseMemory(
                                    known.ledSinceNanos(), known.granted(), TreePMap.empty(), known.neverHeld())),
                    // The other hosts tell of their returns, too.
                    Reports.changed(event, report -> Reports.withLeases(report, PatienceSabotages::steady)));
        }
    }

    /** A lease that has stood still for one second counts as lost. */
    static final class BlinkIsDeath extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            int loss = state.cluster().settings().lease().lossMillis();
            return super.step(
                    state,
                    Reports.changed(
                            event,
                            report -> Reports.withObservations(
                                    report,
                                    seen -> seen.unchangedMillis() < 1000
                                            ? seen
                                            : CoreSabotages.observation(
                                                    seen, seen.generation(), Math.max(loss, seen.unchangedMillis())))));
        }
    }

    /** A pause that falls between two reports is not told. */
    static final class OverlookShortPauses extends FalseLeases {
        OverlookShortPauses() {
            super(PatienceSabotages::neverPaused);
        }
    }

    /** A host that can't begin a generation does not tell that it reads the datastore again. */
    static final class OverlookReads extends FalseLeases {
        OverlookReads() {
            super(lease -> lease.held() ? lease : lease.with(lease.legs(), LeaderInstant.UNKNOWN));
        }
    }

    /** A lease that has just begun looks as if it had lasted through the outage. */
    static final class TrustBootedWitness extends FalseLeases {
        TrustBootedWitness() {
            super(PatienceSabotages::longHeld);
        }
    }

    /** The leader forgets that the other hosts were out of its reach too. */
    static final class ForgetGapsInReports extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            TreeMap<HostId, HostHealth> health = new TreeMap<>(state.health());
            health.replaceAll((_, known) -> Copies.with(known, "steadySinceNanos", 1L));
            return super.step(Copies.with(state, "health", TreePMap.from(health)), event);
        }
    }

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
}
