package io.holdfast.core.renewals;

import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.settings.LeaseProfile;
import org.jspecify.annotations.Nullable;

/** A renewal that the storage has acknowledged. On that storage, the host's slot shows this one or a later one. */
public record Renewal(long generation, long sequence) {
    /** The latest one of which a report makes sure; null: none. */
    public static @Nullable Renewal of(@Nullable LeaseStatus lease, LeaseProfile times) {
        if (lease == null || !lease.renews() || !lease.error().isEmpty()) {
            return null;
        }
        // The reported number may be of a write under way, and a write that fails is repeated four times as often.
        long unsure = 1 + 4 * Math.max(0, lease.ageMillis()) / times.renewMillis();
        return new Renewal(lease.generation(), lease.sequence() - unsure);
    }

    /** The slot lacks more than so many renewals up to this one. One that can't be read says nothing. */
    public boolean missedBy(LeaseObservation slot, long renewals) {
        return slot.generation() > 0
                && (slot.generation() == generation
                        ? sequence - slot.sequence() > renewals
                        : slot.generation() < generation);
    }
}
