package io.holdfast.agent.backup;

import java.io.EOFException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns QEMU's small reads into few requests, because vSphere is slow to begin each answer. Reads that follow each
 * other share one answer, and each further request of such a run asks for more. What is not yet wanted waits in TCP, so
 * little memory is needed, and a read elsewhere does not queue behind the copy.
 */
final class RemoteBlocks {
    private static final int BLOCK = 256 << 10;
    private static final int KEPT_BLOCKS = 32;
    /** The copy leaves out what the guest has written. A run reads through such a gap. */
    private static final int GAP_BLOCKS = 8;

    private static final int GROWTH = 4;
    private static final int MOST_BLOCKS = 1024;
    private static final int MOST_RUNS = 24;
    /** An answer that nobody reads holds a place in vSphere. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    private final RemoteFile file;
    private final long sizeBytes;
    private final LinkedHashMap<Long, byte[]> kept = new LinkedHashMap<>();
    private final List<Run> runs = new ArrayList<>();

    /** Reads that follow each other. Only the thread that has made it busy uses its answer. */
    private final class Run {
        private long next;
        private long blocksToAsk;
        private boolean busy;
        private long usedNanos = System.nanoTime();
        private @Nullable IOException failure;

        private @Nullable HttpURLConnection answer;
        private long leftBytes;

        Run(long first, long blocks) {
            next = first;
            blocksToAsk = blocks;
        }

        byte[] read(long block) throws IOException {
            HttpURLConnection open = answer == null ? ask(block * BLOCK) : answer;
            byte[] data = new byte[(int) Math.min(BLOCK, leftBytes)];
            if (open.getInputStream().readNBytes(data, 0, data.length) < data.length) {
                throw new EOFException("vSphere's answer broke off");
            }
            leftBytes -= data.length;
            if (leftBytes == 0) {
                // So the connection serves the next request.
                open.getInputStream().close();
                answer = null;
                blocksToAsk = Math.min(GROWTH * blocksToAsk, MOST_BLOCKS);
            }
            return data;
        }

        private HttpURLConnection ask(long offset) throws IOException {
            leftBytes = Math.min(blocksToAsk * BLOCK, sizeBytes - offset);
            RemoteFile.Range range = file.open(offset, leftBytes);
            answer = range.answer();
            if (range.fileBytes() != sizeBytes) {
                throw new IOException("the disk in vSphere has " + range.fileBytes() + " bytes now, not " + sizeBytes);
            }
            return range.answer();
        }

        void hangUp() {
            if (answer != null) {
                answer.disconnect();
                answer = null;
            }
        }
    }

    RemoteBlocks(RemoteFile file, long sizeBytes) {
        this.file = file;
        this.sizeBytes = sizeBytes;
    }

    /** Gives these bytes, which lie within the file, in pieces. */
    List<ByteBuffer> read(long offset, int bytes) throws IOException, InterruptedException {
        List<ByteBuffer> pieces = new ArrayList<>();
        long end = offset + bytes;
        for (long at = offset; at < end; at += pieces.getLast().remaining()) {
            long index = at / BLOCK;
            byte[] block = RemoteFile.patiently(() -> block(index, (end - 1) / BLOCK));
            int from = (int) (at % BLOCK);
            pieces.add(ByteBuffer.wrap(block, from, (int) Math.min(block.length - from, end - at)));
        }
        return pieces;
    }

    /** @param last of the same read */
    private byte[] block(long index, long last) throws IOException, InterruptedException {
        while (true) {
            Run run;
            synchronized (this) {
                if (kept.get(index) instanceof byte[] block) {
                    return block;
                }
                run = runFor(index, last);
                if (run.busy) {
                    IOException former = run.failure;
                    wait();
                    // Otherwise each reader would wait for a time-out of its own, one after the other.
                    if (run.failure instanceof IOException failed && !failed.equals(former)) {
                        throw failed;
                    }
                    continue;
                }
                run.busy = true;
                if (run.answer == null) {
                    run.next = index;
                }
            }
            advance(run);
        }
    }

    private void advance(Run run) throws IOException {
        try {
            byte[] block = run.read(run.next);
            synchronized (this) {
                kept.putLast(run.next++, block);
                if (kept.size() > KEPT_BLOCKS) {
                    var _ = kept.pollFirstEntry();
                }
            }
        } catch (IOException | RuntimeException failed) {
            run.hangUp();
            synchronized (this) {
                run.failure = failed instanceof IOException known ? known : new IOException(failed);
                throw run.failure;
            }
        } finally {
            synchronized (this) {
                run.busy = false;
                run.usedNanos = System.nanoTime();
                notifyAll();
            }
        }
    }

    private Run runFor(long index, long last) {
        Run near = runs.stream()
                .filter(run -> run.next <= index && index < run.next + GAP_BLOCKS)
                .max(Comparator.comparingLong(run -> run.next))
                .orElse(null);
        if (near != null) {
            return near;
        }
        if (runs.size() >= MOST_RUNS) {
            runs.stream()
                    .filter(run -> !run.busy)
                    .min(Comparator.comparingLong(run -> run.usedNanos))
                    .ifPresent(oldest -> {
                        oldest.hangUp();
                        runs.remove(oldest);
                    });
        }
        runs.add(new Run(index, last - index + 1));
        return runs.getLast();
    }

    /** Ends the answers that nobody reads any more. */
    synchronized void sweep() {
        runs.stream()
                .filter(run -> !run.busy && System.nanoTime() - run.usedNanos > IDLE.toNanos())
                .forEach(Run::hangUp);
    }
}
