package io.holdfast.agent.storage.directory;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.DiskFormat;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Where an upload to Ceph or a SAN waits on the host's own disk, because qemu-img can't convert a stream. */
public final class Spool {
    private static final DirectoryVolumes FILES = new DirectoryVolumes(Path.of("/var/lib/holdfast/uploads"));

    private static final long SPARE_BYTES = 1L << 30;

    private Spool() {}

    /** A store whose uploads wait here. */
    public interface Behind extends VolumeStore {
        StorageDriver driver();

        @Override
        default Path inbox(String draft, long sizeBytes) throws IOException {
            return Spool.inbox(draft, sizeBytes);
        }

        @Override
        default void complete(String draft) throws IOException, InterruptedException {
            deliver(draft, this, driver());
        }
    }

    /** The uploads that wait on this host. Before an agent takes commands, they are what a crash has left. */
    public static List<File> waiting() {
        File[] drafts = FILES.directory().toFile().listFiles((_, name) -> name.startsWith(VolumeStore.DRAFT));
        return drafts == null ? List.of() : List.of(drafts);
    }

    /** See {@link VolumeStore#inbox}. */
    private static Path inbox(String draft, long sizeBytes) throws IOException {
        Files.createDirectories(FILES.directory());
        Files.setPosixFilePermissions(FILES.directory(), PosixFilePermissions.fromString("rwx------"));
        if (sizeBytes > 0 && FILES.usage().free() < 2 * sizeBytes + SPARE_BYTES) {
            throw new IOException(
                    "an upload to Ceph or a SAN needs twice its size and 1 GiB free in " + FILES.directory());
        }
        return FILES.inbox(draft, sizeBytes);
    }

    /** Makes the draft of what its inbox holds, if it has one. */
    private static void deliver(String draft, VolumeStore store, StorageDriver driver)
            throws IOException, InterruptedException {
        if (FILES.has(draft)) {
            Stored upload = stored(FILES.directory().resolve(draft));
            store.copy(upload.source(), draft, upload.sizeBytes(), converter(driver));
        }
    }

    /** The disk in an uploaded file. */
    public record Stored(VolumeStore.Source source, long sizeBytes) {}

    public static Stored stored(Path file) throws IOException, InterruptedException {
        StorageDriver folder = new DirectoryVolumes(Objects.requireNonNull(file.getParent())).driver();
        String name = String.valueOf(file.getFileName());
        DiskContent content = DiskTools.patiently(() -> folder.content(name, false, ""));
        // The conversion would copy any file of this host that the upload names.
        if (!content.getOtherFile().isEmpty()) {
            throw new IOException("it needs another file, " + content.getOtherFile());
        }
        DiskFormat format = switch (content.getFormat()) {
            case "raw" -> DiskFormat.DISK_RAW;
            case "qcow2" -> DiskFormat.DISK_QCOW2;
            default -> throw new IOException("its format is " + content.getFormat() + "; convert it to QCOW2");
        };
        return new Stored(new VolumeStore.Source(folder.image(name, format, "")), content.getSizeBytes());
    }

    /** Copies an upload to this datastore. */
    public static VolumeStore.Converter converter(StorageDriver driver) {
        return arguments -> {
            List<String> tool = new ArrayList<>(List.of("qemu-img", "convert", "-t", "none"));
            tool.addAll(arguments);
            DiskTools.work(tool, driver);
        };
    }

    public static void discard(String draft) throws IOException {
        FILES.discard(draft);
    }

    public static void discardAll(String name) throws IOException {
        if (Files.isDirectory(FILES.directory())) {
            FILES.discardAll(name);
        }
    }
}
