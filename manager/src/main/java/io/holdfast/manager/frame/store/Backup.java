package io.holdfast.manager.frame.store;

import io.holdfast.replay.RecordFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies what a manager must not lose, while it runs. The backup is a whole directory of a single manager: its
 * database, also where the source is that of a pair, the cluster's authority and keys, and the records of failovers.
 * Only the audit's key is left out: who has the backup must not be able to forge the audit.
 */
public final class Backup {
    /** In the manager's directory; made anew by every backup that is whole. */
    public static final String MARK = "last-backup";

    /** The same for the backups on hosts. */
    public static final String HOST_MARK = "last-host-backup";

    /** The folder with the records of failovers. Their names begin with their time. */
    public static final String RECORDS = "failover-records";

    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);

    private Backup() {}

    /**
     * Makes a backup.
     *
     * @param state the manager's directory
     * @param folder is made; it may exist if it is empty
     * @throws DatabaseCopy.RefusedException there is nothing to back up, or the folder holds something; nothing was
     *     changed
     * @throws IOException the backup failed, and is of no use
     * @throws SQLException the same
     */
    public static void make(Database database, Path state, Path folder)
            throws DatabaseCopy.RefusedException, IOException, SQLException {
        copy(database, state, folder, Long.MAX_VALUE);
        Path mark = state.resolve(MARK);
        Files.deleteIfExists(mark);
        Files.createFile(mark);
    }

    /**
     * The same without the {@link #MARK}, which tells whether a person's schedule works.
     *
     * @param recordBytes it takes the newest records that fit into so many bytes
     */
    public static void copy(Database database, Path state, Path folder, long recordBytes)
            throws DatabaseCopy.RefusedException, IOException, SQLException {
        Path keys = state.resolve("pki");
        if (!Files.isDirectory(keys)) {
            throw new DatabaseCopy.RefusedException("No manager has run in " + state + ": look at --config");
        }
        for (Path file : list(keys)) {
            KeyFile.requireUnsealed(file);
        }
        FileAttribute<?> ownFolder = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        Files.createDirectories(folder, ownFolder);
        if (!list(folder).isEmpty()) {
            throw new DatabaseCopy.RefusedException(folder + " is not empty: name a folder that does not exist");
        }
        Path copy = folder.resolve("holdfast.db");
        if (database.replicated()) {
            new DatabaseCopy(database, Database.sqlite(copy), table -> {}).snapshot();
        } else {
            copyEmbedded(database, copy);
        }
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        // A restore reads it before it replaces anything.
        Files.writeString(folder.resolve("SCHEMA"), database.storedSchema() + "\n");
        Files.createDirectory(folder.resolve("pki"), ownFolder);
        for (Path file : list(keys)) {
            // A sealed key is copied open, for the backup must work on another machine.
            if ((Files.isRegularFile(file) || Files.isSymbolicLink(file)) && !file.endsWith(KeyFile.AUDIT)) {
                copyOpen(file, folder);
            }
        }
        flush(folder.resolve("pki"));
        if (Files.isDirectory(state.resolve(RECORDS))) {
            copyRecords(state.resolve(RECORDS), Files.createDirectory(folder.resolve(RECORDS), ownFolder), recordBytes);
        }
        flush(folder);
    }

    private static void copyRecords(Path from, Path to, long mostBytes) throws IOException {
        long left = mostBytes;
        for (Path file : list(from).stream()
                .filter(each -> each.toString().endsWith(RecordFile.SUFFIX))
                .sorted(Comparator.reverseOrder())
                .toList()) {
            left -= file.toFile().length();
            if (left < 0) {
                break;
            }
            try {
                Files.copy(file, to.resolve(file.getFileName()));
            } catch (NoSuchFileException gone) {
                // It has just made room for a newer one.
            }
        }
        flush(to);
    }

    /** Adds the audit's key to a backup that is going to be encrypted. */
    public static void addAuditKey(Path state, Path folder) throws IOException {
        Path key = state.resolve("pki").resolve(KeyFile.AUDIT);
        if (Files.exists(key)) {
            copyOpen(key, folder);
        }
    }

    private static void copyOpen(Path file, Path folder) throws IOException {
        Path copy = folder.resolve("pki").resolve(file.getFileName());
        if (file.toString().endsWith(".key")) {
            KeyFile.write(copy, SealedKeys.read(file));
        } else {
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** All of one instant, and no manager waits for it. */
    static void copyEmbedded(Database from, Path to) throws SQLException {
        try (Connection connection = from.open(ANSWER_LIMIT);
                PreparedStatement vacuum = connection.prepareStatement("vacuum into ?")) {
            vacuum.setString(1, to.toAbsolutePath().toString());
            vacuum.execute();
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.toList();
        }
    }

    /** A backup that a power cut could take away is none. */
    private static void flush(Path folder) throws IOException {
        for (Path file : list(folder)) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
