package io.holdfast.cli.volumes;

import io.holdfast.cli.output.Failure;
import io.holdfast.protocol.disk.PageCache;
import io.holdfast.protocol.disk.Zeros;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Saves a disk with holes for its zeros. The file is flushed while it still arrives. */
final class SparseFile {
    private static final int READ_BYTES = 4 * Zeros.PIECE_BYTES;
    private static final long FLUSH_BYTES = 32L << 20;

    private final RandomAccessFile file;
    private final Path path;
    private CompletableFuture<Void> flush = CompletableFuture.completedFuture(null);
    private long unflushedBytes;

    private SparseFile(RandomAccessFile file, Path path) {
        this.path = path;
        this.file = file;
    }

    /** Returns when all is on the disk. */
    static void save(InputStream content, Path path) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            new SparseFile(file, path).copy(content);
        }
    }

    private void copy(InputStream content) throws IOException {
        byte[] bytes = new byte[READ_BYTES];
        long offset = 0;
        for (int length; (length = content.readNBytes(bytes, 0, bytes.length)) > 0; offset += length) {
            int unwritten = 0;
            for (int at = 0; at < length; at += Zeros.PIECE_BYTES) {
                int count = Math.min(Zeros.PIECE_BYTES, length - at);
                if (Zeros.only(bytes, at, count)) {
                    write(offset, bytes, unwritten, at);
                    unwritten = at + count;
                }
            }
            write(offset, bytes, unwritten, length);
        }
        file.setLength(offset);
        awaitFlush();
        file.getFD().sync();
    }

    /** @param offset in the file, of the array's first byte */
    private void write(long offset, byte[] bytes, int from, int to) throws IOException {
        if (from == to) {
            return;
        }
        file.seek(offset + from);
        file.write(bytes, from, to - from);
        unflushedBytes += to - from;
        if (unflushedBytes >= FLUSH_BYTES && flush.isDone()) {
            awaitFlush();
            unflushedBytes = 0;
            flush = CompletableFuture.runAsync(
                    this::sync, task -> Thread.ofPlatform().daemon().start(task));
        }
    }

    private void sync() {
        try {
            file.getFD().sync();
            PageCache.drop(path);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Linux reports a failed write to only one flush. */
    private void awaitFlush() throws IOException {
        try {
            flush.join();
        } catch (CompletionException failure) {
            throw new Failure(failure, "file.notWritten");
        }
    }
}
