package io.holdfast.agent.link;

import io.holdfast.agent.ceph.CephState;
import io.holdfast.agent.ceph.Rados;
import io.holdfast.agent.ceph.RbdImage;
import io.holdfast.agent.vm.RbdDisks;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.DiskFormat;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Volumes as raw RBD images in a Ceph pool. */
record RbdVolumes(Datastore datastore) implements VolumeStore {
    /** An upload waits on the host's own disk, because qemu-img can't convert a stream. */
    private static final DirectoryVolumes SPOOL = new DirectoryVolumes(Path.of("/var/lib/holdfast/uploads"));

    private static final long SPARE_BYTES = 1L << 30;
    private static final long IMPORT_SECONDS = 24 * 3600;
    private static final long SECTOR = 512;

    /** The uploads that wait on this host. Before an agent takes commands, they are what a crash has left. */
    static List<File> spooled() {
        File[] drafts = SPOOL.directory().toFile().listFiles((_, name) -> name.startsWith(DRAFT));
        return drafts == null ? List.of() : List.of(drafts);
    }

    @Override
    public boolean has(String name) throws IOException {
        try (Rados rados = connect()) {
            return RbdImage.names(rados).contains(name);
        }
    }

    @Override
    public void create(String draft, long sizeBytes, DiskFormat format) throws IOException {
        if (format != DiskFormat.DISK_RAW) {
            throw new IOException("volumes on Ceph are raw");
        }
        try (Rados rados = connect()) {
            RbdImage.create(rados, draft, Math.ceilDiv(sizeBytes, SECTOR) * SECTOR);
        }
    }

    @Override
    public void copy(String source, String draft, long sizeBytes, Converter converter)
            throws IOException, InterruptedException {
        create(draft, sizeBytes, DiskFormat.DISK_RAW);
        converter.convert(
                List.of("-n", "--target-is-zero", "-W", "-O", "raw", source, RbdDisks.image(datastore, draft)));
    }

    @Override
    public Path inbox(String draft, long sizeBytes) throws IOException {
        Files.createDirectories(SPOOL.directory());
        Files.setPosixFilePermissions(SPOOL.directory(), PosixFilePermissions.fromString("rwx------"));
        if (sizeBytes > 0 && SPOOL.usage().free() < 2 * sizeBytes + SPARE_BYTES) {
            throw new IOException("an upload to Ceph needs twice its size and 1 GiB free in " + SPOOL.directory());
        }
        return SPOOL.inbox(draft, sizeBytes);
    }

    @Override
    public void complete(String draft, DiskInspection inspection) throws IOException, InterruptedException {
        if (!SPOOL.has(draft)) {
            return;
        }
        DiskContent content = inspection.content(SPOOL.asDatastore(), draft, false);
        // The conversion would copy any file of this host that the upload names.
        if (!content.getOtherFile().isEmpty()) {
            throw new IOException("it needs another file, " + content.getOtherFile());
        }
        DiskFormat format = switch (content.getFormat()) {
            case "raw" -> DiskFormat.DISK_RAW;
            case "qcow2" -> DiskFormat.DISK_QCOW2;
            default -> throw new IOException("its format is " + content.getFormat() + "; convert it to QCOW2");
        };
        copy(inspection.image(SPOOL.asDatastore(), draft, format), draft, content.getSizeBytes(), arguments -> {
            List<String> tool = new ArrayList<>(List.of("qemu-img", "convert", "-t", "none"));
            tool.addAll(arguments);
            DiskInspection.run(tool, IMPORT_SECONDS, datastore);
        });
    }

    @Override
    public void publish(String draft, String name) throws IOException {
        try (Rados rados = connect()) {
            RbdImage.rename(rados, draft, name);
        }
    }

    @Override
    public void discard(String draft) throws IOException {
        SPOOL.discard(draft);
        remove(draft::equals);
    }

    @Override
    public void discardAll(String name) throws IOException {
        if (Files.isDirectory(SPOOL.directory())) {
            SPOOL.discardAll(name);
        }
        remove(each -> each.startsWith(DRAFT + name + "-"));
    }

    @Override
    public void delete(String name, DiskInspection inspection) throws IOException {
        remove(name::equals);
    }

    @Override
    public void read(String name, Reading reading) throws IOException, InterruptedException {
        try (Rados rados = connect();
                RbdImage image = new RbdImage(rados, name)) {
            reading.read(image.sizeBytes(), offset -> ByteBuffer.wrap(image.read(offset, PIECE)));
        }
    }

    private void remove(Predicate<String> meant) throws IOException {
        try (Rados rados = connect()) {
            rados.writeEvenIfFull();
            for (String name : RbdImage.names(rados)) {
                if (meant.test(name)) {
                    RbdImage.remove(rados, name);
                }
            }
        }
    }

    @Override
    public Usage usage() throws IOException {
        try (Rados rados = connect()) {
            CephState.Room room = CephState.room(rados);
            return new Usage(room.stored() + room.free(), room.free());
        }
    }

    private Rados connect() throws IOException {
        return Rados.connect(datastore.getCeph());
    }
}
