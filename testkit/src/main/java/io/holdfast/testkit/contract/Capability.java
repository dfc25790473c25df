package io.holdfast.testkit.contract;

/** A part of the agent that a played host may lack altogether. */
public enum Capability {
    /** It stops runs, and reports their ends until they are acknowledged. */
    STOPS,
    /** It reports more than one end of the same VM at a time. */
    SEVERAL_ENDS,
    /** It answers a wake, a cancellation and an acknowledgement. */
    PLAIN_ANSWERS,
    /** It can lose its storage. Grants then carry its lease, or it parks its runs. */
    LEASE_LOSS,
    LIVE_MIGRATION
}
