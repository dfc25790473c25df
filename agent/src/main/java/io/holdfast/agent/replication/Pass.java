package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.Extents;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.replica.BlockHashes;
import io.holdfast.protocol.replica.DiskState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Goes once through a disk without holding an instant, and sends what may differ. A later one goes on where it ended.
 */
final class Pass implements Comparison.Differences {
    private static final int PROGRESS_MILLIS = 3000;
    /** So long a range is probably a discard, which need not be read. */
    private static final long LONG_BYTES = 4L << 20;

    /** Each holds hashes in the agent's small heap, and a failback compares all VMs of a host. */
    private static final Semaphore COMPARISONS = new Semaphore(16, true);

    private static final int QUEUE_MILLIS = 30_000;

    private final Round round;
    private final DiskState state;
    private final BlockDevice source;
    private final @Nullable Extents changes;
    private LongConsumer shown = _ -> {};
    private boolean direct;
    private long toldMillis;
    private long dataUpTo;

    /**
     * @param state with the name of this pass, and where it begins
     * @param changes null: they are not known
     */
    Pass(Round round, DiskState state, BlockDevice source, @Nullable Extents changes) {
        this.round = round;
        this.state = state;
        this.source = source;
        this.changes = changes;
    }

    DiskState state() {
        return state;
    }

    /** Within an opened transfer. */
    static void sendAll(List<Pass> passes, boolean direct) throws IOException {
        long all = 1 + passes.stream().mapToLong(Pass::replicaBytes).sum();
        long done = 0;
        for (Pass pass : passes) {
            long before = done;
            var stage = pass.changes == null ? SenderStatus.Stage.COMPARING : SenderStatus.Stage.CATCHING_UP;
            pass.shown = offset -> pass.round.figures().stage(stage, (int) ((before + offset) * 100 / all));
            pass.direct = direct;
            pass.send();
            done += pass.replicaBytes();
        }
    }

    private long replicaBytes() {
        return round.replicaBytes(state.getDiskId());
    }

    private void send() throws IOException {
        toldMillis = Waits.nowMillis();
        reached(state.getPassedBytes());
        if (changes == null) {
            compareInTurn();
        } else {
            send(changes);
        }
        if (direct) {
            round.progress(Round.based(state.getDiskId(), List.of(state.getPass())));
        }
    }

    private void compareInTurn() throws IOException {
        if (!Waits.acquire(COMPARISONS, QUEUE_MILLIS)) {
            throw new IOException("other VMs of this host are compared first");
        }
        try {
            compare();
        } finally {
            COMPARISONS.release();
        }
    }

    private void compare() throws IOException {
        long at = state.getPassedBytes();
        askFrom(at);
        BlockHashes theirs = answerFrom(at);
        while (at < replicaBytes()) {
            // Both sites read at the same time.
            askFrom(theirs.getEnd());
            List<Long> differing = Comparison.compare(source, at, theirs, this);
            at = theirs.getEnd();
            theirs = answerFrom(at);
            for (int i = 0; i < differing.size(); i += Comparison.FINE_BLOCKS) {
                List<Long> some = differing.subList(i, Math.min(differing.size(), i + Comparison.FINE_BLOCKS));
                Comparison.refine(source, replicaBytes(), some, round.grains(state.getDiskId(), some), this);
            }
            reached(at);
        }
    }

    private BlockHashes answerFrom(long offset) throws IOException {
        return offset < replicaBytes() ? round.hashes() : BlockHashes.getDefaultInstance();
    }

    private void askFrom(long offset) throws IOException {
        if (offset < replicaBytes()) {
            round.askHashes(state.getDiskId(), offset);
        }
    }

    private void send(Extents dirty) throws IOException {
        try (BlockReader reader = new BlockReader(source, (offset, data) -> {
            data(offset, data);
            reached(offset + data.remaining());
        })) {
            dirty.each(state.getPassedBytes(), source.sizeBytes(), (offset, length) -> {
                if (length < LONG_BYTES) {
                    reader.add(offset, length);
                } else {
                    sendSparse(reader, offset, offset + length);
                }
            });
            reader.finish();
        }
    }

    private void sendSparse(BlockReader reader, long from, long to) throws IOException {
        dataUpTo = from;
        source.each(from, to, (offset, length) -> {
            zeros(dataUpTo, offset - dataUpTo);
            reader.add(offset, length);
            dataUpTo = offset + length;
        });
        zeros(dataUpTo, to - dataUpTo);
    }

    @Override
    public void data(long offset, ByteBuffer data) throws IOException {
        round.data(state.getDiskId(), offset, data);
    }

    @Override
    public void zeros(long offset, long length) throws IOException {
        round.zeros(state.getDiskId(), offset, length);
    }

    @Override
    public void compared(long offset, int bytes) throws IOException {
        round.figures().compared(bytes);
        reached(offset);
    }

    private void reached(long offset) throws IOException {
        shown.accept(offset);
        if (direct && Waits.nowMillis() - toldMillis >= PROGRESS_MILLIS) {
            round.progress(state.toBuilder()
                    .setPassedBytes(offset - offset % Batch.BLOCK)
                    .build());
            toldMillis = Waits.nowMillis();
        }
    }
}
