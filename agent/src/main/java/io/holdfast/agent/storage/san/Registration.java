package io.holdfast.agent.storage.san;

import io.holdfast.agent.system.ScsiDevice;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.PathPromise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps this host's paths to one LUN registered, and never undoes a lock-out (docs/decisions/san.md). One rule does
 * that: once the host has given its promise for a generation, it registers a path in that generation only after a write
 * that takes the promise back. One thread at a time uses it.
 */
final class Registration {
    /**
     * This host's lease there, as the keeper has posted it.
     *
     * @param held false: the generation has begun, and no renewal has succeeded yet
     * @param watchdog the host's watchdog is armed
     * @param peers the lease slots of the other hosts
     */
    record Lease(int slot, long generation, boolean held, boolean watchdog, List<Integer> peers) {}

    /** Waits until a command that has got no answer can no longer be carried out. */
    interface InFlight {
        void await() throws IOException;
    }

    /** A standby path leads to the array's idle controller. It must be registered before the other one dies. */
    private enum Found {
        WRITES,
        REFUSED,
        STANDBY,
        DEAD
    }

    private interface Change {
        void make() throws IOException;
    }

    private final InFlight inFlight;
    /** A change may still land. At first that is one of the former agent. */
    private boolean doubt = true;
    /** The generation in which every path has been registered, since keys of a former boot may belong to none. */
    private long registeredIn;
    /** The generation in which it has waited for the writes of all former ones. */
    private long settledIn;
    /** So many standby paths are known to be registered. */
    private int standbyKnown;

    Registration(InFlight inFlight) {
        this.inFlight = inFlight;
    }

    /** Takes the next step. @throws IOException the host can't be locked out, or has a path that may not write */
    void tend(Lease lease, List<? extends Nexus> all) throws IOException {
        settle(lease);
        List<Nexus> writing = new ArrayList<>();
        List<Nexus> answering = new ArrayList<>();
        int standby = 0;
        boolean refused = false;
        for (Nexus path : all) {
            Found found = tryOut(lease, path);
            if (found == Found.WRITES) {
                writing.add(path);
            }
            if (found != Found.DEAD) {
                answering.add(path);
            }
            standby += found == Found.STANDBY ? 1 : 0;
            refused |= found == Found.REFUSED;
        }
        standbyKnown = Math.min(standbyKnown, standby);
        Reservation lun = new Reservation(answering);
        PathPromise last = switch (lun.promise(lease.slot())) {
            case Decoded.Present<PathPromise>(PathPromise promise) -> promise;
            case Decoded.Empty<PathPromise> _ -> new PathPromise(0, false);
            // It may have been this generation's, unless that has never been held.
            case Decoded.Unreadable<PathPromise> _ -> new PathPromise(lease.held() ? lease.generation() : 0, false);
        };
        if (last.generation() > lease.generation()) {
            throw new IOException("another machine has taken this host's lease");
        }
        boolean bound = last.generation() == lease.generation();
        Nexus.Keys keys = lun.keys();
        boolean durable = Nexus.any(answering, Nexus::abilities).durable();
        long key = Reservation.key(lease.slot());
        if (!keys.keys().contains(key) && last.given() && !bound && settledIn != lease.generation()) {
            // The array has refused the last writes of its guests. One that a switch still holds would pass now.
            doubt = true;
            throw new IOException("it was locked out, and registers again when its writes in flight have ended");
        }
        boolean anew = !keys.keys().contains(key) || (!bound && registeredIn != lease.generation());
        if (anew || refused || standby > standbyKnown) {
            if (bound) {
                promise(lease, false, writing);
            }
            for (Nexus path : answering) {
                change(() -> path.register(key, durable));
            }
            registeredIn = lease.generation();
            standbyKnown = standby;
        } else if (lease.held()) {
            // An array that forgets ends the lock-out. Only the watchdog then makes sure that nothing is left to write.
            boolean lockable = durable || lease.watchdog();
            if (!bound || lockable != last.given()) {
                promise(lease, lockable, writing);
            }
            reserve(lease, lun, keys);
            if (!lockable) {
                throw new IOException("the array forgets reservations without power,"
                        + " and this host has no watchdog that keeps the time of the lease profile");
            }
        }
    }

    /** Only a write tells whether a path is registered. */
    private static Found tryOut(Lease lease, Nexus path) {
        try {
            path.write(LeaseAreaLayout.scratchOffset(lease.slot()), new byte[LeaseAreaLayout.PROMISE_BYTES]);
            return Found.WRITES;
        } catch (IOException e) {
            if (e instanceof ScsiDevice.Refused no && no.conflict()) {
                return Found.REFUSED;
            }
        }
        try {
            path.reservation();
            return Found.STANDBY;
        } catch (IOException e) {
            return Found.DEAD;
        }
    }

    private void promise(Lease lease, boolean given, List<Nexus> writing) throws IOException {
        if (writing.isEmpty()) {
            throw new IOException("the array refuses all paths; this host registers again when its VMs have ended");
        }
        byte[] sector = new PathPromise(lease.generation(), given).encode();
        change(() -> writing.getFirst().write(LeaseAreaLayout.promiseOffset(lease.slot()), sector));
    }

    /**
     * Not before every host that uses the LUN has registered all its paths, which its promise shows. Its guests would
     * be refused. And one that has promised and has no key, as after an array's restart, could not register any more.
     */
    private static void reserve(Lease lease, Reservation lun, Nexus.Keys keys) throws IOException {
        if (Reservation.foreign(keys)
                || Nexus.any(lun.paths(), Nexus::reservation).type() != Nexus.UNRESERVED) {
            return;
        }
        for (int peer : lease.peers()) {
            boolean promised = !(lun.promise(peer) instanceof Decoded.Empty);
            if (promised ? !keys.keys().contains(Reservation.key(peer)) : lun.isTaken(peer)) {
                return;
            }
        }
        Nexus.any(lun.paths(), path -> {
            path.reserve(Reservation.key(lease.slot()));
            return true;
        });
    }

    /** A failure ends the step, so no other change overtakes this one. */
    private void change(Change change) throws IOException {
        doubt = true;
        try {
            change.make();
        } catch (ScsiDevice.Refused answered) {
            doubt = false;
            throw answered;
        }
        doubt = false;
    }

    private void settle(Lease lease) throws IOException {
        if (doubt) {
            inFlight.await();
            settledIn = lease.generation();
            doubt = false;
        }
    }
}
