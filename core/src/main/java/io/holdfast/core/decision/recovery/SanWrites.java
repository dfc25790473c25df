package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.LockOut;
import io.holdfast.core.health.LockOutTry;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;

/**
 * The {@link WritesInFlight} on a SAN with reservations. Each wait names its writer: a host in one generation of its
 * lease. It ends early when the array refuses that writer, and has ended the writes that it had taken from it. The
 * waits for other writers of the same volume go on.
 */
public final class SanWrites {
    /** Before the key that lasts while any wait for a writer does. */
    private static final String ANY_VOLUME = "/san";

    private SanWrites() {}

    /** Begins the wait for the volume with this key, unless the run's host has been drained already. */
    static void ended(StepDraft turn, Placement run, Datastore san, String volume) {
        long generation = run.generationOn(san.id());
        if (generation == 0 || generation != drainedGeneration(turn, run.host(), san.id())) {
            String writer = writer(run.host(), san.id(), generation);
            WritesInFlight.begin(turn, san, volume + WritesInFlight.BY + writer);
            WritesInFlight.begin(turn, san, anyVolume(run.host()) + WritesInFlight.BY + writer);
        }
    }

    /** Writes that this host has sent in this generation of its lease are waited for. */
    public static boolean mayLand(StepDraft turn, HostId host, DatastoreId san, long generation) {
        return WritesInFlight.lasts(turn, anyVolume(host) + WritesInFlight.BY + writer(host, san, generation));
    }

    /** Some of its writes to some SAN are. */
    public static boolean mayLand(StepDraft turn, HostId host) {
        return WritesInFlight.lasts(turn, anyVolume(host));
    }

    /** The array has confirmed this lock-out. */
    public static void lockedOut(StepDraft turn, Proof.LockedOut proof) {
        if (mayLand(turn, proof.host()) && FailoverStory.openFor(turn, proof.host()) instanceof Failover failover) {
            FailoverStory.rungProven(turn, failover.id(), proof);
        }
        long generation = drainedGeneration(turn, proof.host(), proof.datastore());
        if (generation != 0) {
            String suffix = WritesInFlight.BY + writer(proof.host(), proof.datastore(), generation);
            for (String key : turn.inFlightUntil.keySet()) {
                if (key.endsWith(suffix)) {
                    turn.inFlightUntil = turn.inFlightUntil.minus(key);
                    turn.planDue = true;
                }
            }
        }
    }

    /** The generation in which the array refuses a suspect host and holds no write of it; 0: none. */
    private static long drainedGeneration(StepDraft turn, HostId host, DatastoreId san) {
        if (turn.health(host).suspicion() instanceof Suspicion suspicion
                && suspicion.lockOuts().get(san) instanceof LockOutTry sent
                && sent.drained()
                && turn.facts().get(host) instanceof HostFacts facts) {
            for (LockOut lockOut : facts.lockOuts()) {
                if (lockOut.datastore().equals(san)) {
                    return lockOut.generation();
                }
            }
        }
        return 0;
    }

    private static String anyVolume(HostId host) {
        return ANY_VOLUME + "/" + host.value();
    }

    private static String writer(HostId host, DatastoreId san, long generation) {
        return host.value() + "/" + san.value() + "/" + generation;
    }
}
