package io.holdfast.agent.storage.drivers;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.UnknownDriver;
import io.holdfast.agent.storage.ceph.CephDriver;
import io.holdfast.agent.storage.directory.DirectoryDriver;
import io.holdfast.agent.storage.directory.NfsMounts;
import io.holdfast.agent.storage.iscsi.IscsiDriver;
import io.holdfast.agent.storage.san.SanDriver;
import io.holdfast.agent.storage.san.VolumeGroups;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the driver of a datastore, and takes steps for all disks of a run.
 *
 * @param groups what this host remembers of its SANs
 * @param mounts the NFS exports that it mounts
 * @param copies keeps this host from the copy of a datastore
 */
public record Drivers(VolumeGroups groups, NfsMounts mounts, Copies copies) {
    private static final Logger LOG = LoggerFactory.getLogger(Drivers.class);
    private static final Drivers WITHOUT_LEASES = new Drivers();

    /** See {@link io.holdfast.agent.lease.CopyGuard}. */
    public interface Copies {
        void refuse(String datastoreId) throws IOException;
    }

    /** For work without leases, which no SAN allows. */
    public Drivers() {
        this(new VolumeGroups());
    }

    public Drivers(VolumeGroups groups) {
        this(groups, new NfsMounts(), _ -> {});
    }

    /** Those of an agent. */
    public Drivers(VolumeGroups groups, Leases leases) {
        this(groups, new NfsMounts(), leases::requireNoCopy);
    }

    /** The driver for whoever opens a volume now. It throws where the address leads to a copy of the datastore. */
    public StorageDriver opening(Datastore datastore) throws IOException {
        copies.refuse(datastore.getDatastoreId());
        return leased(datastore);
    }

    /** The same for the datastore of this id, which this host may lack. */
    public StorageDriver opening(String datastoreId, Map<String, Datastore> datastores) throws IOException {
        copies.refuse(datastoreId);
        return leased(datastoreId, datastores);
    }

    /** A driver that can do everything. */
    public StorageDriver leased(Datastore datastore) {
        return switch (datastore.getLocationCase()) {
            case SHARED_PATH -> new DirectoryDriver(datastore, mounts);
            case ISCSI -> new IscsiDriver(datastore);
            case SAN -> new SanDriver(datastore, groups);
            case CEPH -> new CephDriver(datastore);
            case LOCATION_NOT_SET -> new UnknownDriver(datastore.getDatastoreId());
        };
    }

    /** The same for the datastore of this id, which this host may lack. */
    public StorageDriver leased(String datastoreId, Map<String, Datastore> datastores) {
        Datastore datastore = datastores.get(datastoreId);
        return datastore == null ? new UnknownDriver(datastoreId) : leased(datastore);
    }

    /** A driver for abilities, names, logins and the lease area. It refuses work that needs the host's leases. */
    public static StorageDriver of(Datastore datastore) {
        return WITHOUT_LEASES.leased(datastore);
    }

    /** The same for the datastore of this id, which this host may lack. */
    public static StorageDriver of(String datastoreId, Map<String, Datastore> datastores) {
        return WITHOUT_LEASES.leased(datastoreId, datastores);
    }

    /** The real lease areas of this host. */
    public static LeaseAreas leaseAreas(String hostId) {
        return new LeaseAreas() {
            @Override
            public LeaseArea open(Datastore datastore, LeaseTimes times) {
                return of(datastore).leaseArea(hostId, times);
            }

            @Override
            public boolean costly(Datastore datastore) {
                return of(datastore).directory().isEmpty();
            }

            @Override
            public boolean registersPaths(Datastore datastore) {
                return of(datastore).registersPaths();
            }
        };
    }

    /** Whether a library talks to the network for this lease area, and not the kernel. */
    public static boolean usesLibrary(Datastore datastore) {
        return switch (datastore.getLocationCase()) {
            case ISCSI, CEPH -> true;
            case SHARED_PATH, SAN, LOCATION_NOT_SET -> false;
        };
    }

    /** See {@link StorageDriver#port}. */
    public static List<Integer> ports(Welcome welcome, Collection<String> datastoreIds) {
        return welcome.getDatastoresList().stream()
                .filter(datastore -> datastoreIds.contains(datastore.getDatastoreId()))
                .flatMap(datastore -> of(datastore).port().stream())
                .toList();
    }

    /** Whether all these datastores are known, and each has the ability {@code writesNoFile}. */
    public static boolean writesNoFile(Welcome welcome, Collection<String> datastoreIds) {
        return welcome.getDatastoresList().stream()
                .filter(datastore -> of(datastore).abilities().writesNoFile())
                .map(Datastore::getDatastoreId)
                .toList()
                .containsAll(datastoreIds);
    }

    /** Lets a QEMU that runs already find and open these disks. */
    public void open(List<Disk> disks, Map<String, Datastore> datastores) throws IOException {
        reach(disks, datastores);
        disks.forEach(disk -> handToQemu(disk, datastores));
    }

    /** See {@link StorageDriver#open}. */
    public void reach(List<Disk> disks, Map<String, Datastore> datastores) throws IOException {
        Map<String, List<String>> volumes = disks.stream()
                .collect(Collectors.groupingBy(
                        Disk::getDatastoreId, Collectors.mapping(Disk::getVolume, Collectors.toList())));
        for (Map.Entry<String, List<String>> some : volumes.entrySet()) {
            opening(some.getKey(), datastores).open(some.getValue());
        }
    }

    /** See {@link StorageDriver#handToQemu}. */
    public static void handToQemu(Disk disk, Map<String, Datastore> datastores) {
        // QEMU never opens a firmware volume, which holds the secrets of a TPM.
        if (disk.getFormat() != DiskFormat.DISK_FIRMWARE) {
            of(disk.getDatastoreId(), datastores).handToQemu(disk, datastores.values());
        }
    }

    /** See {@link StorageDriver#takeOver} and {@link StorageDriver#join}. */
    public void takeOver(String vmId, List<Disk> disks, Map<String, Datastore> datastores) throws IOException {
        for (Disk disk : disks) {
            if (Sharing.shared(disk)) {
                opening(disk.getDatastoreId(), datastores).join(disk, vmId);
            } else if (!disk.getReadOnly()) {
                opening(disk.getDatastoreId(), datastores).takeOver(disk.getVolume());
            }
        }
    }

    /** See {@link StorageDriver#joined}. A failure is only logged, for the guest runs already. */
    public void joined(
            String vmId, long run, List<Disk> disks, Map<String, Datastore> datastores, BooleanSupplier lives) {
        for (Disk disk : disks.stream().filter(Sharing::shared).toList()) {
            try {
                leased(disk.getDatastoreId(), datastores).joined(disk, vmId, run, lives);
            } catch (IOException e) {
                LOG.warn(
                        "the next run of VM {} can't shut this one out of {}: {}",
                        vmId,
                        disk.getVolume(),
                        e.getMessage());
            }
        }
    }

    /** See {@link StorageDriver#makeRoom}. */
    public void makeRoom(List<Disk> disks, Map<String, Datastore> datastores, int moreSnapshots) throws IOException {
        for (Disk disk : disks) {
            leased(disk.getDatastoreId(), datastores).makeRoom(disk, moreSnapshots);
        }
    }

    /** See {@link StorageDriver#checkNotFull}. */
    public static void checkNotFull(List<Disk> disks, Map<String, Datastore> datastores) throws IOException {
        for (String id : disks.stream().map(Disk::getDatastoreId).distinct().toList()) {
            of(id, datastores).checkNotFull();
        }
    }

    /** See {@link StorageDriver#restoreHeadroom}. A failure is only logged: the work may well do without. */
    public void restoreHeadroom(Disk disk, Map<String, Datastore> datastores) {
        try {
            leased(disk.getDatastoreId(), datastores).restoreHeadroom(disk);
        } catch (IOException e) {
            LOG.warn("volume {} is not extended: {}", disk.getVolume(), e.getMessage());
        }
    }

    /** See {@link StorageDriver#catchUp}. */
    public void catchUp(Collection<String> ids, Map<String, Datastore> datastores) throws IOException {
        for (String id : ids) {
            leased(id, datastores).catchUp();
        }
    }
}
