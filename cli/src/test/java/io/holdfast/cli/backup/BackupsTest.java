package io.holdfast.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.setup.FakeServer;
import io.holdfast.cli.setup.Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the real gpg and tar; the manager's program and systemd are stand-ins. */
class BackupsTest {
    private interface FileWork {
        void run() throws IOException;
    }

    private static final Instant MONDAY = Instant.parse("2026-12-21T02:00:00Z");

    @TempDir
    private Path root;

    private final List<String> systemd = new ArrayList<>();
    private FileWork whenStopped = () -> {};
    private Path folder;
    private Path state;

    @BeforeEach
    void managementNode() throws IOException {
        new FakeServer(root)
                .file("/proc/sys/kernel/hostname", "mgmt1\n")
                .file("/etc/holdfast/manager.properties", "")
                .file("/var/lib/holdfast-manager/holdfast.db", "hosts and VMs")
                .file("/var/lib/holdfast-manager/pki/ca.pem", "the authority")
                .file("/var/lib/holdfast-manager/pki/audit.key", "the key of the audit")
                .file("/usr/lib/holdfast/bin/holdfast-manager", """
                        #!/bin/sh
                        [ "$1" != backup-key ] || exec printf 'a warning\\nKEYOF-THEMA-NAGER-23456-789AB\\n'
                        state=$(dirname "$0")/../../../../var/lib/holdfast-manager
                        mkdir -p "$2/pki" && cp "$state/holdfast.db" "$2/" && cp "$state/pki/ca.pem" "$2/pki/" && touch "$state/last-backup"
                        [ "$3" != --with-audit-key ] || cp "$state/pki/audit.key" "$2/pki/"
                        """);
        Files.setPosixFilePermissions(
                root.resolve("usr/lib/holdfast/bin/holdfast-manager"), PosixFilePermissions.fromString("rwxr-xr-x"));
        folder = Files.createDirectory(root.resolve("mnt"));
        state = root.resolve("var/lib/holdfast-manager");
    }

    private void stopped() {
        try {
            whenStopped.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Backups at(Instant now) {
        return new Backups(
                new Server(root, (input, command) -> {
                    if (command.getFirst().equals("systemctl")) {
                        systemd.add(String.join(" ", command));
                        if (command.contains("stop")) {
                            stopped();
                        }
                        return new Server.Said(0, "");
                    }
                    return Server.patient().run(command);
                }),
                now);
    }

    private Path scheduled() throws Exception {
        at(MONDAY).schedule(new BackupPlan(folder, 2));
        return at(MONDAY).create();
    }

    @Test
    void theLastBackupIsTheNewestAndStaysWhateverTheClockSaid() throws Exception {
        Path before = scheduled();
        for (int days : new int[] {300, 1, -300}) {
            Path made = at(MONDAY.plus(Duration.ofDays(days))).create();
            assertThat(Backups.in(folder)).containsExactly(made, before);
            before = made;
        }
    }

    @Test
    void backupBringsEverythingBackAndKeepsWhatWasThere() throws Exception {
        Path backup = scheduled();
        assertThat(backup).hasFileName("holdfast-mgmt1-20261221-020000.tar.gpg");
        assertThat(Files.readString(backup, java.nio.charset.StandardCharsets.ISO_8859_1))
                .as("encrypted")
                .doesNotContain("hosts and VMs", "the authority");
        Files.writeString(state.resolve("holdfast.db"), "a mistake");

        assertThatThrownBy(() -> at(MONDAY).restore(backup, "", false))
                .isInstanceOfSatisfying(
                        BackupFailure.class,
                        refused -> assertThat(refused.key()).isEqualTo("backup.occupied"));
        Path former = at(MONDAY).restore(backup, "", true);

        assertThat(state.resolve("holdfast.db")).hasContent("hosts and VMs");
        assertThat(state.resolve("pki/audit.key")).hasContent("the key of the audit");
        assertThat(former.resolve("holdfast.db")).hasContent("a mistake");
        assertThat(systemd)
                .containsExactly(
                        "systemctl enable --now holdfast-backup.timer",
                        "systemctl stop holdfast-manager",
                        "systemctl start holdfast-manager");
    }

    @Test
    void aScheduleTakesTheKeyOfTheBackupsOnHosts() throws Exception {
        scheduled();
        assertThat(at(MONDAY).key()).isEqualTo("KEYOF-THEMA-NAGER-23456-789AB");
    }

    @Test
    void backupOfANewerVersionChangesNothing() throws Exception {
        Path program = root.resolve("usr/lib/holdfast/bin/holdfast-manager");
        Files.writeString(program, Files.readString(program) + "echo 41 >\"$2/SCHEMA\"\n");
        Path backup = scheduled();
        systemd.clear();

        Files.writeString(root.resolve("usr/lib/holdfast/SCHEMA"), "40\n");
        assertThatThrownBy(() -> at(MONDAY).restore(backup, "", true))
                .isInstanceOfSatisfying(
                        BackupFailure.class,
                        refused -> assertThat(refused.key()).isEqualTo("backup.newer"));
        assertThat(systemd).isEmpty();

        Files.writeString(root.resolve("usr/lib/holdfast/SCHEMA"), "41\n");
        at(MONDAY).restore(backup, "", true);
        assertThat(state.resolve("SCHEMA")).doesNotExist();
    }

    /** The manager's own tests open the database in it. */
    @Test
    void backupOfEachReleaseIsRestored() throws Exception {
        List<Path> backups;
        try (var files = Files.walk(Path.of("../compatibility/releases"))) {
            backups = files.filter(file -> file.endsWith("manager-backup.tar.gpg"))
                    .toList();
        }
        assertThat(backups).isNotEmpty();
        Files.writeString(root.resolve("usr/lib/holdfast/SCHEMA"), "999\n");
        for (Path backup : backups) {
            at(MONDAY.plusSeconds(backups.indexOf(backup))).restore(backup, "MADEX-UPXXX-KEYXX-FORXX-TESTS", true);

            assertThat(state.resolve("holdfast.db"))
                    .content(StandardCharsets.ISO_8859_1)
                    .startsWith("SQLite format 3");
            assertThat(state.resolve("pki/secrets.key")).isNotEmptyFile();
        }
    }

    @Test
    void wrongKeyChangesNothing() throws Exception {
        Path backup = scheduled();
        systemd.clear();
        assertThatThrownBy(() -> at(MONDAY).restore(backup, "AAAAA-BBBBB", true))
                .isInstanceOfSatisfying(
                        BackupFailure.class,
                        refused -> assertThat(refused.key()).isEqualTo("backup.closed"));
        assertThat(systemd).isEmpty();
        assertThat(state.resolve("holdfast.db")).hasContent("hosts and VMs");
        try (var left = Files.list(state)) {
            assertThat(left.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "holdfast.db", "pki", "last-backup", "last-backup.tar.gpg", "daily-backup");
        }
    }

    /** Nobody would start the virtual machines of a host that dies meanwhile. */
    @Test
    void managerRunsAgainWhenTheDataCannotBeReplaced() throws Exception {
        Path backup = scheduled();
        systemd.clear();
        Files.createDirectory(state.resolve("before-20261221-020000"));
        assertThatThrownBy(() -> at(MONDAY).restore(backup, "", true)).isInstanceOf(IOException.class);
        assertThat(systemd).as("refused before anything ends").isEmpty();

        whenStopped = () -> Files.delete(state.resolve("before-20261222-020000"));
        assertThatThrownBy(() -> at(MONDAY.plusSeconds(86_400)).restore(backup, "", true))
                .isInstanceOf(IOException.class);
        assertThat(systemd).containsExactly("systemctl stop holdfast-manager", "systemctl start holdfast-manager");
        assertThat(state.resolve("holdfast.db")).hasContent("hosts and VMs");
    }

    @Test
    void oldestOfThisNodeGo() throws Exception {
        Path first = scheduled();
        Path foreign = Files.writeString(folder.resolve("holdfast-mgmt1-b-20250101-020000.tar.gpg"), "");
        Path second = at(MONDAY.plusSeconds(86_400)).create();
        Path third = at(MONDAY.plusSeconds(2 * 86_400)).create();
        assertThat(Backups.in(folder)).containsExactly(third, second, foreign);
        assertThat(first).doesNotExist();
    }

    /** Else backups would fill the disk of the manager, and go with it. */
    @Test
    void folderWhoseDiskIsNotMountedTakesNone() throws Exception {
        scheduled();
        Files.delete(folder.resolve(".holdfast-backups"));
        assertThatThrownBy(() -> at(MONDAY).create())
                .isInstanceOfSatisfying(
                        BackupFailure.class,
                        refused -> assertThat(refused.key()).isEqualTo("backup.folderGone"));
    }

    /** The manager's part alone sets its mark, by which people would believe in a backup. */
    @Test
    void backupThatFailsIsNoneForTheManager() throws Exception {
        at(MONDAY).schedule(new BackupPlan(folder, 2));
        Files.writeString(root.resolve("etc/holdfast/backup.key"), "");
        assertThatThrownBy(() -> at(MONDAY).create()).isInstanceOf(BackupFailure.class);
        assertThat(state.resolve("last-backup")).doesNotExist();
        assertThat(Backups.in(folder)).isEmpty();
    }
}
