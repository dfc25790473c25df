package io.holdfast.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.ManagerBackupPiece;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.disk.Sha256;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagerBackupsTest {
    @TempDir
    Path state;

    private static String name(int day) {
        return "holdfast-manager-202701" + day + "-020000.tar.gpg";
    }

    private Outcome send(String name, int offset, String data, long sizeBytes) throws Exception {
        String sum = Sha256.of("abcd");
        return new ManagerBackups(state)
                .keep(Command.newBuilder()
                        .setKeepManagerBackup(ManagerBackupPiece.newBuilder()
                                .setName(name)
                                .setOffset(offset)
                                .setData(ByteString.copyFromUtf8(data))
                                .setSizeBytes(sizeBytes)
                                .setSha256(sum))
                        .build())
                .getOutcome();
    }

    @Test
    void theNewestSevenWholeBackupsStay() throws Exception {
        for (int day = 11; day <= 19; day++) {
            assertThat(send(name(day), 0, "ab", 4)).isEqualTo(Outcome.DONE);
            assertThat(state.resolve("manager-backups/" + name(day))).doesNotExist();
            assertThat(send(name(day), 2, "cd", 4)).isEqualTo(Outcome.DONE);
        }
        assertThat(state.resolve("manager-backups").toFile().list()).hasSize(7).contains(name(13), name(19));
        assertThat(state.resolve("manager-backups/" + name(19))).hasContent("abcd");
    }

    @Test
    void whatIsDamagedMisnamedOrTooLargeLeavesNothing() throws Exception {
        assertThat(send(name(11), 0, "abcX", 4)).isEqualTo(Outcome.FAILED);
        assertThat(send(name(11), 2, "cd", 4)).isEqualTo(Outcome.FAILED);
        assertThat(send("../runs", 0, "abcd", 4)).isEqualTo(Outcome.FAILED);
        assertThat(send(name(11), 0, "abcd", 1L << 60)).isEqualTo(Outcome.FAILED);
        assertThat(state.resolve("manager-backups")).isEmptyDirectory();
    }
}
