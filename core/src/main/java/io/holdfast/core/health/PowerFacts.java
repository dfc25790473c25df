package io.holdfast.core.health;

import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.patience.BmcSign;

/**
 * What a new leader must know of a host's BMC, and of the times that HA has switched the host off.
 *
 * @param bmcFailed the BMC gave no answer while the host was well, so its silence says nothing of the host's power
 * @param bmcQuick it answered quickly while the host was well, so an answer that is long overdue will not come
 * @param signShown the BMC has shown a sign of life that moved, in the host's present boot
 * @param fencedMillis wall clock of the latest forced power-off; 0: none
 * @param fencedBeforeMillis the same of the one before it
 * @param leftOff nobody has switched the host on since
 */
public record PowerFacts(
        boolean bmcFailed,
        boolean bmcQuick,
        boolean signShown,
        long fencedMillis,
        long fencedBeforeMillis,
        boolean leftOff) {
    /** The longest read of a BMC that counts as quick. */
    public static final long QUICK_MILLIS = 2500;

    /** Of a host that was never fenced, and whose BMC has not failed. */
    public static final PowerFacts NONE = new PowerFacts(false, false, false, 0, 0, false);

    private PowerFacts withBmc(boolean failed, boolean quick, boolean sign) {
        return new PowerFacts(failed, quick, sign, fencedMillis, fencedBeforeMillis, leftOff);
    }

    /** After a regular read of the BMC of a host that reports. A sign that stands still now tells of no hang later. */
    public PowerFacts ofWellHost(PowerState answer, long tookMillis, BmcSign sign, long wallMillis) {
        boolean shown = !sign.equals(BmcSign.NONE) && !sign.stopped() && (signShown || sign.movedNanos() != 0);
        PowerFacts read =
                withBmc(answer != PowerState.ON && answer != PowerState.OFF, tookMillis <= QUICK_MILLIS, shown);
        return wallMillis - fencedMillis > Bmc.MOST_TIMEOUT_MILLIS ? read.released() : read;
    }

    /** HA switches the host off now. A command that is repeated is the same fence. */
    public PowerFacts fenced(long wallMillis) {
        return leftOff ? this : new PowerFacts(bmcFailed, bmcQuick, signShown, wallMillis, fencedMillis, true);
    }

    /** The BMC has taken a power-off. That of a fence may have hit a boot that the host had only just told of. */
    public PowerFacts switchedOff(long wallMillis) {
        boolean fence = wallMillis - fencedMillis <= Bmc.MOST_TIMEOUT_MILLIS;
        return new PowerFacts(bmcFailed, bmcQuick, signShown, fencedMillis, fencedBeforeMillis, leftOff || fence);
    }

    /** The host is on, or is no longer HA's to switch on. */
    public PowerFacts released() {
        return new PowerFacts(bmcFailed, bmcQuick, signShown, fencedMillis, fencedBeforeMillis, false);
    }

    /** The host has booted. */
    public PowerFacts booted() {
        return released().withBmc(bmcFailed, bmcQuick, false);
    }
}
