package io.holdfast.simulator;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.LeaseMemory;
import io.holdfast.core.RunKey;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.decision.placement.Graces;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.simulator.world.ProductRules;
import java.util.List;
import org.pcollections.TreePMap;

/** Broken rules of the second leg, and of parking and waking. */
final class GrantSabotages {
    private static final long MINUTE = 60_000_000_000L;

    private GrantSabotages() {}

    /** The state of a leader that remembers neither a grant nor its take-over. */
    static State withoutGrants(State state) {
        LeaseMemory known = state.working.leases();
        return with(state, new LeaseMemory(Long.MIN_VALUE / 2, TreePMap.empty(), known.neverHeld()));
    }

    static State with(State state, LeaseMemory other) {
        return Copies.with(state, "working", Copies.with(state.working, "leases", other));
    }

    static final class CountFromArrival extends ProductRules {
        @Override
        public long grantCountsFrom(long reportSentNanos, long arrivedNanos) {
            return arrivedNanos;
        }
    }

    static final class IgnoreGrants extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            return super.step(event instanceof Event.Tick ? withoutGrants(state) : state, event);
        }
    }

    static final class NoWaitAfterTakeOver extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            Step step = super.step(state, event);
            if (!(event instanceof Event.BecameLeader)) {
                return step;
            }
            State forgetful = with(step.state(), LeaseMemory.since(event.now().monotonicNanos() - MINUTE));
            return new Step(forgetful, step.changes(), step.commands(), step.rejected());
        }
    }

    /** A host that is locked out gets grants like any other, so its generation never ends. */
    static final class NeverWithheld extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            Step step = super.step(state, event);
            if (!(event instanceof Event.HostReported reported)) {
                return step;
            }
            List<LeaseGeneration> held = reported.report().leases().stream()
                    .filter(LeaseStatus::held)
                    .map(lease -> new LeaseGeneration(lease.datastore(), lease.generation()))
                    .toList();
            List<Command> commands = step.commands().stream()
                    .map(command -> command instanceof Command.Grant grant
                            ? new Command.Grant(
                                    grant.epoch(),
                                    grant.host(),
                                    grant.givenNanos(),
                                    grant.bootId(),
                                    grant.reportSentNanos(),
                                    held,
                                    grant.graceMillis())
                            : command)
                    .toList();
            return new Step(step.state(), step.changes(), commands, step.rejected());
        }
    }

    /** Every grant holds longer, not only those of which the leader knows it. */
    static final class GraceForAll extends ProductRules {
        @Override
        public int graceMillis(Command.Grant grant, DatastoreId datastore) {
            return Graces.MILLIS;
        }
    }

    static final class NeverPark extends ProductRules {
        @Override
        public boolean parks() {
            return false;
        }
    }

    static final class ParkWithWrite extends ProductRules {
        @Override
        public boolean mayPark(boolean writeUnderWay) {
            return true;
        }
    }

    static final class WakeInAnyGeneration extends ProductRules {
        @Override
        public List<LeaseGeneration> wakesUnder(Command.WakeVm wake, List<LeaseGeneration> present) {
            return present;
        }
    }

    static final class WakeBeforeStoring extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            Step step = super.step(state, event);
            if (step.commands().stream().noneMatch(Command.WakeVm.class::isInstance)) {
                return step;
            }
            List<Change> kept = step.changes().stream()
                    .filter(change -> !(change instanceof Change.PutPlacement))
                    .toList();
            return new Step(step.state(), kept, step.commands(), step.rejected());
        }
    }

    static final class NeverWake extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            Step step = super.step(state, event);
            List<Command> kept = step.commands().stream()
                    .filter(command -> !(command instanceof Command.WakeVm))
                    .toList();
            return new Step(step.state(), step.changes(), kept, step.rejected());
        }
    }

    /** Only the first stop of a parked run is sent. */
    static final class StopParkedOnce extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            Step step = super.step(state, event);
            if (!(event instanceof Event.HostReported reported)) {
                return step;
            }
            List<Command> kept = step.commands().stream()
                    .filter(command -> !(command instanceof Command.StopVm stop
                            && state.working.stops().containsKey(new RunKey(stop.vm(), stop.run()))
                            && reported.report().vms().stream()
                                    .anyMatch(run -> run.vm().equals(stop.vm()) && run.state() == VmState.PARKED)))
                    .toList();
            return new Step(step.state(), step.changes(), kept, step.rejected());
        }
    }

    /** A VM that leaves its host is not woken on the next one either. */
    static final class NeverWakeAfterLeaving extends ProductRules {
        @Override
        public Step step(State state, Event event) {
            Step step = super.step(state, event);
            List<Command> kept = step.commands().stream()
                    .filter(command -> !(command instanceof Command.WakeVm wake
                            && step.state().recoveries().get(wake.vm()) instanceof Recovery recovery
                            && recovery.leaving()))
                    .toList();
            return new Step(step.state(), step.changes(), kept, step.rejected());
        }
    }
}
