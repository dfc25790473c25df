package io.holdfast.agent.backup;

import io.holdfast.agent.system.Confinement;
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

/** Disks of backups that lie on this host as sparse files while people look for files in them. */
final class UnpackedDisks {
    private static final Path FOLDER = Path.of("/var/lib/libvirt/holdfast-files");
    /** More than a running backup needs, so that these copies give way first. */
    private static final long RESERVE_BYTES = 2L << 30;

    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(30);

    private final Map<String, Copy> copies = new HashMap<>();
    private final Set<Path> drafts = new HashSet<>();

    /** @param encrypted null: the image is raw */
    private record Copy(Path image, @Nullable EncryptedCopy encrypted, int user, long usedNanos) {}

    void browse(Job job, Restic restic, BrowseDisk asked) throws IOException, InterruptedException {
        GuestFiles.requireTool();
        String key = asked.getBackupId() + "/" + asked.getDiskId();
        Copy copy = use(key);
        if (copy == null) {
            if (asked.getAction() != BrowseDisk.Action.UNPACK) {
                throw new IOException("the disk is no longer open; open it again");
            }
            unpack(job, restic, asked, key);
            return;
        }
        Catalogue.Visitor<Path> reader = image -> answer(job, asked, new GuestFiles(job, image, copy.user()));
        if (copy.encrypted() instanceof EncryptedCopy encrypted) {
            Path view = newDraft();
            try {
                encrypted.read(job, view, copy.user(), reader);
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
                key, (same, copy) -> new Copy(copy.image(), copy.encrypted(), copy.user(), System.nanoTime()));
    }

    private synchronized Path newDraft() throws IOException {
        Files.setPosixFilePermissions(Files.createDirectories(FOLDER), PosixFilePermissions.fromString("rwxr-xr-x"));
        Path draft = Files.createTempFile(FOLDER, "", ".raw");
        drafts.add(draft);
        return draft;
    }

    private void unpack(Job job, Restic restic, BrowseDisk asked, String key) throws IOException, InterruptedException {
        Catalogue catalogue = Catalogue.around(restic, asked.getBackupId());
        Catalogue.Entry entry = catalogue.findWhole(asked.getBackupId(), asked.getDiskId());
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
            } else {
                EncryptedCopy.requireFuse();
                encrypted.fill(job, sizeBytes, writer);
            }
            synchronized (this) {
                copies.put(key, new Copy(image, encrypted, user, System.nanoTime()));
            }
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

    /** Forgets idle copies. Gives the files to delete, also those of failed jobs and of a former agent. */
    synchronized List<Path> unused() {
        copies.values().removeIf(copy -> System.nanoTime() - copy.usedNanos() > IDLE_NANOS || cramped());
        return Stream.of(Objects.requireNonNullElse(FOLDER.toFile().list(), new String[0]))
                .map(FOLDER::resolve)
                .filter(file -> file.toString().endsWith(".raw")
                        && !drafts.contains(file)
                        && copies.values().stream().map(Copy::image).noneMatch(file::equals))
                .toList();
    }
}
