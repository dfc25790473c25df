package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.inventory.HostId;
import java.util.function.BiFunction;
import java.util.stream.Stream;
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

    /** @param shown what an observer reports in place of the dead host's slot */
    private boolean aRestoredManagerGrants(BiFunction<HostId, LeaseObservation, Stream<LeaseObservation>> shown) {
        StoredState backup = world.database.stored;
        world.request(new Request.StopVm(world.on(2).getFirst(), true, 0));
        world.run(2000);
        world.restoreBackup(backup);
        world.told = (host, report) -> FewWitnesses.with(
                report,
                report.observations().stream()
                        .flatMap(seen -> dead(seen) ? shown.apply(host, seen) : Stream.of(seen))
                        .toList());
        world.run(10_000);
        assertThat(world.state.stored().old()).isTrue();
        world.commands.clear();
        world.run(1000);
        return !world.sent(Command.Grant.class).isEmpty();
    }

    private static LeaseObservation lately(LeaseObservation seen, int laterGenerations) {
        return FewWitnesses.withoutRuns(seen, seen.generation() + laterGenerations, 1000);
    }

    @Test
    void aLateReaderOfADeadHostStopsNoGrantOfARestoredManager() {
        assertThat(aRestoredManagerGrants(
                        (host, seen) -> Stream.of(host.equals(World.host(1)) ? lately(seen, 0) : seen)))
                .isTrue();
    }

    @Test
    void aReaderOfALaterWriteStopsThoseGrants() {
        assertThat(aRestoredManagerGrants(
                        (host, seen) -> Stream.of(host.equals(World.host(2)) ? lately(seen, 1) : seen)))
                .isFalse();
    }

    @Test
    void aWitnessThatHasNotSeenTheExpiryStopsThoseGrants() {
        assertThat(aRestoredManagerGrants((host, seen) -> Stream.of(
                        host.equals(World.host(1))
                                ? seen
                                : new LeaseObservation(
                                        seen.datastore(),
                                        seen.host(),
                                        seen.generation(),
                                        seen.sequence(),
                                        1000,
                                        true,
                                        seen.management(),
                                        seen.business(),
                                        0,
                                        seen.vms()))))
                .isFalse();
    }

    @Test
    void lateReadersAloneShowNoHostDead() {
        assertThat(aRestoredManagerGrants((_, seen) -> Stream.of(lately(seen, 0))))
                .isFalse();
    }

    @Test
    void aSlotThatNobodyReadsShowsNoHostDead() {
        assertThat(aRestoredManagerGrants((_, _) -> Stream.empty())).isFalse();
    }
}
