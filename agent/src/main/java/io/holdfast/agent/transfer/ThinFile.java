package io.holdfast.agent.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A new file for a disk that arrives. A thin disk is mostly zeros, which become holes. It never fills its storage. */
final class ThinFile implements Closeable {
    /** It looks at the free space each time it has stored so much. */
    private static final long LOOK_BYTES = 256L << 20;

    /** Eight uploads at once cannot use this up between two looks. */
    private static final long SPARE_BYTES = 16 * LOOK_BYTES;

    private final Path path;
    private final FileChannel file;
    private final WriteBehind writer;
    private long stored;

    ThinFile(Path path) throws IOException {
        this.path = path;
        file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        writer = new WriteBehind(file);
    }

    void append(ByteBuffer part) throws IOException {
        if (zeros(part)) {
            file.position(file.position() + part.remaining());
        } else {
            requireRoom(part.remaining());
            writer.write(part);
        }
    }

    /** Gives the file its length, also where it ends in a hole. */
    void finish() throws IOException {
        if (file.position() > file.size()) {
            file.position(file.position() - 1);
            writer.write(ByteBuffer.allocate(1));
        }
    }

    /** A full datastore pauses every guest there. The conversion needs as much room again as the upload. */
    private void requireRoom(int more) throws IOException {
        long before = stored;
        stored += more;
        if (stored / LOOK_BYTES != before / LOOK_BYTES && path.toFile().getUsableSpace() < stored + SPARE_BYTES) {
            throw new IOException("the storage is nearly full, and an upload needs twice its data; make room there");
        }
    }

    private static boolean zeros(ByteBuffer part) {
        for (int at = part.position(); at < part.limit(); at++) {
            if (part.get(at) != 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
