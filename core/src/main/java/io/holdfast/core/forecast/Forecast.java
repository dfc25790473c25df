package io.holdfast.core.forecast;

import io.holdfast.core.text.Sentence;
import java.util.List;

/**
 * The unplanned downtime that a cluster has to expect. All times are milliseconds a year of the average VM.
 *
 * @param vms how many VMs run and would be restarted by HA
 * @param played of the {@code possible} single failures; the others are estimated from these
 * @param improvements three at most, the best first
 */
public record Forecast(
        int vms,
        int played,
        int possible,
        MonteCarlo.Result years,
        List<Cause> causes,
        List<Improvement> improvements) {
    /** The downtime that one kind of failure causes. */
    public record Cause(FailureRate rate, double downMillis) {}

    /** A change, and the downtime that it would save if it were the only one. */
    public record Improvement(Sentence change, double savedMillis) {}

    /** The expected downtime. */
    public double downMillis() {
        return causes.stream().mapToDouble(Cause::downMillis).sum();
    }

    /** The expected availability, rounded down to four decimals. */
    public double percent() {
        return Math.max(0, Math.floor(1e6 * (1 - downMillis() / FailureKind.YEAR_MILLIS)) / 1e4);
    }
}
