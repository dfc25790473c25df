package io.holdfast.agent.storage;

import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.StartVm;

/** What all kinds of datastore know of shared disks (docs/decisions/shared-disks.md). */
public final class Sharing {
    private static final long SECTOR = 512;

    private Sharing() {}

    public static boolean shared(DiskFormat format) {
        return format == DiskFormat.DISK_SHARED || format == DiskFormat.DISK_SHARED_LUN;
    }

    public static boolean shared(Disk disk) {
        return shared(disk.getFormat());
    }

    /** The guest's own SCSI commands reach the array. */
    public static boolean passedThrough(Disk disk) {
        return disk.getFormat() == DiskFormat.DISK_SHARED_LUN;
    }

    public static boolean member(StartVm start) {
        return start.getDisksList().stream().anyMatch(Sharing::shared);
    }

    /** The size of the volume for a disk of this size. */
    public static long volumeBytes(long sizeBytes) {
        return Math.ceilDiv(sizeBytes, SECTOR) * SECTOR;
    }

    public static DiskContent content(long sizeBytes) {
        return DiskContent.newBuilder()
                .setFormat("raw")
                .setSizeBytes(sizeBytes)
                .setShared(true)
                .build();
    }
}
