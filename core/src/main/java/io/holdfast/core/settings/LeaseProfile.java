package io.holdfast.core.settings;

/**
 * The times of the host lease, in milliseconds (safety argument, section 4).
 *
 * @param renewMillis r: the agent rewrites its slot this often
 * @param lossMillis F: age at which a lease generation is lost for good
 * @param killMillis K: within this the agent has killed and reaped every VM with a disk on the lost datastore
 * @param watchdogMillis W: time-out of the host's watchdog
 * @param inFlightMillis X: bound on writes still in flight after a reset
 * @param expiryMillis E: an observer that saw the slot unchanged for this long holds the lease as expired
 * @param clockRateErrorPpm rho: largest rate error of a clock, in parts per million
 */
public record LeaseProfile(
        int renewMillis,
        int lossMillis,
        int killMillis,
        int watchdogMillis,
        int inFlightMillis,
        int expiryMillis,
        int clockRateErrorPpm) {
    /** The default of clusters that were made when a lease had one leg: E = 15 s. */
    public static final LeaseProfile STANDARD = new LeaseProfile(500, 5000, 1000, 6000, 2000, 15_000, 10_000);

    /** The default: E = 8 s. */
    public static final LeaseProfile FAST = new LeaseProfile(500, 3000, 500, 3000, 1000, 8000, 10_000);

    /** Outlasts 30 s without storage and manager, for hosts that have one leg or can't park: E = 50 s. */
    public static final LeaseProfile ARRAY = new LeaseProfile(500, 40_000, 1000, 6000, 2000, 50_000, 10_000);

    /** What follows a pause: TCP's next retry, a new connection, and the first report or renewal. */
    public static final int RESUME_MILLIS = 5000;

    /** A path that pauses no longer than this may outlast F: its writes have ended before the watchdog fires. */
    private static final int SHORT_PAUSE_MILLIS = 3000;

    /** A longer pause of a path counts as this one. */
    private static final int LONGEST_PAUSE_MILLIS = 600_000;

    /** Times that are safe to count with for a host that lives by this profile, by the other, or by parts of both. */
    public LeaseProfile orLonger(LeaseProfile other) {
        long expiry = Math.max(expiryMillis, other.expiryMillis);
        return longest(other, Math.max(expiry, longest(other, expiry).worstCaseMillis()));
    }

    /** These times for a host whose watchdog may take so long. */
    public LeaseProfile withWatchdog(int millis) {
        return orLonger(new LeaseProfile(
                renewMillis, lossMillis, killMillis, millis, inFlightMillis, expiryMillis, clockRateErrorPpm));
    }

    /**
     * These times for a host whose I/O stands still for so long when one path to a SAN falls silent. The lease must
     * outlast that without grants, because the same switch may carry the way to the manager.
     */
    public LeaseProfile withPathPause(long millis) {
        if (millis == 0 || (millis <= SHORT_PAUSE_MILLIS && millis + 2L * renewMillis < lossMillis + watchdogMillis)) {
            return this;
        }
        int loss = Math.clamp(millis, 0, LONGEST_PAUSE_MILLIS) + RESUME_MILLIS;
        return orLonger(new LeaseProfile(0, loss, 0, 0, 0, 0, 0));
    }

    /** Without a renewal for so long, in milliseconds, the storage leg counts as paused. */
    public int pausedMillis() {
        return 4 * renewMillis;
    }

    private LeaseProfile longest(LeaseProfile other, long expiry) {
        return new LeaseProfile(
                Math.max(renewMillis, other.renewMillis),
                Math.max(lossMillis, other.lossMillis),
                Math.max(killMillis, other.killMillis),
                Math.max(watchdogMillis, other.watchdogMillis),
                Math.max(inFlightMillis, other.inFlightMillis),
                Math.clamp(expiry, 0, Integer.MAX_VALUE),
                Math.max(clockRateErrorPpm, other.clockRateErrorPpm));
    }

    /**
     * The smallest E that is safe: {@code (F + K + W + X) * (1 + rho) / (1 - rho)}, rounded up, in milliseconds. It is
     * the worst case from the start of the host's last acknowledged renewal to its last possible write, stretched by a
     * slow clock there and a fast one at the observer.
     */
    public long worstCaseMillis() {
        long sum = (long) lossMillis + killMillis + watchdogMillis + inFlightMillis;
        long numerator = sum * (1_000_000L + clockRateErrorPpm);
        long denominator = 1_000_000L - clockRateErrorPpm;
        return (numerator + denominator - 1) / denominator;
    }

    /**
     * The pause of the storage that a lease outlasts without grants, in milliseconds. A quarter of F, and at least four
     * renewals, is set aside for the age of the lease and for connecting again. An estimate: no proof depends on it.
     */
    public int survivedPauseMillis() {
        return Math.max(0, lossMillis - Math.max(lossMillis / 4, 4 * renewMillis));
    }

    /**
     * True when every time is positive, renewals fit into F at least twice, the clock error is below one half, and E
     * covers the worst case.
     */
    public boolean holds() {
        return renewMillis > 0
                && killMillis > 0
                && watchdogMillis > 0
                && inFlightMillis >= 0
                && clockRateErrorPpm >= 0
                && clockRateErrorPpm < 500_000
                && lossMillis >= 2L * renewMillis
                && expiryMillis >= worstCaseMillis();
    }
}
