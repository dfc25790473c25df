package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.holdfast.core.decision.readiness.Forecasting;
import io.holdfast.core.forecast.FailureHistory;
import io.holdfast.core.forecast.FailureKind;
import io.holdfast.core.forecast.FailureRate;
import io.holdfast.core.forecast.Forecast;
import io.holdfast.core.forecast.MonteCarlo;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Figures that can be worked out by hand. The simulator's test of the same name compares with a long simulation. */
class ForecastTest {
    private static Forecast of(World world, boolean timeLeft) {
        var facts = new ManagerFacts("test", null, Set.of(), null, null, null, Map.of());
        return new Forecasting(world.state, world.now(), facts, new SplittableRandom(1)::nextDouble)
                .run(new FailureHistory(0), () -> timeLeft);
    }

    @Test
    void aPinnedVmWaitsForTheRepairAndEvenASampleFindsIt() {
        World world = new World(4).withVms(8);
        assertThat(world.request(new Request.PutRule(new Rule.VmHost(
                        new RuleId("pin"),
                        true,
                        List.of(world.on(2).getFirst()),
                        List.of(new Rule.HostPriority(World.host(2), 1))))))
                .isNull();
        for (boolean timeLeft : List.of(true, false)) {
            Forecast forecast = of(world, timeLeft);
            assertThat(forecast.played() == forecast.possible()).isEqualTo(timeLeft);
            assertThat(forecast.causes().getFirst().downMillis()).isCloseTo(0.08 * 86_400_000 / 8, withinPercentage(1));
            assertThat(forecast.improvements()).hasSize(3);
            assertThat(forecast.improvements().getFirst().change().message()).isEqualTo(Phrase.IMPROVE_RESTART);
        }
    }

    @Test
    void aBondSavesNineTenthsOfItsUplinksDowntime() {
        World world = new World(3).withVms(3);
        double single = of(world, true).causes().get(2).downMillis();
        world.hosts.values().forEach(host -> host.uplinkMembers = 2);
        world.run(1000);
        assertThat(of(world, true).causes().get(2).downMillis())
                .isPositive()
                .isCloseTo(single / 10, withinPercentage(10));
    }

    /** The quantiles are those of the gamma distribution with the shapes 2 and 50. */
    @Test
    void historyMovesTheRateAndNarrowsTheInterval() {
        var unknown = new FailureRate(FailureKind.HOST, 0, 0);
        var known = new FailureRate(FailureKind.HOST, 48, 75);
        assertThat(known.perYear()).isEqualTo(0.5);
        assertThat(years(unknown).lowMillis()).isCloseTo(0.121, withinPercentage(10));
        assertThat(years(unknown).highMillis()).isCloseTo(2.786, withinPercentage(5));
        assertThat(years(known).highMillis()).isCloseTo(1.296, withinPercentage(2));
        assertThat(years(known).badYearMillis()).isEqualTo(4);
    }

    private static MonteCarlo.Result years(FailureRate rate) {
        return MonteCarlo.run(
                List.of(new MonteCarlo.Risk(rate, 1, false, List.of(1.0), false, List.of())),
                new SplittableRandom(1)::nextDouble);
    }
}
