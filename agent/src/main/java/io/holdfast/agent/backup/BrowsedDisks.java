package io.holdfast.agent.backup;

import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.system.Confinement;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.BrowseDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disks of backups in which people look for files. A disk is read in place, through a mount of its layers. One that has
 * no {@link LayerMap}, or whose host can't mount, is unpacked into a sparse file.
 */
final class BrowsedDisks {
    private static final Logger LOG = LoggerFactory.getLogger(BrowsedDisks.class);
    private static final Path FOLDER = Path.of("/var/lib/libvirt/holdfast-files");
    /** More than a running backup needs, so that these copies give way first. */
    private static final long RESERVE_BYTES = 2L << 30;

    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(30);

    private final Map<String, Copy> copies = new HashMap<>();
    private final Set<Path> drafts = new HashSet<>();

    private final Path mounts;
    private final Path cache;

    /**
     * @param image the unpacked file, or the folder of the mount
     * @param view null: the image is a raw file
     */
    private record Copy(Path image, @Nullable FuseView view, int user, long usedNanos) {}

    /**
     * @param mounts gets a folder for each mounted disk
     * @param cache restic's
     */
    BrowsedDisks(Path mounts, Path cache) {
        this.mounts = mounts;
        this.cache = cache;
    }

    void browse(Job job, Restic restic, BrowseDisk asked) throws IOException, InterruptedException {
        GuestFiles.requireTool();
        String key = asked.getBackupId() + "/" + asked.getDiskId();
        Copy copy = use(key);
        if (copy == null) {
            if (asked.getAction() != BrowseDisk.Action.UNPACK) {
                throw new IOException("the disk is no longer open; open it again");
            }
            open(job, restic, asked, key);
            return;
        }
        Catalogue.Visitor<Path> reader = image -> answer(job, asked, new GuestFiles(job, image, copy.user()));
        if (copy.view() instanceof FuseView fuse) {
            Path view = newDraft();
            try {
                fuse.read(job, view, copy.user(), reader);
            } finally {
                release(view);
            }
        } else {
            reader.visit(copy.image());
        }
    }

    private static void answer(Job job, BrowseDisk asked, GuestFiles files) throws IOException, InterruptedException {
        switch (asked.getAction()) {
            case LIST -> job.streams().send(out -> files.list(asked.getPath(), out));
            case READ -> job.streams().send(out -> files.read(asked.getPath(), out));
            case UNPACK, UNRECOGNIZED -> {}
        }
    }

    private synchronized @Nullable Copy use(String key) {
        return copies.computeIfPresent(
                key, (same, copy) -> new Copy(copy.image(), copy.view(), copy.user(), System.nanoTime()));
    }

    private synchronized Path newDraft() throws IOException {
        Files.setPosixFilePermissions(Files.createDirectories(FOLDER), PosixFilePermissions.fromString("rwxr-xr-x"));
        Path draft = Files.createTempFile(FOLDER, "", ".raw");
        drafts.add(draft);
        return draft;
    }

    private void open(Job job, Restic restic, BrowseDisk asked, String key) throws IOException, InterruptedException {
        Catalogue catalogue = Catalogue.around(restic, asked.getBackupId());
        Catalogue.Entry entry = catalogue.findWhole(asked.getBackupId(), asked.getDiskId());
        if (FuseView.isAvailable()) {
            Path folder = newMountFolder();
            try {
                Image disk =
                        new BackupServer(folder, cache).mountDisk(job, restic, catalogue, entry, asked.getDiskId());
                keep(key, new Copy(folder, viewOf(disk), Confinement.newUser(), System.nanoTime()));
                return;
            } catch (IOException unmountable) {
                job.check();
                LOG.info("backup {} is unpacked: {}", key, unmountable.getMessage());
            } finally {
                release(folder);
            }
        }
        unpack(job, catalogue, entry, asked, key);
    }

    private synchronized Path newMountFolder() throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(mounts), "");
        drafts.add(folder);
        return folder;
    }

    private synchronized void keep(String key, Copy copy) {
        copies.put(key, copy);
    }

    private static FuseView viewOf(Image disk) {
        String node = "--blockdev="
                + disk.with("node-name", "disk").with("read-only", true).options();
        return (job, arguments) -> DiskServer.listen(
                job,
                Program.endingWithAgent(
                        "TERM",
                        Stream.concat(Stream.of("qemu-storage-daemon", node), arguments.stream())
                                .toList()));
    }

    private void unpack(Job job, Catalogue catalogue, Catalogue.Entry entry, BrowseDisk asked, String key)
            throws IOException, InterruptedException {
        Path image = newDraft();
        long sizeBytes = entry.sizeOf(asked.getDiskId());
        Catalogue.Visitor<Layer.Target> writer = disk -> catalogue.restore(
                entry,
                asked.getDiskId(),
                (data, offset) -> {
                    if (cramped()) {
                        throw new IOException("less than 2 GiB are free in " + FOLDER + "; make room there");
                    }
                    disk.write(data, offset);
                },
                job);
        try {
            int user = Confinement.newUser();
            EncryptedCopy encrypted = entry.backup().getEncrypted() ? new EncryptedCopy(image) : null;
            if (encrypted == null) {
                fill(image, sizeBytes, writer);
                Files.setAttribute(image, "unix:uid", user);
            } else if (FuseView.isAvailable()) {
                encrypted.fill(job, sizeBytes, writer);
            } else {
                throw new IOException("the files of an encrypted VM need /dev/fuse on the host; or restore the disk");
            }
            keep(key, new Copy(image, encrypted, user, System.nanoTime()));
        } finally {
            release(image);
        }
    }

    private static void fill(Path image, long sizeBytes, Catalogue.Visitor<Layer.Target> writer)
            throws IOException, InterruptedException {
        // Written through: a flood of dirty pages would hold up the agent's own files.
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rwd")) {
            file.setLength(sizeBytes);
            writer.visit((data, offset) -> {
                for (ByteBuffer rest = data.asByteBuffer(); rest.hasRemaining(); ) {
                    file.getChannel().write(rest, offset + rest.position());
                }
            });
        }
    }

    private synchronized void release(Path draft) {
        drafts.remove(draft);
    }

    private static boolean cramped() {
        return FOLDER.toFile().getUsableSpace() < RESERVE_BYTES;
    }

    /** Removes idle disks, and what failed jobs and a former agent have left. */
    void sweep() throws InterruptedException {
        for (Path left : unused()) {
            try {
                if (left.startsWith(mounts)) {
                    new BackupServer(left, cache).remove();
                } else {
                    Files.deleteIfExists(left);
                }
            } catch (IOException e) {
                LOG.warn("{} can't be removed: {}", left, e.getMessage());
            }
        }
    }

    private synchronized List<Path> unused() {
        copies.values()
                .removeIf(copy -> System.nanoTime() - copy.usedNanos() > IDLE_NANOS
                        || (copy.image().startsWith(FOLDER) && cramped()));
        return Stream.concat(entries(FOLDER).filter(file -> file.toString().endsWith(".raw")), entries(mounts))
                .filter(file -> !drafts.contains(file)
                        && copies.values().stream().map(Copy::image).noneMatch(file::equals))
                .toList();
    }

    private static Stream<Path> entries(Path folder) {
        return Stream.of(Objects.requireNonNullElse(folder.toFile().list(), new String[0]))
                .map(folder::resolve);
    }
}
