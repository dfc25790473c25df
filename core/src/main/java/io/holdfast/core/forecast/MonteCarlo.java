package io.holdfast.core.forecast;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/** Draws years at random: first the rates, which nobody knows exactly, and then the failures of that year. */
public final class MonteCarlo {
    private static final int YEARS = 10_000;

    /** The downtime that 99.99 % allows. */
    private static final double GOAL_MILLIS = FailureKind.YEAR_MILLIS / 10_000;

    private MonteCarlo() {}

    /**
     * Failures that are equally likely.
     *
     * @param perYear how often any of them happens
     * @param twoParts two parts must fail, so an error of the rate counts twice
     * @param costs the downtime after each failure that was played, in milliseconds; not empty
     * @param sampled some were not played
     * @param drifts what each future with other places of the VMs adds to the mean cost; empty: nothing. All risks list
     *     the futures in the same order.
     */
    public record Risk(
            FailureRate rate,
            double perYear,
            boolean twoParts,
            List<Double> costs,
            boolean sampled,
            List<Double> drifts) {
        /** The expected downtime in a year. */
        public double downMillis() {
            return perYear * costs.stream().mapToDouble(cost -> cost).average().orElseThrow();
        }
    }

    /**
     * What the drawn years show.
     *
     * @param lowMillis with {@code highMillis}, the 95 % interval of the expected downtime
     * @param badYearMillis one year in a hundred is worse
     * @param fourNines the share of years with at least 99.99 %, 0 to 1
     */
    public record Result(double lowMillis, double highMillis, double badYearMillis, double fourNines) {}

    /** Draws the years with numbers from 0 to less than 1. */
    public static Result run(List<Risk> risks, DoubleSupplier uniform) {
        double[] expected = new double[YEARS];
        double[] happened = new double[YEARS];
        for (int year = 0; year < YEARS; year++) {
            Map<FailureRate, Double> factors = new HashMap<>();
            // Nobody knows when the VMs will move: half of the years have today's places, and half those of a future.
            double future = 2 * uniform.getAsDouble() - 1;
            for (Risk risk : risks) {
                double factor = factors.computeIfAbsent(risk.rate(), rate -> rate.drawFactor(uniform));
                double perYear = risk.perYear() * (risk.twoParts() ? factor * factor : factor);
                expected[year] += perYear * Math.max(0, meanCost(risk, uniform) + drift(risk, future));
                for (double at = pause(uniform); at < perYear; at += pause(uniform)) {
                    happened[year] += anyCost(risk, uniform);
                }
            }
        }
        Arrays.sort(expected);
        Arrays.sort(happened);
        return new Result(
                expected[YEARS / 40],
                expected[YEARS - YEARS / 40],
                happened[YEARS - YEARS / 100],
                (double) Arrays.stream(happened)
                                .filter(millis -> millis <= GOAL_MILLIS)
                                .count()
                        / YEARS);
    }

    private static double drift(Risk risk, double future) {
        return future < 0 || risk.drifts().isEmpty()
                ? 0
                : risk.drifts().get((int) (future * risk.drifts().size()));
    }

    /** A sample is drawn anew (bootstrap), so that its error widens the interval. */
    private static double meanCost(Risk risk, DoubleSupplier uniform) {
        double sum = 0;
        for (double cost : risk.costs()) {
            sum += risk.sampled() ? anyCost(risk, uniform) : cost;
        }
        return sum / risk.costs().size();
    }

    private static double anyCost(Risk risk, DoubleSupplier uniform) {
        return risk.costs().get((int) (uniform.getAsDouble() * risk.costs().size()));
    }

    private static double pause(DoubleSupplier uniform) {
        return -Math.log(1 - uniform.getAsDouble());
    }
}
