package io.holdfast.agent.system;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The memory of a manager and of Ceph on this host. It goes by what is set up, and not by what runs: right after a boot
 * nothing runs, and guests would take its place.
 */
final class ServiceMemory {
    /** The largest heap, the rest of the JVM, the database and the supervisor. */
    private static final long MANAGER_BYTES = 2L << 30;
    /** An OSD can exceed its osd_memory_target of 4 GiB, and a host may have no swap. */
    private static final long OSD_BYTES = 5L << 30;

    private static final long MONITOR_BYTES = 2L << 30;

    private ServiceMemory() {}

    static long bytes(Path root) {
        return (Files.exists(root.resolve("etc/holdfast/manager.properties")) ? MANAGER_BYTES : 0)
                + OSD_BYTES * folders(root.resolve("var/lib/ceph/osd"))
                + MONITOR_BYTES * folders(root.resolve("var/lib/ceph/mon"));
    }

    private static int folders(Path parent) {
        File[] found = parent.toFile().listFiles(File::isDirectory);
        return found == null ? 0 : found.length;
    }
}
