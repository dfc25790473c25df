package io.holdfast.agent.crosscluster;

import static io.holdfast.agent.replication.blocks.NbdClient.BLOCK;

import com.google.protobuf.ByteString;
import io.holdfast.agent.backup.OpenImage;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.storage.Qcow2Snapshots;
import io.holdfast.agent.storage.Qcow2Snapshots.State;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.DiskPiece;
import io.holdfast.protocol.agent.SendDiskState;
import io.holdfast.protocol.agent.SnapshotSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends what differs between two states of a disk. The tables of a QCOW2 tell where that is, so the time does not grow
 * with the disk. Elsewhere both states are read and compared.
 */
final class StateSender {
    private static final long SPAN_BYTES = 1L << 30;
    private static final int BATCH_BLOCKS = 16;
    private static final byte[] ZEROS = new byte[BLOCK];

    /** A state as QEMU serves it. Behind its size it reads as zeros: saved memory may lie there. */
    private record Served(NbdClient disk, long sizeBytes) {
        BitSet findData(long begin) throws IOException {
            return begin < sizeBytes ? disk.blocks(begin, Math.min(SPAN_BYTES, sizeBytes - begin)) : new BitSet();
        }

        void read(long begin, int[] blocks, BitSet data, byte[] into) throws IOException {
            Arrays.fill(into, (byte) 0);
            for (int index = 0; index < blocks.length; index++) {
                long offset = begin + (long) blocks[index] * BLOCK;
                if (data.get(blocks[index])) {
                    disk.read(ByteBuffer.wrap(into, index * BLOCK, (int) Math.min(BLOCK, sizeBytes - offset)), offset);
                }
            }
            disk.finish();
        }
    }

    private final SendDiskState asked;
    private final VolumeFiles volumes;
    private final Pieces pieces;
    private final byte[] wanted = new byte[BATCH_BLOCKS * BLOCK];
    private final byte[] held = new byte[BATCH_BLOCKS * BLOCK];

    StateSender(SendDiskState asked, VolumeFiles volumes, Pieces pieces) {
        this.asked = asked;
        this.volumes = volumes;
        this.pieces = pieces;
    }

    void send() throws IOException, InterruptedException {
        Image present = volumes.image(asked.getDatastore(), asked.getDisk());
        if (present.isQcow2()) {
            Path _ = FirmwareVolume.withFile(scratch -> {
                sendByTables(present, scratch);
                return scratch;
            });
        } else {
            sendByComparison(asked.getTag().isEmpty() ? present : snapshot(asked.getTag()));
        }
        pieces.send(DiskPiece.newBuilder()
                .setEnd(DiskPiece.End.getDefaultInstance())
                .build());
    }

    private void sendByTables(Image present, Path scratch) throws IOException, InterruptedException {
        try (Qcow2Snapshots tables = new Qcow2Snapshots(present)) {
            State state = asked.getTag().isEmpty() ? tables.present() : tables.snapshot(asked.getTag());
            State base = asked.getBaseTag().isEmpty() ? null : tables.snapshot(asked.getBaseTag());
            try (OpenImage open = new OpenImage(tables.view(state, scratch), asked.getDatastore(), false)) {
                Served served = new Served(open.disk(), state.sizeBytes());
                if (base == null) {
                    sendDifference(served, null);
                } else {
                    long end = Math.max(state.sizeBytes(), base.sizeBytes());
                    long unit = Qcow2.clusterBytes(end);
                    sendUnits(served, end, tables.findChanges(base, state, unit), unit);
                }
                if (asked.getWithMemory() && state.memoryBytes() > 0) {
                    sendMemory(open.disk(), tables.memoryOffset(state.sizeBytes()), state);
                }
            }
        }
    }

    private void sendMemory(NbdClient view, long offset, State state) throws IOException, InterruptedException {
        pieces.send(DiskPiece.newBuilder()
                .setMemory(DiskPiece.Memory.newBuilder()
                        .setOffset(offset)
                        .setSizeBytes(state.memoryBytes())
                        .setDate(state.date())
                        .setClockNanos(state.clockNanos()))
                .build());
        sendSpans(new Served(view, view.sizeBytes()), null, offset, view.sizeBytes());
    }

    private void sendByComparison(Image image) throws IOException, InterruptedException {
        try (OpenImage open = new OpenImage(image, asked.getDatastore(), false);
                OpenImage base = asked.getBaseTag().isEmpty()
                        ? null
                        : new OpenImage(snapshot(asked.getBaseTag()), asked.getDatastore(), false)) {
            sendDifference(
                    new Served(open.disk(), open.disk().sizeBytes()),
                    base == null ? null : new Served(base.disk(), base.disk().sizeBytes()));
        }
    }

    private Image snapshot(String tag) throws IOException {
        SnapshotSource source = SnapshotSource.newBuilder()
                .setVolume(asked.getDisk().getVolume())
                .setTag(tag)
                .build();
        return volumes.snapshot(asked.getDatastore(), source).image();
    }

    /** @param base null: the receiver holds zeros */
    private void sendDifference(Served state, @Nullable Served base) throws IOException, InterruptedException {
        long end = Math.max(state.sizeBytes(), base == null ? 0 : base.sizeBytes());
        pieces.send(DiskPiece.newBuilder().setSizeBytes(end).build());
        sendSpans(state, base, 0, end);
    }

    private void sendSpans(Served state, @Nullable Served base, long first, long end)
            throws IOException, InterruptedException {
        for (long begin = first; begin < end; begin += SPAN_BYTES) {
            BitSet data = state.findData(begin);
            BitSet former = base == null ? new BitSet() : base.findData(begin);
            BitSet either = (BitSet) data.clone();
            either.or(former);
            for (int[] blocks : batches(either)) {
                state.read(begin, blocks, data, wanted);
                if (base != null) {
                    base.read(begin, blocks, former, held);
                }
                sendBatch(begin, end, blocks, true);
            }
        }
    }

    private void sendUnits(Served state, long end, BitSet units, long unitBytes)
            throws IOException, InterruptedException {
        pieces.send(DiskPiece.newBuilder().setSizeBytes(end).build());
        int perUnit = (int) (unitBytes / BLOCK);
        for (long begin = 0; begin < end; begin += SPAN_BYTES) {
            BitSet changed = new BitSet();
            units.get((int) (begin / unitBytes), (int) ((begin + SPAN_BYTES) / unitBytes)).stream()
                    .forEach(unit -> changed.set(unit * perUnit, (unit + 1) * perUnit));
            BitSet within = changed.get(0, (int) Math.ceilDiv(Math.min(SPAN_BYTES, end - begin), BLOCK));
            BitSet data = within.isEmpty() ? within : state.findData(begin);
            for (int[] blocks : batches(within)) {
                state.read(begin, blocks, data, wanted);
                sendBatch(begin, end, blocks, false);
            }
        }
    }

    private static List<int[]> batches(BitSet blocks) {
        int[] all = blocks.stream().toArray();
        return IntStream.range(0, Math.ceilDiv(all.length, BATCH_BLOCKS))
                .mapToObj(batch ->
                        Arrays.copyOfRange(all, batch * BATCH_BLOCKS, Math.min(all.length, (batch + 1) * BATCH_BLOCKS)))
                .toList();
    }

    /** @param compares a block that equals what the receiver holds is left out */
    private void sendBatch(long begin, long end, int[] blocks, boolean compares)
            throws IOException, InterruptedException {
        boolean silent = true;
        for (int index = 0; index < blocks.length; index++) {
            long offset = begin + (long) blocks[index] * BLOCK;
            int from = index * BLOCK;
            int length = (int) Math.min(BLOCK, end - offset);
            if (compares && Arrays.equals(wanted, from, from + length, held, from, from + length)) {
                continue;
            }
            DiskPiece.Builder piece = DiskPiece.newBuilder().setOffset(offset);
            pieces.send((Arrays.equals(wanted, from, from + length, ZEROS, 0, length)
                            ? piece.setZeroBytes(length)
                            : piece.setData(ByteString.copyFrom(wanted, from, length)))
                    .build());
            silent = false;
        }
        if (silent) {
            // The manager must tell a long comparison from a storage that hangs.
            pieces.send(DiskPiece.newBuilder()
                    .setOffset(begin + (long) blocks[0] * BLOCK)
                    .build());
        }
    }
}
