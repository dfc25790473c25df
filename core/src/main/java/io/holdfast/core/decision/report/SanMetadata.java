package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.text.Message;
import java.util.List;

/** The alarm about a SAN whose room for LVM's metadata runs out. Each extension of a thin volume takes a little. */
final class SanMetadata {
    private static final int ALARM_PERCENT = 50;

    private SanMetadata() {}

    static void reported(StepDraft turn, Report report) {
        for (LeaseStatus lease : report.leases()) {
            if (lease.metadataPercent() >= ALARM_PERCENT && turn.datastores().containsKey(lease.datastore())) {
                turn.raise(
                        Message.ALARM_SAN_METADATA, lease.datastore().value(), List.of(turn.name(lease.datastore())));
            }
        }
    }

    /** Hosts read it at different times, so all that know it must agree. */
    static boolean roomy(StepDraft turn, DatastoreId datastore) {
        int most = 0;
        for (var host : turn.health.values()) {
            if (host.reporting() && host.lease(datastore) instanceof LeaseStatus lease) {
                most = Math.max(most, lease.metadataPercent());
            }
        }
        return !turn.datastores().containsKey(datastore) || (most > 0 && most < ALARM_PERCENT);
    }
}
