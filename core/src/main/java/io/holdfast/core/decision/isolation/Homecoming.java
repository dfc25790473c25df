package io.holdfast.core.decision.isolation;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import java.util.Objects;

/**
 * Waits for hosts that are on their way back from an outage of everything (safety argument, section 5). The ports of a
 * switch come up one by one. The first host then sees leases that expired long ago, though their guests are only
 * parked. Waiting is always safe, and a BMC that says "off" is not waited for.
 */
public final class Homecoming {
    private static final long MILLI = 1_000_000L;

    private Homecoming() {}

    /**
     * Every witness was itself cut off from storage and manager since the suspect's last word, and one has just come
     * back.
     */
    public static boolean awaits(StepDraft turn, HostId suspect) {
        if (!Grants.given(turn, suspect)) {
            return false;
        }
        long lastWord = turn.health(suspect).heardNanos();
        long first = Long.MAX_VALUE;
        long latest = Long.MIN_VALUE;
        for (DatastoreId datastore : turn.host(suspect).datastores()) {
            for (HostHealth witness : turn.health.values()) {
                if (witness.host().equals(suspect) || !witness.renews(datastore)) {
                    continue;
                }
                LeaseStatus lease = Objects.requireNonNull(witness.lease(datastore));
                if (!lease.legs().two()) {
                    continue; // An older keeper tells of no pause.
                }
                long storageBack = witness.heardNanos() - MILLI * lease.legs().sincePauseMillis();
                if (lease.legs().sincePauseMillis() == 0
                        || storageBack <= lastWord
                        || witness.steadySinceNanos() <= lastWord) {
                    return false;
                }
                long back = Math.max(storageBack, witness.steadySinceNanos());
                first = Math.min(first, back);
                latest = Math.max(latest, back);
            }
        }
        long waitNanos = MILLI * turn.settings().storageWaitMillis();
        return first != Long.MAX_VALUE
                && turn.nanos() - latest < waitNanos
                && turn.nanos() - first < ClusterSettings.MOST_STORAGE_WAITS * waitNanos;
    }
}
