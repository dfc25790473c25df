package io.holdfast.core.inventory;

/**
 * A disk of a VM.
 *
 * @param volume LUN number for iSCSI, file name for a shared path; compared as {@code VolumeIdentity}, never as text
 * @param readOnly a disk that is never written needs no isolation proof
 */
public record Disk(
        String id, DatastoreId datastore, String volume, long sizeBytes, boolean readOnly, DiskFormat format) {
    /** The id of the disk that cloud-init reads. */
    public static final String SEED = "seed";

    /** The id of the disk that holds a VM's UEFI variables and TPM state. The guest does not see it. */
    public static final String FIRMWARE = "firmware";

    /** Its size. */
    public static final long FIRMWARE_BYTES = 8L << 20;

    /** A raw disk. */
    public Disk(String id, DatastoreId datastore, String volume, long sizeBytes, boolean readOnly) {
        this(id, datastore, volume, sizeBytes, readOnly, DiskFormat.RAW);
    }

    /** This disk with its volume written in another way. */
    public Disk withVolume(String other) {
        return new Disk(id, datastore, other, sizeBytes, readOnly, format);
    }

    /** It is a {@link #FIRMWARE} volume. */
    public boolean firmware() {
        return id.equals(FIRMWARE);
    }

    /** Empty: it is not encrypted. */
    public String keyId() {
        return KeyId.of(volume);
    }

    public boolean encrypted() {
        return !keyId().isEmpty();
    }

    /** Other VMs may write to it too. */
    public boolean shared() {
        return format.shared();
    }

    /** Both are declared as shared, and in the same way. */
    public boolean sharedLike(Disk other) {
        return shared() && format == other.format;
    }

    /** Both lie in one place. */
    public boolean sameVolume(Disk other) {
        return datastore.equals(other.datastore) && volume.equals(other.volume);
    }

    /** This disk with more room. */
    public Disk resized(long size) {
        return new Disk(id, datastore, volume, size, readOnly, format);
    }

    /** This disk in another format. */
    public Disk withFormat(DiskFormat other) {
        return new Disk(id, datastore, volume, sizeBytes, readOnly, other);
    }
}
