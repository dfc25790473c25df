package io.holdfast.agent.replication;

import io.holdfast.protocol.replica.JournalRecord;
import io.holdfast.protocol.replica.PendingBlocks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The layout of a replica's journal: two copies of its record, and from 1 MiB on the batches of one point. A copy has
 * the magic, a CRC-32C of the rest, the version, the length and the record. The second is written after the first is
 * safe. So a torn write leaves one, and so does later damage.
 */
final class Journal {
    static final int VERSION = 1;
    static final int COPY_BYTES = 512 << 10;
    static final long BLOCKS_AT = 2L * COPY_BYTES;

    /** "HOLDJRNL". */
    private static final long MAGIC = 0x484f4c444a524e4cL;

    private static final int VERSION_AT = 12;
    private static final int LENGTH_AT = 16;
    private static final int HEAD_BYTES = 20;
    private static final int PAGE = 4096;

    /** Takes one batch after the other. */
    @FunctionalInterface
    interface Taker {
        void take(Batch batch) throws IOException;
    }

    private final ReplicaDisks disks;
    private final CRC32C stagedSum = new CRC32C();
    private long stagedBytes;
    private volatile JournalRecord record = JournalRecord.getDefaultInstance();

    Journal(ReplicaDisks disks) {
        this.disks = disks;
    }

    /** False: it is blank. */
    boolean load() throws IOException {
        Optional<JournalRecord> first = copy(0);
        Optional<JournalRecord> second = copy(COPY_BYTES);
        if (first.isEmpty() && second.isEmpty()) {
            if (!Batch.allZeros(read(ByteBuffer.allocate(PAGE), COPY_BYTES))) {
                throw new IOException("the replica's journal is damaged; make the replica anew");
            }
            return false;
        }
        record = first.or(() -> second).orElseThrow();
        if (!first.equals(second)) {
            write(encode(record, VERSION), first.isEmpty() ? 0 : COPY_BYTES);
        }
        return true;
    }

    private Optional<JournalRecord> copy(long offset) throws IOException {
        ByteBuffer head = read(ByteBuffer.allocate(PAGE), offset);
        int length = head.getInt(LENGTH_AT);
        if (head.getLong(0) != MAGIC || length < 0 || length > COPY_BYTES - HEAD_BYTES) {
            return Optional.empty();
        }
        ByteBuffer copy = read(ByteBuffer.allocate(padded(HEAD_BYTES + length)), offset);
        if (copy.getInt(Long.BYTES) != checksum(copy)) {
            return Optional.empty();
        }
        if (copy.getInt(VERSION_AT) > VERSION) {
            throw new IOException("a newer release has written the replica's journal; upgrade this host");
        }
        return Optional.of(JournalRecord.parseFrom(copy.slice(HEAD_BYTES, length)));
    }

    /** Any thread may ask. */
    JournalRecord record() {
        return record;
    }

    /** Changes what need not outlive the run. */
    void remember(JournalRecord.Builder next) {
        record = next.build();
    }

    void store(JournalRecord.Builder changed) throws IOException {
        JournalRecord next = changed.build();
        if (next.equals(record)) {
            return;
        }
        ByteBuffer copy = encode(next, VERSION);
        try {
            write(copy, 0);
            write(copy, COPY_BYTES);
        } catch (IOException e) {
            disks.giveUp(e);
            throw e;
        }
        record = next;
    }

    /** Half of a copy stays free, for a failover must be able to keep the newest point. */
    static void requireSpare(JournalRecord record) throws IOException {
        if (record.getSerializedSize() > COPY_BYTES / 2 - PAGE) {
            throw new IOException("the replica's journal can list no more points; delete some, or keep fewer");
        }
    }

    static ByteBuffer encode(JournalRecord record, int version) throws IOException {
        byte[] bytes = record.toByteArray();
        if (bytes.length > COPY_BYTES - HEAD_BYTES) {
            throw new IOException("the replica has too many kept points");
        }
        ByteBuffer copy = ByteBuffer.allocate(padded(HEAD_BYTES + bytes.length));
        copy.putLong(MAGIC)
                .putInt(0)
                .putInt(version)
                .putInt(bytes.length)
                .put(bytes)
                .clear();
        return copy.putInt(Long.BYTES, checksum(copy));
    }

    private static int checksum(ByteBuffer copy) {
        CRC32C sum = new CRC32C();
        sum.update(copy.slice(VERSION_AT, copy.limit() - VERSION_AT));
        return (int) sum.getValue();
    }

    private void write(ByteBuffer copy, long offset) throws IOException {
        disks.change(ReplicaDisks.JOURNAL, device -> {
            device.write(copy, offset);
            device.flush();
        });
    }

    private ByteBuffer read(ByteBuffer into, long offset) throws IOException {
        BlockDevice device = disks.device(ReplicaDisks.JOURNAL);
        device.read(into, offset);
        device.finish();
        return into;
    }

    private static int padded(int length) {
        return Math.ceilDiv(length, PAGE) * PAGE;
    }

    long roomBytes() throws IOException {
        return disks.device(ReplicaDisks.JOURNAL).sizeBytes() - BLOCKS_AT;
    }

    /** Only while no blocks are pending. */
    void beginPoint() {
        stagedBytes = 0;
        stagedSum.reset();
    }

    void stage(Batch batch) throws IOException {
        ByteBuffer bytes = batch.bytes(padded(batch.length()));
        if (stagedBytes + bytes.limit() > roomBytes()) {
            throw new IOException("the point does not fit into the journal");
        }
        disks.change(ReplicaDisks.JOURNAL, device -> device.write(bytes, BLOCKS_AT + stagedBytes));
        stagedBytes += bytes.limit();
        stagedSum.update(bytes);
    }

    /** Makes the staged blocks safe. They count once a record names them. */
    PendingBlocks.Builder seal() throws IOException {
        disks.flush(ReplicaDisks.JOURNAL);
        return PendingBlocks.newBuilder().setSizeBytes(stagedBytes).setCrc32C((int) stagedSum.getValue());
    }

    /** Whether the pending blocks are as they were sealed. */
    boolean intact() throws IOException {
        CRC32C sum = new CRC32C();
        try (Batch batch = new Batch()) {
            for (long at = 0; at < record.getPending().getSizeBytes(); at += Batch.MOST_BYTES) {
                sum.update(readPending(batch, at));
            }
        }
        return (int) sum.getValue() == record.getPending().getCrc32C();
    }

    void eachPending(Taker taker) throws IOException {
        try (Batch batch = new Batch()) {
            for (long at = 0; at < record.getPending().getSizeBytes(); at += padded(batch.length())) {
                readPending(batch, at);
                taker.take(batch);
            }
        }
    }

    private ByteBuffer readPending(Batch into, long at) throws IOException {
        long left = record.getPending().getSizeBytes() - at;
        return read(into.bytes((int) Math.min(Batch.MOST_BYTES, left)), BLOCKS_AT + at);
    }
}
