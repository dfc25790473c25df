package io.holdfast.protocol.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Keeps a disk that is written once from filling Linux's page cache. Its writer then uses the same few pages again. */
public final class PageCache {
    private static final int READ_ONLY_CLOSE_ON_EXEC = 0x80000;
    private static final int DONT_NEED = 4;

    private PageCache() {}

    private static final class Calls {
        static final MethodHandle OPEN = find("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
        static final MethodHandle ADVISE =
                find("posix_fadvise", FunctionDescriptor.ofVoid(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
        static final MethodHandle CLOSE = find("close", FunctionDescriptor.ofVoid(JAVA_INT));

        private static MethodHandle find(String name, FunctionDescriptor descriptor) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor);
        }
    }

    /** Frees the pages of this file that have been flushed. It is only advice, so a failure changes nothing. */
    public static void drop(Path file) {
        if (!"Linux".equals(System.getProperty("os.name"))) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) Calls.OPEN.invokeExact(arena.allocateFrom(file.toString()), READ_ONLY_CLOSE_ON_EXEC);
            if (descriptor >= 0) {
                Calls.ADVISE.invokeExact(descriptor, 0L, 0L, DONT_NEED);
                Calls.CLOSE.invokeExact(descriptor);
            }
        } catch (Throwable e) {
            throw new AssertionError("native call failed", e);
        }
    }
}
