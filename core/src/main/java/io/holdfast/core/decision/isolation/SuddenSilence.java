package io.holdfast.core.decision.isolation;

import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.PeerSurvey;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.settings.LeaseProfile;

/**
 * A host that fell silent on every plane at one instant, while the others go on, is not given F (safety argument,
 * section 5): it hangs, or has lost its power. No proof depends on these times. They only say when force is used.
 */
public final class SuddenSilence {
    private static final long MILLI = 1_000_000L;

    /** A healthy host may lose all its networks for so long without losing its guests. */
    private static final int FORGIVEN_MILLIS = 2000;

    /** A kernel answers at once, however busy its host is. */
    public static final int LAST_PROBE_MILLIS = 200;

    private SuddenSilence() {}

    /** A pause that is forgiven would be over by now, and the peers have not asked since. */
    public static boolean lastProbeDue(StepDraft turn, HostId host, PeerSurvey peers) {
        long over = forgivenUntil(turn, host);
        return hurries(turn, host) && turn.nanos() >= over && peers.askedNanos() < over;
    }

    /** The silence is still one that is forgiven. A host with parked guests may have a lease that expired before it. */
    static boolean mayEnd(StepDraft turn, HostId host) {
        return forgives(turn, host) && turn.nanos() < forgivenUntil(turn, host);
    }

    /** Slots and peers show that the silence is longer than a pause that is forgiven. */
    public static boolean outlastsPause(StepDraft turn, HostId host, LeaseView leases, PeerSurvey peers) {
        return readLateEnough(turn, host, leases) && !awaitsPeers(turn, host, peers);
    }

    /**
     * The peers have yet to tell whether a pause that is forgiven is over. A lease can't tell that, for it may have
     * stood still before. Peers that never finish are waited for as long again.
     */
    private static boolean awaitsPeers(StepDraft turn, HostId host, PeerSurvey peers) {
        long over = forgivenUntil(turn, host);
        return forgives(turn, host) && turn.nanos() < over + MILLI * FORGIVEN_MILLIS && !askedAfter(peers, over);
    }

    private static boolean askedAfter(PeerSurvey peers, long nanos) {
        return peers.askedNanos() >= nanos && peers.pending().isEmpty();
    }

    /** Guests outlast a lost lease where they are parked, also on a host that gets no grants. */
    private static boolean forgives(StepDraft turn, HostId host) {
        return turn.health(host).heardNanos() != 0 && Grants.parks(turn, host);
    }

    /**
     * No peer has reached the suspect, also after that, and its leases have stood still in front of hosts that renew.
     */
    public static boolean shown(StepDraft turn, HostId host, LeaseView leases) {
        HostHealth health = turn.health(host);
        Suspicion suspicion = health.suspicion();
        if (suspicion == null || !hurries(turn, host)) {
            return false;
        }
        PeerSurvey peers = suspicion.peers();
        LeaseProfile lease = LeaseInForce.of(turn, host);
        return peers.aliveNanos() == 0
                && askedAfter(peers, forgivenUntil(turn, host))
                && !peers.answers().isEmpty()
                // The storage may have gone later than the reports, just before the next renewal.
                && leases.stale(Math.max(FORGIVEN_MILLIS + lease.renewMillis(), lease.pausedMillis()))
                // A lease that outlived the reports stands still for a reason of its own, such as a path that fails
                // over.
                && leases.lastChangeNanos() - health.heardNanos() <= MILLI * lease.pausedMillis()
                && leases.newest().stream().allMatch(seen -> hasJustRenewed(turn, seen, lease));
    }

    /**
     * Each slot was read after a pause that is forgiven would have been over. An older standstill shows nothing: a host
     * lives through any standstill while it gets grants, and may have renewed since.
     */
    private static boolean readLateEnough(StepDraft turn, HostId host, LeaseView leases) {
        if (!applies(turn, host)) {
            return true;
        }
        long from = turn.health(host).heardNanos() + MILLI * FORGIVEN_MILLIS;
        return leases.newest().stream()
                .allMatch(seen -> leases.newest().stream()
                        .anyMatch(other -> other.observation()
                                        .datastore()
                                        .equals(seen.observation().datastore())
                                && readNanos(turn, other) >= from));
    }

    /** An older agent does not tell when it has read. */
    private static long readNanos(StepDraft turn, LeaseView.Seen seen) {
        Report report = turn.health(seen.observer()).report();
        return report != null && report.knowsGrants() ? seen.readNanos() : seen.heardNanos();
    }

    private static boolean hasJustRenewed(StepDraft turn, LeaseView.Seen seen, LeaseProfile lease) {
        LeaseStatus own = turn.health(seen.observer()).lease(seen.observation().datastore());
        return own != null && own.ageMillis() < lease.pausedMillis();
    }

    /** Whoever has chosen a longer F than the short profiles have wants that patience. */
    private static boolean hurries(StepDraft turn, HostId host) {
        return applies(turn, host) && LeaseInForce.of(turn, host).lossMillis() <= LeaseProfile.STANDARD.lossMillis();
    }

    /** A host with one leg keeps the patience that its F was chosen for. */
    private static boolean applies(StepDraft turn, HostId host) {
        return turn.health(host).heardNanos() != 0 && Grants.given(turn, host);
    }

    /** The pause began before the next report was due. */
    private static long forgivenUntil(StepDraft turn, HostId host) {
        return turn.health(host).heardNanos() + MILLI * (turn.settings().reportIntervalMillis() + FORGIVEN_MILLIS);
    }
}
