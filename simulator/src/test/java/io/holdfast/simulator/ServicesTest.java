package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.StoredState;
import io.holdfast.core.guests.Service;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimProbes;
import io.holdfast.simulator.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Random histories in which every guest is probed, and would be reset. No healthy one may be. */
class ServicesTest {
    private static final class Probed implements Invariant {
        private @Nullable SimProbes probes;
        private int outagesEnded;

        @Override
        public void commanded(World world, SimManager manager, Command command) {
            probes = probes == null ? new SimProbes(world) : probes;
        }

        @Override
        public void beforeChange(World world, StoredState stored, long epoch, Change change, List<Change> all) {
            if (change instanceof Change.PutService put
                    && put.service().status().stage() == Service.Stage.UP
                    && stored.services().get(put.service().name()) instanceof Service before
                    && before.status().stage() == Service.Stage.DOWN) {
                outagesEnded++;
            }
        }
    }

    @Test
    void probesAndResetsBreakNoInvariant() {
        int outages = 0;
        for (long seed = 1; seed <= 150; seed++) {
            Probed watcher = new Probed();
            History.Outcome outcome = History.watch(
                    seed, Options.DEFAULT, ProductRules.REAL, History.schedule(seed, Options.DEFAULT), watcher);

            assertThat(outcome.violation())
                    .as("seed %d: %s", seed, outcome.schedule())
                    .isNull();
            outages += watcher.outagesEnded;
        }
        assertThat(outages).isGreaterThan(100);
    }
}
