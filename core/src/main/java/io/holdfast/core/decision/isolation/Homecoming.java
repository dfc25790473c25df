package io.holdfast.core.decision.isolation;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.HostId;
import java.util.List;

/**
 * Waits for hosts that are on their way back from an outage of everything (safety argument, section 5). The ports of a
 * switch come up one by one. The first host then sees leases that expired long ago, though their guests are only
 * parked. Waiting is always safe, and a BMC that says "off" is not waited for.
 */
public final class Homecoming {
    private static final long MILLI = 1_000_000L;

    /** A host that has only just been heard again needs so long for its report and its leases. */
    private static final long ARRIVING_MILLIS = 2000;

    private Homecoming() {}

    /**
     * Every witness was itself cut off from storage and manager since the suspect's last word, and one has just come
     * back.
     */
    public static boolean awaits(StepDraft turn, HostId suspect) {
        if (!Grants.parks(turn, suspect)) {
            return false;
        }
        HostHealth health = turn.health(suspect);
        Suspicion suspicion = health.suspicion();
        if (health.heardNanos() != 0 && turn.now.millisSince(health.steadySinceNanos()) < ARRIVING_MILLIS) {
            return true;
        }
        if (waitsForItsStorage(turn, health)) {
            return true;
        }
        // A Hello during the suspicion is no word of the host's runs.
        long lastWord = suspicion == null ? health.heardNanos() : Math.min(health.heardNanos(), suspicion.sinceNanos());
        long first = Long.MAX_VALUE;
        long latest = Long.MIN_VALUE;
        for (HostHealth witness : turn.health.values()) {
            List<LeaseStatus> shared = witness.host().equals(suspect) ? List.of() : shared(turn, witness, suspect);
            if (!shared.isEmpty()) {
                // A host that can't begin a generation is no witness, but has come back all the same.
                latest = Math.max(latest, witness.steadySinceNanos());
            }
            if (shared.stream().noneMatch(LeaseStatus::renews)) {
                continue;
            }
            long storageBack = storageBack(witness, shared);
            if (lastWord != 0) {
                storageBack = Math.max(storageBack, generationBegun(turn, witness, shared));
            }
            // An older keeper tells of no pause, so only the gap in its host's reports counts.
            if ((storageBack <= lastWord
                            && shared.stream().allMatch(lease -> lease.legs().two() && lease.renews()))
                    || witness.steadySinceNanos() <= lastWord) {
                return false;
            }
            long back = Math.max(storageBack, witness.steadySinceNanos());
            first = Math.min(first, back);
            latest = Math.max(latest, back);
            // A host that came back later counts also when it is no witness any more.
            for (LeaseStatus lease : shared) {
                latest = Math.max(latest, turn.leases.returnedNanos(lease.datastore()));
            }
        }
        long waitNanos = MILLI * turn.settings().storageWaitMillis();
        return first != Long.MAX_VALUE
                && turn.nanos() - latest < waitNanos
                && turn.nanos() - first < ClusterSettings.MOST_STORAGE_WAITS * waitNanos;
    }

    /**
     * The suspect has been out of reach for the wait, and no other host has come back in it. While the leader reaches
     * hardly any host, the fault is its own. Then, and while hosts come and go, it waits ten times as long.
     */
    static boolean missedAlone(StepDraft turn, Suspicion suspicion) {
        long waitMillis = turn.settings().storageWaitMillis();
        long missedMillis = turn.now.millisSince(suspicion.sinceNanos());
        return missedMillis >= ClusterSettings.MOST_STORAGE_WAITS * waitMillis
                || (missedMillis >= waitMillis
                        && suspicion.verdict() != Verdict.MANAGER_SIDE
                        && turn.health.values().stream()
                                .filter(HostHealth::reporting)
                                .allMatch(other -> turn.now.millisSince(other.steadySinceNanos()) >= waitMillis));
    }

    /** The host still lacked a datastore when it last spoke, and other hosts are only now coming back to that one. */
    private static boolean waitsForItsStorage(StepDraft turn, HostHealth health) {
        Report last = health.report();
        long waitNanos = MILLI * turn.settings().storageWaitMillis();
        if (last == null || turn.nanos() - health.heardNanos() >= waitNanos) {
            return false;
        }
        long pausedMillis = turn.settings().lease().pausedMillis();
        for (LeaseStatus lease : last.leases()) {
            long returned = turn.leases.returnedNanos(lease.datastore());
            long pauseShown = health.heardNanos() - MILLI * (lease.ageMillis() - pausedMillis);
            // A generation that has yet to begin has no age.
            boolean lacked = lease.ageMillis() < 0
                    ? last.vms().stream().anyMatch(vm -> vm.state() == VmState.PARKED)
                    : lease.ageMillis() >= pausedMillis && returned > pauseShown;
            if (lacked && turn.nanos() - returned < waitNanos) {
                return true;
            }
        }
        return false;
    }

    /** The witness's leases on the suspect's datastores. */
    private static List<LeaseStatus> shared(StepDraft turn, HostHealth witness, HostId suspect) {
        Report report = witness.reporting() ? witness.report() : null;
        return report == null
                ? List.of()
                : report.leases().stream()
                        .filter(lease -> turn.host(suspect).datastores().contains(lease.datastore()))
                        .toList();
    }

    /** When its latest pause ended. One datastore that was away is enough to have parked the suspect's guests. */
    private static long storageBack(HostHealth witness, List<LeaseStatus> leases) {
        return leases.stream()
                .filter(lease -> lease.legs().sincePauseMillis() > 0)
                .mapToLong(lease -> witness.heardNanos() - MILLI * lease.legs().sincePauseMillis())
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /** A host that has booted during the outage tells of no pause, but its leases are young. */
    private static long generationBegun(StepDraft turn, HostHealth witness, List<LeaseStatus> leases) {
        long renewNanos = MILLI * turn.settings().lease().renewMillis();
        return leases.stream()
                .filter(lease ->
                        lease.legs().two() && lease.renews() && lease.legs().sincePauseMillis() == 0)
                .mapToLong(lease -> witness.heardNanos() - renewNanos * lease.sequence())
                .max()
                .orElse(Long.MIN_VALUE);
    }
}
