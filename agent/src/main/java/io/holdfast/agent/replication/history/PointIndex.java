package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.protocol.replica.History;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The entries that lead one disk back to one point, in a sorted file. A test failover reads through it, and copies
 * nothing.
 */
public final class PointIndex implements AutoCloseable {
    private static final ValueLayout.OfLong WORD = ValueLayout.JAVA_LONG.withOrder(ByteOrder.BIG_ENDIAN);

    private final Arena arena = Arena.ofShared();
    private final MemorySegment words;
    private final long count;

    private PointIndex(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            words = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
        }
        count = words.byteSize() / Pages.ENTRY_BYTES;
    }

    /** For the point that this snapshot of a journal shows. The file is made unless it exists. */
    public static PointIndex of(BlockDevice journal, String diskId, Path file) throws IOException {
        if (!Files.exists(file)) {
            History history = Journal.history(journal);
            Path draft = Files.write(Path.of(file + ".draft"), new byte[0]);
            Path next = Path.of(file + ".next");
            for (List<History.Segment> part :
                    Merge.parts(new HistoryPoints(history).segmentsSince(history.getShown()))) {
                try (PointIndex later = new PointIndex(draft);
                        Merge earlier = new Merge(journal, part, _ -> {});
                        DataOutputStream out =
                                new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(next)))) {
                    later.merge(earlier, history.getDiskIdsList().indexOf(diskId), out);
                }
                Files.move(next, draft, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.move(draft, file);
        }
        return new PointIndex(file);
    }

    private void merge(Merge earlier, int disk, DataOutputStream out) throws IOException {
        long at = 0;
        while (earlier.next() && Pages.disk(earlier.key()) <= disk) {
            if (Pages.disk(earlier.key()) == disk) {
                long offset = Pages.offsetInDisk(earlier.key());
                at = copyBefore(offset, at, out);
                at += at < count && offset(at) == offset ? 1 : 0;
                out.writeLong(offset);
                out.writeLong(earlier.reference());
            }
        }
        long _ = copyBefore(Long.MAX_VALUE, at, out);
    }

    /** Gives the first entry that is left. */
    private long copyBefore(long offset, long first, DataOutputStream out) throws IOException {
        long at = first;
        for (; at < count && offset(at) < offset; at++) {
            out.writeLong(offset(at));
            out.writeLong(reference(at));
        }
        return at;
    }

    private long offset(long entry) {
        return words.getAtIndex(WORD, 2 * entry);
    }

    private long reference(long entry) {
        return words.getAtIndex(WORD, 2 * entry + 1);
    }

    private long firstFrom(long offset) {
        long low = 0;
        for (long high = count; low < high; ) {
            long middle = (low + high) >>> 1;
            if (offset(middle) < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Turns what was read from the snapshot at this offset into what the point had there. */
    public void undo(BlockDevice journal, ByteBuffer data, long offset) throws IOException {
        long first = firstFrom(offset - offset % Pages.BYTES);
        long[] references = LongStream.range(first, firstFrom(offset + data.limit()))
                .map(this::reference)
                .toArray();
        try (Arena scratch = Arena.ofConfined()) {
            ByteBuffer former =
                    scratch.allocate((long) references.length * Pages.BYTES).asByteBuffer();
            Pages.read(journal, former, references);
            for (int at = 0; at < references.length; at++) {
                int begin = (int) (offset(first + at) - offset);
                int from = Math.max(0, begin);
                data.put(
                        from,
                        former,
                        at * Pages.BYTES + from - begin,
                        Math.min(data.limit(), begin + Pages.BYTES) - from);
            }
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
