package io.holdfast.agent.crosscluster;

import io.holdfast.agent.backup.OpenImage;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.storage.Qcow2Snapshots;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.tuning.MetadataCache;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.DiskPiece;
import io.holdfast.protocol.agent.ReceiveDiskStates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes a volume of the states that another cluster sends. The original is deleted afterwards, so it reads all back.
 */
final class StateReceiver {
    private static final int BATCH_PIECES = 16;
    private static final int SECTOR = 512;

    /** A snapshot's own tables take less than this share of the disk, and a few clusters. */
    private static final int TABLES_SHARE = 4096;

    private static final int TABLES_CLUSTERS = 4;

    private final ReceiveDiskStates asked;
    private final Pieces pieces;
    private final byte[] found = new byte[BATCH_PIECES * NbdClient.BLOCK];
    private long sizeBytes;
    private long takenBytes;
    private long lastCluster;

    /** @param shift from the offsets of the sender to those of the draft */
    private record Range(long begin, long end, long shift) {
        DiskPiece place(DiskPiece piece) throws IOException {
            long offset = piece.getOffset() + shift;
            if (length(piece) > NbdClient.BLOCK || offset < begin || offset > end - length(piece)) {
                throw new IOException("a piece at byte " + piece.getOffset() + " lies outside the disk");
            }
            return piece.toBuilder().setOffset(offset).build();
        }
    }

    StateReceiver(ReceiveDiskStates asked, Pieces pieces) {
        this.asked = asked;
        this.pieces = pieces;
    }

    CommandResult receive(VolumeFiles volumes, String id) throws IOException, InterruptedException {
        try (VolumeFiles.Draft draft = volumes.draft(asked.getDatastore(), asked.getFile(), id)) {
            // An adopted disk can be larger than its record says.
            sizeBytes =
                    Math.ceilDiv(Math.max(asked.getSizeBytes(), pieces.take().getSizeBytes()), SECTOR) * SECTOR;
            if (asked.getRaw()) {
                draft.preferRaw();
            }
            draft.create(sizeBytes);
            draft.write(sizeBytes, (image, room) -> {
                for (DiskPiece next = receiveDisk(image, room);
                        !next.getEnd().getLast();
                        next = receiveDisk(image, room)) {
                    if (next.hasMemory()) {
                        receiveMemory(image, room, next.getMemory());
                    } else if (!next.getEnd().getTag().isEmpty()) {
                        draft.reserveSnapshots(sizeBytes, 1);
                        takeSnapshot(image, room, next.getEnd().getTag());
                    }
                    acknowledge();
                }
            });
            acknowledge();
            return draft.finish(id).build();
        }
    }

    private void acknowledge() throws IOException, InterruptedException {
        pieces.send(DiskPiece.newBuilder()
                .setEnd(DiskPiece.End.getDefaultInstance())
                .build());
    }

    private DiskPiece receiveDisk(Image image, VolumeStore.Room room) throws IOException, InterruptedException {
        return receiveRange(image, room, new Range(0, sizeBytes, 0));
    }

    /** QEMU's tools write only within a disk, so the draft grows over the memory's place for a while. */
    private void receiveMemory(Image image, VolumeStore.Room room, DiskPiece.Memory memory)
            throws IOException, InterruptedException {
        Qcow2Snapshots.requireMemoryFits(asked.getFile(), Drivers.of(asked.getDatastore()));
        long begin;
        try (Qcow2Snapshots tables = new Qcow2Snapshots(image)) {
            begin = tables.memoryOffset(sizeBytes);
        }
        long end = begin + Math.ceilDiv(memory.getSizeBytes(), SECTOR) * SECTOR;
        resize(image, end);
        String tag = receiveRange(image, room, new Range(begin, end, begin - memory.getOffset()))
                .getEnd()
                .getTag();
        takeSnapshot(image, room, tag);
        resize(image, sizeBytes);
        try (Qcow2Snapshots tables = new Qcow2Snapshots(image)) {
            tables.declareMemory(
                    tag,
                    sizeBytes,
                    new Qcow2Snapshots.State(
                            tables.present().l1(),
                            sizeBytes,
                            memory.getSizeBytes(),
                            memory.getDate(),
                            memory.getClockNanos()));
        }
    }

    /** Returns the piece that follows the range's content. */
    private DiskPiece receiveRange(Image image, VolumeStore.Room room, Range range)
            throws IOException, InterruptedException {
        lastCluster = -1;
        try (OpenImage open = new OpenImage(image, asked.getDatastore(), true)) {
            List<DiskPiece> batch = new ArrayList<>();
            DiskPiece piece = pieces.take();
            for (; !piece.hasEnd() && !piece.hasMemory(); piece = pieces.take()) {
                if (piece.getSizeBytes() > sizeBytes) {
                    throw new IOException(
                            "the disk has " + piece.getSizeBytes() + " bytes, and its copy only " + sizeBytes);
                }
                if (length(piece) > 0) {
                    batch.add(range.place(piece));
                }
                if (batch.size() == BATCH_PIECES) {
                    write(open.disk(), batch, room);
                }
            }
            write(open.disk(), batch, room);
            open.disk().flush();
            return piece;
        }
    }

    private static int length(DiskPiece piece) {
        return piece.hasData() ? piece.getData().size() : piece.getZeroBytes();
    }

    private void write(NbdClient disk, List<DiskPiece> batch, VolumeStore.Room room) throws IOException {
        long clusterBytes = Qcow2.clusterBytes(sizeBytes);
        for (DiskPiece piece : batch) {
            if (piece.getOffset() / clusterBytes != lastCluster) {
                lastCluster = piece.getOffset() / clusterBytes;
                take(room, clusterBytes);
            }
            if (piece.hasData()) {
                disk.write(piece.getData().asReadOnlyByteBuffer(), piece.getOffset());
            } else {
                disk.zero(piece.getOffset(), piece.getZeroBytes());
            }
        }
        disk.finish();
        readBack(disk, batch);
        batch.clear();
    }

    private void readBack(NbdClient disk, List<DiskPiece> batch) throws IOException {
        for (int index = 0; index < batch.size(); index++) {
            disk.read(place(index, batch.get(index)), batch.get(index).getOffset());
        }
        disk.finish();
        for (int index = 0; index < batch.size(); index++) {
            DiskPiece piece = batch.get(index);
            ByteBuffer wanted = piece.hasData() ? piece.getData().asReadOnlyByteBuffer() : Batch.zeros(length(piece));
            if (!wanted.equals(place(index, piece))) {
                throw new IOException("the copy does not read as it was written; check the target's storage");
            }
        }
    }

    private ByteBuffer place(int index, DiskPiece piece) {
        return ByteBuffer.wrap(found, index * NbdClient.BLOCK, length(piece));
    }

    /** After a snapshot, a write takes new room wherever it goes. */
    private void take(VolumeStore.Room room, long bytes) throws IOException {
        room.make(takenBytes, bytes);
        takenBytes += bytes;
    }

    private void takeSnapshot(Image image, VolumeStore.Room room, String tag) throws IOException, InterruptedException {
        if (!tag.matches("[A-Za-z0-9][A-Za-z0-9-]*")) {
            throw new IOException(tag + " isn't the name of a snapshot");
        }
        take(room, sizeBytes / TABLES_SHARE + TABLES_CLUSTERS * Qcow2.clusterBytes(sizeBytes));
        DiskTools.work(List.of("qemu-img", "snapshot", "-c", tag, cached(image)), Drivers.of(asked.getDatastore()));
    }

    private void resize(Image image, long bytes) throws IOException, InterruptedException {
        DiskTools.work(
                List.of("qemu-img", "resize", "-q", "--shrink", cached(image), String.valueOf(bytes)),
                Drivers.of(asked.getDatastore()));
    }

    private String cached(Image image) {
        return image.isQcow2()
                ? image.with("cache-size", MetadataCache.bytes(sizeBytes))
                        .with("cache.direct", true)
                        .argument()
                : image.argument();
    }
}
