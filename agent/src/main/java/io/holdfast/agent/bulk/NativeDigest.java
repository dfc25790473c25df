package io.holdfast.agent.bulk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.holdfast.agent.system.Foreign;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.security.MessageDigest;

/**
 * A SHA checksum by GnuTLS. Java uses the processor's SHA instructions only with its optimising compiler, which the
 * agent leaves out to save memory.
 */
public final class NativeDigest extends MessageDigest {
    private static final SymbolLookup LIBRARY = Foreign.library("libgnutls.so.30", "libgnutls30");
    /** Lets a call read the Java heap. The collector waits meanwhile, so callers pass small pieces. */
    private static final Linker.Option ON_HEAP = Linker.Option.critical(true);

    private static final MethodHandle INIT =
            Foreign.handle(LIBRARY, "gnutls_hash_init", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle HASH = Foreign.handle(
            LIBRARY, "gnutls_hash", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG), ON_HEAP);
    private static final MethodHandle OUTPUT =
            Foreign.handle(LIBRARY, "gnutls_hash_output", FunctionDescriptor.ofVoid(ADDRESS, ADDRESS), ON_HEAP);
    private static final MethodHandle DEINIT =
            Foreign.handle(LIBRARY, "gnutls_hash_deinit", FunctionDescriptor.ofVoid(ADDRESS, ADDRESS));

    /** @param id its gnutls_digest_algorithm_t */
    private record Algorithm(int id, int digestBytes) {
        static Algorithm named(String name) {
            return switch (name) {
                case "SHA-1" -> new Algorithm(3, 20);
                case "SHA-256" -> new Algorithm(6, 32);
                case "SHA-512" -> new Algorithm(8, 64);
                default -> throw new IllegalArgumentException("there is no checksum " + name);
            };
        }
    }

    private final Algorithm algorithm;
    /** Freed when this object is collected. */
    private final MemorySegment context;

    /** @param name SHA-1, SHA-256 or SHA-512 */
    public NativeDigest(String name) {
        super(name);
        algorithm = Algorithm.named(name);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment made = arena.allocate(ADDRESS);
            requireSuccess((int) INIT.invokeExact(made, algorithm.id()));
            context = made.get(ADDRESS, 0).reinterpret(Arena.ofAuto(), NativeDigest::free);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    private static void free(MemorySegment context) {
        try {
            DEINIT.invokeExact(context, MemorySegment.NULL);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    private static void requireSuccess(int result) {
        if (result != 0) {
            throw new IllegalStateException("GnuTLS has failed with error " + result);
        }
    }

    @Override
    protected void engineUpdate(byte[] bytes, int offset, int length) {
        MemorySegment data = MemorySegment.ofArray(bytes).asSlice(offset, length);
        try {
            requireSuccess((int) HASH.invokeExact(context, data, data.byteSize()));
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    @Override
    protected void engineUpdate(byte one) {
        engineUpdate(new byte[] {one}, 0, 1);
    }

    @Override
    protected byte[] engineDigest() {
        byte[] digest = new byte[algorithm.digestBytes()];
        try {
            OUTPUT.invokeExact(context, MemorySegment.ofArray(digest));
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
        return digest;
    }

    /** GnuTLS begins anew after each digest. */
    @Override
    protected void engineReset() {
        byte[] _ = engineDigest();
    }
}
