package io.holdfast.agent.storage.drivers;

import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.SnapshotSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The disks of drill copies: an overlay on this host, over a snapshot on a datastore. */
public final class DrillDisks {
    /** Holds a folder for each run. */
    public static final Path SCRATCH = Path.of("/var/lib/libvirt/holdfast-scratch/drills");

    private DrillDisks() {}

    public static boolean is(Disk disk) {
        return disk.getFormat() == DiskFormat.DISK_DRILL;
    }

    /** The file that takes the guest's writes. */
    public static Path overlay(Disk disk) {
        if (!disk.getVolume().matches("[A-Za-z0-9-]+\\.\\d+/\\d+(\\.\\w+\\.qcow2)?")) {
            throw new IllegalArgumentException("disk " + disk.getDiskId() + " of a drill copy has no overlay here");
        }
        return SCRATCH.resolve(disk.getVolume());
    }

    /** What lies under it. The replica's receiver may write to that volume meanwhile, on any host. */
    public static VolumeStore.Source snapshot(Disk disk, Drivers drivers, Map<String, Datastore> datastores)
            throws IOException {
        StorageDriver driver = drivers.opening(disk.getDatastoreId(), datastores);
        SnapshotSource source = disk.getSnapshot();
        if (!driver.abilities().makesVolumes() || !source.getTag().matches("[A-Za-z0-9-]+")) {
            throw new IllegalArgumentException("disk " + disk.getDiskId() + " has no snapshot " + source.getTag());
        }
        String volume = driver.checkedName(
                disk.toBuilder().setVolume(source.getVolume()).build(), datastores.values());
        return driver.snapshot(volume, source.getTag(), "");
    }
}
