package io.holdfast.core.forecast;

import java.util.function.DoubleSupplier;

/**
 * A default rate mixed with a cluster's own history: the gamma posterior of a Poisson rate.
 *
 * @param seen failures in the history
 * @param partYears the length of the history, times the number of parts
 */
public record FailureRate(FailureKind kind, int seen, double partYears) {
    /** The default weighs as much as two failures seen. */
    private static final int WEIGHT_OF_DEFAULT = 2;

    /** Limits the work. The interval of a longer history is a little too wide. */
    private static final int MOST_TERMS = 100;

    /** The expected failures of one part in a year. */
    public double perYear() {
        return (WEIGHT_OF_DEFAULT + seen) / (WEIGHT_OF_DEFAULT / kind.perYear + partYears);
    }

    /** By which factor the true rate may differ. A gamma variate is a sum of exponential ones. */
    double drawFactor(DoubleSupplier uniform) {
        int terms = Math.min(MOST_TERMS, WEIGHT_OF_DEFAULT + seen);
        double sum = 0;
        for (int term = 0; term < terms; term++) {
            sum -= Math.log(1 - uniform.getAsDouble());
        }
        return sum / terms;
    }
}
