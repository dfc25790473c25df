package io.holdfast.protocol.disk;

import java.nio.ByteBuffer;

/** A fixed VHD is a raw disk with a footer, which its guest never saw. With it, GPT's backup would not be last. */
public final class FixedVhd {
    public static final int FOOTER_BYTES = 512;

    private static final int TYPE_FIXED = 2;

    private FixedVhd() {}

    /** @param last the last {@link #FOOTER_BYTES} of a file of this length */
    public static boolean isFooter(byte[] last, long fileBytes) {
        ByteBuffer footer = ByteBuffer.wrap(last);
        return last.length == FOOTER_BYTES
                && FileKind.of(last) == FileKind.VHD
                && footer.getInt(60) == TYPE_FIXED
                && footer.getLong(48) == fileBytes - FOOTER_BYTES;
    }
}
