package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.health.LeaseObservation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Host 3 has been dead for long, and host 2 is its witness. */
class UnreadSlotsTest {
    private final World world = World.withDefaults(3, 3);

    @BeforeEach
    void oneIsDead() {
        world.at(3).powerOff();
        world.run(30_000);
    }

    private static boolean dead(LeaseObservation seen) {
        return seen.host().equals(World.host(3));
    }

    @Test
    void aNewLeaderTakesTheWordOfAWitnessThatASlotIsBlank() {
        world.told = (host, report) -> FewWitnesses.ofTheNext(
                host,
                FewWitnesses.with(
                        report,
                        report.observations().stream()
                                .map(seen ->
                                        dead(seen) ? FewWitnesses.withoutRuns(seen, 0, seen.unchangedMillis()) : seen)
                                .toList()));
        world.restartManager();
        world.run(10_000);
        assertThat(HostCapacity.examined(new StepDraft(world.state, world.now()), World.host(1), FakeHost.STORE))
                .isTrue();
    }

    @Test
    void aLateReaderOfADeadHostStopsNoGrantOfARestoredManager() {
        StoredState backup = world.database.stored;
        world.request(new Request.StopVm(world.on(2).getFirst(), true, 0));
        world.run(2000);
        world.restoreBackup(backup);
        world.told = (host, report) -> FewWitnesses.with(
                report,
                report.observations().stream()
                        .map(seen -> dead(seen) && host.equals(World.host(1))
                                ? FewWitnesses.withoutRuns(seen, seen.generation(), 1000)
                                : seen)
                        .toList());
        world.run(10_000);
        assertThat(world.state.stored().old()).isTrue();
        world.commands.clear();
        world.run(1000);
        assertThat(world.sent(Command.Grant.class)).isNotEmpty();
    }
}
