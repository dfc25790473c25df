package io.holdfast.agent.backup;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.rule.Heartbeat;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.vm.DiskTurns;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.live.Devices;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.StoredBackup;
import io.holdfast.protocol.agent.StoredDisk;
import io.holdfast.protocol.agent.TakeBackup;
import io.holdfast.protocol.disk.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes one backup: a layer for each disk, and the manifest when the manager agrees. */
final class BackupWriter {
    /** A restore reads all layers of a disk, so a full read follows after so many. */
    private static final int MOST_LAYERS = 14;

    /** Restic cuts one stream into blobs on a single core. Each restic takes some 100 MB of memory. */
    private static final int DISKS_AT_ONCE = 4;

    private static final Pattern SNAPSHOT_ID = Pattern.compile("\"snapshot_id\":\"([0-9a-f]{8,})\"");

    private final BackupJobs.Host host;
    private final Job job;
    private final Restic restic;
    private final TakeBackup whole;
    /** Without the firmware volume, which gets no layer. */
    private final TakeBackup asked;

    private final String uuid;
    private final DirtyBitmaps bitmaps;
    private final StoredBackup.Builder backup;
    private final ParallelDisks parallel;
    private final JsonObject manifest = new JsonObject();
    private final Map<String, List<String>> chains = new HashMap<>();
    private final List<StoredBackup> parents = new ArrayList<>();
    /** Restic's snapshot of each new layer, by the disk's id. */
    private final Map<String, String> snapshots = new ConcurrentHashMap<>();
    /** Tells this job's layers from those of an earlier try. */
    private final String attempt = UUID.randomUUID().toString().substring(0, 13);

    /** @param parent the backup since which the disk's bitmap has recorded; null: none can be trusted */
    private record LiveDisk(
            String id,
            String datastoreId,
            PullBackups.Target target,
            DirtyBitmaps.Node node,
            Catalogue.@Nullable Entry parent) {
        String parentId() {
            return parent == null ? "" : parent.backup().getBackupId();
        }
    }

    BackupWriter(BackupJobs.Host host, Job job, Restic restic, BackupWork work) {
        this.host = host;
        this.job = job;
        this.restic = restic;
        whole = work.getTake();
        asked = whole.toBuilder()
                .clearDisks()
                .addAllDisks(FirmwareVolume.guestDisks(whole.getDisksList()))
                .build();
        backup = asked.getBackup().toBuilder()
                .setEncrypted(whole.getDisksList().stream().anyMatch(disk -> Encryption.of(disk.getVolume())));
        // Each restic would take the whole of a limited bandwidth.
        parallel = new ParallelDisks(job, asked.getDisksCount(), asked.getBytesPerSecond() > 0 ? 1 : DISKS_AT_ONCE);
        uuid = DomainXml.uuid(backup.getVmId());
        bitmaps = new DirtyBitmaps(
                host.vms().hypervisor(), uuid, work.getRepository().getLocation());
    }

    StoredBackup write() throws IOException, InterruptedException, Hypervisor.Failure {
        Catalogue before = Catalogue.read(restic, Catalogue.vmTag(asked.getBackup()));
        backup.setNearLimit(before.nearLimit());
        manifest.add("definition", JsonParser.parseString(asked.getDefinition()));
        List<Disk> live = asked.getDisksList().stream()
                .filter(disk -> asked.getRun() != 0 && !disk.getReadOnly())
                .toList();
        if (live.isEmpty()) {
            readFirmware();
        } else {
            readRunning(live, before);
        }
        List<Disk> resting = asked.getDisksList().stream()
                .filter(disk -> !live.contains(disk))
                .toList();
        backup.addAllDisks(parallel.run(resting, (disk, part, progress) -> readResting(disk, before, part, progress)));
        commit(before);
        return backup.build();
    }

    private void readRunning(List<Disk> disks, Catalogue before)
            throws IOException, InterruptedException, Hypervisor.Failure {
        try {
            List<LiveDisk> all;
            try (DiskTurns.Turn _ = host.vms().localRuns().turns().take(backup.getVmId())) {
                all = hold(disks, before);
            }
            readFirmware();
            Path socket = host.pulls().socket(uuid);
            Pace pace = new Pace(PullBackups.scratch(bitmaps));
            backup.addAllDisks(parallel.run(all, (disk, part, progress) -> read(disk, socket, pace, part, progress)));
            // After an abort, QEMU serves the present data for a moment.
            if (bitmaps.heldDisks() != all.size()) {
                throw new IOException("libvirt's backup job was ended early");
            }
        } finally {
            host.pulls().end(job, uuid);
        }
    }

    /** One job at a time: the late job of a former leader must not stop a bitmap before this job's instant. */
    private List<LiveDisk> hold(List<Disk> disks, Catalogue before)
            throws IOException, InterruptedException, Hypervisor.Failure {
        try (VmLocks.Held _ = host.vms().localRuns().locks().hold(VmLocks.Kind.BITMAPS, uuid)) {
            job.check();
            host.pulls().cancel(uuid, "a newer backup of the VM has begun");
            List<LiveDisk> all = new ArrayList<>();
            for (Disk disk : disks) {
                all.add(track(disk, before));
            }
            List<PullBackups.Target> targets =
                    all.stream().map(LiveDisk::target).toList();
            host.pulls().prepare(job, targets);
            backup.setFrozen(host.snapshots()
                    .whileFrozen(
                            backup.getVmId(), asked.getRun(), () -> host.pulls().begin(job, uuid, targets)));
            backup.setFreezeFailed(!backup.getFrozen() && hasGuestAgent());
            PullBackups.spareFlushes(bitmaps, uuid, targets);
            for (LiveDisk disk : all) {
                if (disk.parent() != null) {
                    bitmaps.stop(disk.node(), disk.parentId());
                }
            }
            return all;
        }
    }

    private boolean hasGuestAgent() throws Hypervisor.Failure {
        return host.vms().hypervisor().askGuest(uuid) != Heartbeat.Answer.CANNOT_BE_ASKED;
    }

    private LiveDisk track(Disk disk, Catalogue before) throws IOException, Hypervisor.Failure {
        Devices.DiskNames names = Devices.names(
                host.vms().hypervisor().liveXml(uuid),
                disk,
                host.vms().environment().get());
        DirtyBitmaps.Node node = bitmaps.node(names.alias());
        String id = disk.getDiskId();
        Catalogue.Entry parent = possibleParents(id, before)
                .filter(entry -> node.bitmaps().getOrDefault(entry.backup().getBackupId(), false))
                .findFirst()
                .orElse(null);
        LiveDisk live = new LiveDisk(
                id,
                disk.getDatastoreId(),
                new PullBackups.Target(names.target(), disk.getVolume(), node.sizeBytes()),
                node,
                parent);
        job.check();
        bitmaps.begin(node, backup.getBackupId(), live.parentId());
        return live;
    }

    /** The backups on whose layers of this disk a further one may lie. */
    private Stream<Catalogue.Entry> possibleParents(String disk, Catalogue before) {
        return before.entries().stream()
                .filter(entry ->
                        mayBuildOn(entry, disk, before) && entry.layersOf(disk).size() < MOST_LAYERS);
    }

    private boolean mayBuildOn(Catalogue.Entry entry, String disk, Catalogue before) {
        return !asked.getFull() && !entry.backup().getSignature().isEmpty() && before.holds(entry.layersOf(disk));
    }

    private synchronized void buildOn(Catalogue.Entry parent, String disk) {
        chains.put(disk, new ArrayList<>(parent.layersOf(disk)));
        backup.setIncremental(true);
        parents.add(parent.backup());
    }

    private StoredDisk read(LiveDisk disk, Path socket, Pace pace, Job part, Layer.Progress progress)
            throws IOException, InterruptedException {
        try (NbdClient data = NbdClient.ofDisk(socket, disk.target().name()).sharing(disk.datastoreId())) {
            Catalogue.Entry parent = disk.parent();
            if (parent == null || parent.sizeOf(disk.id()) != data.sizeBytes()) {
                return store(disk.id(), data, null, part, progress);
            }
            try (NbdClient changes = bitmaps.changes(socket, disk.node(), disk.parentId())) {
                buildOn(parent, disk.id());
                return store(disk.id(), data, new Layer.Changes(changes::blocks, pace), part, progress);
            }
        }
    }

    private StoredDisk readResting(Disk disk, Catalogue before, Job part, Layer.Progress progress)
            throws IOException, InterruptedException {
        String id = disk.getDiskId();
        String state = restingState(disk);
        // Only the newest counts. If the manager does not trust that one, the next backup reads the disk.
        Optional<Catalogue.Entry> newest = before.entries().stream()
                .max(Comparator.comparingLong(entry -> entry.backup().getTakenWallMillis()))
                .filter(entry -> !state.isEmpty() && mayBuildOn(entry, id, before));
        Optional<StoredDisk> unchanged = newest.stream()
                .flatMap(entry -> entry.backup().getDisksList().stream())
                .filter(stored -> stored.getDiskId().equals(id)
                        && stored.getRestingState().equals(state))
                .findAny();
        if (unchanged.isPresent()) {
            buildOn(newest.orElseThrow(), id);
            return unchanged.get();
        }
        Datastore datastore = datastore(disk);
        String volume = Drivers.of(datastore)
                .checkedName(disk, host.vms().environment().get().datastores().values());
        StoredDisk stored;
        try (DiskServer server =
                DiskServer.reading(part, host.disks().image(datastore, volume, disk.getFormat()), datastore)) {
            stored = store(
                    id, server.disk(), changesUntilShutdown(disk, server.disk().sizeBytes(), before), part, progress);
        }
        return restingState(disk).equals(state)
                ? stored.toBuilder().setRestingState(state).build()
                : stored;
    }

    /** Empty: it can't be told whether the disk has changed. */
    private String restingState(Disk disk) throws IOException {
        String stamp = asked.getRestingMark().isEmpty() ? "" : host.resting().stamp(disk);
        return stamp.isEmpty()
                ? ""
                : Catalogue.name(Sha256.of(
                        String.join(" ", asked.getRestingMark(), disk.getDatastoreId(), disk.getVolume(), stamp)));
    }

    /** Builds on a backup of the VM's last run, if that has left its bitmap here. Null: the disk is read in full. */
    private synchronized Layer.@Nullable Changes changesUntilShutdown(Disk disk, long sizeBytes, Catalogue before)
            throws IOException, InterruptedException {
        // The bitmap of a larger disk would not fit the heap.
        if (asked.getTrackedRun() == 0 || sizeBytes > LayerMap.LARGEST_BYTES) {
            return null;
        }
        Map<String, Catalogue.Entry> byBitmap = new HashMap<>();
        possibleParents(disk.getDiskId(), before)
                .filter(entry -> entry.sizeOf(disk.getDiskId()) == sizeBytes)
                .forEach(entry -> byBitmap.put(bitmaps.since(entry.backup().getBackupId()), entry));
        BitSet changed = new BitSet((int) Math.ceilDiv(sizeBytes, NbdClient.BLOCK));
        Optional<Catalogue.Entry> parent = host.resting()
                .changes(
                        backup.getVmId(),
                        asked.getTrackedRun(),
                        disk,
                        byBitmap.keySet(),
                        (offset, length) -> changed.set(firstBlock(offset), endBlock(offset + length)))
                .map(byBitmap::get);
        if (parent.isEmpty()) {
            return null;
        }
        buildOn(parent.get(), disk.getDiskId());
        return new Layer.Changes((offset, length) -> changed.get(firstBlock(offset), endBlock(offset + length)), null);
    }

    private static int firstBlock(long offset) {
        return (int) (offset / NbdClient.BLOCK);
    }

    private static int endBlock(long end) {
        return (int) Math.ceilDiv(end, NbdClient.BLOCK);
    }

    private void readFirmware() throws IOException {
        FirmwareState.addTo(manifest, host, whole);
    }

    private Datastore datastore(Disk disk) throws IOException {
        Datastore datastore = host.vms().environment().get().datastores().get(disk.getDatastoreId());
        if (datastore == null) {
            throw new IOException("this host lacks the datastore of disk " + disk.getDiskId());
        }
        return datastore;
    }

    private StoredDisk store(
            String disk, NbdClient data, Layer.@Nullable Changes changes, Job part, Layer.Progress progress)
            throws IOException, InterruptedException {
        String tags = Catalogue.LAYER + "," + Catalogue.vmTag(asked.getBackup()) + ",of=" + attempt + "/" + disk;
        List<String> arguments = arguments(tags);
        Restic.Talk<Long> feed = process -> {
            LibC.widenPipe(process, 0);
            long bytes = Layer.write(data, changes, process.getOutputStream(), progress);
            process.getOutputStream().close();
            snapshots.put(disk, snapshotMadeBy(process));
            return bytes;
        };
        Restic own = restic.of(part);
        long read;
        try {
            read = own.run(arguments, feed);
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("already locked")) {
                throw e;
            }
            // A host may have died while it pruned.
            Leftovers.unlock(own);
            read = own.run(arguments, feed);
        }
        synchronized (this) {
            backup.setReadBytes(backup.getReadBytes() + read);
        }
        return StoredDisk.newBuilder()
                .setDiskId(disk)
                .setSizeBytes(data.sizeBytes())
                .build();
    }

    /** Any host could add a snapshot with the same tags. */
    static String snapshotMadeBy(Process restic) throws IOException {
        Matcher id = SNAPSHOT_ID.matcher(new String(restic.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        if (!id.find()) {
            throw new IOException("restic has not named the new snapshot");
        }
        return id.group(1);
    }

    private void commit(Catalogue before) throws IOException, InterruptedException {
        // Without a new layer nothing was read since, and each list costs half a second.
        Catalogue after = snapshots.isEmpty() ? before : Catalogue.read(restic, Catalogue.vmTag(asked.getBackup()));
        for (Disk disk : asked.getDisksList()) {
            List<String> chain = chains.computeIfAbsent(disk.getDiskId(), id -> new ArrayList<>());
            if (snapshots.get(disk.getDiskId()) instanceof String snapshot) {
                chain.add(after.layerOf(attempt + "/" + disk.getDiskId(), snapshot));
            }
            if (!after.holds(chain)) {
                throw new IOException("an older layer was deleted during the backup");
            }
        }
        Path file = Files.writeString(job.folder().resolve(Catalogue.MANIFEST_FILE), manifest.toString());
        Catalogue.commit(restic, job, backup.build(), chains, parents, file);
    }

    private List<String> arguments(String tags) {
        return List.of(
                "backup",
                "--stdin",
                "--force",
                "--stdin-filename=" + Catalogue.LAYER_FILE,
                "--json",
                "--host=" + backup.getVmName(),
                "--tag=" + tags,
                "--limit-upload=" + Math.ceilDiv(asked.getBytesPerSecond(), 1024));
    }
}
