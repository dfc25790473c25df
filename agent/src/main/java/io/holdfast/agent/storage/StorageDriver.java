package io.holdfast.agent.storage;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.lease.FoundArea;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disc;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.LunPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * One datastore, as the code of its kind handles it. Nothing else in the agent asks for the kind. A driver keeps no
 * state, and making one touches nothing. A default is right for a storage that needs nothing there.
 *
 * <p>{@code all} are the datastores of this host, and {@code initiator} is its iSCSI name. A disk that can't be one of
 * this datastore causes an {@link IllegalArgumentException}.
 */
public interface StorageDriver {
    /** Writes the header of a new lease area. */
    interface Header {
        void write() throws IOException;
    }

    Abilities abilities();

    // The lease area.

    /** A new connection of its own; nothing is touched before its first use. */
    LeaseArea leaseArea(String hostId, LeaseTimes times);

    /** How long a lease area on the network waits for an answer. */
    static int answerSeconds(LeaseTimes times) {
        // A dead session must be given up soon enough to reach the array's other controller before F.
        // A busy array may take more than a second for a flushed write, though.
        return Math.clamp(times.lossNanos() / 2_000_000_000L, 2, 5);
    }

    /** Whether the place for the leases has yet to be made. Then the storage counts as blank. */
    default boolean lacksLeaseArea() throws IOException {
        return false;
    }

    /** What a storage without Holdfast's header bears; empty: it may be taken. */
    default Optional<String> foreignData(FoundArea found) throws IOException {
        return found.blank() ? Optional.empty() : Optional.of("the place for the leases bears data");
    }

    /**
     * Takes a blank storage, or gives the reason why not. A failure leaves it blank: without a header, nobody could
     * tell later that this is only what a failed add has left.
     */
    default Optional<String> layOut(Header header) throws IOException {
        header.write();
        return Optional.empty();
    }

    /** Undoes {@link #layOut}. */
    default void takeBack(LeaseArea area) throws IOException {
        area.unlay();
    }

    // The way to the storage.

    /** Makes the way for a command about the storage as a whole, which this host may not have yet. */
    default void reach() throws IOException {}

    /** Throws unless guests would be safe on a new datastore, as this host reaches it. */
    default void requireFit() throws IOException {}

    /** Adds to a report what only this kind knows. It never waits. */
    default void addTo(LeaseStatus.Builder status) {}

    /** The TCP port on which the kernel may go on sending the writes of a dead QEMU. */
    default Optional<Integer> port() {
        return Optional.empty();
    }

    /** Each server as {@code address:port}, unless a mount or the paths tell more. */
    default List<String> endpoints() {
        return List.of();
    }

    default Optional<Login> login() {
        return Optional.empty();
    }

    /** The directory in which the volumes are files. Older VMs keep their UEFI and TPM state there, too. */
    default Optional<Path> directory() {
        return Optional.empty();
    }

    /** False: to open this disc would hang. Waits a few seconds at most. */
    default boolean answers(Disc disc) {
        return true;
    }

    /** Whether this host sees only its own disk in the datastore's place. */
    default boolean bareMountPoint() {
        return false;
    }

    /** Throws unless the datastore is where this host looks for it. */
    default void requireMounted() throws IOException {}

    /** See {@link LeaseAreas#registersPaths}. */
    default boolean registersPaths() {
        return false;
    }

    /** Has the chores done that are due. Called with every report, and never waits. */
    default void look() {}

    /** The paths to the storage, as they were last seen. */
    default List<LunPath> paths() {
        return List.of();
    }

    // Volumes that no run has.

    default VolumeStore volumes() {
        throw new IllegalArgumentException("volumes are made in a shared path, on a SAN or on Ceph only");
    }

    /**
     * The volume's name as QEMU is to get it. The manager has refused bad names already, but only this host sees that a
     * link or a mount leads to a lease area.
     */
    String checkedName(Disk disk, Collection<Datastore> all);

    /** For {@link #checkedName}. */
    static IllegalArgumentException refused(Disk disk, String why) {
        return new IllegalArgumentException("volume '" + disk.getVolume() + "' of disk " + disk.getDiskId()
                + " on datastore " + disk.getDatastoreId() + " " + why);
    }

    /** The node of QEMU that reads a volume. */
    Image node(String volume, String initiator) throws IOException;

    /** A volume for QEMU's tools, opened in this format and never in one that they guess. */
    default Image image(String volume, DiskFormat format, String initiator) throws IOException {
        Image plain = node(volume, initiator).as(format == DiskFormat.DISK_QCOW2 ? "qcow2" : "raw");
        return Encryption.image(plain, volume);
    }

    /** A volume as it was at a snapshot. It takes no lock: the guest's writes never touch a snapshot's clusters. */
    default VolumeStore.Source snapshot(String volume, String tag, String initiator) throws IOException {
        Image image = image(volume, DiskFormat.DISK_QCOW2, initiator);
        // The guest's host may have enlarged the volume since this one has opened it.
        catchUp();
        return new VolumeStore.Source(image, this, List.of("--force-share", "-l", "snapshot.name=" + tag));
    }

    /**
     * What a volume holds.
     *
     * @param boots also whether it has a boot record
     * @throws IOException it isn't there, can't be read, or a QEMU has it open
     */
    default DiskContent content(String volume, boolean boots, String initiator)
            throws IOException, InterruptedException {
        return DiskTools.content(volume, node(volume, initiator), boots, this);
    }

    /**
     * The same for a shared volume, which guests may be writing. Its format is never guessed.
     *
     * @throws IOException it isn't there, or is not fit for several writers
     */
    default DiskContent sharedContent(String volume, String initiator) throws IOException, InterruptedException {
        return Sharing.content(DiskTools.unlockedBytes(image(volume, DiskFormat.DISK_SHARED, initiator), this));
    }

    // The disks of a run.

    DiskSource diskSource(Disk disk, Collection<Datastore> all, String initiator);

    default DiskSource discSource(Disc disc, Collection<Datastore> all) {
        return DiskSource.EMPTY_DRIVE;
    }

    /** What stands before the last slash in the name of a disk's source. */
    String sourceFolder();

    /** The digest by which the manager knows the volume whose source ends with this name. */
    default String digest(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, 20);
    }

    /** The file or device of a disk. */
    default Path file(Disk disk, Collection<Datastore> all) {
        throw new IllegalArgumentException(
                "disk " + disk.getDiskId() + " lies in no shared directory that this host has");
    }

    /** A disk for a tool that is a part of its run. No write of it may land after the tool's end. */
    default Image runImage(Disk disk, Collection<Datastore> all) {
        return Encryption.image(Qcow2.direct("file", file(disk, all)), disk.getVolume());
    }

    /** What a running QEMU calls a disk; {@link #isOpenAs} compares it. */
    default String openName(Disk disk, Collection<Datastore> all) {
        return file(disk, all).toString();
    }

    /** Whether QEMU's name of something that it has open means the disk with this {@link #openName}. */
    default boolean isOpenAs(String name, String open) {
        return name.equals(Encryption.fileName(open));
    }

    /** Whether a disk is smaller than it is to be, and can grow. */
    default boolean tooSmall(Disk disk, Collection<Datastore> all) throws IOException {
        return false;
    }

    /** Lets QEMU find these volumes on this host. */
    default void open(List<String> volumes) throws IOException {}

    /** Gives a guest's disk to QEMU's user, where libvirt must not. */
    default void handToQemu(Disk disk, Collection<Datastore> all) {}

    /** Whether a file here refuses its former writers once it has a new {@link WriterGroup}. It may have to try. */
    default boolean locksOutByGroup() throws IOException {
        return false;
    }

    /** The group that a start has given to this volume; empty: none has. */
    default Optional<WriterGroup> writerGroup(String volume) throws IOException {
        return Optional.empty();
    }

    /** The words before a tool that writes this volume for a run, so that the next start can lock it out too. */
    default List<String> toolLauncher(String volume) throws IOException {
        Optional<WriterGroup> group = writerGroup(volume);
        return group.isEmpty() ? List.of() : group.get().launcher(QemuUser.ofThisHost());
    }

    /** Opens a volume that was opened before, and may have been closed since. */
    default void reopen(String volume) throws IOException {}

    /** Shuts out the former writers of a volume that a new run will write. */
    default void takeOver(String volume) throws IOException {}

    /** Instead of {@link #takeOver} for a shared disk: it shuts out only the former run of this VM. */
    default void join(Disk disk, String vmId) throws IOException {}

    /**
     * The VM's QEMU has opened a shared disk.
     *
     * @param lives whether that QEMU is still there
     */
    default void joined(Disk disk, String vmId, long run, BooleanSupplier lives) throws IOException {}

    /** Gives a disk the room for its size, and for so many more snapshots. */
    default void makeRoom(Disk disk, int moreSnapshots) throws IOException {}

    /** Throws while even the deletion of a snapshot would wait for room. QEMU would stand still so long. */
    default void checkNotFull() throws IOException {}

    /** Gives a disk room to spare, for work that nobody watches. */
    default void restoreHeadroom(Disk disk) throws IOException {}

    /** Learns the sizes that other hosts have given to volumes. */
    default void catchUp() throws IOException {}
}
