package io.holdfast.protocol.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** Files that are replaced whole: a reader sees the older or the newer content, never a mixture, also after a crash. */
public final class DurableFile {
    private DurableFile() {}

    /** When this returns, the new content survives a power loss. */
    public static void replace(Path file, byte[] content) throws IOException {
        rename(written(file, content, true), file);
    }

    /** The same for a secret: only the owner can read the file, from its first byte on. */
    public static void replacePrivate(Path file, byte[] content) throws IOException {
        Files.deleteIfExists(beside(file));
        Files.createFile(
                beside(file), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        replace(file, content);
    }

    public static void replacePrivate(Path file, String content) throws IOException {
        replacePrivate(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /** As {@link #replace}, for content that lies ready in {@code fresh}, in the same folder. */
    public static void publish(Path fresh, Path file) throws IOException {
        try (FileChannel content = FileChannel.open(fresh)) {
            content.force(true);
        }
        rename(fresh, file);
    }

    private static void rename(Path fresh, Path file) throws IOException {
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        try (FileChannel directory = FileChannel.open(parent(file))) {
            directory.force(true);
        }
    }

    /** For files that need not outlast a power loss: replaced whole, but not flushed. */
    public static void replaceInMemory(Path file, byte[] content) throws IOException {
        Files.move(
                written(file, content, false),
                file,
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    public static void replace(Path file, String content) throws IOException {
        replace(file, content.getBytes(StandardCharsets.UTF_8));
    }

    public static Optional<byte[]> read(Path file) throws IOException {
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** A file name for any id: letters, digits, dot and dash stay, everything else becomes its code. */
    public static String name(String prefix, String id) {
        StringBuilder name = new StringBuilder(prefix);
        id.chars().forEach(c -> {
            if (c < 128 && (Character.isLetterOrDigit(c) || c == '-' || c == '.')) {
                name.append((char) c);
            } else {
                name.append('_').append(Integer.toHexString(c)).append('_');
            }
        });
        return name.toString();
    }

    private static Path written(Path file, byte[] content, boolean flush) throws IOException {
        Path fresh = beside(file);
        try (FileChannel channel = FileChannel.open(
                fresh, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            if (flush) {
                channel.force(true);
            }
        }
        return fresh;
    }

    private static Path parent(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IllegalArgumentException(file + " has no directory");
        }
        return parent;
    }

    private static Path beside(Path file) {
        return file.resolveSibling(file.getFileName() + ".new");
    }
}
