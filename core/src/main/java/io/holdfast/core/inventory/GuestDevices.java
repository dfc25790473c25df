package io.holdfast.core.inventory;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a VM's hardware that depends on the guest's system and its drivers.
 *
 * @param windows the VM has a clock in local time, Hyper-V enlightenments, and a second CD-ROM drive
 * @param drivers the disc in the second drive; null: none
 * @param secureBoot2023 each start adds Microsoft's certificates of 2023 to Secure Boot keys that lack them
 * @param passthrough a label for each device that it gets of its host, sorted
 */
public record GuestDevices(
        DiskBus diskBus,
        NicModel nicModel,
        boolean windows,
        Hardware.@Nullable Disc drivers,
        boolean secureBoot2023,
        List<String> passthrough) {
    // In full, because NullAway does not see the annotation in a compact constructor.
    public GuestDevices(
            DiskBus diskBus,
            NicModel nicModel,
            boolean windows,
            Hardware.@Nullable Disc drivers,
            boolean secureBoot2023,
            List<String> passthrough) {
        this.diskBus = diskBus;
        this.nicModel = nicModel;
        this.windows = windows;
        this.drivers = drivers;
        this.secureBoot2023 = secureBoot2023;
        this.passthrough = List.copyOf(passthrough.stream().sorted().toList());
    }

    /** Devices whose Secure Boot keys are left as they are. */
    public GuestDevices(DiskBus diskBus, NicModel nicModel, boolean windows, Hardware.@Nullable Disc drivers) {
        this(diskBus, nicModel, windows, drivers, false, List.of());
    }

    /** What every VM had before this could be chosen. */
    public static final GuestDevices CLASSIC = new GuestDevices(DiskBus.VIRTIO_BLK, NicModel.VIRTIO, false, null);

    /** How disks are attached. */
    public enum DiskBus {
        VIRTIO_BLK,
        VIRTIO_SCSI,
        /** Slower, but needs no extra driver. */
        SATA
    }

    /** The kind of network card. */
    public enum NicModel {
        VIRTIO,
        /** Slower, but needs no extra driver. */
        E1000E
    }

    /** The defaults of a new VM. Windows without a drivers disc would find neither a virtio disk nor a virtio card. */
    public static GuestDevices suiting(boolean windows, Hardware.@Nullable Disc drivers) {
        return windows && drivers == null
                ? new GuestDevices(DiskBus.SATA, NicModel.E1000E, true, null)
                : new GuestDevices(DiskBus.VIRTIO_SCSI, NicModel.VIRTIO, windows, drivers);
    }

    /** The same devices with another disc, or none, in the second drive. */
    public GuestDevices with(Hardware.@Nullable Disc other) {
        return new GuestDevices(diskBus, nicModel, windows, other, secureBoot2023, passthrough);
    }

    public GuestDevices withPassthrough(List<String> other) {
        return new GuestDevices(diskBus, nicModel, windows, drivers, secureBoot2023, other);
    }
}
