package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.manager.frame.store.Backup;
import io.holdfast.manager.frame.store.Database;
import io.holdfast.manager.frame.store.DatabaseCopy;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup is taken while the manager runs, and a manager that starts in it takes its cluster over. */
class BackupTest {
    @TempDir
    Path directory;

    @Test
    void aManagerStartsInTheBackupOfOneThatRan() throws Exception {
        Path state = directory.resolve("state");
        Path backup = directory.resolve("backup");
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents()) {
            try (TestManager manager = TestManager.start(state, agents, panel)) {
                SmallCluster.build(manager, agents, panel, 2, 1);
                Path records = Files.createDirectories(state.resolve("failover-records"));
                Files.writeString(records.resolve("20261229T041500Z-3fa41c02.hfr"), "signed");
                Backup.make(Database.sqlite(state.resolve("holdfast.db")), state, backup);
                assertThat(backup.resolve("failover-records/20261229T041500Z-3fa41c02.hfr"))
                        .hasContent("signed");
                assertThat(manager.get("/readiness").body().toString()).contains("backup-fresh");
            }
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
                    .isEqualTo("rwx------");
            assertThat(backup.resolve("pki/secrets.key")).hasSameBinaryContentAs(state.resolve("pki/secrets.key"));
            assertThat(state.resolve("pki/audit.key")).exists();
            assertThat(backup.resolve("pki/audit.key"))
                    .as("with it the audit could be forged")
                    .doesNotExist();
            try (TestManager restored = TestManager.start(backup, agents, panel)) {
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> restored.get("/vms/vm1")
                                .body()
                                .path("state")
                                .asText()
                                .equals("running"));
                assertThat(agents.starts()).as("nothing was started anew").hasSize(1);
            }
        }
    }

    @Test
    void aFolderThatHoldsSomethingIsRefusedAndKept() throws Exception {
        Path state = Files.createDirectories(directory.resolve("state"));
        Files.createDirectories(state.resolve("pki"));
        Path full = Files.createDirectories(directory.resolve("full"));
        Files.writeString(full.resolve("holdfast.db"), "precious");
        Database database = Database.sqlite(state.resolve("holdfast.db"));
        assertThatThrownBy(() -> Backup.make(database, state, full))
                .isInstanceOf(DatabaseCopy.RefusedException.class)
                .hasMessageContaining("is not empty");
        assertThat(full.resolve("holdfast.db")).hasContent("precious");
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        assertThat(DatabaseCommands.run(
                        new String[] {"backup"}, System.out, new PrintStream(errors, true, StandardCharsets.UTF_8)))
                .isEqualTo(2);
        assertThat(errors.toString(StandardCharsets.UTF_8)).contains("usage: backup FOLDER");
    }
}
