package io.holdfast.agent.replication;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.agent.storage.Abilities;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.san.VolumeGroup;
import io.holdfast.agent.vm.DiskWork;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.tuning.MetadataCache;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's volumes in a {@link StorageDaemon}. That is the process of the run, so each proof of its end covers it.
 */
final class GuardedDisks implements ReplicaDisks, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedDisks.class);
    private static final int CHEAP_LOOK_MILLIS = 100;
    private static final int COSTLY_LOOK_MILLIS = 10_000;

    private final VmCommands.Parts parts;
    private final LocalRun run;
    private final Map<String, SpaceFloor> floors;
    private final Map<String, Disk> disks = new LinkedHashMap<>();
    /** Where the QCOW2 on a thick volume ended when that was first asked. */
    private final Map<String, Long> imageEnds = new HashMap<>();

    private Map<String, NbdClient> clients = Map.of();
    private StorageDaemon daemon = new StorageDaemon();
    private volatile String end = "its qemu-storage-daemon has ended";

    GuardedDisks(VmCommands.Parts parts, LocalRun run, List<Disk> all, Map<String, SpaceFloor> floors)
            throws IOException {
        this.floors = floors;
        this.parts = parts;
        this.run = run;
        all.forEach(disk -> disks.put(disk.getDiskId(), disk));
    }

    void open() throws IOException {
        new DiskWork(parts).follow(run, (int) daemon.process().pid());
        Map<String, Boolean> nodes = new HashMap<>();
        for (Disk disk : disks.values()) {
            JsonObject options = StorageDaemon.options(
                    driver(disk).runImage(disk, datastores().values()), qcow2(disk), disk);
            options.addProperty("read-only", disk.getReadOnly());
            options.addProperty("discard", driver(disk).abilities().discards() ? "unmap" : "ignore");
            if (qcow2(disk)) {
                options.addProperty(Qcow2.SNAPSHOT_DISCARDS, false);
                options.addProperty("cache-size", MetadataCache.bytes(disk.getSizeBytes()));
            }
            daemon.add(node(disk.getDiskId()), options, driver(disk));
            nodes.put(node(disk.getDiskId()), !disk.getReadOnly());
        }
        clients = daemon.connect(nodes);
        for (Disk disk : disks.values()) {
            if (rawFile(disk)) {
                // Zeroing a file is no native I/O, so it could land after the run's end.
                device(disk.getDiskId()).writePlainZeros();
            }
        }
    }

    Process process() {
        return daemon.process();
    }

    /** Why the process has ended. */
    String end() {
        return end;
    }

    private Map<String, Datastore> datastores() {
        return parts.environment().get().datastores();
    }

    private StorageDriver driver(Disk disk) {
        return parts.drivers().leased(disk.getDatastoreId(), datastores());
    }

    private boolean qcow2(Disk disk) {
        return driver(disk).abilities().qcow2() && !rawFile(disk);
    }

    private boolean rawFile(Disk disk) {
        return driver(disk).abilities().qcow2() && disk.getFormat() == DiskFormat.DISK_RAW && !FirmwareVolume.is(disk);
    }

    private String node(String disk) {
        return "disk" + List.copyOf(disks.keySet()).indexOf(disk);
    }

    private Disk disk(String id) {
        return Objects.requireNonNull(disks.get(id), id);
    }

    @Override
    public Map<String, String> volumes() {
        Map<String, String> volumes = new LinkedHashMap<>();
        disks.forEach((id, disk) -> volumes.put(id, disk.getVolume()));
        volumes.remove(JOURNAL);
        return volumes;
    }

    @Override
    public boolean writable(String disk) {
        return !disk(disk).getReadOnly();
    }

    @Override
    public boolean encrypted(String disk) {
        return Encryption.of(disk(disk).getVolume());
    }

    @Override
    public NbdClient device(String disk) throws IOException {
        if (clients.get(node(disk)) instanceof NbdClient client) {
            return client;
        }
        throw new IOException("the replica has no disk " + disk);
    }

    /** A volume of a SAN is extended when a write has met its end. No guest waits for that here. */
    @Override
    public void change(String disk, Change change) throws IOException {
        NbdClient device = device(disk);
        while (true) {
            try {
                change.make(device);
                device.finish();
                return;
            } catch (IOException e) {
                if (!driver(disk(disk)).abilities().blockDevices() || !extend(disk, written(disk))) {
                    throw e;
                }
            }
        }
    }

    /** A guest may start from here on, and needs the headroom of a thin volume. */
    @Override
    public void flush(String disk) throws IOException {
        change(disk, BlockDevice::flush);
        try {
            if (driver(disk(disk)).abilities().allocation() == Abilities.Allocation.AHEAD) {
                extend(disk, written(disk));
            }
        } catch (IOException e) {
            LOG.debug("volume {} is not extended", disk(disk).getVolume(), e);
        }
    }

    /** The end of this process's highest write. One that has failed counts too. */
    private long written(String disk) throws IOException {
        JsonPrimitive name = new JsonPrimitive(StorageDaemon.file(node(disk)));
        return daemon.ask("query-blockstats", Map.of("query-nodes", true)).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(node -> name.equals(node.get("node-name")))
                .mapToLong(node ->
                        node.getAsJsonObject("stats").get("wr_highest_offset").getAsLong())
                .sum();
    }

    private Path file(String id) {
        return driver(disk(id)).file(disk(id), datastores().values());
    }

    /** True: the volume has grown. */
    private boolean extend(String id, long imageBytes) throws IOException {
        long before = VolumeGroup.deviceBytes(file(id));
        Datastore datastore = Objects.requireNonNull(datastores().get(disk(id).getDatastoreId()));
        parts.drivers()
                .groups()
                .keepAhead(datastore, file(id), imageBytes, device(id).sizeBytes());
        return VolumeGroup.deviceBytes(file(id)) > before;
    }

    @Override
    public long clusterBytes(String disk) throws IOException {
        return qcow2(disk(disk)) ? Qcow2.clusterBytes(device(disk).sizeBytes()) : Batch.BLOCK;
    }

    @Override
    public void requireRoom(Map<String, Long> bytesByDisk, boolean take) throws NoRoom {
        Map<String, Long> sums = new HashMap<>();
        bytesByDisk.forEach((id, bytes) -> sums.merge(disk(id).getDatastoreId(), bytes, Long::sum));
        for (Disk disk : disks.values()) {
            StorageDriver driver = driver(disk);
            // A thick volume has its room already.
            if (sums.remove(disk.getDatastoreId()) instanceof Long bytes
                    && driver.abilities().allocation() != Abilities.Allocation.AT_CREATION
                    && !floor(disk).allows(bytes, take, () -> driver.volumes().usage())) {
                throw new NoRoom("the replica keeps its points, but takes no more: the datastore of " + disk.getVolume()
                        + " must have 5 % and another " + Math.ceilDiv(bytes, 1 << 20)
                        + " MiB free; enlarge it, or move or delete other volumes there");
            }
        }
    }

    private SpaceFloor floor(Disk disk) {
        int millis = driver(disk).abilities().cheapUsage() ? CHEAP_LOOK_MILLIS : COSTLY_LOOK_MILLIS;
        return floors.computeIfAbsent(disk.getDatastoreId(), _ -> new SpaceFloor(millis));
    }

    @Override
    public boolean keepsSnapshots() {
        return disks.values().stream().noneMatch(disk -> !disk.getReadOnly() && rawFile(disk));
    }

    @Override
    public void takeSnapshot(String disk, String tag) throws IOException {
        if (rawFile(disk(disk))) {
            throw new IOException("disk " + disk + " is a raw file, which keeps no snapshot; make the replica anew");
        }
        reserveSnapshot(disk);
        change(disk, _ -> daemon.ask("blockdev-snapshot-internal-sync", Map.of("device", node(disk), "name", tag)));
        flush(disk);
    }

    /**
     * Nobody extends a thick volume under a guest. So the whole disk must fit behind what the snapshots hold. The usual
     * room of a whole disk for each snapshot would be 25 times its size.
     */
    @Override
    public void reserveSnapshot(String disk) throws IOException {
        if (driver(disk(disk)).abilities().allocation() != Abilities.Allocation.AT_CREATION) {
            return;
        }
        if (!imageEnds.containsKey(disk)) {
            imageEnds.put(disk, VolumeGroup.imageBytes(file(disk), disk(disk).getVolume()));
        }
        long needed = Math.max(imageEnds.getOrDefault(disk, 0L), written(disk))
                + device(disk).sizeBytes();
        long lacking = needed - VolumeGroup.deviceBytes(file(disk));
        if (lacking > 0 && driver(disk(disk)).volumes().usage().free() >= lacking) {
            extend(disk, needed);
        }
        if (VolumeGroup.deviceBytes(file(disk)) < needed) {
            throw new NoRoom("the SAN has no room for another snapshot of disk " + disk
                    + "; enlarge it, or a failover keeps no other point");
        }
    }

    @Override
    public void deleteSnapshot(String disk, String tag) throws IOException {
        JsonPrimitive name = new JsonPrimitive(node(disk));
        boolean there = daemon.ask("query-named-block-nodes", Map.of("flat", true)).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(node -> name.equals(node.get("node-name")))
                .anyMatch(node -> String.valueOf(node.getAsJsonObject("image").get("snapshots"))
                        .contains(tag));
        if (there) {
            change(
                    disk,
                    _ -> daemon.ask(
                            "blockdev-snapshot-delete-internal-sync", Map.of("device", node(disk), "name", tag)));
            flush(disk);
        }
    }

    /** Only qemu-img can. */
    @Override
    public void revert(List<String> ids, String tag) throws IOException {
        daemon.close();
        try {
            new DiskWork(parts).revert(run, ids.stream().map(this::disk).toList(), tag);
        } catch (InterruptedException e) {
            throw Waits.stopped();
        }
        daemon = new StorageDaemon();
        open();
    }

    @Override
    public void giveUp(IOException why) {
        end = Problem.of(why);
        daemon.kill();
    }

    @Override
    public void close() throws IOException {
        daemon.close();
    }
}
