package io.holdfast.protocol.site;

/**
 * What the site witness stores of a plan. It only grows, so a late or repeated message changes nothing.
 *
 * @param home the highest that a site has told
 * @param turn odd: the standby has revoked the lease of that home. The next turn takes that back
 */
public record Standing(long home, long turn) {
    public static final Standing NONE = new Standing(0, 0);

    /** A primary that has had a grant within this time still renews. */
    public static final int RENEWING_MILLIS = 10_000;

    public boolean revoked() {
        return turn % 2 == 1;
    }

    public boolean grants(long askedHome) {
        return askedHome > home || (askedHome == home && !revoked());
    }

    public boolean after(Standing other) {
        return home > other.home || (home == other.home && turn > other.turn);
    }

    /** @param quietMillis since the last grant, or the witness's start */
    public Standing told(Standing wish, long quietMillis) {
        return wish.after(this) && (!wish.revoked() || quietMillis >= RENEWING_MILLIS) ? wish : this;
    }
}
