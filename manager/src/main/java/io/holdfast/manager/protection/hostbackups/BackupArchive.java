package io.holdfast.manager.protection.hostbackups;

import io.holdfast.manager.frame.store.Backup;
import io.holdfast.manager.frame.store.Database;
import io.holdfast.manager.frame.store.DatabaseCopy;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One backup as {@code holdfast backup restore} reads it: a tar, encrypted by gpg. Closing it removes all its files.
 */
final class BackupArchive implements AutoCloseable {
    /** A full disk would stop the manager. */
    private static final long SPARE_BYTES = 128L << 20;

    /** Each host keeps seven backups on its own disk. Twice this fits into the spare room. */
    private static final long RECORD_BYTES = 32L << 20;

    private static final long LIMIT_MINUTES = 30;

    /** gpg reads the key from the first line of its input. With these options it starts no agent. */
    private static final String PACK = """
            set -o pipefail
            { cat; tar -C data -cf - .; } | gpg --homedir . --batch --quiet --no-autostart --no-symkey-cache \\
              --pinentry-mode loopback --passphrase-fd 0 --s2k-count 65536 --cipher-algo AES256 --symmetric -o "$0"
            """;

    private final Path state;
    private final Path work;

    /** @param state the manager's directory */
    BackupArchive(Path state) {
        this.state = state;
        work = state.resolve("host-backup").toAbsolutePath();
    }

    /** Gives the file. */
    Path make(Database database, String key) throws IOException, InterruptedException {
        // A power cut may have left a copy that nobody has encrypted.
        close();
        if (state.toFile().getUsableSpace()
                < 2 * state.resolve("holdfast.db").toFile().length() + SPARE_BYTES) {
            throw new IOException("there is too little room in " + state);
        }
        Files.createDirectory(work, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            Backup.copy(database, state, work.resolve("data"), RECORD_BYTES);
        } catch (DatabaseCopy.RefusedException | SQLException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
        Backup.addAuditKey(state, work.resolve("data"));
        Path file = work.resolve("backup.tar.gpg");
        Path said = work.resolve("said");
        Process pack = new ProcessBuilder("bash", "-c", PACK, file.toString())
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            try (OutputStream input = pack.getOutputStream()) {
                input.write((key + "\n").getBytes(StandardCharsets.UTF_8));
            }
            if (!pack.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES) || pack.exitValue() != 0) {
                throw new IOException(
                        "tar or gpg has failed: " + Files.readString(said).strip());
            }
        } finally {
            pack.descendants().forEach(ProcessHandle::destroyForcibly);
            pack.destroyForcibly();
        }
        delete(work.resolve("data"));
        return file;
    }

    @Override
    public void close() throws IOException {
        delete(work);
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> tree = Files.walk(folder)) {
                List<Path> deepestFirst = tree.sorted(Comparator.reverseOrder()).toList();
                for (Path file : deepestFirst) {
                    Files.delete(file);
                }
            }
        }
    }
}
