package io.holdfast.agent.storage.san;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.lease.FoundArea;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.storage.Abilities;
import io.holdfast.agent.storage.DiskSource;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.LunPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A SAN. What it remembers of a LUN lies in the {@link VolumeGroups}. */
public record SanDriver(Datastore datastore, VolumeGroups groups) implements StorageDriver {
    private static final Abilities THIN = abilities(Abilities.Allocation.AHEAD);
    private static final Abilities THICK = abilities(Abilities.Allocation.AT_CREATION);

    private static Abilities abilities(Abilities.Allocation allocation) {
        return new Abilities(
                /* writesNoFile= */ true,
                /* discards= */ true,
                /* blockDevices= */ true,
                /* makesVolumes= */ true,
                /* qcow2= */ true,
                /* secondLogin= */ true,
                /* optionalDiscs= */ false,
                /* cheapUsage= */ false,
                allocation);
    }

    @Override
    public Abilities abilities() {
        return thin() ? THIN : THICK;
    }

    boolean thin() {
        return datastore.getSan().getThin();
    }

    private VolumeGroup group() {
        return groups.of(datastore);
    }

    @Override
    public LeaseArea leaseArea(String hostId, LeaseTimes times) {
        String wwid = datastore.getSan().getWwid();
        return new FileLeaseArea("LUN " + wwid, () -> MultipathDevice.of(wwid), FileLeaseArea.SAN_OFFSET);
    }

    @Override
    public Optional<String> foreignData(FoundArea found) throws IOException {
        return group().data();
    }

    @Override
    public Optional<String> layOut(Header header) throws IOException {
        Optional<String> taken = group().layOut();
        if (taken.isEmpty()) {
            try {
                header.write();
            } catch (IOException e) {
                group().takeBack();
                throw e;
            }
        }
        return taken;
    }

    @Override
    public void takeBack(LeaseArea area) throws IOException {
        group().takeBack();
        area.unlay();
    }

    @Override
    public boolean registersPaths() {
        return datastore.getSan().getReserved();
    }

    @Override
    public void look() {
        groups.look(datastore);
    }

    @Override
    public void addTo(LeaseStatus.Builder status) {
        status.setMetadataPercent(groups.metadataPercent(datastore.getDatastoreId()));
        status.setPathPauseMillis(groups.pathPauseMillis(datastore.getDatastoreId()));
        if (registersPaths()) {
            status.setLateWrites(groups.reservations(datastore).lateWrites());
        }
    }

    @Override
    public List<LunPath> paths() {
        return groups.paths(datastore.getDatastoreId());
    }

    @Override
    public VolumeStore volumes() {
        return new SanVolumes(this, group());
    }

    @Override
    public String checkedName(Disk disk, Collection<Datastore> all) {
        if (disk.getVolume().startsWith(".")) {
            throw StorageDriver.refused(disk, "is no volume of a SAN");
        }
        return disk.getVolume();
    }

    @Override
    public Image node(String volume, String initiator) throws IOException {
        return Image.of("host_device", group().open(volume));
    }

    @Override
    public Image image(String volume, DiskFormat format, String initiator) throws IOException {
        return Sharing.shared(format)
                ? Encryption.image(raw(volume).image(), volume)
                : StorageDriver.super.image(volume, format, initiator);
    }

    @Override
    public DiskContent sharedContent(String volume, String initiator) throws IOException {
        return Sharing.content(raw(volume).sizeBytes() - Encryption.headerBytes(volume));
    }

    private RawVolume raw(String volume) throws IOException {
        return RawVolume.on(group().open(volume))
                .orElseThrow(
                        () -> new IOException("volume " + volume + " was not made as a shared disk; copy it into one"));
    }

    /** A SAN shuts out whole hosts, by its reservation. Without one the manager waits for writes in flight. */
    @Override
    public void takeOver(String volume) {}

    /** QEMU writes to a block device, and has no connection of its own. */
    @Override
    public Optional<Integer> port() {
        return Optional.empty();
    }

    @Override
    public void join(Disk disk, String vmId) throws IOException {
        long has = sharedContent(disk.getVolume(), "").getSizeBytes();
        if (has != Sharing.volumeBytes(disk.getSizeBytes())) {
            throw new IOException(
                    "shared volume " + disk.getVolume() + " has " + has + " bytes, and the VM's record says "
                            + disk.getSizeBytes() + "; detach the disk, and attach it again");
        }
    }

    @Override
    public DiskSource diskSource(Disk disk, Collection<Datastore> all, String initiator) {
        Path device = VolumeGroup.device(datastore, checkedName(disk, all));
        if (disk.getFormat() == DiskFormat.DISK_SHARED) {
            long bytes = Sharing.volumeBytes(disk.getSizeBytes()) + Encryption.headerBytes(disk.getVolume());
            return new RawVolume(device, bytes).source();
        }
        if (disk.getFormat() != DiskFormat.DISK_QCOW2) {
            // Beyond its QCOW2, a logical volume holds what deleted volumes have left.
            throw new IllegalArgumentException(
                    "disk " + disk.getDiskId() + " is on a SAN, so its format must be QCOW2");
        }
        return new DiskSource("block", element("source").with("dev", device));
    }

    @Override
    public String sourceFolder() {
        return VolumeGroup.folder(datastore).toString();
    }

    /** The name of a logical volume ends with it. */
    @Override
    public String digest(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    @Override
    public Path file(Disk disk, Collection<Datastore> all) {
        return VolumeGroup.device(datastore, disk.getVolume());
    }

    @Override
    public Image runImage(Disk disk, Collection<Datastore> all) {
        return Encryption.image(Qcow2.direct("host_device", file(disk, all)), disk.getVolume());
    }

    @Override
    public boolean tooSmall(Disk disk, Collection<Datastore> all) throws IOException {
        return disk.getFormat() == DiskFormat.DISK_QCOW2 && Qcow2.sizeBytes(file(disk, all)) < disk.getSizeBytes();
    }

    @Override
    public void open(List<String> volumes) throws IOException {
        group().open(volumes);
    }

    /** A device is taken away when nobody has had it open for some minutes. */
    @Override
    public void reopen(String volume) throws IOException {
        if (!Files.exists(VolumeGroup.device(datastore, volume))) {
            group().open(volume);
        }
    }

    @Override
    public void makeRoom(Disk disk, int moreSnapshots) throws IOException {
        group().makeRoom(disk.getVolume(), disk.getSizeBytes(), moreSnapshots);
    }

    @Override
    public void restoreHeadroom(Disk disk) throws IOException {
        group().restoreHeadroom(disk.getVolume(), disk.getSizeBytes());
    }

    @Override
    public void catchUp() throws IOException {
        group().catchUp();
    }
}
