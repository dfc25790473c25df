package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.VmId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A time server steps the manager's wall clock. No verdict, proof or start may depend on that clock. */
class ClockStepTest {
    private final World world = new World(3).withVms(6);

    @ParameterizedTest
    @ValueSource(ints = {-400, -1, 1, 400})
    void aHealthyClusterIsLeftAlone(int days) {
        int starts = world.sent(Command.StartVm.class).size();

        world.wallStepMillis = Duration.ofDays(days).toMillis();
        world.run(60_000);

        assertThat(world.sent(Command.StartVm.class)).hasSize(starts);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
        assertThat(world.state.failovers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-400, -1, 1, 400})
    void aLeaseExpiresNeitherSoonerNorLater(int days) {
        assertThat(millisToRestart(world, days)).isEqualTo(millisToRestart(new World(3).withVms(6), 0));
    }

    private static long millisToRestart(World world, int days) {
        List<VmId> lost = world.on(1);
        world.at(1).bmcDead = true;
        world.at(1).powerOff();
        world.run(3000);
        world.wallStepMillis = Duration.ofDays(days).toMillis();
        return world.until(60_000, () -> lost.stream().allMatch(vm -> world.runningOn(vm) != null));
    }
}
