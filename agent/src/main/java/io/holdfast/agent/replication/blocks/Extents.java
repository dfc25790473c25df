package io.holdfast.agent.replication.blocks;

import java.io.IOException;

/** Some ranges of a disk. */
@FunctionalInterface
public interface Extents {
    /** Takes ranges in ascending order. */
    @FunctionalInterface
    interface Taker {
        void take(long offset, long length) throws IOException;
    }

    /** Tells those between two offsets, cut to fit. */
    void each(long from, long to, Taker taker) throws IOException;
}
