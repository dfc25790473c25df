package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.NfsMount;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.List;

/** The alarm about an unsafe mount of NFS. Such a datastore can't be added, but guests on one run on. */
final class UnsafeMounts {
    private UnsafeMounts() {}

    static void reported(StepDraft turn, HostId host, Report report) {
        for (LeaseStatus lease : report.leases()) {
            if (lease.nfs() instanceof NfsMount mount
                    && mount.danger() instanceof String danger
                    && turn.datastores().containsKey(lease.datastore())) {
                turn.raise(
                        Message.ALARM_NFS_UNSAFE,
                        host.value() + "/" + lease.datastore().value(),
                        List.of(turn.name(host), turn.name(lease.datastore()), danger));
            }
        }
    }

    static boolean safe(LeaseStatus lease) {
        return !(lease.nfs() instanceof NfsMount mount) || mount.danger() == null;
    }
}
