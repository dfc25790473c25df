package io.holdfast.agent.transfer;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.storage.Qcow2Snapshots;
import io.holdfast.agent.storage.Qcow2Snapshots.State;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.transfer.DiskDifference.Range;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.StorageLogin;
import io.holdfast.agent.vm.tuning.MetadataCache;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.SnapshotHistory;
import io.holdfast.protocol.agent.SnapshotSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fills a draft with the snapshots of a volume, and then with its present content (docs/decisions/disk-move.md). The
 * draft is made equal to each snapshot in turn, and gets a snapshot of the same name. So the two kinds of storage need
 * not be the same.
 */
final class SnapshotCopy {
    private static final int SECTOR = 512;

    /** A snapshot's own tables take less than this share of the disk, and a few clusters. */
    private static final int TABLES_SHARE = 4096;

    private static final int TABLES_CLUSTERS = 4;

    private final CopyVolume asked;
    private final SnapshotHistory history;
    private final VolumeFiles volumes;
    private final FollowedWork work;
    private final Image original;
    private final StorageDriver sourceDriver;
    private final long sizeBytes;
    private final int unitBytes;
    private final List<String> tags;

    private VolumeStore.Room room = (_, _) -> {};
    private long takenBytes;
    private int statesDone;

    SnapshotCopy(CopyVolume asked, VolumeFiles volumes, FollowedWork work) throws IOException, InterruptedException {
        this.asked = asked;
        this.volumes = volumes;
        this.work = work;
        history = asked.getHistory();
        VolumeFiles.requireNoDecryption(Encryption.of(history.getVolume()), asked.getFile());
        sourceDriver = Drivers.of(asked.getSourceDatastore());
        original = history.getSnapshotsOnly()
                ? volumes.image(
                        asked.getSourceDatastore(),
                        Disk.newBuilder()
                                .setDiskId("source")
                                .setDatastoreId(asked.getSourceDatastore().getDatastoreId())
                                .setVolume(history.getVolume())
                                .setFormat(asked.getSourceFormat())
                                .build())
                : volumes.source(
                        asked.toBuilder().setSourceVolume(history.getVolume()).build());
        sizeBytes = history.getSnapshotsOnly()
                ? DiskTools.unlockedBytes(original, sourceDriver)
                : Math.ceilDiv(asked.getSizeBytes(), SECTOR) * SECTOR;
        unitBytes = (int) Qcow2.clusterBytes(sizeBytes);
        tags = chooseTags();
    }

    private List<String> chooseTags() throws IOException, InterruptedException {
        List<String> held = DiskTools.work(
                        List.of("qemu-img", "snapshot", "-U", "-l", original.argument()), sourceDriver)
                .lines()
                .map(line -> line.split(" +", 3))
                .filter(words -> words.length == 3 && words[2].matches(".* \\d{4}-\\d\\d-\\d\\d .*"))
                .map(words -> words[1])
                .toList();
        for (String tag : history.getTagsList()) {
            if (!held.contains(tag)) {
                throw new IOException(
                        "disk " + history.getVolume() + " does not hold the snapshot " + tag + "; delete the snapshot");
            }
        }
        return history.getAll() ? held : history.getTagsList();
    }

    void fill(VolumeFiles.Draft draft) throws IOException, InterruptedException {
        draft.create(sizeBytes);
        draft.reserveSnapshots(sizeBytes, tags.size());
        draft.writeOnly(sizeBytes, (target, given) -> {
            room = given;
            try (Qcow2Snapshots tables = original.isQcow2() ? new Qcow2Snapshots(original) : null) {
                Path _ = FirmwareVolume.withFile(scratch -> {
                    replay(tables, target, scratch);
                    return scratch;
                });
            }
        });
    }

    /** @param tables of the source; null: it is an RBD image */
    private void replay(@Nullable Qcow2Snapshots tables, Image target, Path scratch)
            throws IOException, InterruptedException {
        State before = null;
        for (String tag : tags) {
            if (tables == null) {
                copy(
                        volumes.snapshot(
                                        asked.getSourceDatastore(),
                                        SnapshotSource.newBuilder()
                                                .setVolume(history.getVolume())
                                                .setTag(tag)
                                                .build())
                                .image(),
                        Long.MAX_VALUE,
                        target,
                        null,
                        scratch);
                takeSnapshot(target, tag);
            } else {
                State state = tables.snapshot(tag);
                Image view = tables.view(state, scratch);
                copy(
                        view,
                        state.sizeBytes(),
                        target,
                        before == null ? null : tables.findChanges(before, state, unitBytes),
                        scratch);
                if (state.memoryBytes() > 0 && history.getMemoryTagsList().contains(tag)) {
                    takeWithMemory(view, tables.memoryOffset(state.sizeBytes()), state, target, tag, scratch);
                } else {
                    takeSnapshot(target, tag);
                }
                before = state;
            }
            statesDone++;
        }
        if (history.getSnapshotsOnly()) {
            // A firmware volume must not show a snapshot's state as its newest.
            copy(
                    Image.of("null-co").with("read-zeroes", true).with("size", sizeBytes),
                    sizeBytes,
                    target,
                    null,
                    scratch);
            take(DiskTools.measure(new VolumeStore.Source(original, sourceDriver), sizeBytes)
                    .orElse(sizeBytes));
            return;
        }
        BitSet changes =
                tables == null || before == null ? null : tables.findChanges(before, tables.present(), unitBytes);
        copy(original, Long.MAX_VALUE, target, changes, scratch);
        work.compare(
                original,
                target.slice(0, DiskTools.unlockedBytes(original, sourceDriver)),
                _ -> {},
                asked.getSourceDatastore(),
                asked.getDatastore());
    }

    /** @param diskBytes what lies behind is no part of the disk */
    private void copy(Image source, long diskBytes, Image target, @Nullable BitSet changes, Path scratch)
            throws IOException, InterruptedException {
        try (Server from = read(source, scratch);
                Server to = write(target, scratch)) {
            long bytes = Math.min(diskBytes, from.disk().sizeBytes());
            if (bytes > sizeBytes) {
                throw new IOException("the source has " + bytes + " bytes, and its copy only " + sizeBytes);
            }
            new DiskDifference(new Range(from.disk(), 0, bytes), new Range(to.disk(), 0, sizeBytes), unitBytes)
                    .apply(changes, this::advance);
        }
    }

    /** QEMU's tools write only within a disk, so the copy grows over the memory's place for a while. */
    private void takeWithMemory(Image view, long sourceOffset, State state, Image target, String tag, Path scratch)
            throws IOException, InterruptedException {
        Qcow2Snapshots.requireMemoryFits(asked.getFile(), Drivers.of(asked.getDatastore()));
        long offset;
        try (Qcow2Snapshots copy = new Qcow2Snapshots(target)) {
            offset = copy.memoryOffset(sizeBytes);
        }
        long bytes = Math.ceilDiv(state.memoryBytes(), SECTOR) * SECTOR;
        resize(target, offset + bytes);
        try (Server from = read(view, scratch);
                Server to = write(target, scratch)) {
            new DiskDifference(
                            new Range(from.disk(), sourceOffset, bytes), new Range(to.disk(), offset, bytes), unitBytes)
                    .apply(null, (_, written) -> advance(sizeBytes, written));
        }
        takeSnapshot(target, tag);
        resize(target, sizeBytes);
        try (Qcow2Snapshots copy = new Qcow2Snapshots(target)) {
            copy.declareMemory(tag, sizeBytes, state);
        }
    }

    private void advance(long offset, long writtenBytes) throws IOException {
        work.checkWanted();
        work.tell((int) ((100L * statesDone + 100 * offset / sizeBytes) / (tags.size() + 1)));
        take(writtenBytes);
    }

    /** After a snapshot, a write takes new room wherever it goes. */
    private void take(long bytes) throws IOException {
        if (bytes > 0) {
            room.make(takenBytes, bytes);
            takenBytes += bytes;
        }
    }

    private void takeSnapshot(Image target, String tag) throws IOException, InterruptedException {
        take(sizeBytes / TABLES_SHARE + (long) TABLES_CLUSTERS * unitBytes);
        change("snapshot", "-c", tag, withCache(target).argument());
    }

    private void resize(Image target, long bytes) throws IOException, InterruptedException {
        change("resize", "-q", "--shrink", withCache(target).argument(), String.valueOf(bytes));
    }

    private Image withCache(Image image) {
        return image.isQcow2()
                ? image.with("cache-size", MetadataCache.bytes(sizeBytes)).with("cache.direct", true)
                : image;
    }

    private void change(String... arguments) throws IOException, InterruptedException {
        work.checkWanted();
        DiskTools.work(
                Stream.concat(Stream.of("qemu-img"), Stream.of(arguments)).toList(), Drivers.of(asked.getDatastore()));
    }

    /** A qemu-nbd, which ends with its one client. */
    private record Server(Process process, NbdClient disk) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            disk.close();
            process.onExit().join();
        }
    }

    private Server read(Image image, Path scratch) throws IOException, InterruptedException {
        return serve(
                image.with("force-share", true),
                "--read-only",
                asked.getSourceDatastore(),
                scratch.resolveSibling("source"));
    }

    private Server write(Image image, Path scratch) throws IOException, InterruptedException {
        return serve(image, "--discard=unmap", asked.getDatastore(), scratch.resolveSibling("target"));
    }

    private Server serve(Image image, String mode, Datastore datastore, Path socket)
            throws IOException, InterruptedException {
        Path ready = Path.of(socket + ".pid");
        Path log = Path.of(socket + ".log");
        Files.deleteIfExists(ready);
        // Past the cache: a flood of dirty pages would hold up the leases on the same storage.
        Program server = Program.endingWithAgent(
                "KILL",
                List.of(
                        "qemu-nbd",
                        "--cache=none",
                        mode,
                        "--socket=" + socket,
                        "--pid-file=" + ready,
                        image.argument()));
        Process process =
                work.start(StorageLogin.tool(server, datastore).mergeErrors().outputTo(log));
        try {
            while (!Files.exists(ready)) {
                if (process.waitFor(10, TimeUnit.MILLISECONDS)) {
                    throw new IOException(
                            "the disk can't be opened: " + Files.readString(log).strip());
                }
            }
            return new Server(process, NbdClient.ofDisk(socket, "").sharing(datastore.getDatastoreId()));
        } catch (IOException | InterruptedException e) {
            process.destroyForcibly();
            throw e;
        }
    }
}
