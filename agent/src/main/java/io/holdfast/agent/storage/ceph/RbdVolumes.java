package io.holdfast.agent.storage.ceph;

import io.holdfast.agent.bulk.OrderedPool;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.encryption.Luks;
import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.directory.Spool;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DiskFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Volumes as raw RBD images in a Ceph pool. */
record RbdVolumes(Datastore datastore) implements Spool.Behind {
    private static final long SECTOR = 512;
    private static final int READS_AT_ONCE = 8;

    @Override
    public StorageDriver driver() {
        return new CephDriver(datastore);
    }

    @Override
    public boolean has(String name) throws IOException {
        try (Rados rados = connect()) {
            return RbdImage.names(rados).contains(name);
        }
    }

    @Override
    public List<String> names(List<String> known) throws IOException {
        try (Rados rados = connect()) {
            return List.copyOf(RbdImage.names(rados));
        }
    }

    @Override
    public void create(String draft, long sizeBytes, DiskFormat format) throws IOException {
        if (format != DiskFormat.DISK_RAW && format != DiskFormat.DISK_SHARED) {
            throw new IOException("volumes on Ceph are raw");
        }
        try (Rados rados = connect()) {
            long bytes = Math.ceilDiv(sizeBytes, SECTOR) * SECTOR + Encryption.headerBytes(draft);
            RbdImage.create(rados, draft, bytes, Sharing.shared(format));
            if (Encryption.of(draft)) {
                RbdImage.writeHeader(rados, draft, Luks.header(VolumeKeys.passphrase(draft)));
            }
        }
    }

    @Override
    public void copy(Source source, String draft, long sizeBytes, Converter converter)
            throws IOException, InterruptedException {
        create(draft, sizeBytes, DiskFormat.DISK_RAW);
        converter.convert(source.between(
                List.of("-n", "--target-is-zero", "-W", "-O", "raw"),
                RbdDisks.image(datastore, draft).argument()));
    }

    @Override
    public boolean cloneImage(String image, String draft, long sizeBytes) throws IOException {
        try (Rados rados = connect()) {
            return RbdImage.createClone(rados, image, draft, Math.ceilDiv(sizeBytes, SECTOR) * SECTOR);
        }
    }

    @Override
    public void publish(String draft, String name) throws IOException {
        try (Rados rados = connect()) {
            RbdImage.rename(rados, draft, name);
        }
    }

    @Override
    public void discard(String draft) throws IOException {
        Spool.discard(draft);
        remove(draft::equals);
    }

    @Override
    public void discardAll(String name) throws IOException {
        Spool.discardAll(name);
        remove(each -> each.startsWith(DRAFT + name + "-"));
    }

    @Override
    public void delete(String name) throws IOException {
        remove(name::equals);
    }

    @Override
    public void read(String name, Reading reading) throws IOException, InterruptedException {
        try (Rados rados = connect();
                RbdImage image = new RbdImage(rados, name);
                OrderedPool<byte[]> reads = new OrderedPool<>("rbd-read", READS_AT_ONCE)) {
            long sizeBytes = image.sizeBytes();
            AtomicLong requested = new AtomicLong();
            reading.read(sizeBytes, _ -> {
                while (!reads.isFull() && requested.get() < sizeBytes) {
                    long offset = requested.getAndAdd(PIECE);
                    reads.submit(() -> image.read(offset, PIECE));
                }
                return ByteBuffer.wrap(reads.take());
            });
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
