package io.holdfast.agent.replication.blocks;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A disk as a guest would see it. Its extents are those that may hold data. Requests end only with {@link #finish}. */
public interface BlockDevice extends Extents {
    long sizeBytes();

    void read(ByteBuffer into, long offset) throws IOException;

    void write(ByteBuffer from, long offset) throws IOException;

    void zero(long offset, int length) throws IOException;

    /** Waits for all requests, and throws if one has failed. */
    void finish() throws IOException;

    /** Finishes, and makes all writes survive a power cut. */
    void flush() throws IOException;
}
