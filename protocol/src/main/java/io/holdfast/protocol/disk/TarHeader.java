package io.holdfast.protocol.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The header of a member in the oldest form of tar, which XCP-ng's exports have. */
public record TarHeader(String name, long sizeBytes) {
    public static final int BYTES = 512;

    /** An empty name marks the end of the archive. */
    public static TarHeader of(byte[] header) throws IOException {
        String text = new String(header, 0, Math.min(BYTES, header.length), StandardCharsets.ISO_8859_1);
        if (text.startsWith("\0")) {
            return new TarHeader("", 0);
        }
        String size = text.length() < BYTES ? "" : text.substring(124, 136).trim();
        if (!size.matches("[0-7]+")) {
            throw new IOException("the file is damaged: a header of this archive is wrong; export it again");
        }
        return new TarHeader(text.substring(0, 100).split("\0", 2)[0], Long.parseLong(size, 8));
    }

    /** The zeros between its content and the next header. */
    public int paddingBytes() {
        return Math.floorMod(-sizeBytes, BYTES);
    }
}
