package io.holdfast.protocol.site;

/**
 * A host's site lease. Its legs are grants of the standby site and of the site witness. Each counts from the instant at
 * which its request was sent. Unlike a host lease it comes back with any grant, for none follows a proof.
 *
 * @param standbyNanos by a clock that is above 0; 0: never
 */
public record SiteLeaseRule(long standbyNanos, long witnessNanos) {
    public static final SiteLeaseRule NONE = new SiteLeaseRule(0, 0);

    public static final int RENEW_MILLIS = 2000;

    /** E: so long after the last grant no guest runs. Sites of different releases count on it, so it never changes. */
    public static final int EXPIRY_MILLIS = 35_000;

    private static final int LONGEST_LOSS_MILLIS = 30_000;
    private static final int SHORTEST_LOSS_MILLIS = 10_000;

    /** What is left of E when two clocks err by 1 % each. */
    private static final int BUDGET_MILLIS = EXPIRY_MILLIS * 99 / 101;

    /** Whether a watchdog that resets its host so long after the loss can back the lease. */
    public static boolean backedBy(long resetMillis) {
        return BUDGET_MILLIS - resetMillis >= SHORTEST_LOSS_MILLIS;
    }

    /** F. The standby knows no host of the primary, so a slow watchdog shortens F, and E stays. */
    public static long lossNanos(long resetMillis) {
        return (backedBy(resetMillis)
                        ? Math.min(LONGEST_LOSS_MILLIS, BUDGET_MILLIS - resetMillis)
                        : LONGEST_LOSS_MILLIS)
                * 1_000_000L;
    }

    public SiteLeaseRule granted(boolean byWitness, long sentNanos) {
        return byWitness
                ? new SiteLeaseRule(standbyNanos, Math.max(witnessNanos, sentNanos))
                : new SiteLeaseRule(Math.max(standbyNanos, sentNanos), witnessNanos);
    }

    /** From this instant on its guests must be frozen. */
    public long untilNanos(long lossNanos) {
        long younger = Math.max(standbyNanos, witnessNanos);
        return younger == 0 ? 0 : younger + lossNanos;
    }

    /** Half of F is left, so what begins now has the time to get a process that can be frozen. */
    public boolean fresh(long lossNanos, long nowNanos) {
        return nowNanos < untilNanos(lossNanos / 2);
    }

    /** The lease if it had only this leg. */
    public SiteLeaseRule leg(boolean ofWitness) {
        return NONE.granted(ofWitness, ofWitness ? witnessNanos : standbyNanos);
    }
}
