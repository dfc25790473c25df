package io.holdfast.agent.transfer;

import io.holdfast.agent.backup.Nbd;
import io.holdfast.agent.storage.VolumeStore;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;

/** Writes a new volume, in large pieces. Zeros are left out, because it reads as zeros already. */
final class ThinWriter implements AutoCloseable {
    private static final int PIECE = 16 * Nbd.BLOCK;
    private static final byte[] ZEROS = new byte[Nbd.BLOCK];

    private final Nbd disk;
    private final VolumeStore.Room room;
    private final Arena arena = Arena.ofConfined();
    private final MemorySegment held = arena.allocate(PIECE);
    private long heldAt;
    private int heldBytes;
    /** Nothing was written behind this. */
    private long end;

    ThinWriter(Nbd disk, VolumeStore.Room room) {
        this.disk = disk;
        this.room = room;
    }

    void write(long offset, byte[] data, int length) throws IOException {
        for (int at = 0; at < length; at += Nbd.BLOCK) {
            int block = Math.min(Nbd.BLOCK, length - at);
            if (offset + at < end || !Arrays.equals(data, at, at + block, ZEROS, 0, block)) {
                if (heldAt + heldBytes != offset + at || heldBytes + block > PIECE) {
                    writeHeld();
                    heldAt = offset + at;
                }
                MemorySegment.copy(data, at, held, ValueLayout.JAVA_BYTE, heldBytes, block);
                heldBytes += block;
                end = Math.max(end, heldAt + heldBytes);
            }
        }
    }

    private void writeHeld() throws IOException {
        if (heldBytes > 0) {
            room.make(heldAt, heldBytes);
            disk.write(held.asSlice(0, heldBytes), heldAt);
            heldBytes = 0;
        }
    }

    /** Returns when all is on stable storage. */
    void finish() throws IOException {
        writeHeld();
        disk.flush();
    }

    @Override
    public void close() {
        arena.close();
    }
}
