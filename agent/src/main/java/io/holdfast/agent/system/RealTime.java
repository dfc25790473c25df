package io.holdfast.agent.system;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a full or busy host from making this process late. Both need privileges that a container may lack. */
public final class RealTime {
    private static final int MCL_CURRENT = 1;
    private static final int MCL_FUTURE = 2;
    /** What the JVM only reserves takes no memory. */
    private static final int MCL_ONFAULT = 4;

    private static final int SCHED_RR = 2;
    /** Above every ordinary process, and below the kernel's threads that carry the I/O. */
    private static final int PRIORITY = 1;

    private RealTime() {}

    /** No page that this process has used is dropped or swapped out. */
    public static void lockMemory() throws IOException {
        LibC.syscall("mlockall", SystemCall.MLOCKALL, MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT, 0, 0, 0);
    }

    /** For all threads, because each may wait for the collector's. Later threads inherit the priority. */
    public static void raisePriority() throws IOException {
        try (Arena arena = Arena.ofConfined();
                DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            long priority = arena.allocateFrom(ValueLayout.JAVA_INT, PRIORITY).address();
            for (Path thread : threads) {
                try {
                    LibC.syscall(
                            "sched_setscheduler",
                            SystemCall.SCHED_SETSCHEDULER,
                            Long.parseLong(thread.getFileName().toString()),
                            SCHED_RR,
                            priority,
                            0);
                } catch (LibC.NativeException e) {
                    if (e.errno() != LibC.ESRCH) {
                        throw e;
                    }
                }
            }
        }
    }
}
