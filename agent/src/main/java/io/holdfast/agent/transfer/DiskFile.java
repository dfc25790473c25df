package io.holdfast.agent.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file whose tables are read to see whether all is there that they name. Nothing in it is believed. */
final class DiskFile implements Closeable {
    /** Larger tables than this QEMU does not open. */
    private static final long LARGEST_TABLE = 512L << 20;

    private static final int PIECE = 1 << 20;

    /** Reads as a {@link FileChannel} does. */
    interface Bytes {
        int read(ByteBuffer into, long offset) throws IOException;
    }

    private final Bytes content;
    private final Closeable open;
    private final long begin;
    private final long size;
    private long tableBytes;

    DiskFile(Path file) throws IOException {
        this(file, 0, Files.size(file));
    }

    /** A stretch of a file, as if it were all. */
    DiskFile(Path file, long begin, long size) throws IOException {
        FileChannel channel = FileChannel.open(file);
        content = channel::read;
        open = channel;
        this.begin = begin;
        this.size = size;
    }

    /** Bytes that their owner closes. */
    DiskFile(Bytes content, long size) {
        this.content = content;
        open = () -> {};
        begin = 0;
        this.size = size;
    }

    /** A stretch of this file, which is open as long as this one is. */
    DiskFile part(long from, long length) throws IncompleteDisk {
        need(from, length);
        return new DiskFile((into, offset) -> content.read(into, begin + from + offset), length);
    }

    byte[] bytes(long at, int length) throws IOException {
        return read(at, length, ByteOrder.BIG_ENDIAN).array();
    }

    long size() {
        return size;
    }

    /** @throws IncompleteDisk the file ends before these bytes do */
    void need(long at, long length) throws IncompleteDisk {
        if (at < 0 || length < 0 || (length > 0 && at > size - length)) {
            throw IncompleteDisk.cutOff();
        }
    }

    ByteBuffer read(long at, int length, ByteOrder order) throws IOException {
        need(at, length);
        ByteBuffer bytes = ByteBuffer.allocate(length).order(order);
        while (bytes.hasRemaining()) {
            if (content.read(bytes, begin + at + bytes.position()) < 0) {
                throw IncompleteDisk.cutOff();
            }
        }
        return bytes.flip();
    }

    /** Whether this text stands there. */
    boolean has(long at, String mark) throws IOException {
        return at >= 0 && at <= size - mark.length() && text(at, mark.length()).equals(mark);
    }

    String text(long at, int length) throws IOException {
        return new String(bytes(at, length), StandardCharsets.ISO_8859_1);
    }

    /** Looks at one entry of a table, whose bytes begin at {@code at}. */
    interface Entry {
        void look(long index, ByteBuffer bytes, int at) throws IOException;
    }

    /** Goes through a table, with little memory. */
    void each(long at, long count, int width, ByteOrder order, Entry entry) throws IOException {
        need(at, count * width);
        tableBytes += count * width;
        // Tables that name each other could keep a host busy for days.
        if (count * width > LARGEST_TABLE || tableBytes > size) {
            throw new IOException("the file is damaged: its tables overlap, or are too large");
        }
        for (long done = 0; done < count; ) {
            int now = (int) Math.min(count - done, PIECE / width);
            ByteBuffer bytes = read(at + done * width, now * width, order);
            for (int index = 0; index < now; index++) {
                entry.look(done + index, bytes, index * width);
            }
            done += now;
        }
    }

    @Override
    public void close() throws IOException {
        open.close();
    }
}
