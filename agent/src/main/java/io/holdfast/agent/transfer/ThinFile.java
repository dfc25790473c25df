package io.holdfast.agent.transfer;

import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.protocol.disk.Zeros;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;

/** A new file for a disk that arrives. A thin disk is mostly zeros, which become holes. It never fills its storage. */
final class ThinFile implements Closeable {
    /** It looks at the free space each time it has stored so much. */
    private static final long LOOK_BYTES = 256L << 20;

    /** Eight uploads at once cannot use this up between two looks. */
    private static final long SPARE_BYTES = 16 * LOOK_BYTES;

    private final FileChannel file;
    private final WriteBehind writer;
    private final VolumeStore.Room room;

    ThinFile(Path path) throws IOException {
        this(path, String.valueOf(path.getParent()));
    }

    /** @param storage see {@link WriteBehind} */
    ThinFile(Path path, String storage) throws IOException {
        room = room(path);
        file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        writer = new WriteBehind(file, path, storage);
    }

    void append(ByteBuffer part) throws IOException {
        if (Zeros.only(part.array(), part.arrayOffset() + part.position(), part.remaining())) {
            file.position(file.position() + part.remaining());
        } else {
            room.make(0, part.remaining());
            writer.write(part);
        }
    }

    /** Goes on at this byte. What is never written stays a hole. */
    void seek(long offset) throws IOException {
        file.position(offset);
    }

    /** Gives the file its length, also where it ends in a hole. */
    void finish() throws IOException {
        if (file.position() > file.size()) {
            file.position(file.position() - 1);
            writer.write(ByteBuffer.allocate(1));
        }
    }

    /** A full datastore pauses every guest there. The conversion needs as much room again as the upload. */
    static VolumeStore.Room room(Path path) {
        AtomicLong count = new AtomicLong();
        return (_, more) -> {
            long stored = count.addAndGet(more);
            if (stored / LOOK_BYTES != (stored - more) / LOOK_BYTES
                    && path.toFile().getUsableSpace() < stored + SPARE_BYTES) {
                throw new IOException(
                        "the storage is nearly full, and an upload needs twice its data; make room there");
            }
        };
    }

    @Override
    public void close() throws IOException {
        try (file) {
            writer.close();
        }
    }
}
