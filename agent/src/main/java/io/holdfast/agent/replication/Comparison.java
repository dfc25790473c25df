package io.holdfast.agent.replication;

import com.google.protobuf.ByteString;
import io.holdfast.agent.system.GnuTls;
import io.holdfast.protocol.replica.BlockHashes;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Finds by hashes the blocks in which a replica's volume differs from its source. Neither side reads its holes. */
final class Comparison {
    /** An answer must fit into the socket's buffers, since the sender asks ahead. */
    private static final int BLOCKS = 512;

    private static final long STEP_BYTES = (long) BLOCKS * Batch.BLOCK;
    private static final long HOLE_BYTES = 1L << 30;
    private static final long SPAN_BYTES = 8L << 30;

    /** Gets what is to be written, in ascending order. */
    interface Differences {
        void data(long offset, ByteBuffer data) throws IOException;

        void zeros(long offset, long length) throws IOException;

        /** All before the offset is told, and so many more bytes were read for that. */
        void compared(long offset, int bytes) throws IOException;
    }

    private Comparison() {}

    /** The receiver's half. */
    static BlockHashes hashes(BlockDevice volume, long from) throws IOException {
        BlockHashes.Builder hashes = BlockHashes.newBuilder().setEnd(from);
        AtomicInteger read = new AtomicInteger();
        long limit = Math.min(volume.sizeBytes(), from + SPAN_BYTES);
        try (BlockReader reader = new BlockReader(volume, (offset, block) -> {
            read.incrementAndGet();
            if (!Batch.allZeros(block)) {
                hashes.addOffsets(offset).addSha256(hash(block));
            }
        })) {
            while (hashes.getEnd() < limit && read.get() < BLOCKS / 4) {
                long end = Math.min(limit, hashes.getEnd() + STEP_BYTES);
                int before = read.get();
                volume.each(hashes.getEnd(), end, reader::addBlocks);
                reader.finish();
                hashes.setEnd(read.get() > before ? end : endOfHole(volume, end, Math.min(limit, end + HOLE_BYTES)));
            }
        }
        return hashes.build();
    }

    private static long endOfHole(BlockDevice volume, long from, long to) throws IOException {
        AtomicLong end = new AtomicLong(to);
        volume.each(from, to, (offset, _) -> end.accumulateAndGet(offset - offset % Batch.BLOCK, Math::min));
        return end.get();
    }

    /** The sender's half. A source that is smaller than the volume counts as filled up with zeros. */
    static void compare(BlockDevice source, long from, BlockHashes told, Differences out) throws IOException {
        if (told.getEnd() <= from || told.getOffsetsCount() != told.getSha256Count()) {
            throw new IOException("the peer site's hashes are malformed");
        }
        NavigableMap<Long, ByteString> theirs = new TreeMap<>();
        for (int i = 0; i < told.getOffsetsCount(); i++) {
            theirs.put(told.getOffsets(i), told.getSha256(i));
        }
        try (BlockReader reader = new BlockReader(source, (offset, block) -> {
            erase(theirs.headMap(offset), told.getEnd(), out);
            ByteString hash = theirs.remove(offset);
            long end = offset + block.remaining();
            if (hash == null ? !Batch.allZeros(block) : !hash.equals(hash(block))) {
                out.data(offset, block);
                out.zeros(end, Math.min(told.getEnd(), offset + Batch.BLOCK) - end);
            }
            out.compared(end, block.remaining());
        })) {
            source.each(from, Math.min(told.getEnd(), source.sizeBytes()), reader::addBlocks);
            reader.finish();
        }
        erase(theirs, told.getEnd(), out);
        out.compared(told.getEnd(), 0);
    }

    private static void erase(Map<Long, ByteString> blocks, long end, Differences out) throws IOException {
        for (long offset : blocks.keySet()) {
            out.zeros(offset, Math.min(Batch.BLOCK, end - offset));
        }
        blocks.clear();
    }

    private static ByteString hash(ByteBuffer block) throws IOException {
        return ByteString.copyFrom(GnuTls.sha256(MemorySegment.ofBuffer(block)));
    }
}
