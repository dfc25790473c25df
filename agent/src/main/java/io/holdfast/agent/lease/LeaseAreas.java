package io.holdfast.agent.lease;

import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.lease.InitiatorName;
import java.nio.file.Path;

/** Makes the lease area of a datastore's kind. */
public interface LeaseAreas {
    /** A new connection of its own; nothing is touched before its first use. */
    LeaseArea open(Datastore datastore, LeaseTimes times);

    /** The real ones. {@code hostId} names the iSCSI initiator. */
    static LeaseAreas real(String hostId) {
        return (datastore, times) -> switch (datastore.getLocationCase()) {
            case ISCSI -> {
                // A dead session must be given up soon enough to reach the array's other controller before F.
                // A busy array may take more than a second for a flushed write, though.
                int seconds = Math.clamp(times.lossNanos() / 2_000_000_000L, 2, 5);
                yield new IscsiLeaseArea(datastore.getIscsi(), InitiatorName.of(hostId), seconds);
            }
            case CEPH ->
                new RadosLeaseArea(datastore.getCeph(), hostId, Math.clamp(times.lossNanos() / 2_000_000_000L, 2, 5));
            case SHARED_PATH ->
                new FileLeaseArea(Path.of(datastore.getSharedPath().getPath()), datastore.getDatastoreId());
            case SAN -> {
                String wwid = datastore.getSan().getWwid();
                yield new FileLeaseArea("LUN " + wwid, () -> MultipathDevice.of(wwid), FileLeaseArea.SAN_OFFSET);
            }
            case LOCATION_NOT_SET ->
                throw new IllegalArgumentException("datastore " + datastore.getDatastoreId() + " has no location");
        };
    }
}
