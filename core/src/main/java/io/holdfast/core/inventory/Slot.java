package io.holdfast.core.inventory;

/**
 * Where a device sits in its VM. Guests name their cards and disks after that.
 *
 * @param device a card's MAC address, a disk's id, or the name of a controller
 * @param pci on Q35 the number of its root port, from 1. On a PC its slot: 3 to 31 on the first bus, then 31 more for
 *     each bridge. 0: it has none. See also {@link #BRIDGED}
 * @param unit the number of a disk, from 0; {@link #NO_UNIT} for other devices
 * @param scsi the disk was plugged into a running VM whose bus has no hot plug. So it is on virtio-scsi
 */
public record Slot(String device, int pci, int unit, boolean scsi) {
    public static final int NO_UNIT = -1;

    /**
     * Added to the slot of a card that sits behind the bridge of a Q35, as it did on the platform that it came from.
     */
    public static final int BRIDGED = 512;

    /**
     * A bridge of Q35 in the place of a root port, with a PCI bridge behind it, as Proxmox VE has them. Linux names the
     * cards there otherwise than behind the usual bridge, which sits in a root port.
     */
    public static final String DMI_BRIDGE = "dmi";

    private static final int LIMIT = 1024;

    /** A device that sits nowhere yet. */
    public static Slot open(String device) {
        return new Slot(device, 0, NO_UNIT, false);
    }

    /** Its numbers are such as a VM can have. */
    public boolean possible() {
        return pci >= 0 && pci < LIMIT && unit >= NO_UNIT && unit < LIMIT;
    }

    /** The same place for another device. */
    public Slot withDevice(String other) {
        return new Slot(other, pci, unit, scsi);
    }

    /** This device at another place on the PCI bus. */
    public Slot withPci(int other) {
        return new Slot(device, other, unit, scsi);
    }

    /** This disk with another number. */
    public Slot withUnit(int other) {
        return new Slot(device, pci, other, scsi);
    }

    /** This disk on the SCSI controller of a VM with SATA, or not. */
    public Slot withScsi(boolean other) {
        return new Slot(device, pci, unit, other);
    }
}
