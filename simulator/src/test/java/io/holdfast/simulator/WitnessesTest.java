package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.simulator.fault.FaultKind;
import io.holdfast.simulator.world.ProductRules;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Histories in which agents leave healthy hosts out of their reports. More of them: {@code -Dholdfast.seeds=N}. */
class WitnessesTest {
    private static final long SEEDS = Long.getLong("holdfast.seeds", 100);

    /** The hardest case: a single fault takes all witnesses of a host. */
    static class OneWitness extends ProductRules {
        @Override
        public int witnesses(int hosts) {
            return 1;
        }
    }

    @Test
    void everyInvariantHoldsWithOneWitness() {
        Options options = new Options(4, 6, List.of(FaultKind.values()));
        assertThat(LongStream.rangeClosed(1, SEEDS)
                        .mapToObj(seed -> History.run(seed, options, new OneWitness(), null, false))
                        .filter(outcome -> outcome.violation() != null)
                        .map(outcome -> outcome.seed() + ": " + outcome.violation()))
                .isEmpty();
    }

    /** With whole reports, a quarter of the restarts take up to 2.1 simulated seconds (150 histories). */
    @Test
    void aFailoverByTheBmcIsAsFastAsWithWholeReports() {
        Options options = new Options(10, 20, List.of(FaultKind.POWER_OFF));
        List<Long> millis = LongStream.rangeClosed(1, 15)
                .mapToObj(seed -> History.run(seed, options, ProductRules.REAL, null, false))
                .flatMap(outcome -> outcome.recoveryMillis().getOrDefault("DEAD", List.of()).stream())
                .sorted()
                .toList();
        assertThat(millis.get(millis.size() / 4)).isLessThan(2400);
    }
}
