package io.holdfast.core.inventory;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a VM's hardware that depends on the guest's system and its drivers.
 *
 * @param windows the VM has a clock in local time, a generation id, Hyper-V enlightenments, and a second drive
 * @param drivers the disc in the second drive; null: none
 * @param secureBoot2023 each start adds Microsoft's certificates of 2023 to Secure Boot keys that lack them
 * @param passthrough a label for each device that it gets of its host, sorted
 * @param timeZone of a Windows guest's clock, by its IANA name; empty: it keeps that of the next host that runs it
 * @param diskBuses by their ids, the disks that have another bus than {@code diskBus}
 */
public record GuestDevices(
        DiskBus diskBus,
        NicModel nicModel,
        boolean windows,
        Hardware.@Nullable Disc drivers,
        boolean secureBoot2023,
        List<String> passthrough,
        String timeZone,
        Map<String, DiskBus> diskBuses) {
    // In full, because NullAway does not see the annotation in a compact constructor.
    public GuestDevices(
            DiskBus diskBus,
            NicModel nicModel,
            boolean windows,
            Hardware.@Nullable Disc drivers,
            boolean secureBoot2023,
            List<String> passthrough,
            String timeZone,
            Map<String, DiskBus> diskBuses) {
        this.diskBus = diskBus;
        this.nicModel = nicModel;
        this.windows = windows;
        this.drivers = drivers;
        this.secureBoot2023 = secureBoot2023;
        this.passthrough = List.copyOf(passthrough.stream().sorted().toList());
        this.timeZone = windows ? timeZone : "";
        TreeMap<String, DiskBus> others = new TreeMap<>(diskBuses);
        others.values().removeIf(bus -> bus == diskBus);
        this.diskBuses = Collections.unmodifiableMap(others);
    }

    /** Devices whose Secure Boot keys are left as they are. */
    public GuestDevices(DiskBus diskBus, NicModel nicModel, boolean windows, Hardware.@Nullable Disc drivers) {
        this(diskBus, nicModel, windows, drivers, false, List.of(), "", Map.of());
    }

    /** What every VM had before this could be chosen. */
    public static final GuestDevices CLASSIC = new GuestDevices(DiskBus.VIRTIO_BLK, NicModel.VIRTIO, false, null);

    /** How disks are attached. */
    public enum DiskBus {
        VIRTIO_BLK,
        VIRTIO_SCSI,
        /** Slower, but needs no extra driver. */
        SATA,
        /** For a guest that was installed on it, as are the next ones. Only a PC has it. */
        IDE,
        /** LSI 53C895A. QEMU aborts if it migrates or saves a guest that has requests open there. */
        LSI,
        /** LSI MegaRAID SAS 1078. */
        MEGASAS,
        /** VMware's paravirtual SCSI. */
        PVSCSI,
        /** LSI SAS 1068. */
        MPTSAS;

        /** Whether it takes neither read-only nor shared disks, and none while the guest runs. */
        public boolean isEmulated() {
            return this != VIRTIO_BLK && this != VIRTIO_SCSI;
        }

        /** Whether it is a SCSI controller beside that of virtio. Debian's UEFI has no driver for any of them. */
        public boolean isEmulatedScsi() {
            return isEmulated() && this != SATA && this != IDE;
        }

        /** It takes the disks with lower numbers. The first channel of IDE belongs to the CD-ROM drives. */
        public int units() {
            return switch (this) {
                case IDE -> 2;
                case LSI -> 7;
                case MPTSAS -> 8;
                case MEGASAS, PVSCSI -> 64;
                case VIRTIO_BLK, VIRTIO_SCSI, SATA -> Integer.MAX_VALUE;
            };
        }

        /**
         * Where a disk sits that is to have this bus.
         *
         * @param needsVirtio it is read-only or shared, or was added while the guest ran
         */
        public DiskBus taking(int unit, boolean needsVirtio) {
            if (isEmulated() && needsVirtio) {
                return VIRTIO_SCSI;
            }
            return unit < units() ? this : SATA;
        }

        /** The name of its controller's {@link Slot}, if it {@link #isEmulatedScsi}. */
        public String controller() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The kind of network card. */
    public enum NicModel {
        VIRTIO,
        /** Slower, but needs no extra driver. */
        E1000E,
        /** For a guest that was installed with it, as are the next ones. */
        E1000,
        RTL8139,
        VMXNET3
    }

    /** The defaults of a new VM. Windows without a drivers disc would find neither a virtio disk nor a virtio card. */
    public static GuestDevices suiting(boolean windows, Hardware.@Nullable Disc drivers) {
        return windows && drivers == null
                ? new GuestDevices(DiskBus.SATA, NicModel.E1000E, true, null)
                : new GuestDevices(DiskBus.VIRTIO_SCSI, NicModel.VIRTIO, windows, drivers);
    }

    /** The same devices with another disc, or none, in the second drive. */
    public GuestDevices with(Hardware.@Nullable Disc other) {
        return new GuestDevices(diskBus, nicModel, windows, other, secureBoot2023, passthrough, timeZone, diskBuses);
    }

    public GuestDevices withPassthrough(List<String> other) {
        return new GuestDevices(diskBus, nicModel, windows, drivers, secureBoot2023, other, timeZone, diskBuses);
    }

    public GuestDevices withTimeZone(String other) {
        return new GuestDevices(diskBus, nicModel, windows, drivers, secureBoot2023, passthrough, other, diskBuses);
    }

    /** The bus that this disk is to have. {@link DiskBus#taking} says where it then sits. */
    public DiskBus busOf(String diskId) {
        return diskBuses.getOrDefault(diskId, diskBus);
    }

    /** The buses whose controllers the guest sees, whatever disks come and go. */
    public List<DiskBus> buses() {
        return Stream.concat(Stream.of(diskBus), diskBuses.values().stream())
                .distinct()
                .sorted()
                .toList();
    }
}
