package io.holdfast.manager;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.agent.CephStatus;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.ManagerBackupPiece;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the real gpg and tar. The hosts are played. */
class HostBackupsTest extends InventoryRig {
    private static final Duration LOOK = Duration.ofSeconds(610);

    private final List<ManagerBackupPiece> pieces = new CopyOnWriteArrayList<>();

    @BeforeEach
    void useTheDefaults() throws IOException {
        Files.writeString(directory.resolve(TestManager.SETTINGS), "");
        agents.refuses = command -> command.hasKeepManagerBackup() && !pieces.add(command.getKeepManagerBackup());
        restart();
    }

    @Test
    void aManagerComesBackFromWhatItHasLeftOnTwoHosts(@TempDir Path other) throws Exception {
        await().until(() ->
                send(root, "POST", "/folders", "{'name': 'payroll'}").status() < 300);
        agents.clock.advance(LOOK);
        await().untilAsserted(() -> assertThat(check()).contains("backup-fresh", "backup-key-unseen"));
        assertThat(copies()).isEqualTo(2);
        assertThat(directory.resolve("host-backup")).doesNotExist();
        String key = key(directory);
        assertThat(key).matches("(\\w{5}-){4}\\w{5}");
        assertThat(check()).doesNotContain("backup-key-unseen");

        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (ManagerBackupPiece piece : pieces.subList(0, pieces.size() / 2)) {
            piece.getData().writeTo(file);
        }
        assertThat(file.toString(ISO_8859_1)).doesNotContain("SQLite", "payroll");
        Files.write(other.resolve("backup"), file.toByteArray());
        String open = "mkdir state; gpg --homedir . -q --batch --no-autostart --pinentry-mode loopback --passphrase "
                + key + " -d backup | tar -C state -x";
        assertThat(new ProcessBuilder("sh", "-c", open)
                        .directory(other.toFile())
                        .start()
                        .waitFor())
                .isZero();
        assertThat(key(other.resolve("state"))).isEqualTo(key);
        assertThat(other.resolve("state/pki/audit.key")).exists();
        try (TwinAgents none = new TwinAgents();
                TestManager restored = TestManager.start(other.resolve("state"), none, panel)) {
            assertThat(each(restored, "/hosts", "name")).containsExactlyInAnyOrder("host1", "host2");
            assertThat(each(restored, "/folders", "name")).contains("payroll");
        }
    }

    @Test
    void theNextBackupComesAfterADayAndARefusalThatLastsIsAnAlarm() throws IOException {
        agents.clock.advance(LOOK.multipliedBy(2));
        assertThat(copies()).isEqualTo(2);

        Path mark = directory.resolve("last-host-backup");
        Files.setLastModifiedTime(
                mark, FileTime.from(Files.getLastModifiedTime(mark).toInstant().minus(Duration.ofDays(1))));
        agents.refuses = Command::hasKeepManagerBackup;
        agents.clock.advance(LOOK.multipliedBy(3));
        await().untilAsserted(() -> assertThat(alarms()).contains("alarm-host-backup", "not now"));
        agents.refuses = _ -> false;
        agents.clock.advance(LOOK);
        await().untilAsserted(() -> assertThat(alarms()).doesNotContain("alarm-host-backup"));
    }

    @Test
    void anotherUserOfACephPoolIsBackedUpAtTheNextLook() {
        agents.ceph = CephStatus.newBuilder()
                .setFsid("11111111-2222-3333-4444-555555555555")
                .setReplicas(3)
                .setMinReplicas(2)
                .setFailureDomain("host")
                .build();
        String login = "'key': 'AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ==', 'username': ";
        String pool = "{'name': 'fast', 'ceph': {'monitors': ['10.0.2.1'], 'pool': 'vms', " + login + "'first'}}";
        await().until(() -> send(root, "POST", "/datastores", pool).status() == 201);
        agents.clock.advance(LOOK.multipliedBy(2));
        assertThat(copies()).isEqualTo(2);

        assertThat(send(root, "PATCH", "/datastores/fast", "{'ceph': {" + login + "'second'}}")
                        .status())
                .isEqualTo(200);
        agents.clock.advance(LOOK);
        await().until(() -> copies() == 4);
    }

    private long copies() {
        return pieces.stream().filter(piece -> piece.getOffset() == 0).count();
    }

    private static String key(Path state) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String[] words = {"backup-key", "--state", state.toString()};
        assertThat(DatabaseCommands.run(words, new PrintStream(out, true, UTF_8), System.err))
                .isZero();
        return out.toString(UTF_8).strip();
    }

    private String check() {
        return root.get("/readiness").body().toString();
    }

    private String alarms() {
        return root.get("/alarms").body().toString();
    }
}
