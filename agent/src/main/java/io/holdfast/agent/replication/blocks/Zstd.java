package io.holdfast.agent.replication.blocks;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.holdfast.agent.system.Foreign;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/** Zstandard, by libzstd (BSD-3-Clause, linked at run time; dpkg and QEMU bring it). No byte passes the Java heap. */
public final class Zstd {
    private static final int FASTEST = 1;
    private static final SymbolLookup LIBRARY = Foreign.library("libzstd.so.1", "libzstd1");
    private static final FunctionDescriptor TO_FROM =
            FunctionDescriptor.of(JAVA_LONG, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG);
    private static final MethodHandle COMPRESS =
            Foreign.handle(LIBRARY, "ZSTD_compress", TO_FROM.appendArgumentLayouts(JAVA_INT));
    private static final MethodHandle DECOMPRESS = Foreign.handle(LIBRARY, "ZSTD_decompress", TO_FROM);

    private Zstd() {}

    /** Gives the new length. It is negative if the result does not fit. */
    public static long compress(MemorySegment from, MemorySegment into) {
        try {
            return (long) COMPRESS.invokeExact(into, into.byteSize(), from, from.byteSize(), FASTEST);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** Likewise. It is also negative for malformed data. */
    public static long decompress(MemorySegment from, MemorySegment into) {
        try {
            return (long) DECOMPRESS.invokeExact(into, into.byteSize(), from, from.byteSize());
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }
}
