package io.holdfast.agent.replication.blocks;

import io.holdfast.agent.bulk.TransferWindow;
import io.holdfast.agent.system.LibC;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A connection to an NBD server of QEMU, with many requests in flight: one at a time, Ceph takes only a few hundred
 * scattered blocks a second. One thread at a time uses it, and any may close it.
 */
public final class NbdClient implements BlockDevice, AutoCloseable {
    /** The unit of {@link #blocks}, in bytes. */
    public static final int BLOCK = 64 << 10;

    private static final String ALLOCATION = "base:allocation";

    private static final long OPTION_MAGIC = 0x49484156454F5054L;
    private static final int FIXED_NEWSTYLE_NO_ZEROES = 3;
    private static final int OPTION_GO = 7;
    private static final int OPTION_STRUCTURED = 8;
    private static final int OPTION_CONTEXT = 10;
    private static final int ANSWER_DONE = 1;
    private static final int ANSWER_INFO = 3;
    private static final int ANSWER_CONTEXT = 4;

    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int SIMPLE_MAGIC = 0x67446698;
    /** With the flag that asks for the data in one piece. */
    private static final int READ = 4 << 16;

    private static final int WRITE = 1;
    private static final int FLUSH = 3;
    private static final int ZERO = 6;
    private static final int STATUS = 7;
    private static final int CHUNK_DATA = 1;
    private static final int CHUNK_STATUS = 5;
    private static final int LAST_CHUNK = 1;
    private static final int DIRTY = 1;
    private static final int READS_ZEROS = 2;

    /** QEMU works on no more. */
    private static final int IN_FLIGHT = 16;

    private static final int STATUS_SPAN = 1 << 30;
    /** Of a longer answer the rest is dropped, since the heap is small. */
    private static final int ANSWER_BYTES = 64 << 10;

    private final SocketChannel channel;
    private final boolean bitmap;
    private final Map<Long, ByteBuffer> reads = new HashMap<>();
    /** The bytes that each request in flight reads or writes, by its number. */
    private final Map<Long, Integer> inFlight = new HashMap<>();

    private volatile @Nullable TransferWindow window;
    private long inFlightBytes;
    private ByteBuffer status = ByteBuffer.allocate(0);
    private boolean plainZeros;
    private boolean contextServed;
    private long sizeBytes;
    private long requests;
    private long writtenUpTo;

    private int error;

    private NbdClient(Path socket, String export, String context) throws IOException {
        bitmap = !context.equals(ALLOCATION);
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        try {
            receive(18);
            send(ByteBuffer.allocate(4).putInt(FIXED_NEWSTYLE_NO_ZEROES).flip());
            option(OPTION_STRUCTURED, ByteBuffer.allocate(0));
            option(OPTION_CONTEXT, text(text(ByteBuffer.allocate(1024), export).putInt(1), context));
            option(OPTION_GO, text(ByteBuffer.allocate(1024), export).putShort((short) 0));
            if (!contextServed) {
                throw new IOException("QEMU does not serve " + context);
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    public static NbdClient ofDisk(Path socket, String export) throws IOException {
        return new NbdClient(socket, export, ALLOCATION);
    }

    /** Its extents are the dirty ones. */
    public static NbdClient ofBitmap(Path socket, String export, String bitmap) throws IOException {
        return new NbdClient(socket, export, "qemu:dirty-bitmap:" + bitmap);
    }

    /** From now on, the bytes in flight count against the budget of this datastore. */
    public NbdClient sharing(String datastoreId) {
        window = new TransferWindow(datastoreId);
        return this;
    }

    /** From now on, zeros are written as data. */
    public void writePlainZeros() {
        plainZeros = true;
    }

    private static ByteBuffer text(ByteBuffer to, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return to.putInt(bytes.length).put(bytes);
    }

    private void option(int option, ByteBuffer data) throws IOException {
        data.flip();
        send(ByteBuffer.allocate(16 + data.limit())
                .putLong(OPTION_MAGIC)
                .putInt(option)
                .putInt(data.limit())
                .put(data)
                .flip());
        for (int kind = 0; kind != ANSWER_DONE; ) {
            ByteBuffer head = receive(20);
            kind = head.getInt(12);
            ByteBuffer answer = receive(head.getInt(16));
            if (kind < 0) {
                throw new IOException("QEMU does not serve the disk: " + StandardCharsets.UTF_8.decode(answer));
            }
            contextServed |= kind == ANSWER_CONTEXT;
            if (kind == ANSWER_INFO && answer.getShort() == 0) {
                sizeBytes = answer.getLong();
            }
        }
    }

    @Override
    public long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
        request(READ, offset, into.remaining());
        reads.put(requests, into.slice());
    }

    @Override
    public void write(ByteBuffer from, long offset) throws IOException {
        change(WRITE, offset, from.remaining());
        send(from.slice());
    }

    /** Returns when the data is there. */
    public void readFully(MemorySegment into, long offset) throws IOException {
        read(into.asByteBuffer(), offset);
        finish();
    }

    /** Returns when the server has taken the data. */
    public void writeFully(MemorySegment from, long offset) throws IOException {
        write(from.asByteBuffer(), offset);
        finish();
    }

    /** Returns when the memory may be used again. Throws if an earlier write has failed. {@link #flush} must follow. */
    public void writeAhead(MemorySegment from, long offset) throws IOException {
        write(from.asByteBuffer(), offset);
        if (error != 0) {
            finish();
        }
    }

    /** The blocks of a range that hold data, or that are dirty. Bit 0 is the block at the offset. */
    public BitSet blocks(long offset, long length) throws IOException {
        BitSet blocks = new BitSet();
        each(
                offset,
                offset + length,
                (at, bytes) ->
                        blocks.set((int) ((at - offset) / BLOCK), (int) Math.ceilDiv(at - offset + bytes, BLOCK)));
        return blocks;
    }

    @Override
    public void zero(long offset, int length) throws IOException {
        if (!plainZeros) {
            change(ZERO, offset, length);
            return;
        }
        for (int done = 0; done < length; done += Batch.BLOCK) {
            write(Batch.zeros(Math.min(Batch.BLOCK, length - done)), offset + done);
        }
    }

    /** Requests in flight have no order, so they must not overlap. */
    private void change(int command, long offset, int length) throws IOException {
        if (offset < writtenUpTo) {
            awaitAtMost(0);
        }
        writtenUpTo = offset + length;
        request(command, offset, length);
    }

    @Override
    public void flush() throws IOException {
        finish();
        request(FLUSH, 0, 0);
        finish();
    }

    @Override
    public void each(long from, long to, Taker taker) throws IOException {
        for (long at = from; at < to; ) {
            request(STATUS, at, (int) Math.min(STATUS_SPAN, to - at));
            finish();
            ByteBuffer told = status;
            status = ByteBuffer.allocate(0);
            long before = at;
            while (told.remaining() >= Long.BYTES && at < to) {
                long length = Math.min(Integer.toUnsignedLong(told.getInt()), to - at);
                int flags = told.getInt();
                if (bitmap ? (flags & DIRTY) != 0 : (flags & READS_ZEROS) == 0) {
                    taker.take(at, length);
                }
                at += length;
            }
            if (at == before) {
                throw new IOException("QEMU tells nothing about byte " + at);
            }
        }
    }

    @Override
    public void finish() throws IOException {
        awaitAtMost(0);
        int failed = error;
        boolean unread = !reads.isEmpty();
        error = 0;
        reads.clear();
        if (failed != 0 || unread) {
            throw new IOException(
                    failed == LibC.ENOSPC
                            ? "the datastore is full"
                            : "a disk answers with an error: " + LibC.errorText(failed));
        }
    }

    private void request(int command, long offset, int length) throws IOException {
        int bytes = command == READ || command == WRITE ? length : 0;
        awaitAtMost(IN_FLIGHT - 1);
        while (!inFlight.isEmpty() && window instanceof TransferWindow limit && inFlightBytes + bytes > limit.bytes()) {
            awaitOne();
        }
        inFlight.put(++requests, bytes);
        inFlightBytes += bytes;
        send(ByteBuffer.allocate(28)
                .putInt(REQUEST_MAGIC)
                .putInt(command)
                .putLong(requests)
                .putLong(offset)
                .putInt(length)
                .flip());
    }

    private void awaitAtMost(int most) throws IOException {
        while (inFlight.size() > most) {
            awaitOne();
        }
    }

    /** Reads replies until a request has ended. */
    private void awaitOne() throws IOException {
        long begun = System.nanoTime();
        ByteBuffer head;
        boolean simple;
        do {
            head = receive(16);
            simple = head.getInt(0) == SIMPLE_MAGIC;
            if (simple) {
                error = error == 0 ? head.getInt(4) : error;
            } else {
                chunk(head.getShort(6), head.getLong(8), receive(4).getInt());
            }
        } while (!simple && (head.getShort(4) & LAST_CHUNK) == 0);
        if (window instanceof TransferWindow limit) {
            limit.requestEnded((System.nanoTime() - begun) * inFlight.size());
        }
        if (!(inFlight.remove(head.getLong(8)) instanceof Integer bytes)) {
            throw new IOException("QEMU answers a request that was not made");
        }
        inFlightBytes -= bytes;
    }

    private void chunk(int kind, long request, int length) throws IOException {
        if (kind == CHUNK_DATA
                && reads.get(request) instanceof ByteBuffer into
                && into.remaining() == length - Long.BYTES) {
            receive(Long.BYTES);
            fill(into);
            reads.remove(request);
        } else if (kind == CHUNK_STATUS) {
            status = receive(length).position(Integer.BYTES);
        } else if (kind < 0) {
            error = receive(length).getInt();
        } else {
            receive(length);
        }
    }

    private ByteBuffer receive(int length) throws IOException {
        ByteBuffer bytes = fill(ByteBuffer.allocate(Math.min(length, ANSWER_BYTES)));
        for (int left = length - ANSWER_BYTES; left > 0; left -= ANSWER_BYTES) {
            fill(ByteBuffer.allocate(Math.min(left, ANSWER_BYTES)));
        }
        return bytes.flip();
    }

    private ByteBuffer fill(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (channel.read(bytes) < 0) {
                close();
                throw new IOException("QEMU has stopped serving the disk");
            }
        }
        return bytes;
    }

    private void send(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    @Override
    public void close() throws IOException {
        if (window instanceof TransferWindow limit) {
            limit.close();
        }
        channel.close();
    }
}
