package io.holdfast.cli.backup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.setup.Server;
import io.holdfast.protocol.text.SavedText;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The manager's backups on this management node. Each is one file, {@code holdfast-NODE-TIME.tar.gpg}, which {@code gpg
 * --decrypt} and {@code tar} open without Holdfast, too.
 */
public final class Backups {
    /** How a file of backups ends. */
    public static final String ENDING = ".tar.gpg";

    private static final String STATE = "/var/lib/holdfast-manager";
    private static final String PLAN = "/etc/holdfast/backup.properties";
    private static final String KEY = "/etc/holdfast/backup.key";
    /** The manager looks at these: when the last backup was made, and whether one is expected each day. */
    private static final String MADE = STATE + "/last-backup";

    private static final String EXPECTED = STATE + "/daily-backup";
    /** Lies in the folder of the backups. Without it the folder is another one: the disk behind it is not there. */
    private static final String FOLDER_MARK = ".holdfast-backups";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private static final String TIME_FORM = "\\d{8}-\\d{6}";

    private static final FileAttribute<?> OWNERS_FOLDER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    /** How folders begin in which this works, and in which a restore leaves the former data. */
    private static final String WORK = "backup-";

    private static final String FORMER = "before-";

    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rw-------");
    private final Server server;
    private final Instant now;
    /** @param server this machine */
    public Backups(Server server, Instant now) {
        this.server = server;
        this.now = now;
    }

    /** What has been agreed. */
    public BackupPlan plan() throws BackupFailure, IOException {
        if (!Files.exists(server.file(PLAN))) {
            throw new BackupFailure("backup.noPlan");
        }
        return BackupPlan.read(server.file(PLAN));
    }

    /** The key that opens the backups; empty: there is none yet. */
    public String key() throws IOException {
        Path file = server.file(KEY);
        return Files.exists(file) ? SavedText.secret(file) : "";
    }

    /** The key of the backups on hosts, which is that of the schedule if there is one. It counts as shown now. */
    public String managerKey() throws BackupFailure {
        manager();
        Server.Said said = server.run(
                List.of(server.file("/usr/lib/holdfast/bin/holdfast-manager").toString(), "backup-key"));
        if (!said.well() || said.text().isBlank()) {
            throw new BackupFailure("backup.noKey", said.text().strip());
        }
        // The Java runtime may warn of something first.
        return said.text().strip().lines().toList().getLast();
    }

    /** The folder is on the disk that holds the manager's data, and would be lost with them. */
    public boolean besideTheData(Path folder) throws IOException {
        FileStore data = Files.getFileStore(server.file(STATE));
        return Files.getFileStore(folder).equals(data);
    }

    /** Backups are made every night from now on. They get the key of the backups on hosts. */
    public void schedule(BackupPlan plan) throws BackupFailure, IOException {
        manager();
        if (!Files.isDirectory(plan.folder())) {
            throw new BackupFailure("backup.noFolder", plan.folder());
        }
        Files.writeString(plan.folder().resolve(FOLDER_MARK), "Backups of Holdfast managers\n");
        if (key().isEmpty()) {
            secret(server.file(KEY), managerKey());
        }
        plan.write(server.file(PLAN));
        Files.writeString(server.file(EXPECTED), "");
        must(List.of("systemctl", "enable", "--now", "holdfast-backup.timer"), "backup.noTimer");
    }

    /** No more backups by themselves. Those that exist stay, and so does their key. */
    public void unschedule() throws BackupFailure, IOException {
        plan();
        must(List.of("systemctl", "disable", "--now", "holdfast-backup.timer"), "backup.noTimer");
        Files.deleteIfExists(server.file(EXPECTED));
        Files.deleteIfExists(server.file(PLAN));
    }

    /** Makes one, reads it again, and deletes the oldest of this node that are too many. */
    public Path create() throws BackupFailure, IOException {
        manager();
        BackupPlan plan = plan();
        if (!Files.exists(plan.folder().resolve(FOLDER_MARK))) {
            throw new BackupFailure("backup.folderGone", plan.folder());
        }
        cleanUp();
        Path mark = server.file(MADE);
        FileTime before = Files.exists(mark) ? Files.getLastModifiedTime(mark) : null;
        Path work = Files.createTempDirectory(server.file(STATE), WORK);
        boolean whole = false;
        try {
            Path made = made(plan, work);
            whole = true;
            prune(plan);
            offer(made, work);
            return made;
        } finally {
            // The manager's part alone, which sets the mark, is no backup.
            if (!whole && before == null) {
                Files.deleteIfExists(mark);
            } else if (!whole && Files.exists(mark)) {
                Files.setLastModifiedTime(mark, before);
            }
            delete(work);
        }
    }

    /**
     * The manager sends this copy to the repositories of its VMs. It must never wait for the folder, which may hang.
     */
    private void offer(Path made, Path work) throws IOException {
        Files.move(Files.copy(made, work.resolve("offer")), server.file(MADE + ENDING), StandardCopyOption.ATOMIC_MOVE);
    }

    /** A power cut may have left copies that nobody encrypted. */
    private void cleanUp() throws IOException {
        try (Stream<Path> entries = Files.list(server.file(STATE))) {
            for (Path entry : entries.toList()) {
                if (entry.getFileName().toString().startsWith(WORK)) {
                    delete(entry);
                }
            }
        }
    }

    private Path made(BackupPlan plan, Path work) throws BackupFailure, IOException {
        Path copy = work.resolve("data");
        String manager = server.file("/usr/lib/holdfast/bin/holdfast-manager").toString();
        // Encrypted, the audit's key may go along: nobody who lacks the backup's key can forge the audit.
        must(List.of(manager, "backup", copy.toString(), "--with-audit-key"), "backup.failed");
        Path plain = work.resolve("plain.tar");
        must(List.of("tar", "-C", copy.toString(), "-cf", plain.toString(), "."), "backup.failed");
        delete(copy);
        Path target = plan.folder().resolve(prefix() + TIME.format(now) + ENDING);
        Path unfinished = plan.folder().resolve("." + target.getFileName() + ".new");
        try {
            gpg(server.file(KEY), "--cipher-algo", "AES256", "--symmetric", "-o", unfinished, plain);
            Path again = work.resolve("again.tar");
            gpg(server.file(KEY), "--decrypt", "-o", again, unfinished);
            if (Files.mismatch(plain, again) != -1) {
                throw new BackupFailure("backup.failed", Sentence.of("backup.readsDifferently", unfinished));
            }
            must(List.of("sync", unfinished.toString()), "backup.failed");
            rank(target, plan.folder());
            return Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private void prune(BackupPlan plan) throws IOException {
        String own = Pattern.quote(prefix()) + TIME_FORM + Pattern.quote(ENDING);
        List<Path> made = new ArrayList<>(in(plan.folder()).stream()
                .filter(file -> file.getFileName().toString().matches(own))
                .toList());
        while (made.size() > plan.keep()) {
            Path oldest = made.removeLast();
            Files.delete(oldest);
            Files.deleteIfExists(rankFile(oldest));
        }
    }

    /** Where a wrong clock has dated this backup or an earlier one, a file beside it says that it is the newest. */
    private void rank(Path next, Path folder) throws IOException {
        List<Path> earlier = in(folder);
        String highest = earlier.isEmpty() ? "" : rank(earlier.getFirst());
        if (highest.matches(TIME_FORM) && highest.compareTo(time(next)) > 0) {
            Instant after = Instant.from(TIME.parse(highest)).plusSeconds(1);
            Files.writeString(rankFile(next), TIME.format(after), CREATE, TRUNCATE_EXISTING, SYNC);
        }
    }

    private static String rank(Path file) {
        try {
            return Files.readString(rankFile(file)).strip();
        } catch (IOException none) {
            return time(file);
        }
    }

    private static Path rankFile(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".rank");
    }

    /** All backups in a folder, the newest first. */
    public static List<Path> in(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(
                            file -> file.getFileName().toString().matches("holdfast-.+" + ENDING.replace(".", "\\.")))
                    .sorted(Comparator.comparing((Path file) -> rank(file)).reversed())
                    .toList();
        }
    }

    private static String time(Path file) {
        String name = file.getFileName().toString();
        int end = name.length() - ENDING.length();
        return name.substring(Math.max(0, end - "yyyyMMdd-HHmmss".length()), end);
    }

    private String prefix() throws IOException {
        return "holdfast-"
                + Files.readString(server.file("/proc/sys/kernel/hostname")).strip() + "-";
    }

    /**
     * Puts a backup in the place of the manager's data, which are kept in a folder beside it.
     *
     * @param key that opens it; empty: the one of this machine
     * @param replace a manager with data of its own may be here
     * @return where the former data are
     */
    public Path restore(Path backup, String key, boolean replace) throws BackupFailure, IOException {
        manager();
        if (Files.exists(server.file("/etc/holdfast/supervisor.properties"))) {
            throw new BackupFailure("backup.pair");
        }
        if (!Files.isRegularFile(backup)) {
            throw new BackupFailure("backup.noFile", backup);
        }
        Path state = server.file(STATE);
        if (Files.exists(state.resolve("holdfast.db")) && !replace) {
            throw new BackupFailure("backup.occupied", state);
        }
        Files.createDirectories(state);
        Path work = Files.createTempDirectory(state, WORK);
        try {
            Path opened = opened(backup, key, work);
            Path former = Files.createDirectory(state.resolve(FORMER + TIME.format(now)), OWNERS_FOLDER);
            must(List.of("systemctl", "stop", "holdfast-manager"), "backup.noStop");
            replace(state, opened, former);
            return former;
        } finally {
            delete(work);
        }
    }

    private record Move(Path from, Path to) {}

    /** What is in the folder moves, and not the folder: that may be a disk of its own. */
    private void replace(Path state, Path opened, Path former) throws BackupFailure, IOException {
        List<Move> moves = new ArrayList<>();
        Server.Said started;
        boolean done = false;
        try {
            move(state, former, moves);
            move(opened, state, moves);
            if (Files.exists(server.file(PLAN))) {
                Files.writeString(server.file(EXPECTED), "");
            }
            done = true;
        } finally {
            try {
                for (Move move : done ? List.<Move>of() : moves.reversed()) {
                    Files.move(move.to(), move.from());
                }
            } finally {
                started = server.run(List.of("systemctl", "start", "holdfast-manager"));
            }
        }
        if (!started.well()) {
            throw new BackupFailure("backup.noStart", started.text().strip());
        }
    }

    private static void move(Path from, Path to, List<Move> moves) throws IOException {
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (!name.startsWith(WORK) && !name.startsWith(FORMER)) {
                    moves.add(new Move(entry, Files.move(entry, to.resolve(name))));
                }
            }
        }
    }

    private Path opened(Path backup, String key, Path work) throws BackupFailure, IOException {
        Path keyFile = server.file(KEY);
        if (!key.isEmpty()) {
            keyFile = work.resolve("key");
            secret(keyFile, key);
        } else if (!Files.exists(keyFile)) {
            throw new BackupFailure("backup.keyNeeded");
        }
        Path plain = work.resolve("plain.tar");
        if (!ask(keyFile, "--decrypt", "-o", plain, backup).well()) {
            throw new BackupFailure("backup.closed", backup);
        }
        Path opened = work.resolve("data");
        Files.createDirectory(opened, OWNERS_FOLDER);
        must(List.of("tar", "-C", opened.toString(), "-xf", plain.toString()), "backup.failed");
        if (!Files.exists(opened.resolve("holdfast.db")) || !Files.exists(opened.resolve("pki"))) {
            throw new BackupFailure("backup.foreign", backup);
        }
        int schema = schema(opened.resolve("SCHEMA"));
        int known = schema(server.file("/usr/lib/holdfast/SCHEMA"));
        if (schema > known) {
            throw new BackupFailure("backup.newer", backup, schema, known);
        }
        Files.deleteIfExists(opened.resolve("SCHEMA"));
        return opened;
    }

    /** 0 for a backup of release 0.1.0, which names none. */
    private static int schema(Path file) throws IOException {
        return Files.exists(file) ? Integer.parseInt(Files.readString(file).strip()) : 0;
    }

    private void manager() throws BackupFailure {
        if (!Files.exists(server.file("/usr/lib/holdfast/bin/holdfast-manager"))) {
            throw new BackupFailure("backup.notHere");
        }
    }

    private Server.Said ask(Path key, Object... words) throws IOException {
        // Holds nothing but the socket of gpg's agent. Its name may have 107 characters, so it is not where we work.
        Path home = Files.createTempDirectory("holdfast-gpg");
        List<String> command = new ArrayList<>(List.of(
                "gpg",
                "--homedir",
                home.toString(),
                "--batch",
                "--quiet",
                "--pinentry-mode",
                "loopback",
                "--passphrase-file",
                key.toString()));
        for (Object word : words) {
            command.add(word.toString());
        }
        try {
            return server.run(command);
        } finally {
            server.run(List.of("gpgconf", "--homedir", home.toString(), "--kill", "gpg-agent"));
            delete(home);
        }
    }

    private void gpg(Path key, Object... words) throws BackupFailure, IOException {
        Server.Said said = ask(key, words);
        if (!said.well()) {
            throw new BackupFailure("backup.failed", said.text().strip());
        }
    }

    private void must(List<String> command, String key) throws BackupFailure {
        Server.Said said = server.run(command);
        if (!said.well()) {
            throw new BackupFailure(key, said.text().strip());
        }
    }

    private static void secret(Path file, String text) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER));
        Files.writeString(file, text + "\n");
    }

    private static void delete(Path folder) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE; // A socket of gpg's agent, which has just ended.
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException e) throws IOException {
                Files.deleteIfExists(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
