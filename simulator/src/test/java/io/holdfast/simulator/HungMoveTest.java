package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Command;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.simulator.fault.Schedule;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.World;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Live moves whose hypervisor hangs, because a storage is away. Random histories ask only what holds after a fault. */
class HungMoveTest {
    private static final long SECOND = 1_000_000_000L;
    /** The first host loses its uplink, so its guests begin to move. */
    private static final String MOVES = "200000/business-cut@40000+150000:0.0,";

    private static final class Moves implements Invariant {
        private final long untilNanos;
        private int begun;

        Moves(long untilSeconds) {
            untilNanos = untilSeconds * SECOND;
        }

        @Override
        public void commanded(World world, SimManager manager, Command command) {
            if (command instanceof Command.MigrateVm move && move.run() == 1) {
                begun++;
                Vm vm = Objects.requireNonNull(world.database.stored().vms().get(move.vm()));
                boolean restarts =
                        vm.priority() != RestartPriority.NEVER && vm.ha().maxRelocations() > 0;
                if (restarts && world.totalNanos() > untilNanos && world.totalNanos() < 180 * SECOND) {
                    throw violated(move.vm() + " is still being moved from " + move.host());
                }
            }
        }
    }

    @Test
    void noMoveWaitsForASourceThatAloneHasLostItsStorage() {
        play("storage-unplugged@41500+148000:0.0,storage-unplugged@41500+148000:0.1", 70);
    }

    @Test
    void pauseOfAllStorageDuringMovesEndsNoGuest() {
        play("storage-stalled@42000+100000:0.0,storage-stalled@42000+100000:0.1", 200);
    }

    private static void play(String faults, long movesUntilSeconds) {
        int moves = 0;
        for (long seed = 1; seed <= 20; seed++) {
            Moves watcher = new Moves(movesUntilSeconds);
            History.Outcome outcome =
                    History.watch(seed, Options.DEFAULT, ProductRules.REAL, Schedule.parse(MOVES + faults), watcher);
            assertThat(outcome.violation()).as("seed %d", seed).isNull();
            moves += watcher.begun;
        }
        assertThat(moves).isGreaterThan(10);
    }
}
