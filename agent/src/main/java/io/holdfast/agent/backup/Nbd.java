package io.holdfast.agent.backup;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.holdfast.agent.system.Foreign;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One thread's connection to a disk that QEMU serves, through libnbd (libnbd.so.0, LGPL-2.1, linked at run time). */
public final class Nbd implements AutoCloseable {
    /** The unit of {@link #blocks}, in bytes. */
    public static final int BLOCK = 64 << 10;
    /** The NBD context that tells data from zeros. */
    static final String ALLOCATION = "base:allocation";

    private static final int DIRTY = 1;
    private static final int ZERO = 2;
    /** Libnbd's closure: function, its first argument, and destructor. */
    private static final MemoryLayout CLOSURE = MemoryLayout.structLayout(ADDRESS, ADDRESS, ADDRESS);

    private static final FunctionDescriptor EXTENTS =
            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG, ADDRESS);

    private final SymbolLookup library = library();
    private final Map<String, MethodHandle> functions = new HashMap<>();
    private final Arena arena = Arena.ofConfined();
    private final MemorySegment closure = arena.allocate(CLOSURE);
    private final MemorySegment handle;
    private final String context;
    private int[] extents = {};

    /** @param context {@link #ALLOCATION} or a dirty bitmap; a server without it is refused */
    Nbd(Path socket, String export, String context) throws IOException {
        this.context = context;
        closure.set(ADDRESS, 0, upcall());
        handle = (MemorySegment) call("nbd_create", ADDRESS);
        if (handle.address() == 0) {
            arena.close();
            throw new IOException("libnbd has no memory");
        }
        try {
            check("nbd_set_export_name", handle, arena.allocateFrom(export));
            check("nbd_add_meta_context", handle, arena.allocateFrom(context));
            check("nbd_connect_unix", handle, arena.allocateFrom(socket.toString()));
            if ((int) call("nbd_can_meta_context", JAVA_INT, handle, arena.allocateFrom(context)) != 1) {
                throw new IOException("QEMU does not serve " + context);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Not a constant, so that a library that is installed later is found. */
    static SymbolLookup library() throws IOException {
        try {
            return Foreign.library("libnbd.so.0", "libnbd0");
        } catch (IllegalStateException e) {
            throw new IOException("libnbd is missing; type on every host: apt-get install restic libnbd0", e);
        }
    }

    /** Whether this host has the library. */
    public static boolean installed() {
        try {
            var _ = library();
            return true;
        } catch (IOException missing) {
            return false;
        }
    }

    public long sizeBytes() throws IOException {
        long size = (long) call("nbd_get_size", JAVA_LONG, handle);
        if (size < 0) {
            throw failure();
        }
        return size;
    }

    public void read(MemorySegment into, long offset) throws IOException {
        check("nbd_pread", handle, into, into.byteSize(), offset, 0);
    }

    public void write(MemorySegment from, long offset) throws IOException {
        check("nbd_pwrite", handle, from, from.byteSize(), offset, 0);
    }

    public void flush() throws IOException {
        check("nbd_flush", handle, 0);
    }

    /** The blocks of a range below 2 GiB that hold data, or that are dirty. Bit 0 is the block at the offset. */
    public BitSet blocks(long offset, long length) throws IOException {
        BitSet blocks = new BitSet();
        long at = 0;
        while (at < length) {
            extents = new int[0];
            check("nbd_block_status", handle, length - at, offset + at, closure, 0);
            if (extents.length == 0 || extents[0] == 0) {
                throw new IOException("QEMU tells nothing about byte " + (offset + at));
            }
            for (int i = 0; i < extents.length && at < length; i += 2) {
                long end = Math.min(length, at + Integer.toUnsignedLong(extents[i]));
                if (context.equals(ALLOCATION) ? (extents[i + 1] & ZERO) == 0 : (extents[i + 1] & DIRTY) != 0) {
                    blocks.set((int) (at / BLOCK), (int) Math.ceilDiv(end, BLOCK));
                }
                at = end;
            }
        }
        return blocks;
    }

    /** Libnbd calls this with pairs of length and flags. */
    int told(
            MemorySegment data, MemorySegment name, long offset, MemorySegment pairs, long count, MemorySegment error) {
        extents = pairs.reinterpret(count * Integer.BYTES).toArray(JAVA_INT);
        return 0;
    }

    private MemorySegment upcall() {
        try {
            return Foreign.LINKER.upcallStub(
                    MethodHandles.lookup().bind(this, "told", EXTENTS.toMethodType()), EXTENTS, arena);
        } catch (ReflectiveOperationException e) {
            throw Foreign.broken(e);
        }
    }

    private void check(String name, Object... arguments) throws IOException {
        if ((int) call(name, JAVA_INT, arguments) < 0) {
            throw failure();
        }
    }

    private IOException failure() {
        return new IOException(
                "the disk does not answer: " + Foreign.string((MemorySegment) call("nbd_get_error", ADDRESS)));
    }

    private Object call(String name, @Nullable MemoryLayout result, Object... arguments) {
        MethodHandle function = functions.computeIfAbsent(name, key -> {
            MemoryLayout[] layouts = Arrays.stream(arguments).map(this::layout).toArray(MemoryLayout[]::new);
            return Foreign.handle(
                    library,
                    name,
                    result == null ? FunctionDescriptor.ofVoid(layouts) : FunctionDescriptor.of(result, layouts));
        });
        try {
            return function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    private MemoryLayout layout(Object argument) {
        if (argument instanceof MemorySegment) {
            return closure.equals(argument) ? CLOSURE : ADDRESS;
        }
        return argument instanceof Long ? JAVA_LONG : JAVA_INT;
    }

    @Override
    public void close() {
        call("nbd_close", null, handle);
        arena.close();
    }
}
