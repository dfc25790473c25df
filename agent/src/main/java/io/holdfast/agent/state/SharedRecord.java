package io.holdfast.agent.state;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A message in a memory-mapped file that one process writes and another one reads. Neither ever waits for the other,
 * and either may die at any instant.
 *
 * <p>The file holds a counter and two copies. The writer fills the copy that is not in use, and then raises the
 * counter. The counter is volatile: when two processes each write one record and then read the other's, at least one
 * sees the other's news.
 */
public final class SharedRecord<T extends MessageLite> implements AutoCloseable {
    /** Room for some 4,000 runs. */
    private static final int COPY_BYTES = 512 << 10;

    private static final int FILE_BYTES = Long.BYTES + 2 * COPY_BYTES;
    private static final VarHandle COUNTER =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer memory;
    private final Parser<T> parser;
    private long latestCount = -1;
    private @Nullable T latest;

    /** Opens the file, or makes it for its owner alone. A record that nobody has written reads as the empty message. */
    public SharedRecord(Path file, Parser<T> parser) throws IOException {
        this.file = file;
        this.parser = parser;
        channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        // Loading takes all pages now, so a file system that fills up later stops no write.
        memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, FILE_BYTES).load();
    }

    /**
     * Makes this process the only writer, until it closes the record or ends.
     *
     * @throws IOException when another process is the writer
     */
    public void claim() throws IOException {
        if (channel.tryLock() == null) {
            throw new IOException(
                    "the program runs already, because another process holds " + file + "; stop that process first");
        }
    }

    /** @throws IllegalArgumentException for a message of 512 KiB or more; the former message stays */
    public synchronized void write(T message) {
        byte[] bytes = message.toByteArray();
        if (bytes.length > COPY_BYTES - Integer.BYTES) {
            throw new IllegalArgumentException(bytes.length + " bytes do not fit into " + file);
        }
        long next = count() + 1;
        memory.putInt(offset(next), bytes.length).put(offset(next) + Integer.BYTES, bytes);
        COUNTER.setVolatile(memory, 0, next);
    }

    /** The latest whole message. Costs nearly nothing while the message stays the same. */
    public synchronized T read() {
        while (true) {
            long count = count();
            if (latest != null && count == latestCount) {
                return latest;
            }
            byte[] bytes = new byte[Math.clamp(memory.getInt(offset(count)), 0, COPY_BYTES - Integer.BYTES)];
            memory.get(offset(count) + Integer.BYTES, bytes);
            VarHandle.acquireFence();
            if (count() == count) {
                T whole = parse(bytes);
                latest = whole;
                latestCount = count;
                return whole;
            }
        }
    }

    private T parse(byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(file + " is damaged; reboot this host", e);
        }
    }

    private long count() {
        return (long) COUNTER.getVolatile(memory, 0);
    }

    private static int offset(long count) {
        return Long.BYTES + (int) (count & 1) * COPY_BYTES;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
