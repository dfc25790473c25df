package io.holdfast.core.inventory;

/**
 * How a disk's content is to be read. Found out once, when the disk is taken into the inventory, and kept with it: a
 * guest could write another format's header into its raw disk later, and would then be given whatever file that header
 * names.
 */
public enum DiskFormat {
    RAW,
    QCOW2,
    /** Raw, and declared for several writers. As a format, that goes wherever the disk goes. */
    SHARED,
    /** As {@link #SHARED}, of a whole LUN that takes the guests' SCSI-3 persistent reservations. */
    SHARED_LUN;

    /** Several VMs may write to it. */
    public boolean shared() {
        return this == SHARED || this == SHARED_LUN;
    }
}
