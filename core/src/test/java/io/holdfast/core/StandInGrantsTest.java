package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.Core;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaderInstant;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A manager with an old database keeps its answer from report to report. Host 3 has been dead for long. */
class StandInGrantsTest {
    private final World world = World.withDefaults(3, 3);

    @BeforeEach
    void restoreABackup() {
        world.at(3).powerOff();
        world.run(30_000);
        StoredState backup = world.database.stored;
        world.request(new Request.StopVm(world.on(2).getFirst(), true, 0));
        world.run(2000);
        world.restoreBackup(backup);
        world.run(10_000);
        assertThat(world.state.stored().old()).isTrue();
    }

    private Report last(int host) {
        return world.state.health().get(World.host(host)).report();
    }

    private Event report(int host, List<LeaseObservation> slots, LeaderInstant read, long sentNanos) {
        Report of = last(host);
        List<LeaseStatus> leases = of.leases().stream()
                .map(lease -> lease.with(lease.legs(), read))
                .toList();
        return new Event.HostReported(
                world.now(),
                World.host(host),
                new Report(
                        of.sequence(),
                        leases,
                        of.vms(),
                        of.uplinks(),
                        slots,
                        true,
                        of.watchdog(),
                        of.highestEpoch(),
                        0,
                        0,
                        true,
                        of.managementUplinks(),
                        of.highestCommit(),
                        of.leaseProfile(),
                        sentNanos));
    }

    private Event repeated(int host) {
        return new Event.HostReported(world.now(), World.host(host), last(host));
    }

    private List<Event> eventsOf(int host) {
        List<LeaseObservation> all = last(host).observations();
        LeaseObservation dead = last(host).observationsOf(World.host(3)).getFirst();
        List<Event> events = new ArrayList<>(List.of(
                repeated(host),
                report(host, List.of(), LeaderInstant.UNKNOWN, 1),
                report(host, all, new LeaderInstant(9, 9), 1),
                report(host, all, LeaderInstant.UNKNOWN, 0),
                new Event.HostDisconnected(world.now(), World.host(host))));
        for (LeaseObservation young : List.of(
                FewWitnesses.withoutRuns(dead, dead.generation(), 1000),
                FewWitnesses.withoutRuns(dead, dead.generation() + 1, 1000),
                new LeaseObservation(
                        dead.datastore(),
                        dead.host(),
                        dead.generation(),
                        dead.sequence(),
                        1000,
                        true,
                        dead.management(),
                        dead.business(),
                        0,
                        dead.vms()))) {
            events.add(report(host, List.of(young), LeaderInstant.UNKNOWN, 1));
        }
        return events;
    }

    private static boolean grants(Step step) {
        return step.commands().stream().anyMatch(Command.Grant.class::isInstance);
    }

    /** The same knowledge of the hosts, and no former answer. */
    private static State unjudged(State state) {
        return State.recall(
                state.stored(),
                new State.Memory(true, 0, state.memory().health(), State.restore(state.stored()).working));
    }

    private static void compare(State state, List<Event> events, int depth, Set<Boolean> answers) {
        for (Event event : events) {
            Step step = Core.step(state, event);
            assertThat(grants(step)).as("%s", event).isEqualTo(grants(Core.step(unjudged(state), event)));
            answers.add(grants(step));
            if (depth > 1) {
                compare(step.state(), events, depth - 1, answers);
            }
        }
    }

    @Test
    void theKeptAnswerIsThatOfAFreshLookAfterAnyThreeEvents() {
        List<Event> events = eventsOf(1);
        events.addAll(eventsOf(2));
        Set<Boolean> answers = new HashSet<>();
        compare(world.state, events, 3, answers);
        assertThat(answers).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void aReportWithoutNewsReadsNoOtherReport() {
        State judged = Core.step(world.state, repeated(1)).state();
        // No event brings this report, so only a look at the whole cluster can find it.
        List<HostHealth> planted = Core.step(judged, report(2, List.of(), new LeaderInstant(9, 9), 1))
                .state()
                .memory()
                .health();
        State state = State.recall(judged.stored(), new State.Memory(true, 0, planted, judged.working));
        assertThat(grants(Core.step(state, repeated(1)))).isTrue();
        assertThat(grants(Core.step(unjudged(state), repeated(1)))).isFalse();
    }
}
