package io.holdfast.agent.link;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.holdfast.agent.state.SpareRoom;
import io.holdfast.protocol.agent.Report;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The disk with the agent's state: how much room is left, and whether it takes writes. Only a real write tells the
 * latter, because ext4 can refuse writes after an error while its mount still says "rw".
 */
public final class StateDisk {
    private static final long PERIOD_NANOS = 10_000_000_000L;

    /** While room is short or writes fail, placement depends on the answer. */
    private static final long SHORT_PERIOD_NANOS = 1_000_000_000L;

    /** A start writes the journal, QEMU's logs and a copy of the firmware's state. */
    private static final int START_BYTES = 2 << 20;

    private final Path directory;
    private final Executor writer;
    private final AtomicBoolean writing = new AtomicBoolean();
    private volatile long writtenNanos = System.nanoTime() - PERIOD_NANOS;
    private volatile boolean readOnly;

    /** @param writer tries the write, so that a disk that hangs holds up no report */
    public StateDisk(Path directory, Executor writer) {
        this.directory = directory;
        this.writer = writer;
    }

    /** Adds what is known to a report. The room is left out where it can't be read. */
    public void addTo(Report.Builder report) {
        boolean tight = directory.toFile().getUsableSpace() < SpareRoom.LOW_BYTES;
        long period = tight || readOnly ? SHORT_PERIOD_NANOS : PERIOD_NANOS;
        if (System.nanoTime() - writtenNanos >= period && writing.compareAndSet(false, true)) {
            writtenNanos = System.nanoTime();
            writer.execute(() -> tryWrite(tight ? START_BYTES : 1));
        }
        try {
            FileStore store = Files.getFileStore(directory);
            report.setDiskFreeBytes(store.getUsableSpace())
                    .setDiskTotalBytes(store.getTotalSpace())
                    .setDiskReadOnly(readOnly);
        } catch (IOException unreadable) {
            report.clearDiskTotalBytes();
        }
    }

    /** The figure of free room can't decide this: root may use blocks that it leaves out. */
    private void tryWrite(int bytes) {
        Path test = directory.resolve("write-test");
        try {
            try (OutputStream out = Files.newOutputStream(test, CREATE, WRITE, DELETE_ON_CLOSE)) {
                out.write(new byte[bytes]);
            }
            SpareRoom.refill(directory);
            readOnly = false;
        } catch (IOException refused) {
            readOnly = true;
        } finally {
            writing.set(false);
        }
    }
}
