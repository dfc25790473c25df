package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Change;
import io.holdfast.core.StoredState;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.simulator.fault.FaultKind;
import io.holdfast.simulator.fault.Schedule;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** As under an older manager. */
    private static final class ReadsAll extends ProductRules {
        @Override
        public boolean witnessesSuffice() {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({"13, 50", "40, 100"})
    void everyInvariantHoldsWhileMostSlotsAreUnread(int hosts, int fewerSeeds) {
        Options options = new Options(hosts, hosts, List.of(FaultKind.values()));
        for (long seed = 1; seed <= SEEDS / fewerSeeds; seed++) {
            assertThat(History.run(seed, options, ProductRules.REAL, null, false)
                            .violation())
                    .as("seed " + seed)
                    .isNull();
        }
    }

    /** Of 13 hosts, 11, 7 and 3 witness host 12. Of 40 hosts, 38, 25 and 12 witness host 39. */
    @ParameterizedTest
    @CsvSource({
        "13, power-off, 9 10 11 12, '', 0",
        "13, power-off, 12 11 7 3, '', 1000",
        "13, power-cut, 12 11 7 3, '', 1000",
        "13, power-off, 12, management-cut, 0",
        "13, power-off, 12, storage-cut, 0",
        "13, power-off, 12, agent-broken, 0",
        "40, power-off, 39 38 25 12, '', 1000"
    })
    void unreadSlotsDelayOnlyTheHostThatDiesWithAllItsWitnesses(
            int hosts, String death, String dying, String ofWitnesses, long millis) {
        // Quiet time is skipped. This fault has the agents live until they read little.
        StringBuilder faults = new StringBuilder("100000/storage-repeats@10000+48000:0.0");
        if (!ofWitnesses.isEmpty()) {
            Stream.of(11, 7, 3).forEach(host -> faults.append(",%s@20000+65000:%d.0".formatted(ofWitnesses, host)));
        }
        Stream.of(dying.split(" ", -1)).forEach(host -> faults.append(",%s@60000+35000:%s.0".formatted(death, host)));
        long before = proofMillis(hosts, new ReadsAll(), faults.toString());
        long after = proofMillis(hosts, ProductRules.REAL, faults.toString());
        System.out.printf(
                "%d hosts, %s of %s %s: %d ms, and %d with all slots read%n",
                hosts, death, dying, ofWitnesses, after, before);
        // In the two histories, the fault falls at different instants between two reports.
        assertThat(after).isLessThanOrEqualTo(before + millis + 500);
    }

    /** Simulated time until a run on the last host is proven to have ended. */
    private static long proofMillis(int hosts, ProductRules rules, String faults) {
        Map<Integer, Long> proven = new HashMap<>();
        Invariant watcher = new Invariant() {
            @Override
            public void beforeChange(World world, StoredState stored, long epoch, Change change, List<Change> all) {
                long millis = world.totalNanos() / 1_000_000 - 60_000;
                if (millis > 0
                        && change instanceof Change.PutPlacement put
                        && !put.placement().live()) {
                    proven.putIfAbsent(world.host(put.placement().host()).index, millis);
                }
            }
        };
        Options options = new Options(hosts, 2 * hosts, List.of(FaultKind.POWER_OFF), LeaseProfile.FAST);
        assertThat(History.watch(90, options, rules, Schedule.parse(faults), watcher)
                        .violation())
                .isNull();
        return Objects.requireNonNull(proven.get(hosts - 1));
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
