package io.holdfast.agent.system;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** Keeps a full or busy host from making this process late. Both need privileges that a container may lack. */
public final class RealTime {
    private static final int MCL_CURRENT = 1;
    private static final int MCL_FUTURE = 2;
    /** What the JVM only reserves takes no memory. */
    private static final int MCL_ONFAULT = 4;

    private static final int SCHED_RR = 2;
    /** Above every ordinary process, and below the kernel's threads that carry the I/O. */
    private static final int PRIORITY = 1;

    /** The JVM compiles in its first seconds. At real-time priority that would hold up the whole host. */
    private static final Duration WARM_UP = Duration.ofSeconds(5);

    private RealTime() {}

    /**
     * Waits for some seconds, and then locks the memory and raises the priority.
     *
     * @param refused is told of each of the two that is not allowed
     */
    public static void enterAfterWarmUp(Consumer<String> refused) {
        try {
            Thread.sleep(WARM_UP);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return;
        }
        LibC.trimMemory();
        try {
            lockMemory();
        } catch (IOException e) {
            refused.accept("the keeper's memory is not locked, so a full host can make it late: " + e.getMessage());
        }
        try {
            raisePriority();
        } catch (IOException e) {
            refused.accept("the keeper has no real-time priority, so a busy host can make it late: " + e.getMessage());
        }
    }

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
