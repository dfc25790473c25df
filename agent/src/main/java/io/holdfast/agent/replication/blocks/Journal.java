package io.holdfast.agent.replication.blocks;

import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.JournalRecord;
import io.holdfast.protocol.replica.PendingBlocks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The layout of a replica's journal: two copies of its record, and from 1 MiB on the batches of one point. A history
 * may follow from 1 GiB on. A copy has the magic, a CRC-32C of the rest, the version, the length and the record. The
 * second is written after the first is safe. So a torn write leaves one, and so does later damage.
 */
public final class Journal {
    /** Of one with a history. Any other stays at version 1, which 0.3.0 reads. */
    public static final int VERSION = 2;

    public static final long HISTORY_AT = 1L << 30;
    public static final int COPY_BYTES = 512 << 10;
    public static final long BLOCKS_AT = 2L * COPY_BYTES;

    /** "HOLDJRNL". */
    private static final long MAGIC = 0x484f4c444a524e4cL;

    private static final int VERSION_AT = 12;
    private static final int LENGTH_AT = 16;
    private static final int HEAD_BYTES = 20;
    private static final int PAGE = 4096;

    /** Takes one batch after the other. */
    @FunctionalInterface
    public interface Taker {
        void take(Batch batch) throws IOException;
    }

    private final ReplicaDisks disks;
    private final CRC32C stagedSum = new CRC32C();
    private long stagedBytes;
    private volatile JournalRecord record = JournalRecord.getDefaultInstance();

    public Journal(ReplicaDisks disks) {
        this.disks = disks;
    }

    /** False: it is blank. */
    public boolean load() throws IOException {
        Optional<JournalRecord> first = copy(device(), 0);
        Optional<JournalRecord> second = copy(device(), COPY_BYTES);
        if (first.isEmpty() && second.isEmpty()) {
            if (!Batch.allZeros(read(device(), ByteBuffer.allocate(PAGE), COPY_BYTES))) {
                throw new IOException("the replica's journal is damaged; make the replica anew");
            }
            return false;
        }
        record = first.or(() -> second).orElseThrow();
        if (!first.equals(second)) {
            write(encode(record), first.isEmpty() ? 0 : COPY_BYTES);
        }
        return true;
    }

    /** The history of a journal that is only read. */
    public static History history(BlockDevice device) throws IOException {
        Optional<JournalRecord> first = copy(device, 0);
        return (first.isPresent() ? first : copy(device, COPY_BYTES))
                .filter(JournalRecord::hasHistory)
                .orElseThrow(() -> new IOException("the journal holds no history"))
                .getHistory();
    }

    public BlockDevice device() throws IOException {
        return disks.device(ReplicaDisks.JOURNAL);
    }

    private static Optional<JournalRecord> copy(BlockDevice device, long offset) throws IOException {
        ByteBuffer head = read(device, ByteBuffer.allocate(PAGE), offset);
        int length = head.getInt(LENGTH_AT);
        if (head.getLong(0) != MAGIC || length < 0 || length > COPY_BYTES - HEAD_BYTES) {
            return Optional.empty();
        }
        ByteBuffer copy = read(device, ByteBuffer.allocate(padded(HEAD_BYTES + length)), offset);
        if (copy.getInt(Long.BYTES) != checksum(copy)) {
            return Optional.empty();
        }
        if (copy.getInt(VERSION_AT) > VERSION) {
            throw new IOException("a newer release has written the replica's journal; upgrade this host");
        }
        return Optional.of(JournalRecord.parseFrom(copy.slice(HEAD_BYTES, length)));
    }

    /** Any thread may ask. */
    public JournalRecord record() {
        return record;
    }

    /** Changes what need not outlive the run. */
    public void remember(JournalRecord.Builder next) {
        record = next.build();
    }

    public void store(JournalRecord.Builder changed) throws IOException {
        JournalRecord next = changed.build();
        if (next.equals(record)) {
            return;
        }
        ByteBuffer copy = encode(next);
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
    public static void requireSpare(JournalRecord record) throws IOException {
        if (record.getSerializedSize() > COPY_BYTES / 2 - PAGE) {
            throw new IOException("the replica's journal can list no more points; delete some, or keep fewer");
        }
    }

    private static ByteBuffer encode(JournalRecord record) throws IOException {
        return encode(record, record.hasHistory() ? VERSION : 1);
    }

    public static ByteBuffer encode(JournalRecord record, int version) throws IOException {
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

    private static ByteBuffer read(BlockDevice device, ByteBuffer into, long offset) throws IOException {
        device.read(into, offset);
        device.finish();
        return into;
    }

    private static int padded(int length) {
        return Math.ceilDiv(length, PAGE) * PAGE;
    }

    public long roomBytes() throws IOException {
        return Math.min(device().sizeBytes(), HISTORY_AT) - BLOCKS_AT;
    }

    public long stagedBytes() {
        return stagedBytes;
    }

    /** Only while no blocks are pending. */
    public void beginPoint() {
        stagedBytes = 0;
        stagedSum.reset();
    }

    public void stage(Batch batch) throws IOException {
        ByteBuffer bytes = batch.bytes(padded(batch.length()));
        if (stagedBytes + bytes.limit() > roomBytes()) {
            throw new IOException("the point does not fit into the journal");
        }
        disks.change(ReplicaDisks.JOURNAL, device -> device.write(bytes, BLOCKS_AT + stagedBytes));
        stagedBytes += bytes.limit();
        stagedSum.update(bytes);
    }

    /** Makes the staged blocks safe. They count once a record names them. */
    public PendingBlocks.Builder seal() throws IOException {
        disks.flush(ReplicaDisks.JOURNAL);
        return PendingBlocks.newBuilder().setSizeBytes(stagedBytes).setCrc32C((int) stagedSum.getValue());
    }

    /** Whether the pending blocks are as they were sealed. */
    public boolean intact() throws IOException {
        CRC32C sum = new CRC32C();
        try (Batch batch = new Batch()) {
            for (long at = 0; at < record.getPending().getSizeBytes(); at += Batch.MOST_BYTES) {
                sum.update(readPending(batch, at));
            }
        }
        return (int) sum.getValue() == record.getPending().getCrc32C();
    }

    public void eachPending(Taker taker) throws IOException {
        try (Batch batch = new Batch()) {
            for (long at = 0; at < record.getPending().getSizeBytes(); at += padded(batch.length())) {
                readPending(batch, at);
                taker.take(batch);
            }
        }
    }

    private ByteBuffer readPending(Batch into, long at) throws IOException {
        long left = record.getPending().getSizeBytes() - at;
        return read(device(), into.bytes((int) Math.min(Batch.MOST_BYTES, left)), BLOCKS_AT + at);
    }
}
