package io.holdfast.agent.backup;

import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.protocol.agent.BackupProgress;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.ServedDisk;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Serves one disk of a backup, read only: restic mounts its layers, and qemu-nbd serves them as a disk. Both outlive
 * the agent, and all that the next agent must know is in the folder. QEMU itself never touches the mount. So it can
 * always be killed, and it connects again when the two are replaced. For a disk in vSphere, a {@link RemoteServer}
 * takes their place.
 *
 * @param folder private and in memory, because it holds the repository's password; its name is the overlay's key
 */
record BackupServer(Path folder, Path cache) {
    private static final int LIMIT_SECONDS = 120;
    private static final String MOUNT_PID_FILE = "mount.pid";

    ServedSocket socket() {
        return new ServedSocket(String.valueOf(folder.getFileName()));
    }

    /** What it is to serve; empty: nothing. */
    Optional<ServedDisk> order() throws IOException {
        try {
            return Optional.of(ServedDisk.parseFrom(Files.readAllBytes(folder.resolve("order"))));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    void take(ServedDisk order) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        DurableFile.replaceInMemory(folder.resolve("order"), order.toByteArray());
    }

    boolean runs() throws IOException {
        int programs = order().filter(ServedDisk::hasRemote).isPresent() ? 1 : 2;
        return processes().size() == programs && Files.exists(socket().link());
    }

    /** Starts its programs anew. */
    void start(ServedDisk order) throws IOException, InterruptedException {
        if (order.hasRemote()) {
            startRemote(order);
        } else {
            startBackup(order);
        }
    }

    private void startRemote(ServedDisk order) throws IOException, InterruptedException {
        stop();
        try {
            Path bound = socket().prepare();
            long size = RemoteServer.start(new Job(folder), bound, order.getRemote());
            if (size != order.getOverlay().getSizeBytes()) {
                throw new IOException("the disk in vSphere has " + size + " bytes now, and its copy "
                        + order.getOverlay().getSizeBytes());
            }
            socket().publish(bound);
        } catch (IOException unusable) {
            stop();
            throw unusable;
        }
    }

    /** The former programs stay as long as the repository does not answer. */
    private void startBackup(ServedDisk order) throws IOException, InterruptedException {
        Job job = new Job(folder);
        CompletableFuture.delayedExecutor(LIMIT_SECONDS, TimeUnit.SECONDS)
                .execute(() -> job.fail("the repository has not answered for " + LIMIT_SECONDS + " s"));
        try {
            Restic restic = new Restic(order.getRepository(), job, cache);
            Catalogue catalogue = Catalogue.around(restic, order.getBackupId());
            Catalogue.Entry entry = catalogue.findWhole(order.getBackupId(), order.getDiskId());
            stop();
            Image image = mountDisk(job, restic, catalogue, entry, order.getDiskId());
            Path bound = socket().prepare();
            DiskServer.listen(
                    job,
                    Datastore.getDefaultInstance(),
                    bound,
                    List.of("setsid", "qemu-nbd", "--read-only", "--persistent", "--shared=4", image.argument()));
            socket().publish(bound);
            job.check();
            job.finish(BackupProgress.newBuilder());
        } catch (IOException e) {
            job.fail(String.valueOf(e.getMessage()));
            job.check();
        }
    }

    /** Mounts the layers of a disk, and gives that disk's name for QEMU's tools. {@link #remove} undoes it. */
    Image mountDisk(Job job, Restic restic, Catalogue catalogue, Catalogue.Entry entry, String disk)
            throws IOException, InterruptedException {
        List<String> snapshots = mount(job, restic, Catalogue.vmTag(entry.backup()));
        List<Path> layers = new ArrayList<>();
        for (String layer : entry.layersOf(disk)) {
            layers.add(mountPoint()
                    .resolve(snapshots.stream()
                            .filter(id -> id.startsWith(catalogue.snapshotOf(layer)))
                            .findFirst()
                            .orElseThrow(() -> new IOException("a layer of the backup has just been deleted")))
                    .resolve(Catalogue.LAYER_FILE));
        }
        return LayerMap.write(folder, layers, entry.sizeOf(disk));
    }

    private Path mountPoint() {
        return folder.resolve("mount");
    }

    /** Gives the ids of the mounted snapshots. */
    private List<String> mount(Job job, Restic restic, String tag) throws IOException, InterruptedException {
        Process mount = job.own(restic.mount(Files.createDirectory(mountPoint()), tag));
        Files.writeString(folder.resolve(MOUNT_PID_FILE), String.valueOf(mount.pid()));
        while (true) {
            String[] ids = mountPoint().toFile().list();
            if (ids != null && ids.length > 0) {
                return List.of(ids);
            }
            if (mount.waitFor(20, TimeUnit.MILLISECONDS)) {
                throw new IOException("the backup can't be mounted (every host needs the package fuse3): "
                        + restic.complaint(mount).getMessage());
            }
        }
    }

    /** Those that still live. A process that has got the same number since does not name this folder. */
    private List<ProcessHandle> processes() throws IOException {
        List<ProcessHandle> found = new ArrayList<>();
        for (String name : List.of(DiskServer.PID_FILE, MOUNT_PID_FILE)) {
            Path file = folder.resolve(name);
            String pid = Files.exists(file) ? Files.readString(file).strip() : "";
            if (!pid.isEmpty()) {
                ProcessHandle.of(Long.parseLong(pid))
                        .filter(process ->
                                process.info().commandLine().orElse("").contains(folder.toString()))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    void stop() throws IOException, InterruptedException {
        processes().forEach(ProcessHandle::destroyForcibly);
        // The mount of a killed restic stays, and answers nothing. Most often there is none.
        DiskTools.run(List.of(
                "sh",
                "-c",
                "umount --lazy --no-canonicalize \"$0\"; rm -rf --one-file-system \"$0\"",
                mountPoint().toString()));
        socket().remove();
        Files.deleteIfExists(folder.resolve("map"));
    }

    /** Leaves nothing behind. */
    void remove() throws IOException, InterruptedException {
        stop();
        TpmStore.deleteTree(folder);
    }
}
