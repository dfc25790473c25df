package io.holdfast.agent.link;

import io.holdfast.protocol.agent.Report;
import java.io.IOException;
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

    private final Path directory;
    private final Executor writer;
    private final AtomicBoolean writing = new AtomicBoolean();
    private volatile long nextWriteNanos = System.nanoTime();
    private volatile boolean readOnly;

    /** @param writer tries the write, so that a disk that hangs holds up no report */
    public StateDisk(Path directory, Executor writer) {
        this.directory = directory;
        this.writer = writer;
    }

    /** Adds what is known to a report. The room is left out where it can't be read. */
    public void addTo(Report.Builder report) {
        if (System.nanoTime() - nextWriteNanos >= 0 && writing.compareAndSet(false, true)) {
            nextWriteNanos = System.nanoTime() + PERIOD_NANOS;
            writer.execute(this::tryWrite);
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

    private void tryWrite() {
        try {
            Files.writeString(directory.resolve("write-test"), "ok\n");
            readOnly = false;
        } catch (IOException refused) {
            readOnly = true;
        } finally {
            writing.set(false);
        }
    }
}
