package io.holdfast.core.guests;

import io.holdfast.core.inventory.VmId;

/**
 * What a leader has seen of one guest by one service's probe. It lasts over live moves, and ends with the guest.
 * Instants are monotonic nanoseconds.
 *
 * @param startedNanos when its process began to run; 0: before this leader
 * @param answered it has answered since then
 * @param failures in a row
 * @param failingNanos the first of them
 * @param heardNanos the last probe that could be made; 0: none
 * @param explainedNanos the last failure that had a cause outside the guest; 0: none
 * @param detail why the last one gave no answer
 */
public record ProbeSight(
        long startedNanos,
        boolean answered,
        int failures,
        long failingNanos,
        long heardNanos,
        long explainedNanos,
        String detail) {
    public static final ProbeSight NONE = started(0);
    /** Six probes of a service that is well. */
    public static final long FRESH_NANOS = 30_000_000_000L;

    public static ProbeSight started(long nanos) {
        return new ProbeSight(nanos, false, 0, 0, 0, 0, "");
    }

    /** Its key in the leader's memory. */
    public static String key(String service, VmId vm) {
        return service + "/" + vm.value();
    }

    public ProbeSight after(Probe.Result result, String why, long nanos) {
        return switch (result) {
            case ANSWERS -> new ProbeSight(startedNanos, true, 0, 0, nanos, 0, "");
            case FAILS -> {
                boolean goesOn = failures > 0 && nanos - heardNanos <= FRESH_NANOS;
                int inARow = goesOn ? failures + 1 : 1;
                yield new ProbeSight(
                        startedNanos, answered, inARow, goesOn ? failingNanos : nanos, nanos, explainedNanos, why);
            }
            case NOT_ASKED ->
                new ProbeSight(startedNanos, answered, failures, failingNanos, heardNanos, explainedNanos, why);
        };
    }

    /** The last failure has a cause outside the guest. */
    public ProbeSight explained() {
        return new ProbeSight(startedNanos, answered, failures, failingNanos, heardNanos, heardNanos, detail);
    }

    /** For how long it has failed without such a cause. */
    public long unexplainedNanos() {
        long failing = heardNanos - failingNanos;
        return explainedNanos == 0 ? failing : Math.min(failing, heardNanos - explainedNanos);
    }

    /** It was seen to start, and has not answered yet. */
    public boolean boots() {
        return startedNanos != 0 && !answered;
    }

    /** One lost probe of a guest that has answered means nothing yet. */
    public boolean fails() {
        return failures >= (answered ? 2 : 1);
    }

    public boolean fresh(long nanos) {
        return heardNanos != 0 && nanos - heardNanos <= FRESH_NANOS;
    }
}
