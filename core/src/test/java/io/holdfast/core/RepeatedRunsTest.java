package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.HaMode;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A large cluster skips the runs of a report that repeats the last one. Whatever is news must count at once. */
class RepeatedRunsTest {
    private final World world = new World(40).withVms(3);

    @Test
    void aChangeOfTheStoredStateMeetsTheNextReport() {
        for (int vm = 1; vm <= 3; vm++) {
            assertThat(world.request(new Request.SetHaMode(HaMode.FREEZE))).isNull();
            assertThat(world.request(new Request.SetRequestedState(World.vm(vm), RequestedState.STOPPED)))
                    .isNull();
            world.run(3000);
            assertThat(world.sent(Command.StopVm.class)).hasSize(vm - 1);

            assertThat(world.request(new Request.SetHaMode(HaMode.ACTIVE))).isNull();
            world.run(600);

            assertThat(world.sent(Command.StopVm.class)).hasSize(vm);
        }
    }

    @Test
    void aCrashIsSeenInTheNextReport() {
        for (int vm = 1; vm <= 3; vm++) {
            world.run(3000);
            Placement run = world.placement(vm);
            Objects.requireNonNull(world.hosts.get(run.host())).end(run.vm(), EndCause.CRASHED);
            world.run(600);
            assertThat(world.placement(vm)).isNotEqualTo(run);
        }
    }
}
