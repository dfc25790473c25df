package io.holdfast.simulator;

import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.simulator.world.ProductRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The core is kept from seeing that a machine is not the host, or that its database is an old one. */
final class IdentitySabotages {
    private IdentitySabotages() {}

    /** Machines are not told apart, neither by their identity nor by the lease that the first one goes on renewing. */
    static final class AnyMachine extends ProductRules {
        @Override
        public boolean admits(State state, Now now, HostId host, Hello hello) {
            return true;
        }

        @Override
        public Step step(State state, Event event) {
            return event instanceof Event.HostConnected connected
                    ? super.step(
                            state,
                            new Event.HostConnected(
                                    event.now(), connected.host(), nameless(connected.hello(), Long.MAX_VALUE)))
                    : super.step(state, event);
        }

        @Override
        public StoredState read(StoredState stored) {
            ClusterSettings settings = stored.cluster().settings();
            LeaseProfile lease = settings.lease();
            LeaseProfile blind = new LeaseProfile(
                    1,
                    lease.lossMillis(),
                    lease.killMillis(),
                    lease.watchdogMillis(),
                    lease.inFlightMillis(),
                    lease.expiryMillis(),
                    lease.clockRateErrorPpm());
            return stored.apply(new Change.PutCluster(stored.cluster().withSettings(settings.withLease(blind))));
        }
    }

    private static Hello nameless(Hello hello, long epoch) {
        return new Hello(
                hello.bootId(),
                hello.agentStart(),
                hello.version(),
                Math.min(hello.highestEpoch(), epoch),
                hello.cpuCores(),
                hello.memoryBytes(),
                hello.accelerator());
    }

    /** A new certificate is taken for the end of the former machine, as if its connection could not break otherwise. */
    static final class EnrolmentEndsRuns extends ProductRules {
        private final ProductRules ending = new CoreSabotages.DisconnectedEnded();

        @Override
        public Step step(State state, Event event) {
            return event instanceof Event.Requested requested && requested.request() instanceof Request.EnrolHost enrol
                    ? ending.step(state, new Event.HostDisconnected(event.now(), enrol.host()))
                    : super.step(state, event);
        }
    }

    /** A VM that no known host reports is taken for stopped, whatever the slots of other hosts list. */
    static final class OverlookStrangers extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            if (event instanceof Event.Requested asked && asked.request() instanceof Request.VmCompared compared) {
                Change verified = new Change.ClearAlarm("ALARM_VM_UNVERIFIED/" + compared.vm());
                StepDraft draft = new StepDraft(state, event.now());
                draft.change(verified);
                return draft.done();
            }
            if (event instanceof Event.HostReported(Now now, HostId host, Report report)) {
                Report known =
                        Reports.onlyObservations(report, slot -> state.hosts().containsKey(slot.host()));
                return super.step(state, new Event.HostReported(now, host, known));
            }
            return super.step(state, event);
        }
    }

    /** Whatever the database never gave out is kept from the core. */
    static final class BelieveOldDatabase extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            return switch (event) {
                case Event.HostConnected connected ->
                    super.step(
                            state,
                            new Event.HostConnected(
                                    event.now(), connected.host(), nameless(connected.hello(), state.epoch())));
                case Event.HostReported reported ->
                    super.step(
                            state,
                            new Event.HostReported(
                                    event.now(), reported.host(), withoutForgotten(state, reported.report())));
                default -> super.step(state, event);
            };
        }

        private static boolean known(State state, VmId vm, long run) {
            Placement placement = state.placements().get(vm);
            return placement != null && placement.highestRun() >= run;
        }

        private static Report withoutForgotten(State state, Report report) {
            List<LeaseObservation> observations = report.observations().stream()
                    .map(seen -> new LeaseObservation(
                            seen.datastore(),
                            seen.host(),
                            seen.generation(),
                            seen.sequence(),
                            seen.unchangedMillis(),
                            seen.observerHeld(),
                            seen.management(),
                            seen.business(),
                            seen.mailboxAcknowledged(),
                            seen.vms().stream()
                                    .filter(each -> known(state, each.vm(), each.run()))
                                    .toList()))
                    .toList();
            return new Report(
                    report.sequence(),
                    report.leases(),
                    report.vms().stream()
                            .filter(each -> known(state, each.vm(), each.run()))
                            .toList(),
                    report.uplinks(),
                    observations,
                    report.libvirtConnected(),
                    report.watchdog(),
                    Math.min(report.highestEpoch(), state.epoch()),
                    report.cpuLoadCores(),
                    report.memoryUsedBytes(),
                    report.inventoryComplete());
        }
    }

    /** A suspect that this manager has never heard counts as one whose report has shown no forgotten run. */
    static final class BelieveSlotAlone extends ProductRules {
        private @Nullable Report empty;

        @Override
        public Step step(State state, Event event) {
            if (empty == null && event instanceof Event.HostReported first) {
                empty = Copies.with(Reports.withVms(first.report(), List.of()), "observations", List.of());
            }
            return super.step(
                    Reports.remembered(
                            state,
                            known -> known.suspicion() != null && known.report() == null && empty != null
                                    ? Copies.with(known, "report", empty)
                                    : known),
                    event);
        }
    }
}
