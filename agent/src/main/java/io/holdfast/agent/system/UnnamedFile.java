package io.holdfast.agent.system;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A secret for a child process, in memory and in no directory. It vanishes with the agent, even in a crash.
 *
 * @param path below /proc; only the agent's user can open it
 */
record UnnamedFile(Path path, OutputStream open) implements AutoCloseable {
    static UnnamedFile of(byte[] content) throws IOException {
        Path name = Files.createTempFile(MemoryFolders.TEMPORARY, "holdfast-key", "")
                .toRealPath();
        OutputStream open = Files.newOutputStream(name);
        try {
            Path descriptor = descriptor(name);
            Files.delete(name);
            open.write(content);
            return new UnnamedFile(descriptor, open);
        } catch (IOException e) {
            open.close();
            Files.deleteIfExists(name);
            throw e;
        }
    }

    private static Path descriptor(Path name) throws IOException {
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(Path.of("/proc/self/fd").toRealPath())) {
            for (Path descriptor : all) {
                if (leadsTo(descriptor, name)) {
                    return descriptor;
                }
            }
        }
        throw new IOException("/proc does not list the open file " + name);
    }

    private static boolean leadsTo(Path descriptor, Path name) throws IOException {
        try {
            return Files.readSymbolicLink(descriptor).equals(name);
        } catch (NoSuchFileException closedMeanwhile) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            open.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
