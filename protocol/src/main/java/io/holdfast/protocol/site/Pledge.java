package io.holdfast.protocol.site;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a primary site stores of its site lease. Its hosts guard a VM before the standby is told so, and go on until the
 * standby has stored the contrary.
 *
 * @param bound the VMs that the hosts are to guard
 * @param edition grows when those change
 * @param promised the VMs of which the standby is told that they are guarded
 * @param serial grows when those change
 */
public record Pledge(long home, Set<String> bound, long edition, Set<String> promised, long serial) {
    public Pledge {
        bound = Set.copyOf(bound);
        promised = Set.copyOf(promised);
    }

    /** A new home binds nobody, so its guests run although peer and witness are away. */
    public static Pledge none(long home) {
        return new Pledge(home, Set.of(), 1, Set.of(), 0);
    }

    /**
     * @param guarded whether every present and future run of a bound VM is under the lease
     * @param heard the serial that the standby of this home has stored; -1: not known
     * @param wallMillis keeps the numbers above those that a restored database has forgotten
     */
    public Pledge next(Set<String> wanted, Predicate<String> guarded, long heard, long wallMillis) {
        Set<String> promise = new HashSet<>(wanted);
        promise.retainAll(bound);
        promise.removeIf(guarded.negate());
        boolean same = promise.equals(promised) && heard <= serial;
        Set<String> bind = new HashSet<>(wanted);
        if (!same || heard != serial) {
            bind.addAll(bound);
        }
        return new Pledge(
                home,
                bind,
                bind.equals(bound) && heard <= serial ? edition : Math.max(edition + 1, wallMillis),
                promise,
                same ? serial : Math.max(Math.max(serial, heard) + 1, wallMillis));
    }
}
