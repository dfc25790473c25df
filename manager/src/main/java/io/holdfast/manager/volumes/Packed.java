package io.holdfast.manager.volumes;

import io.holdfast.protocol.agent.Packing;
import java.nio.charset.StandardCharsets;

/** Knows a packed file by its first bytes, whatever its name is. */
public final class Packed {
    /** So many tell. */
    static final int BYTES = 10;

    private Packed() {}

    public static Packing of(byte[] beginning) {
        String text = text(beginning);
        if (text.startsWith("\037\213\010")) {
            return Packing.PACKING_GZIP;
        }
        if (text.startsWith("\3757zXZ\0")) {
            return Packing.PACKING_XZ;
        }
        if (text.matches("BZh[1-9]1AY&SY")) {
            return Packing.PACKING_BZIP2;
        }
        return text.startsWith("(\265/\375") ? Packing.PACKING_ZSTD : Packing.PACKING_NONE;
    }

    /** ZIP, 7z and RAR hold several files, and no host opens them. */
    public static boolean isArchive(byte[] beginning) {
        String text = text(beginning);
        return text.startsWith("PK\3\4") || text.startsWith("7z\274\257\047\034") || text.startsWith("Rar!\032\007");
    }

    private static String text(byte[] beginning) {
        return new String(beginning, 0, Math.min(BYTES, beginning.length), StandardCharsets.ISO_8859_1);
    }
}
