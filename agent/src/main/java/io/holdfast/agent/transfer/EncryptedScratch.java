package io.holdfast.agent.transfer;

import io.holdfast.agent.backup.OpenImage;
import io.holdfast.agent.encryption.EncryptedQcow2;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.encryption.Xts;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.protocol.agent.ReceiveVolume;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * An uploaded file that waits for its conversion into an encrypted volume. It is the content of a QCOW2 under that
 * volume's key, so it never lies anywhere in plain text.
 */
record EncryptedScratch(Path file, ReceiveVolume asked) {
    private Image image() {
        return Encryption.image(Image.of("file", file).as("qcow2"), asked.getFile());
    }

    /** Stores the file, checks it as {@link ForeignDisk} does, and gives the disk in it as QEMU's tools name it. */
    Image store(InputStream in) throws IOException, InterruptedException {
        long size = asked.getSizeBytes();
        EncryptedQcow2.create(file, size, Qcow2.clusterBytes(size), VolumeKeys.passphrase(asked.getFile()));
        try (OpenImage open = OpenImage.scratch(image(), asked.getDatastore());
                ThinWriter writer = new ThinWriter(open.disk(), ThinFile.room(file), true);
                DiskFile stored = new DiskFile((into, offset) -> read(open.disk(), into, offset), size)) {
            Upload.pour(in, writer::write);
            writer.finish();
            return ForeignDisk.node(format(stored), image());
        }
    }

    private static String format(DiskFile stored) throws IOException {
        if (ForeignDisk.format(stored) instanceof String foreign) {
            return foreign;
        }
        if (stored.has(0, ForeignDisk.QCOW_MARK)) {
            WholeQcow2.requireSelfContained(stored);
            return "qcow2";
        }
        if (stored.has(0, "LUKS\272\276")) {
            throw new IOException("its format is LUKS; convert it to a plain QCOW2");
        }
        return "raw";
    }

    /** An encrypted image is read in whole sectors. */
    private static int read(NbdClient disk, ByteBuffer into, long offset) throws IOException {
        int length = into.remaining();
        long skipped = offset % Xts.SECTOR;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment sectors = arena.allocate(Math.ceilDiv(skipped + length, Xts.SECTOR) * Xts.SECTOR);
            disk.readFully(sectors, offset - skipped);
            into.put(sectors.asSlice(skipped, length).asByteBuffer());
        }
        return length;
    }
}
