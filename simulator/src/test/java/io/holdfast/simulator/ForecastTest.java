package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.Forecasting;
import io.holdfast.core.forecast.FailureHistory;
import io.holdfast.core.forecast.FailureKind;
import io.holdfast.core.forecast.Forecast;
import io.holdfast.core.forecast.MonteCarlo;
import io.holdfast.simulator.world.Dice;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The forecast agrees with a simulated century. {@code HOLDFAST_FORECAST_CLUSTERS} asks for more clusters. */
class ForecastTest {
    private static final int CLUSTERS =
            Integer.parseInt(System.getenv().getOrDefault("HOLDFAST_FORECAST_CLUSTERS", "2"));

    /** The first cluster bears each failure today, and the second does not. Their centuries go the other way. */
    @Test
    void theIntervalKnowsThatFailoversOpenAndCloseGaps() {
        for (long seed : List.of(144L, 188L)) {
            FullCluster cluster = new FullCluster(seed);
            Century simulation = new Century(cluster);
            MonteCarlo.Result years = forecast(cluster, seed).years();
            assertThat(simulation.run(new Dice(~seed)).values().stream()
                            .mapToDouble(each -> each)
                            .sum())
                    .as("seed %d", seed)
                    .isBetween(years.lowMillis(), years.highMillis());
        }
    }

    private static Forecast forecast(FullCluster cluster, long seed) {
        return new Forecasting(cluster.state(), cluster.now(), FullCluster.PAIR, new SplittableRandom(seed)::nextDouble)
                .run(new FailureHistory(0), () -> true);
    }

    @Test
    void aSimulatedCenturyLiesWithinTheInterval() {
        int inside = 0;
        int close = 0;
        // Seeds up to 400 were seen while the model was made, so they prove nothing.
        for (long seed = 1001; seed <= 1000 + CLUSTERS; seed++) {
            FullCluster cluster = new FullCluster(seed);
            Century simulation = new Century(cluster);
            Forecast forecast = forecast(cluster, seed);
            Map<FailureKind, Double> century = simulation.run(new Dice(~seed));
            double simulated =
                    century.values().stream().mapToDouble(each -> each).sum();
            boolean agrees = simulated >= forecast.years().lowMillis()
                    && simulated <= forecast.years().highMillis();
            inside += agrees ? 1 : 0;
            close += Math.abs(simulated - forecast.downMillis()) <= forecast.downMillis() / 4 ? 1 : 0;
            System.out.println("Seed " + seed + (agrees ? " inside" : " OUTSIDE") + ": forecast "
                    + forecast.causes().stream()
                            .map(cause -> Math.round(cause.downMillis()))
                            .toList() + ", simulated "
                    + century.values().stream().map(Math::round).toList());
        }
        System.out.println(
                "Of " + CLUSTERS + " clusters, " + inside + " lie in the interval, " + close + " within 25 %");
        assertThat(100 * inside).isGreaterThanOrEqualTo(95 * CLUSTERS);
    }
}
