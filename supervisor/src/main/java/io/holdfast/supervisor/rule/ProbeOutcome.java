package io.holdfast.supervisor.rule;

/** What a probe of a service found. */
public enum ProbeOutcome {
    /** It answered as it should. */
    GOOD,
    /** It answered, but with an error. */
    BAD,
    /** Its process lives, but nobody answers at its address (refused at once). */
    REFUSED,
    /** No answer within the probe's time limit: hung, or the machine is overloaded. */
    SILENT,
    /** Its process is stopped by a signal: it is not slow, and no waiting helps. */
    STOPPED,
    /** Its process doesn't exist. */
    GONE
}
