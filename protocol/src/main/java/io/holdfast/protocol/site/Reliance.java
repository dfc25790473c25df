package io.holdfast.protocol.site;

import java.util.Set;

/**
 * What a standby site stores of its primary's site lease.
 *
 * @param standing what it tells the site witness
 * @param promised as the {@link Pledge} with this serial has them
 * @param withheld it gives no grant itself
 */
public record Reliance(Standing standing, Set<String> promised, long serial, boolean withheld) {
    public Reliance {
        promised = Set.copyOf(promised);
    }

    public static Reliance none(long home) {
        return new Reliance(new Standing(home, 0), Set.of(), 0, false);
    }

    /** Nothing is taken while a proof is sought, because the primary would let go of its guests. */
    public Reliance heard(Set<String> promise, long ofSerial) {
        return standing.revoked() || ofSerial <= serial ? this : new Reliance(standing, promise, ofSerial, false);
    }

    public Reliance seeking(boolean seeks) {
        return seeks == standing.revoked()
                ? this
                : new Reliance(new Standing(standing.home(), standing.turn() + 1), promised, serial, false);
    }

    /**
     * Its own grants end only after those of the witness, so an order beside a dead witness freezes nobody. A later
     * turn there is one that this site's database has forgotten.
     */
    public Reliance answered(Standing atWitness) {
        return atWitness.home() != standing.home() || standing.after(atWitness)
                ? this
                : new Reliance(atWitness, promised, serial, atWitness.revoked());
    }

    /** @param ownQuietMillis since this site's last grant, or since its leader has taken over */
    public boolean proves(Standing atWitness, long witnessQuietMillis, long ownQuietMillis) {
        return withheld
                && atWitness.equals(standing)
                && Math.min(witnessQuietMillis, ownQuietMillis) >= SiteLeaseRule.EXPIRY_MILLIS;
    }
}
