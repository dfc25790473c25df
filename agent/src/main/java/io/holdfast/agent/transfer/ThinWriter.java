package io.holdfast.agent.transfer;

import io.holdfast.agent.encryption.Xts;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.protocol.disk.Zeros;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** Writes a new volume, several large pieces at once. Zeros are left out where it reads as zeros already. */
final class ThinWriter implements AutoCloseable {
    private static final int PIECE = 16 * NbdClient.BLOCK;
    private static final byte[] ZEROS = new byte[NbdClient.BLOCK];

    private final NbdClient disk;
    private final VolumeStore.Room room;
    private final boolean blank;
    private final Arena arena = Arena.ofConfined();
    private final MemorySegment held = arena.allocate(PIECE);
    private long heldAt;
    private int heldBytes;
    /** Nothing was written behind this. */
    private long end;

    /** @param blank the volume reads as zeros */
    ThinWriter(NbdClient disk, VolumeStore.Room room, boolean blank) {
        this.blank = blank;
        this.disk = disk;
        this.room = room;
    }

    void write(long offset, byte[] data, int length) throws IOException {
        zeroUpTo(offset);
        for (int at = 0; at < length; at += NbdClient.BLOCK) {
            int block = Math.min(NbdClient.BLOCK, length - at);
            if (!blank || offset + at < end || !Zeros.only(data, at, block)) {
                if (heldAt + heldBytes != offset + at || heldBytes + block > PIECE) {
                    writeHeld();
                    heldAt = offset + at;
                }
                MemorySegment.copy(data, at, held, ValueLayout.JAVA_BYTE, heldBytes, block);
                // A file may end within a sector, and an encrypted volume takes only whole ones.
                int padding = Math.floorMod(-block, Xts.SECTOR);
                held.asSlice((long) heldBytes + block, padding).fill((byte) 0);
                heldBytes += block + padding;
                end = Math.max(end, heldAt + heldBytes);
            }
        }
    }

    private void zeroUpTo(long offset) throws IOException {
        while (!blank && end < offset) {
            write(end, ZEROS, (int) Math.min(ZEROS.length, offset - end));
        }
    }

    private void writeHeld() throws IOException {
        if (heldBytes > 0) {
            room.make(heldAt, heldBytes);
            disk.writeAhead(held.asSlice(0, heldBytes), heldAt);
            heldBytes = 0;
        }
    }

    /** Returns when all is on stable storage. */
    void finish() throws IOException {
        zeroUpTo(disk.sizeBytes());
        writeHeld();
        disk.flush();
    }

    @Override
    public void close() {
        arena.close();
    }
}
