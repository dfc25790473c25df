package io.holdfast.simulator;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.LeaseMemory;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.health.LeaseLegs;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.simulator.world.ProductRules;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import org.pcollections.TreePMap;

/** Broken rules of the second leg, of parking and waking, and of what the core makes of a lost datastore. */
final class GrantSabotages {
    private static final long MINUTE = 60_000_000_000L;

    private GrantSabotages() {}

    /** The state of a leader that remembers neither a grant nor its take-over. */
    static State withoutGrants(State state) {
        LeaseMemory known = state.working.leases();
        return with(state, new LeaseMemory(Long.MIN_VALUE / 2, TreePMap.empty(), known.returned(), known.neverHeld()));
    }

    private static State with(State state, LeaseMemory other) {
        return copy(state, copy(state.working, other));
    }

    /** A copy with the one field of that type replaced. The core offers no way to falsify its memory. */
    @SuppressWarnings("unchecked")
    private static <T> T copy(T whole, Object part) {
        try {
            Field[] fields = Arrays.stream(whole.getClass().getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toArray(Field[]::new);
            Object[] values = new Object[fields.length];
            for (int at = 0; at < fields.length; at++) {
                fields[at].setAccessible(true);
                values[at] = fields[at].getType() == part.getClass() ? part : fields[at].get(whole);
            }
            Constructor<?> constructor = whole.getClass()
                    .getDeclaredConstructor(
                            Arrays.stream(fields).map(Field::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return (T) constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(whole.getClass() + " has no constructor that takes its fields in order", e);
        }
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

    /** An observation counts as made when it is reported. */
    static final class IgnoreReadAfter extends ProductRules {
        @Override
        public long readBegan(long readStartNanos, long nowNanos) {
            return nowNanos;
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
            return Grants.GRACE_MILLIS;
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

    /** No witness tells that it was away itself. */
    static final class NoHomecoming extends ProductRules {
        private static final long MANY_RENEWALS = 1000;

        @Override
        public Step step(State state, Event event) {
            return super.step(
                    state, Reports.changed(event, report -> Reports.withLeases(report, NoHomecoming::steady)));
        }

        private static LeaseStatus steady(LeaseStatus lease) {
            LeaseLegs legs = lease.legs();
            LeaseStatus old = new LeaseStatus(
                    lease.datastore(),
                    lease.generation(),
                    lease.sequence() + MANY_RENEWALS,
                    lease.ageMillis(),
                    lease.held(),
                    lease.error(),
                    lease.lastWriteMillis());
            return old.with(
                    new LeaseLegs(legs.two(), legs.storageSilent(), 0, legs.full(), legs.unboundedWrites()),
                    lease.readAfter());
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
                    with(
                            state,
                            new LeaseMemory(
                                    known.ledSinceNanos(), known.granted(), TreePMap.empty(), known.neverHeld())),
                    // The other hosts tell of their returns, too.
                    Reports.changed(event, report -> Reports.withLeases(report, NoHomecoming::steady)));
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
}
