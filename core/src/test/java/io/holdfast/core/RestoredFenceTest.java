package io.holdfast.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.inventory.VmId;
import org.junit.jupiter.api.Test;

/** A manager tells programs of a guest's end only when it would have noticed that its database is old. */
class RestoredFenceTest {
    private static final VmId DB = World.vm(1);

    private final World world = World.withDefaults(3, 2);

    private boolean toldEnded() {
        return GuestFences.guestRun(world.state, DB)
                        <= world.state.stored().fence(DB).endedRun()
                && GuestFences.mayTell(world.state, DB);
    }

    private void stop() {
        assertThat(world.request(new Request.StopVm(DB, true, 0))).isNull();
        world.until(5000, this::toldEnded);
    }

    private void start() {
        assertThat(world.request(new Request.StartVm(DB))).isNull();
        world.until(5000, () -> world.runningOn(DB) != null);
    }

    private void neverToldEnded() {
        for (int millis = 0; millis < 30_000; millis += 100) {
            world.run(100);
            assertThat(toldEnded()).as("after %d ms", millis).isFalse();
        }
        assertThat(world.runningOn(DB)).isNotNull();
    }

    @Test
    void aRestoredManagerThatHearsNoHostDeclaresNoEnd() {
        stop();
        StoredState backup = world.database.stored;
        start();
        world.hosts.values().forEach(host -> host.managementCut = true);
        world.restoreBackup(backup);
        assertThat(world.request(new Request.FenceVm(DB, 0, true, true))).isNull();
        neverToldEnded();
    }

    @Test
    void aHostThatKnowsNoMoreThanTheBackupAndReadsNoSlotsIsNoWitness() {
        stop();
        FakeHost blind = world.at(3);
        blind.managementCut = blind.storageCut = true;
        world.run(20_000);
        StoredState backup = world.database.stored;
        start();
        world.hosts.values().forEach(host -> host.managementCut = host != blind);
        world.restoreBackup(backup);
        neverToldEnded();
        assertThat(requireNonNull(world.state.health().get(blind.id)).reporting())
                .isTrue();
    }

    @Test
    void oneHostThatShowsAllSlotsIsEnough() {
        stop();
        world.at(1).managementCut = world.at(2).managementCut = true;
        world.restartManager();
        world.until(8000, this::toldEnded);
    }

    @Test
    void soAreTheReportsOfAllHostsWhileTheStorageIsAway() {
        stop();
        world.hosts.values().forEach(host -> host.storageCut = true);
        world.run(5000);
        world.restartManager();
        world.until(1000, this::toldEnded);
    }
}
