package io.holdfast.cli.volumes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stretches of files, one after the other. One file is open at a time. */
final class JoinedFiles extends InputStream {
    record Piece(Path file, long offset, long length) {}

    private final Iterator<Piece> pieces;
    private @Nullable FileChannel open;
    private long left;

    JoinedFiles(List<Piece> pieces) {
        this.pieces = pieces.iterator();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int at, int most) throws IOException {
        FileChannel file = present();
        if (file == null) {
            return -1;
        }
        int read = file.read(ByteBuffer.wrap(into, at, (int) Math.min(most, left)));
        left -= Math.max(0, read);
        return read;
    }

    /** Without reading, so that an upload goes on at once. */
    @Override
    public long skip(long most) throws IOException {
        FileChannel file = present();
        if (file == null || most <= 0) {
            return 0;
        }
        long skipped = Math.min(most, left);
        file.position(file.position() + skipped);
        left -= skipped;
        return skipped;
    }

    /** The file with the next byte; null: all are read. */
    private @Nullable FileChannel present() throws IOException {
        while (left == 0 && pieces.hasNext()) {
            close();
            Piece next = pieces.next();
            open = FileChannel.open(next.file()).position(next.offset());
            left = next.length();
        }
        return left == 0 ? null : open;
    }

    @Override
    public void close() throws IOException {
        if (open != null) {
            open.close();
        }
    }
}
