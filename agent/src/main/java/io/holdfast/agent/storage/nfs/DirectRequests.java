package io.holdfast.agent.storage.nfs;

import io.holdfast.agent.system.FrozenProcess;
import io.holdfast.agent.system.LibC;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Waits for the direct requests of a dying process to files on NFS, without a request of its own to the server. Before
 * a buffered write, even one of no bytes, the NFS client waits for all direct I/O of the file. A dying process lends no
 * descriptor, so they are borrowed while it lives. For one thread.
 */
public final class DirectRequests implements AutoCloseable {
    private final Executor threads;
    /** By path. */
    private final Map<String, Integer> borrowed = new HashMap<>();

    /** {@code threads} do whatever may wait for a server, and so need one thread for each task. */
    public DirectRequests(Executor threads) {
        this.threads = threads;
    }

    /** @param written the paths that the process has open for writing, by descriptor; other ones are given back */
    public void follow(FrozenProcess process, Map<Integer, String> written) throws IOException {
        for (String closed : List.copyOf(borrowed.keySet())) {
            if (!written.containsValue(closed)) {
                giveBack(List.of(borrowed.remove(closed)));
            }
        }
        for (Map.Entry<Integer, String> open : written.entrySet()) {
            if (!borrowed.containsKey(open.getValue())) {
                int file = process.borrow(open.getKey());
                // The process runs, so the number may mean another file by now.
                if (borrowed.putIfAbsent(FrozenProcess.ownTarget(file), file) != null) {
                    giveBack(List.of(file));
                }
            }
        }
    }

    /**
     * Gives what completes when the kernel holds no request to these files. No thread of the process may ever write
     * again, because the files lose O_DIRECT.
     *
     * @throws IOException one of them was not followed
     */
    public CompletableFuture<Void> ended(Collection<String> paths) throws IOException {
        if (!borrowed.keySet().containsAll(paths)) {
            throw new IOException("it writes a file that was not seen while it lived");
        }
        List<Integer> files = List.copyOf(borrowed.values());
        borrowed.clear();
        return CompletableFuture.runAsync(() -> await(files), threads);
    }

    private static void await(List<Integer> files) {
        try {
            for (int file : files) {
                if (!LibC.clearDirect(file)) {
                    throw new IOException("a file has been written through the cache");
                }
                LibC.pwrite(file, MemorySegment.NULL, 0, 0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            files.forEach(LibC::close);
        }
    }

    private void giveBack(List<Integer> files) {
        if (!files.isEmpty()) {
            threads.execute(() -> files.forEach(LibC::close));
        }
    }

    @Override
    public void close() {
        giveBack(List.copyOf(borrowed.values()));
        borrowed.clear();
    }
}
