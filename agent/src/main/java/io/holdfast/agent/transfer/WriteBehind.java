package io.holdfast.agent.transfer;

import io.holdfast.agent.bulk.OrderedPool;
import io.holdfast.agent.bulk.TransferWindow;
import io.holdfast.protocol.disk.PageCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Writes a long stream, and leaves only a {@link TransferWindow} of it unwritten in the page cache. Gigabytes that are
 * flushed at once would queue before the lease and the guests on the same storage. One half of the window is flushed
 * while the other one fills. What is flushed leaves the cache, so the stream uses the same few pages again.
 */
final class WriteBehind implements AutoCloseable {

    private final FileChannel file;
    private final Path path;
    private final TransferWindow window;
    /** A flush returns the nanoseconds that it took. */
    private final OrderedPool<Long> flushes = new OrderedPool<>("flush", 1);

    private long dirty;

    /** @param storage names the budget, such as by a datastore's id */
    WriteBehind(FileChannel file, Path path, String storage) {
        this.path = path;
        this.file = file;
        window = new TransferWindow(storage);
    }

    void write(ByteBuffer data) throws IOException {
        while (data.hasRemaining()) {
            dirty += file.write(data);
        }
        if (dirty >= window.bytes() / 2) {
            awaitFlush();
            flushes.submit(this::flush);
            dirty = 0;
        }
    }

    private long flush() throws IOException {
        long begun = System.nanoTime();
        file.force(false);
        long nanos = System.nanoTime() - begun;
        PageCache.drop(path);
        return nanos;
    }

    private void awaitFlush() throws IOException {
        if (!flushes.isEmpty()) {
            window.requestEnded(flushes.take());
        }
    }

    /** Throws if the last flush has failed, because Linux does not report that to a later one. */
    @Override
    public void close() throws IOException {
        try (window;
                flushes) {
            awaitFlush();
        }
    }
}
