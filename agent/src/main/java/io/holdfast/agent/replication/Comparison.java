package io.holdfast.agent.replication;

import com.google.protobuf.ByteString;
import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.system.GnuTls;
import io.holdfast.protocol.replica.BlockHashes;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Finds by hashes the blocks in which a replica's volume differs from its source. Neither side reads its holes. */
final class Comparison {
    /** For one question about grains. */
    static final int FINE_BLOCKS = 256;

    private static final int GRAIN = DirtyBitmaps.FINE_BYTES;
    private static final int GRAIN_HASH_BYTES = 16;
    /** An answer must fit into the socket's buffers, since the sender asks ahead. */
    private static final int BLOCKS = 512;

    private static final long STEP_BYTES = (long) BLOCKS * Batch.BLOCK;
    static final long HOLE_BYTES = 1L << 30;
    private static final long SPAN_BYTES = 8L << 30;

    /** Gets what is to be written. */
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

    static long endOfHole(BlockDevice volume, long from, long to) throws IOException {
        AtomicLong end = new AtomicLong(to);
        volume.each(from, to, (offset, _) -> end.accumulateAndGet(offset - offset % Batch.BLOCK, Math::min));
        return end.get();
    }

    /**
     * The sender's half. A source that is smaller than the volume counts as filled up with zeros. Gives the blocks that
     * are left for {@link #refine}.
     */
    static List<Long> compare(BlockDevice source, long from, BlockHashes told, Differences out) throws IOException {
        if (told.getEnd() <= from || told.getOffsetsCount() != told.getSha256Count()) {
            throw new IOException("the peer site's hashes are malformed");
        }
        List<Long> differing = new ArrayList<>();
        NavigableMap<Long, ByteString> theirs = new TreeMap<>();
        for (int i = 0; i < told.getOffsetsCount(); i++) {
            theirs.put(told.getOffsets(i), told.getSha256(i));
        }
        try (BlockReader reader = new BlockReader(source, (offset, block) -> {
            erase(theirs.headMap(offset), told.getEnd(), out);
            ByteString hash = theirs.remove(offset);
            long end = offset + block.remaining();
            if (hash == null) {
                tell(offset, block, grain -> !Batch.allZeros(grain(block, grain)), out);
            } else if (!hash.equals(hash(block))) {
                differing.add(offset);
                out.zeros(end, Math.min(told.getEnd(), offset + Batch.BLOCK) - end);
            }
            out.compared(differing.isEmpty() ? end : differing.getFirst(), block.remaining());
        })) {
            source.each(from, Math.min(told.getEnd(), source.sizeBytes()), reader::addBlocks);
            reader.finish();
        }
        erase(theirs, told.getEnd(), out);
        return differing;
    }

    /** The receiver's half of the closer look. */
    static BlockHashes grains(BlockDevice volume, List<Long> blocks) throws IOException {
        BlockHashes.Builder hashes = BlockHashes.newBuilder();
        read(volume, blocks.stream().limit(FINE_BLOCKS).toList(), (_, block) -> hashes.addGrains(grainHashes(block)));
        return hashes.build();
    }

    /** Tells only the grains that differ. After scattered writes, that is a sixteenth of these blocks. */
    static void refine(BlockDevice source, long volumeBytes, List<Long> blocks, BlockHashes told, Differences out)
            throws IOException {
        if (told.getGrainsCount() != blocks.size()) {
            throw new IOException("the peer site's hashes are malformed");
        }
        Iterator<ByteString> next = told.getGrainsList().iterator();
        read(source, blocks, (offset, block) -> {
            ByteString theirs = next.next();
            ByteString own = grainHashes(padded(block, (int) Math.min(Batch.BLOCK, volumeBytes - offset)));
            tell(offset, block, grain -> !grainHash(own, grain).equals(grainHash(theirs, grain)), out);
        });
    }

    /** A source may end within a grain of a larger volume. */
    private static ByteBuffer padded(ByteBuffer block, int length) {
        return block.limit() >= length
                ? block
                : ByteBuffer.allocateDirect(length).put(0, block, 0, block.limit());
    }

    private static void read(BlockDevice disk, List<Long> blocks, BlockReader.Taker taker) throws IOException {
        try (BlockReader reader = new BlockReader(disk, taker)) {
            for (long offset : blocks) {
                reader.addBlocks(offset, 1);
            }
            reader.finish();
        }
    }

    /** Neighbours go in one piece. */
    private static void tell(long offset, ByteBuffer block, IntPredicate differs, Differences out) throws IOException {
        BitSet grains = new BitSet();
        IntStream.range(0, Math.ceilDiv(block.limit(), GRAIN)).filter(differs).forEach(grains::set);
        for (int first = grains.nextSetBit(0); first >= 0; ) {
            int end = grains.nextClearBit(first);
            int at = first * GRAIN;
            out.data(offset + at, block.slice(at, Math.min(end * GRAIN, block.limit()) - at));
            first = grains.nextSetBit(end);
        }
    }

    private static ByteBuffer grain(ByteBuffer block, int grain) {
        return block.slice(grain * GRAIN, Math.min(GRAIN, block.limit() - grain * GRAIN));
    }

    private static ByteString grainHashes(ByteBuffer block) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(Batch.BLOCK / GRAIN * GRAIN_HASH_BYTES);
        for (int grain = 0; grain * GRAIN < block.limit(); grain++) {
            hash(grain(block, grain)).substring(0, GRAIN_HASH_BYTES).copyTo(all);
        }
        return ByteString.copyFrom(all.array());
    }

    private static ByteString grainHash(ByteString all, int grain) {
        return all.substring(grain * GRAIN_HASH_BYTES, (grain + 1) * GRAIN_HASH_BYTES);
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
