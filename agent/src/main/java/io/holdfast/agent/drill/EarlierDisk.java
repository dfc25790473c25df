package io.holdfast.agent.drill;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.replication.history.PointIndex;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.agent.storage.drivers.DrillDisks;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.Disk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** A disk at a point of its replica's history: its snapshot, with the grains that the journal's snapshot has of it. */
final class EarlierDisk {
    private final String diskId;
    private final String files;
    private final SnapshotProcess snapshot;
    private final SnapshotProcess journal;

    /** One thread's connections. */
    record Reader(NbdClient disk, NbdClient journal, PointIndex index) implements AutoCloseable {
        ByteBuffer read(long offset, int bytes) throws IOException {
            ByteBuffer data = ByteBuffer.allocate(bytes);
            // In pieces, for the JDK keeps a native buffer of that size for each thread.
            for (int at = 0; at < bytes; at += Batch.BLOCK) {
                disk.read(data.slice(at, Math.min(Batch.BLOCK, bytes - at)), offset + at);
            }
            disk.finish();
            index.undo(journal, data, offset);
            return data;
        }

        @Override
        public void close() throws IOException {
            index.close();
            journal.close();
            disk.close();
        }
    }

    EarlierDisk(VmCommands.Parts parts, Disk disk) {
        diskId = disk.getDiskId();
        // Without the key's id: the names of sockets must be short.
        files = DrillDisks.overlay(disk).toString().replaceFirst("\\.[^/]*$", "");
        snapshot = new SnapshotProcess(parts, disk, files, Path.of(files + ".sock"));
        journal = new SnapshotProcess(parts, disk.getSnapshot().getJournal(), files + "j", Path.of(files + "j.sock"));
    }

    boolean runs() {
        return snapshot.runs() && journal.runs();
    }

    /** Also makes the index, which takes too long for QEMU's first request. */
    void start() throws IOException, InterruptedException {
        snapshot.start();
        journal.start();
        open().close();
    }

    Reader open() throws IOException {
        NbdClient history = journal.connect();
        PointIndex index = null;
        try {
            index = PointIndex.of(history, diskId, Path.of(files + ".index"));
            return new Reader(snapshot.connect(), history, index);
        } catch (IOException | RuntimeException e) {
            history.close();
            if (index != null) {
                index.close();
            }
            throw e;
        }
    }

    /** Of a firmware volume, which no guest reads. */
    FirmwareContent firmware() throws IOException {
        return FirmwareVolume.withFile(raw -> {
            try {
                start();
                try (Reader reader = open();
                        OutputStream out = Files.newOutputStream(raw)) {
                    for (long at = 0; at < FirmwareImage.BYTES; at += Batch.BLOCK) {
                        out.write(reader.read(at, Batch.BLOCK).array());
                    }
                }
                return FirmwareImage.newest(raw).content();
            } finally {
                stop();
            }
        });
    }

    void stop() {
        snapshot.stop();
        journal.stop();
    }
}
