package io.holdfast.agent.replication;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.Extents;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.tracking.ChangeTracking;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.replica.DiskState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Sends the one point of a VM that is off. It takes no lock that could keep the VM from starting. */
final class RestingSource {
    private final VmCommands.Parts parts;
    private final ChangeTracking tracking;
    private final Round round;
    private final Sending order;
    private final PluggedDisks plugged;
    /** By disk: the bases that hold during the transfer, and after it. */
    private final Map<String, DiskState> states = new LinkedHashMap<>();

    private Map<String, String> stamps = Map.of();
    private long changedBytes;
    private boolean compares;

    RestingSource(VmCommands.Parts parts, ChangeTracking tracking, Round round) {
        this.parts = parts;
        this.tracking = tracking;
        this.round = round;
        order = round.order();
        plugged = PluggedDisks.of(order);
    }

    void send() throws IOException {
        requireOff();
        stamps = readStamps();
        round.sentDisks().forEach(disk -> states.put(disk.getDiskId(), round.known(disk.getDiskId())));
        List<String> ids = List.copyOf(states.keySet());
        List<Disk> changed =
                round.sentDisks().stream().filter(disk -> !arrived(disk)).toList();
        if (changed.isEmpty() && round.describes(ids)) {
            round.figures().checked(plugged);
            round.confirm();
            return;
        }
        round.figures().checked(null);
        transfer(changed);
        requireUntouched();
        ReplicaPoint last = round.replica().getPoint();
        boolean same = changed.isEmpty()
                && round.replica().getWhole()
                && last.getDiskIdsList().containsAll(ids);
        String point = same ? last.getId() : Names.random();
        List<DiskState> after = new ArrayList<>();
        for (Disk disk : round.sentDisks()) {
            // The next run here inherits the bitmap of the former base, and needs no comparison either.
            Set<String> bases = new LinkedHashSet<>(List.of(point, name(disk)));
            bases.addAll(Objects.requireNonNull(states.get(disk.getDiskId())).getBasesList());
            after.add(Round.based(disk.getDiskId(), List.copyOf(bases)));
        }
        round.commit(point, after);
        round.figures().checked(plugged);
    }

    /** Takes a verification further. False: a point must come first. */
    boolean verify(Verification verification, long untilMillis) throws IOException {
        requireOff();
        stamps = readStamps();
        List<Disk> disks = FirmwareVolume.guestDisks(round.sentDisks());
        if (!disks.stream().allMatch(this::arrived)) {
            return false;
        }
        try (StorageDaemon daemon = new StorageDaemon()) {
            Map<String, NbdClient> sources = open(daemon, disks);
            List<DiskCheck> checks = new ArrayList<>();
            for (Disk disk : disks) {
                BlockDevice source = Objects.requireNonNull(sources.get("disk" + checks.size()));
                round.requireRoom(disk.getDiskId(), source.sizeBytes());
                checks.add(new DiskCheck(
                        round, round.known(disk.getDiskId()), source, (_, _, _) -> {}, this::requireUntouched));
            }
            verification.advance(round, checks, untilMillis);
            return true;
        }
    }

    private void requireUntouched() throws IOException {
        requireOff();
        if (!stamps.equals(readStamps())) {
            throw new IOException("something writes to a disk of the VM, although that is off");
        }
    }

    private Map<String, String> readStamps() throws IOException {
        Map<String, String> all = new HashMap<>();
        for (Disk disk : FirmwareVolume.guestDisks(round.sentDisks())) {
            requireCopiedBack(disk);
            all.put(disk.getDiskId(), driver(disk).directory().isPresent() ? tracking.stamp(disk) : "");
        }
        return all;
    }

    /**
     * Of what a volume holds after this run. Every host finds the same, unless something else may have written to it.
     */
    private String name(Disk disk) {
        return Names.of(ByteString.copyFromUtf8(
                order.getVmId() + " " + order.getHome() + " " + order.getRun() + " " + disk.getDatastoreId() + " "
                        + disk.getVolume() + stamps.getOrDefault(disk.getDiskId(), "") + plugged.mark(disk)));
    }

    private boolean arrived(Disk disk) {
        List<String> bases = round.known(disk.getDiskId()).getBasesList();
        ReplicaPoint last = round.replica().getPoint();
        // The order's base knows of no later write, so it counts only until the disk has its name.
        boolean named = last.getOff() && last.getHome() == order.getHome() && last.getRun() == order.getRun();
        return bases.contains(name(disk)) || (!named && !plugged.has(disk) && bases.contains(order.getBase()));
    }

    private void transfer(List<Disk> changed) throws IOException {
        List<Disk> disks = FirmwareVolume.guestDisks(changed);
        Optional<Disk> firmware = FirmwareVolume.among(changed);
        firmware.ifPresent(disk -> states.put(disk.getDiskId(), Round.based(disk.getDiskId(), List.of())));
        try (StorageDaemon daemon = new StorageDaemon()) {
            Map<String, NbdClient> sources = open(daemon, disks);
            List<Pass> passes = new ArrayList<>();
            for (Disk disk : disks) {
                passes.add(pass(disk, Objects.requireNonNull(sources.get("disk" + passes.size()))));
            }
            round.figures().backlog(changedBytes);
            boolean direct = compares || !round.replica().getWhole() || !round.fitsJournal(changedBytes);
            round.open(List.copyOf(states.values()), direct);
            Pass.sendAll(passes, direct);
        }
        if (firmware.orElse(null) instanceof Disk disk) {
            Image image = image(disk, DiskFormat.DISK_QCOW2);
            Datastore datastore = Objects.requireNonNull(datastores().get(disk.getDatastoreId()));
            round.firmware(new FirmwareVolume(image, datastore).read().content());
        }
    }

    private Map<String, NbdClient> open(StorageDaemon daemon, List<Disk> disks) throws IOException {
        Map<String, Boolean> nodes = new HashMap<>();
        for (Disk disk : disks) {
            boolean qcow2 = disk.getFormat() == DiskFormat.DISK_QCOW2
                    && driver(disk).abilities().qcow2();
            JsonObject options = StorageDaemon.options(image(disk, disk.getFormat()), qcow2, disk);
            options.addProperty("read-only", true);
            options.addProperty("force-share", true);
            daemon.add("disk" + nodes.size(), options, driver(disk));
            nodes.put("disk" + nodes.size(), false);
        }
        return daemon.connect(nodes);
    }

    private Pass pass(Disk disk, BlockDevice source) throws IOException {
        round.requireRoom(disk.getDiskId(), source.sizeBytes());
        DiskState known = round.known(disk.getDiskId());
        DiskState.Builder state =
                DiskState.newBuilder().setDiskId(disk.getDiskId()).setPass(name(disk));
        state.setPassedBytes(known.getPass().equals(name(disk)) ? known.getPassedBytes() : 0);
        Extents changes = null;
        for (String base : known.getBasesList()) {
            if (changes == null && !plugged.has(disk) && noted(disk, base, (_, length) -> changedBytes += length)) {
                state.addBases(base);
                changes = changes(disk, base);
            }
        }
        compares |= changes == null;
        changedBytes += changes == null ? source.sizeBytes() : 0;
        states.put(disk.getDiskId(), state.build());
        return new Pass(round, state.build(), source, changes);
    }

    private Extents changes(Disk disk, String base) {
        return (from, to, taker) -> {
            boolean there = noted(disk, base, (offset, length) -> {
                long start = Math.max(from, offset);
                long end = Math.min(to, offset + length);
                if (start < end) {
                    taker.take(start, end - start);
                }
            });
            if (!there) {
                throw new IOException("the list of the changed blocks of disk " + disk.getDiskId() + " is gone");
            }
        };
    }

    private boolean noted(Disk disk, String base, Extents.Taker taker) throws IOException {
        try {
            return tracking.changes(order.getVmId(), order.getRun(), disk, List.of(DirtyBitmaps.fine(base)), taker)
                    .isPresent();
        } catch (InterruptedException e) {
            throw Waits.stopped();
        }
    }

    private Map<String, Datastore> datastores() {
        return parts.environment().get().datastores();
    }

    private StorageDriver driver(Disk disk) {
        return Drivers.of(disk.getDatastoreId(), datastores());
    }

    private static void requireCopiedBack(Disk disk) throws IOException {
        if (disk.getFormat() != DiskFormat.DISK_QCOW2 && disk.getFormat() != DiskFormat.DISK_RAW) {
            throw new IOException("disk " + disk.getDiskId() + " is not yet copied back from its backup");
        }
    }

    private Image image(Disk disk, DiskFormat format) throws IOException {
        StorageDriver driver = parts.drivers().opening(disk.getDatastoreId(), datastores());
        return driver.image(
                driver.checkedName(disk, datastores().values()),
                format,
                parts.environment().get().initiator());
    }

    /** A run writes the ownership record before anything else. So all that was read until now is of one instant. */
    private void requireOff() throws IOException {
        round.instant();
        if (parts.localRuns().find(order.getVmId()).isPresent()) {
            throw new IOException("the VM is not off");
        }
        long offset = LeaseAreaLayout.ownershipOffset(order.getOwnershipIndex());
        for (String datastore : order.getDisksList().stream()
                .map(Disk::getDatastoreId)
                .distinct()
                .toList()) {
            DatastoreLease lease = parts.leases()
                    .find(datastore)
                    .filter(DatastoreLease::storageHeld)
                    .orElseThrow(() -> new IOException("a datastore of the VM does not answer"));
            Decoded<OwnershipRecord> found =
                    OwnershipRecord.decode(lease.use(area -> area.read(offset, LeaseAreaLayout.OWNERSHIP_BYTES)));
            if (found instanceof Decoded.Unreadable<OwnershipRecord>(String why)) {
                throw new IOException("the VM's ownership record is unreadable: " + why);
            }
            if (found instanceof Decoded.Present<OwnershipRecord>(OwnershipRecord owner)
                    && owner.vmId().equals(order.getVmId())
                    && owner.startedRun() > order.getRun()) {
                throw new IOException("run " + owner.startedRun() + " of the VM has been started since");
            }
        }
    }
}
