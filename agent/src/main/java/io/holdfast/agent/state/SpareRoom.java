package io.holdfast.agent.state;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file that holds room on the disk with the agent's state. When that disk is full, the agent can still note a new
 * leader, a lease and a hand-over, so its guests can leave. The room is given out in small steps, because whatever has
 * filled the disk takes what is left over.
 */
public final class SpareRoom {
    /** With less room than this, a write may have failed for the lack of it. */
    public static final long LOW_BYTES = 32L << 20;

    private static final int SPARE_BYTES = 8 << 20;
    private static final int STEP_BYTES = 64 << 10;

    /** A write that may be repeated. */
    interface Write {
        void run() throws IOException;
    }

    private SpareRoom() {}

    /** Takes the room again, if the disk has plenty. */
    public static void refill(Path directory) throws IOException {
        Path spare = file(directory);
        while (spare.toFile().length() < SPARE_BYTES && directory.toFile().getUsableSpace() >= LOW_BYTES) {
            Files.write(spare, new byte[STEP_BYTES], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    /** Writes this file of the state's directory, with spare room if the disk is full. */
    static void write(Path target, Write write) throws IOException {
        while (true) {
            try {
                write.run();
                return;
            } catch (IOException failed) {
                if (!release(target.resolveSibling("."))) {
                    throw failed;
                }
            }
        }
    }

    private static boolean release(Path directory) throws IOException {
        if (file(directory).toFile().length() == 0 || directory.toFile().getUsableSpace() >= LOW_BYTES) {
            return false;
        }
        try (FileChannel spare = FileChannel.open(file(directory), StandardOpenOption.WRITE)) {
            spare.truncate(Math.max(0, spare.size() - STEP_BYTES));
            return true;
        }
    }

    private static Path file(Path directory) {
        return directory.resolve("spare-room");
    }
}
