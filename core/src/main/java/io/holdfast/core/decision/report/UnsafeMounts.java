package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.NfsMount;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Datastore.Location.SharedPath;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.List;

/** What hosts tell of their NFS mounts. An unsafe one is an alarm, and guests on it run on. */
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
            if (lease.nfs() instanceof NfsMount mount
                    && turn.datastores().get(lease.datastore()) instanceof Datastore datastore) {
                storeVersion(turn, datastore, mount.version());
            }
        }
    }

    /** Once all hosts have taken one version, no host gets another from a server that is booting. */
    private static void storeVersion(StepDraft turn, Datastore datastore, String version) {
        if (datastore.location() instanceof SharedPath(String path, Datastore.Nfs nfs)
                && nfs != null
                && nfs.version().isEmpty()
                && !version.isEmpty()
                && Datastore.Nfs.VERSIONS.contains(version)
                && turn.hosts().values().stream()
                        .filter(host -> host.datastores().contains(datastore.id()))
                        .allMatch(host -> uses(turn.health(host.id()), datastore, version))) {
            turn.put(datastore.withLocation(new SharedPath(path, nfs.withVersion(version))));
        }
    }

    /** A keeper opens the lease area of a changed datastore anew, which must not meet a pause of the storage. */
    private static boolean uses(HostHealth host, Datastore datastore, String version) {
        return host.renews(datastore.id())
                && host.lease(datastore.id()) instanceof LeaseStatus lease
                && lease.nfs() instanceof NfsMount mount
                && mount.version().equals(version);
    }

    static boolean safe(LeaseStatus lease) {
        return !(lease.nfs() instanceof NfsMount mount) || mount.danger() == null;
    }
}
