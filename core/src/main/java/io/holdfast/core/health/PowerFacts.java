package io.holdfast.core.health;

/**
 * What a new leader must know of a host's BMC, and of the times that HA has switched the host off.
 *
 * @param bmcFailed the BMC gave no answer while the host was well, so its silence says nothing of the host's power
 * @param signShown the BMC has shown a sign of life that moved, in the host's present boot
 * @param fencedMillis wall clock of the latest forced power-off; 0: none
 * @param fencedBeforeMillis the same of the one before it
 * @param leftOff nobody has switched the host on since
 */
public record PowerFacts(
        boolean bmcFailed, boolean signShown, long fencedMillis, long fencedBeforeMillis, boolean leftOff) {
    /** Of a host that was never fenced, and whose BMC has not failed. */
    public static final PowerFacts NONE = new PowerFacts(false, false, 0, 0, false);

    /** With other knowledge of the BMC. */
    public PowerFacts withBmc(boolean failed, boolean sign) {
        return new PowerFacts(failed, sign, fencedMillis, fencedBeforeMillis, leftOff);
    }

    /** HA switches the host off now. A command that is repeated is the same fence. */
    public PowerFacts fenced(long wallMillis) {
        return leftOff ? this : new PowerFacts(bmcFailed, signShown, wallMillis, fencedMillis, true);
    }

    /** The host is on, or is no longer HA's to switch on. */
    public PowerFacts released() {
        return new PowerFacts(bmcFailed, signShown, fencedMillis, fencedBeforeMillis, false);
    }

    /** The host has booted. */
    public PowerFacts booted() {
        return released().withBmc(bmcFailed, false);
    }
}
