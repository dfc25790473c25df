package io.holdfast.agent.storage.nfs;

import io.holdfast.agent.system.FrozenProcess;
import io.holdfast.agent.system.LibC;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Waits for the direct requests of a process to files on NFS, without a request of its own to the server. Before a
 * buffered write, even one of no bytes, the NFS client waits for all direct I/O of the file.
 */
public final class DirectRequests {
    private DirectRequests() {}

    /**
     * Gives what completes when the kernel holds no request to these files. It does not wait itself. The process must
     * be frozen, and must never run again, because its files lose O_DIRECT.
     *
     * @param written the paths that it has open for writing, by descriptor
     * @throws IOException a write to one of them could wait for a server in another way
     */
    public static CompletableFuture<Void> ended(
            FrozenProcess process, Map<Integer, String> written, FileWrites.Mounts mounts, Executor threads)
            throws IOException {
        List<Integer> files = new ArrayList<>();
        try {
            for (Map.Entry<Integer, String> open : written.entrySet()) {
                if (mounts.waitsForServer(open.getValue())) {
                    files.add(process.borrow(open.getKey()));
                    if (!mounts.onNfs(open.getValue()) || !LibC.clearDirect(files.getLast())) {
                        throw new IOException("it writes " + open.getValue() + ", but not directly on NFS");
                    }
                }
            }
        } catch (IOException e) {
            files.forEach(LibC::close);
            throw e;
        }
        return CompletableFuture.runAsync(() -> await(files), threads);
    }

    private static void await(List<Integer> files) {
        try {
            for (int file : files) {
                LibC.pwrite(file, MemorySegment.NULL, 0, 0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            files.forEach(LibC::close);
        }
    }
}
