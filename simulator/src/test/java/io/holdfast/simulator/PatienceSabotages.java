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
import io.holdfast.core.health.Report;
import io.holdfast.core.health.SlotVm;
import io.holdfast.core.health.VmState;
import io.holdfast.simulator.world.ProductRules;
import java.util.List;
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

    private static HostHealth alwaysHeard(HostHealth health) {
        return Copies.with(health, "steadySinceNanos", 1L);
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
            return super.step(Reports.remembered(state, PatienceSabotages::alwaysHeard), event);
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

    /** Only a host that renews counts as one that has come back to the leader. */
    static final class OverlookReturnWithoutLease extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            return super.step(
                    Reports.remembered(
                            state,
                            known -> known.reporting()
                                            && state.datastores().keySet().stream()
                                                    .noneMatch(known::renews)
                                    ? alwaysHeard(known)
                                    : known),
                    event);
        }
    }

    /** A host that can't report counts as one that has no such datastore. */
    static class OverlookUnheardHosts extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            if (!(event instanceof Event.HostReported reported)
                    || reported.report().leases().stream().noneMatch(LeaseStatus::noCarrier)) {
                return super.step(state, event);
            }
            UnaryOperator<Report> bare = last -> Copies.with(last, "leases", List.of());
            return super.step(
                    Reports.remembered(
                            state, known -> known.suspicion() == null ? known : Reports.withLast(known, bare)),
                    event);
        }
    }

    /** The leader also forgets that a host's report before had no carrier. */
    static final class OverlookCarrierReturn extends OverlookUnheardHosts {
        @Override
        public Step step(State state, Event event) {
            if (!(event instanceof Event.HostReported reported)) {
                return super.step(state, event);
            }
            UnaryOperator<Report> plugged =
                    last -> Reports.withLeases(last, lease -> Copies.with(lease, "noCarrier", false));
            return super.step(
                    Reports.remembered(
                            state,
                            known -> known.host().equals(reported.host()) ? Reports.withLast(known, plugged) : known),
                    event);
        }
    }

    /** The silence of a host with parked guests counts as older than what is forgiven. */
    static final class ForgiveNoParkedHost extends ProductRules {
        private static final long LONGER_THAN_FORGIVEN_NANOS = 3_000_000_000L;

        @Override
        public Step step(State state, Event event) {
            long before = event.now().monotonicNanos() - LONGER_THAN_FORGIVEN_NANOS;
            return super.step(
                    Reports.remembered(
                            state,
                            known -> known.suspicion() != null && known.heardNanos() > before && parks(known)
                                    ? Copies.with(known, "heardNanos", before)
                                    : known),
                    event);
        }

        private static boolean parks(HostHealth health) {
            return health.report() instanceof Report last
                    && last.vms().stream().anyMatch(run -> run.state() == VmState.PARKED);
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
