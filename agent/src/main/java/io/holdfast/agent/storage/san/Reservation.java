package io.holdfast.agent.storage.san;

import io.holdfast.agent.system.ScsiDevice;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.PathPromise;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The reservation of one LUN, and the lock-out of a host by it (docs/decisions/san.md). A host is locked out when three
 * things hold at one instant: the LUN is reserved, the host has no key, and its promise stands. The host can't write
 * then, so it can't take the promise back, so it registers no path ({@link Registration}).
 */
record Reservation(List<? extends Nexus> paths) {
    /** "Holdfa" in ASCII. The lease slot follows. */
    private static final long FIRST_KEY = 0x486f_6c64_6661_0000L;

    private static final int MOST_LOOKS = 5;

    /** The key of the host with this lease slot. */
    static long key(int slot) {
        return FIRST_KEY + slot;
    }

    /** Whether somebody else registers there. That could be a host's multipathd, which keeps no promise. */
    static boolean foreign(Nexus.Keys keys) {
        return keys.keys().stream().anyMatch(key -> key < FIRST_KEY || key >= key(LeaseAreaLayout.SLOTS));
    }

    Nexus.Keys keys() throws IOException {
        return Nexus.any(paths, Nexus::keys);
    }

    Decoded<PathPromise> promise(int slot) throws IOException {
        return PathPromise.decode(Nexus.any(paths, path -> path.read(LeaseAreaLayout.promiseOffset(slot))));
    }

    /** The generation for which this host's promise stands; 0: none. */
    long promised(int slot) throws IOException {
        return promise(slot) instanceof Decoded.Present<PathPromise>(PathPromise promise) && promise.given()
                ? promise.generation()
                : 0;
    }

    /** The keys, if the LUN keeps out whoever has none. @throws IOException it does not */
    Nexus.Keys guarded() throws IOException {
        Nexus.Keys keys = keys();
        if (foreign(keys)) {
            throw new IOException("the LUN has a key that is not Holdfast's; is reservation_key in multipath.conf?");
        }
        if (Nexus.any(paths, Nexus::reservation).type() != Nexus.REGISTRANTS_ONLY) {
            throw new IOException("the LUN is not reserved; that waits until each of its hosts has registered");
        }
        return keys;
    }

    /**
     * Returns when the array takes no write of the victim any more, as long as this generation of its lease lasts.
     *
     * @param peers the lease slots of the other hosts
     * @return why the writes that the array had taken may still land; empty: it has ended them. The abort is believed
     *     only of a victim that has held the reservation. For any other, Linux' target confirms it and carries the
     *     writes out all the same, so the LUN is reset
     * @throws IOException nothing is proven
     */
    Optional<String> lockOut(int own, int victim, long generation, List<Integer> peers) throws IOException {
        boolean registered = guarded().keys().contains(key(victim));
        // First, so that a late request leaves a host alone that has come back.
        requirePromise(victim, generation);
        boolean holder = Nexus.any(paths, Nexus::reservation).key() == key(victim);
        boolean aborted = registered && preempt(key(own), key(victim));
        if (!keepsOut(victim, generation)) {
            throw new IOException("the array still lists the host's key");
        }
        if (!aborted) {
            return Optional.of(registered ? "the array has not aborted them" : "the key was gone already");
        }
        return holder ? Optional.empty() : reset(victim, peers);
    }

    /**
     * Has the array end everybody's commands, if it tells the other hosts to repeat theirs. Only the request that has
     * removed the key does so, through one path, and while no other host is locked out: some arrays answer a second
     * reset at once while the first one still waits.
     *
     * @return why writes may still land; empty: they have ended
     */
    private Optional<String> reset(int victim, List<Integer> peers) {
        try {
            Nexus.Keys before = keys();
            for (int peer : peers) {
                if (peer != victim && !before.keys().contains(key(peer)) && promised(peer) != 0) {
                    return Optional.of("another host is locked out too");
                }
            }
            Nexus.any(paths, Reservation::requireHarmlessReset).reset();
            return keys().equals(before) ? Optional.empty() : Optional.of("a key has changed during the reset");
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Tries all that a reset needs, and sends none. @throws IOException a lock-out could send none */
    void tryReset() throws IOException {
        Nexus.any(paths, path -> {
            requireHarmlessReset(path).prepareReset();
            return true;
        });
        if (!knowsAbort()) {
            throw new IOException("the array does not know preempt and abort");
        }
    }

    private static Nexus requireHarmlessReset(Nexus path) throws IOException {
        if (!path.tellsOfAborts()) {
            throw new IOException("the array does not tell hosts of their aborted commands");
        }
        return path;
    }

    /**
     * Whether the victim is locked out already. Changes nothing. Writes that the array has taken may still land.
     *
     * @return false: the victim has a key
     * @throws IOException nothing is proven for another reason
     */
    boolean keepsOut(int victim, long generation) throws IOException {
        for (int look = 0; look < MOST_LOOKS; look++) {
            Nexus.Keys before = guarded();
            if (before.keys().contains(key(victim))) {
                return false;
            }
            requirePromise(victim, generation);
            // No registration in between: so the key was missing at the instant at which the promise was read.
            if (keys().equals(before)) {
                return true;
            }
        }
        throw new IOException("the LUN's registrations keep changing");
    }

    /**
     * Whether the array knows preempt and abort. No host has the keys of this request, so it hits nobody, and an array
     * that knows it answers with a conflict.
     */
    boolean knowsAbort() throws IOException {
        return Nexus.any(paths, path -> {
            try {
                path.preempt(key(LeaseAreaLayout.SLOTS), key(LeaseAreaLayout.SLOTS + 1), true);
                return false;
            } catch (ScsiDevice.Refused refused) {
                return refused.conflict();
            }
        });
    }

    /** Whether a host has ever written this lease slot. */
    boolean isTaken(int slot) throws IOException {
        byte[] sector = Nexus.any(paths, path -> path.read(LeaseAreaLayout.slotOffset(slot)));
        return !Arrays.equals(sector, new byte[sector.length]);
    }

    private void requirePromise(int victim, long generation) throws IOException {
        if (generation == 0 || promised(victim) != generation) {
            throw new IOException("the host has not finished registering its paths in lease generation " + generation);
        }
    }

    /** Whether it has aborted too. The look afterwards tells whether the key is gone, by this or another request. */
    private boolean preempt(long own, long victim) throws IOException {
        try {
            return Nexus.any(paths, path -> {
                try {
                    path.preempt(own, victim, true);
                    return true;
                } catch (ScsiDevice.Refused refused) {
                    path.preempt(own, victim, false);
                    return false;
                }
            });
        } catch (ScsiDevice.Refused refused) {
            return false;
        }
    }
}
