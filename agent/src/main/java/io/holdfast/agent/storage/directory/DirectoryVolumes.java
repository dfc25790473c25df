package io.holdfast.agent.storage.directory;

import io.holdfast.agent.encryption.EncryptedQcow2;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.encryption.Luks;
import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.Usage;
import io.holdfast.protocol.agent.VolumeUse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Volumes as files in a directory. */
record DirectoryVolumes(Path directory) implements VolumeStore {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryVolumes.class);
    /** For the snapshots of one request: it holds a thread that starts of VMs need too. */
    private static final long MEASURE_NANOS = 3_000_000_000L;

    private static final String ERASING = ".holdfast-erase-";
    private static final int ERASED_AT_ONCE = 2 << 20;
    private static final byte[] ZEROS = new byte[64 << 10];

    @Override
    public boolean has(String name) {
        return Files.exists(directory.resolve(name));
    }

    @Override
    public List<String> names(List<String> known) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !Files.isDirectory(file))
                    .map(file -> String.valueOf(file.getFileName()))
                    .toList();
        }
    }

    @Override
    public void create(String draft, long sizeBytes, DiskFormat format) throws IOException, InterruptedException {
        Path file = directory.resolve(draft);
        if (Encryption.of(draft) && format == DiskFormat.DISK_QCOW2) {
            EncryptedQcow2.create(file, sizeBytes, Qcow2.clusterBytes(sizeBytes), VolumeKeys.passphrase(draft));
            return;
        }
        List<String> tool = new ArrayList<>(List.of("qemu-img", "create", "-q"));
        tool.addAll(
                format == DiskFormat.DISK_QCOW2
                        ? List.of("-f", "qcow2", "-o", clusters(sizeBytes))
                        : List.of("-f", "raw"));
        tool.addAll(List.of(file.toString(), String.valueOf(sizeBytes + Encryption.headerBytes(draft))));
        DiskTools.run(tool);
        if (Encryption.of(draft)) {
            Luks.format(file, 0, VolumeKeys.passphrase(draft));
        }
    }

    @Override
    public void copy(Source source, String draft, long sizeBytes, Converter converter)
            throws IOException, InterruptedException {
        String file = directory.resolve(draft).toString();
        List<String> options = new ArrayList<>(List.of("-W", "-O", "qcow2", "-o", clusters(sizeBytes)));
        // Only of a QCOW2, because a copied range is not searched for zeros.
        if (source.image().isQcow2()
                && source.driver().directory().equals(Optional.of(directory))
                && ServerCopies.copiesRanges(directory.resolve(draft))) {
            options.add("-C");
        }
        converter.convert(source.between(options, file));
        resize(file, sizeBytes);
    }

    @Override
    public boolean cloneImage(String image, String draft, long sizeBytes) throws IOException, InterruptedException {
        if (!ServerCopies.cloneQcow2(directory.resolve(image), directory.resolve(draft), sizeBytes)) {
            return false;
        }
        resize(directory.resolve(draft).toString(), sizeBytes);
        return true;
    }

    private void resize(String file, long sizeBytes) throws IOException, InterruptedException {
        DiskTools.work(List.of("qemu-img", "resize", "-q", "-f", "qcow2", file, String.valueOf(sizeBytes)), driver());
    }

    private static String clusters(long sizeBytes) {
        return "cluster_size=" + Qcow2.clusterBytes(sizeBytes);
    }

    @Override
    public Path inbox(String draft, long sizeBytes) {
        return directory.resolve(draft);
    }

    @Override
    public void complete(String draft) throws IOException {
        try (FileChannel written = FileChannel.open(directory.resolve(draft), StandardOpenOption.WRITE)) {
            written.force(true);
        }
    }

    @Override
    public void publish(String draft, String name) throws IOException {
        // A disc holds no secret, and QEMU must read it also where libvirt can't hand it over.
        if (!name.toLowerCase(Locale.ROOT).endsWith(".iso")) {
            closeToOthers(directory.resolve(draft));
        }
        try {
            Files.createLink(directory.resolve(name), directory.resolve(draft));
        } catch (FileAlreadyExistsException taken) {
            throw new IOException("there is a file " + directory.resolve(name) + " already", taken);
        }
        sync();
    }

    /** Where a file system keeps no modes, its mount options decide. */
    private static void closeToOthers(Path file) throws IOException {
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            mode.removeAll(PosixFilePermissions.fromString("------rwx"));
            Files.setPosixFilePermissions(file, mode);
        } catch (FileSystemException noModes) {
            LOG.debug("{} keeps its mode", file, noModes);
        }
    }

    @Override
    public void discard(String draft) throws IOException {
        Files.deleteIfExists(directory.resolve(draft));
    }

    @Override
    public void discardAll(String name) throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(
                directory, each -> String.valueOf(each.getFileName()).startsWith(DRAFT + name + "-"))) {
            for (Path left : drafts) {
                Files.deleteIfExists(left);
            }
        }
        sync();
    }

    @Override
    public void delete(String name) throws IOException, InterruptedException {
        driver().content(name, false, "");
        deleteBase(name);
        Files.delete(directory.resolve(name));
        sync();
    }

    private void deleteBase(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(BASE + name));
        Files.deleteIfExists(directory.resolve(SPENT_BASE + name));
    }

    /** The file loses its name first, so that nobody takes what is left of it for a disk. */
    @Override
    public void erase(String name) throws IOException, InterruptedException {
        Path doomed = directory.resolve(ERASING + name);
        discardAll(name);
        if (has(name)) {
            driver().content(name, false, "");
            deleteBase(name);
            Files.move(directory.resolve(name), doomed, StandardCopyOption.ATOMIC_MOVE);
        }
        // Under another name, the same data belong to somebody else.
        if (Files.isRegularFile(doomed, LinkOption.NOFOLLOW_LINKS)
                && (int) Files.getAttribute(doomed, "unix:nlink") == 1) {
            overwrite(doomed);
        }
        Files.deleteIfExists(doomed);
        sync();
    }

    /** Holes stay holes, so this takes no room. Each piece is flushed, since dirty pages would hold up the leases. */
    private static void overwrite(Path path) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(ERASED_AT_ONCE);
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            for (long at = 0; file.read(piece.clear(), at) > 0; at += piece.position()) {
                boolean written = false;
                for (int from = 0; from < piece.position(); from += ZEROS.length) {
                    int length = Math.min(ZEROS.length, piece.position() - from);
                    if (!Arrays.equals(piece.array(), from, from + length, ZEROS, 0, length)) {
                        for (ByteBuffer zeros = ByteBuffer.wrap(ZEROS, 0, length); zeros.hasRemaining(); ) {
                            file.write(zeros, at + from + zeros.position());
                        }
                        written = true;
                    }
                }
                if (written) {
                    file.force(false);
                }
            }
        }
    }

    @Override
    public void read(String name, Reading reading) throws IOException, InterruptedException {
        try (FileChannel file =
                FileChannel.open(directory.resolve(name), StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            ByteBuffer piece = ByteBuffer.allocate(PIECE);
            reading.read(file.size(), offset -> {
                file.read(piece.clear(), offset);
                return piece.flip();
            });
        }
    }

    StorageDriver driver() {
        return new DirectoryDriver(
                Datastore.newBuilder()
                        .setSharedPath(SharedPath.newBuilder().setPath(directory.toString()))
                        .build(),
                new NfsMounts());
    }

    @Override
    public Usage usage() throws IOException {
        FileStore store = Files.getFileStore(directory);
        return new Usage(store.getTotalSpace(), store.getUsableSpace());
    }

    @Override
    public Map<String, VolumeUse> measure(Map<String, Boolean> withSnapshots) throws IOException {
        // In a new order each time, so that a slow volume does not always take the time of the same others.
        List<String> names = new ArrayList<>(
                withSnapshots.keySet().stream().filter(this::has).toList());
        Collections.shuffle(names);
        List<Long> used = allocated(names);
        long end = System.nanoTime() + MEASURE_NANOS;
        Map<String, VolumeUse> uses = new HashMap<>();
        for (int at = 0; at < names.size(); at++) {
            String name = names.get(at);
            VolumeUse.Builder use = VolumeUse.newBuilder().setUsedBytes(used.get(at));
            if (withSnapshots.getOrDefault(name, false)) {
                try {
                    use.putAllSnapshotBytes(SnapshotSizes.of(directory.resolve(name), end));
                } catch (IOException unknown) {
                    LOG.debug("The snapshots of {} are not measured", name, unknown);
                }
            }
            uses.put(name, use.build());
        }
        return uses;
    }

    /** Java tells only a file's length, in which its holes count. */
    private List<Long> allocated(List<String> names) throws IOException {
        if (names.isEmpty()) {
            return List.of();
        }
        List<String> tool = new ArrayList<>(List.of("stat", "--dereference", "--format=%b %B", "--"));
        names.forEach(name -> tool.add(directory.resolve(name).toString()));
        try {
            return DiskTools.run(tool)
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .map(blocks -> Long.parseLong(blocks[0]) * Long.parseLong(blocks[1]))
                    .toList();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("the agent stops", stop);
        }
    }

    private void sync() throws IOException {
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        }
    }
}
