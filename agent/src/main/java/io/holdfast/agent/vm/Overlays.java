package io.holdfast.agent.vm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.StartVm;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * QCOW2 disks that still read from a backup or an image what they lack. Without it, a guest would read zeros there. So
 * such a file bears a mark, which QEMU itself removes when it has copied the last block.
 */
public final class Overlays {
    /** Stands where a QCOW2 header names its backing file. There is no such file, so other tools refuse the disk. */
    public static final String MARK = "/holdfast/not-yet-copied-back-from-its-backup";

    /** Only root and QEMU's user may enter it. */
    private static final Path SOCKETS = Path.of("/var/lib/libvirt/qemu");

    /** Where the header has the offset and the length of that name (docs/interop/qcow2.txt of QEMU). */
    private static final int BACKING_FILE_AT = 8;

    private Overlays() {}

    /** A short name that this volume alone has. */
    public static String key(Disk disk) {
        return UUID.nameUUIDFromBytes((disk.getDatastoreId() + "/" + disk.getVolume()).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Where QEMU finds the backup under the overlay with this key. */
    public static Path socket(String key) {
        return SOCKETS.resolve("holdfast-backup-" + key + ".sock");
    }

    /** Where a disk of a shared path lies. */
    public static Path file(Disk disk, Map<String, Datastore> datastores) {
        return DiskWork.file(disk, datastores);
    }

    /** The file for QEMU's tools, without its backup and past the page cache. */
    public static Image alone(Disk disk, Map<String, Datastore> datastores) {
        return DiskWork.image(disk, datastores).withoutBacking();
    }

    /** Makes an overlay of an empty QCOW2. */
    public static void mark(Image draft) throws IOException, InterruptedException {
        DiskTools.run(List.of("qemu-img", "rebase", "-u", "-F", "raw", "-b", MARK, draft.argument()));
    }

    static Xml backingStore(Disk disk, Map<String, Datastore> datastores) {
        Xml none = element("backingStore");
        if (disk.getFormat() != DiskFormat.DISK_OVERLAY) {
            return none;
        }
        if (disk.getOverImage()) {
            Path file = file(disk, datastores);
            if (!needsImage(file)) {
                return none;
            }
            Xml keepOwner = element("seclabel").with("model", "dac").with("relabel", "no");
            return element("backingStore")
                    .with("type", "file")
                    .add(
                            element("format").with("type", "qcow2"),
                            element("source")
                                    .with("file", VolumeStore.base(file))
                                    .add(keepOwner),
                            none);
        }
        Xml server = element("host").with("transport", "unix").with("socket", socket(key(disk)));
        return element("backingStore")
                .with("type", "network")
                .add(
                        element("format").with("type", "raw"),
                        element("source").with("protocol", "nbd").add(server),
                        none);
    }

    /**
     * An overlay gives up its image only when it is whole on the disk, and the manager hears of that later. With a
     * mark, a missing image fails the start.
     */
    private static boolean needsImage(Path file) {
        try {
            return !Files.notExists(VolumeStore.base(file)) || marked(file);
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** Whether this QCOW2 file bears the mark. */
    public static boolean marked(Path file) throws IOException {
        try (RandomAccessFile image = new RandomAccessFile(file.toFile(), "r")) {
            image.seek(BACKING_FILE_AT);
            long at = image.readLong();
            byte[] name = new byte[MARK.length()];
            if (at <= 0 || image.readInt() != name.length) {
                return false;
            }
            image.seek(at);
            image.readFully(name);
            return Arrays.equals(name, MARK.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** The manager may take an overlay for a whole disk, for example after its database was put back. */
    static void requireBackups(StartVm start, Map<String, Datastore> datastores) throws Hypervisor.Failure {
        for (Disk disk : start.getDisksList()) {
            try {
                if (disk.getFormat() == DiskFormat.DISK_QCOW2 && marked(file(disk, datastores))) {
                    throw new Hypervisor.Failure(
                            "volume " + disk.getVolume() + " is not yet copied back, and the manager does not know its"
                                    + " backup; see \"Start at once\" in the manual",
                            false,
                            false);
                }
            } catch (IOException | IllegalArgumentException noFile) {
                // Only files are overlays. QEMU tells what is wrong with one that can't be read.
            }
        }
    }
}
