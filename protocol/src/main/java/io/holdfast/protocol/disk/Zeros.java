package io.holdfast.protocol.disk;

import java.util.Arrays;

/** Finds the pieces of a disk that need be neither sent nor stored. */
public final class Zeros {
    /** The size of a piece in bytes, which is also the smallest cluster of a QCOW2 volume. */
    public static final int PIECE_BYTES = 64 << 10;

    private static final byte[] PIECE = new byte[PIECE_BYTES];

    private Zeros() {}

    /** Clears at most one piece. A copy is fast also without the optimising compiler, and a loop is not. */
    static void copyTo(byte[] bytes, int offset, int length) {
        System.arraycopy(PIECE, 0, bytes, offset, length);
    }

    /** Whether all of these bytes are zero. */
    public static boolean only(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; done += PIECE_BYTES) {
            int count = Math.min(PIECE_BYTES, length - done);
            if (!Arrays.equals(bytes, offset + done, offset + done + count, PIECE, 0, count)) {
                return false;
            }
        }
        return true;
    }
}
