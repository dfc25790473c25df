package io.holdfast.agent.vm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.storage.DiskBuses;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Where a disk is attached in a domain.
 *
 * @param index the number of the disk, from 0
 * @param controller the index of its SCSI controller; that of virtio has 0
 */
public record DiskSlot(DiskBus bus, int index, int controller) {
    /** The CD-ROM drives are sda and sdb, or hda and hdb. */
    private static final int DRIVES = 2;

    private static final int LETTERS = 26;

    /** Virtio-blk takes no more. */
    private static final int SERIAL_DIGITS = 20;

    /** The first digit of a WWN that names no vendor. */
    private static final String LOCAL_NAA = "3";

    private static final int WWN_DIGITS = 15;

    public DiskSlot(DiskBus bus, int index) {
        this(bus, index, 0);
    }

    /** Only virtio takes read-only and shared disks. SATA takes those for which their bus has no room. */
    static DiskSlot atStart(GuestDevices devices, Disk disk, int index) {
        if (disk.getReadOnly() || Sharing.shared(disk)) {
            return plugged(devices, disk, index);
        }
        DiskBus bus = DiskBuses.of(devices, disk);
        return index < DiskBuses.units(bus)
                ? new DiskSlot(bus, index, DiskBuses.emulatedScsi(devices).indexOf(bus) + 1)
                : new DiskSlot(DiskBus.SATA, index);
    }

    /** Only virtio has hot plug. */
    public static DiskSlot plugged(GuestDevices devices, Disk disk, int index) {
        DiskBus bus = DiskBuses.of(devices, disk);
        return new DiskSlot(DiskBuses.isEmulated(bus) ? DiskBus.VIRTIO_SCSI : bus, index);
    }

    /** The number of the disk that libvirt calls so. */
    static int indexOf(String target) {
        int number = 0;
        for (char letter : target.substring(2).toCharArray()) {
            number = number * LETTERS + letter - 'a' + 1;
        }
        return number - 1 - (target.startsWith("vd") ? 0 : DRIVES);
    }

    /** Libvirt's name of the disk. The guest chooses its own. */
    public String target() {
        return switch (bus) {
            case VIRTIO_BLK -> "vd" + letters(index);
            case IDE -> "hd" + letters(DRIVES + index);
            case VIRTIO_SCSI, SATA, LSI, MEGASAS, PVSCSI, MPTSAS, UNRECOGNIZED -> "sd" + letters(DRIVES + index);
        };
    }

    private static String letters(int number) {
        return (number < LETTERS ? "" : letters(number / LETTERS - 1)) + (char) ('a' + number % LETTERS);
    }

    /**
     * Whether the guest's discards reach the storage. In a file a discard is no native I/O, so a killed QEMU does not
     * wait for it. NFS could deliver it after the VM has restarted elsewhere, and erase new data (safety argument, 4).
     */
    boolean discards(Datastore datastore) {
        return bus != DiskBus.VIRTIO_BLK && Drivers.of(datastore).abilities().discards();
    }

    /** The serial number gives the disk a lasting name in the guest, which finds such disks in any order. */
    Xml xml(Disk disk) {
        if (Sharing.passedThrough(disk) && bus != DiskBus.VIRTIO_SCSI) {
            throw new IllegalArgumentException(
                    "disk " + disk.getDiskId() + " has SCSI reservations; give the VM the SCSI disk bus");
        }
        Xml target = element("target").with("dev", target());
        return switch (bus) {
            case VIRTIO_BLK ->
                Xml.all(target.with("bus", "virtio"), serial(disk).onlyIf(Sharing.shared(disk)));
            case SATA -> Xml.all(target.with("bus", "sata"), serial(disk));
            case IDE -> Xml.all(target.with("bus", "ide"), serial(disk));
            // Libvirt passes the unit of lsi on as its target. The other controllers have one disk for each target.
            case VIRTIO_SCSI, LSI -> Xml.all(target.with("bus", "scsi"), scsiAddress("unit"), serial(disk));
            case MEGASAS, PVSCSI, MPTSAS -> Xml.all(target.with("bus", "scsi"), scsiAddress("target"), serial(disk));
            case UNRECOGNIZED ->
                throw new IllegalArgumentException("the VM has a disk bus that this agent doesn't know; upgrade it");
        };
    }

    private Xml scsiAddress(String numbered) {
        return element("address")
                .with("type", "drive")
                .with("controller", controller)
                .with(numbered, index);
    }

    /** All members must see the same names, so they come from the volume. A whole LUN has those of its array. */
    private Xml serial(Disk disk) {
        if (!Sharing.shared(disk)) {
            return element("serial").text(disk.getDiskId());
        }
        byte[] volume = (disk.getDatastoreId() + "/" + disk.getVolume()).getBytes(StandardCharsets.UTF_8);
        String digits = UUID.nameUUIDFromBytes(volume).toString().replace("-", "");
        Xml wwn = element("wwn").text(LOCAL_NAA + digits.substring(0, WWN_DIGITS));
        return Xml.all(
                        element("serial").text(digits.substring(0, SERIAL_DIGITS)),
                        wwn.onlyIf(bus == DiskBus.VIRTIO_SCSI))
                .onlyIf(!Sharing.passedThrough(disk));
    }
}
