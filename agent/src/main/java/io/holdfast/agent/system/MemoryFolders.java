package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Folders whose files never reach a disk of the host, unless it swaps. */
public final class MemoryFolders {
    /** For temporary files. */
    public static final Path TEMPORARY = Path.of("/dev/shm");

    private MemoryFolders() {}

    /** Puts an empty folder into memory. A link would not do where AppArmor allows only this path. */
    public static void mount(Path folder, long sizeBytes) throws IOException {
        run(
                "mount",
                "-n",
                "-t",
                "tmpfs",
                "-o",
                "nosuid,nodev,noexec,mode=700,size=" + sizeBytes,
                "holdfast",
                folder.toString());
    }

    /** Whether this folder is one of {@link #mount}. */
    public static boolean mounted(Path folder) throws IOException {
        try {
            return !Files.getAttribute(folder, "unix:dev").equals(Files.getAttribute(folder.resolve(".."), "unix:dev"))
                    && Files.getFileStore(folder).name().equals("holdfast");
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    /** Undoes {@link #mount}, if that was done. */
    public static void unmount(Path folder) throws IOException {
        if (mounted(folder)) {
            run("umount", "-n", "--lazy", folder.toString());
        }
    }

    private static void run(String... command) throws IOException {
        Program.Ended ended = Program.of(command).mergeErrors().untranslated().run();
        if (ended.failed()) {
            throw new IOException(ended.said().strip());
        }
    }
}
