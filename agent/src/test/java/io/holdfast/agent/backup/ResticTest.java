package io.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.agent.RepositoryAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ResticTest {
    /** With the installed restic. Version 0.14 gives up by itself, and 0.18 tries again for 15 minutes. */
    @Test
    @Timeout(60)
    void aServerThatIsAwayIsToldWithoutWaitingForIt(@TempDir Path folder) throws IOException {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            RepositoryAccess access = RepositoryAccess.newBuilder()
                    .setLocation("rest:http://127.0.0.1:" + closed.getLocalPort() + "/nas")
                    .setPassword("made-up password")
                    .build();
            Restic restic = new Restic(access, new Job(folder), folder.resolve("cache"));

            assertThatThrownBy(restic::requireServer).hasMessageMatching("restic: .*dial tcp.*connection refused.*");
            assertThatThrownBy(() -> restic.open(true)).hasMessageMatching("restic: .*dial tcp.*connection refused.*");
        }
    }

    /** As restic 0.18.0 prints it. */
    @Test
    void anErrorInJsonIsToldAsPlainText() {
        String said = """
            Stat(<config/>) failed: unexpected HTTP response (401): 401 Unauthorized
            {"message_type":"exit_error","code":10,"message":"Fatal: unable to open config file: \\u003cconfig/\\u003e does not exist\\nIs there a \\"repository\\"?"}
            """;

        assertThat(Restic.inWords(said))
                .isEqualTo("Fatal: unable to open config file: <config/> does not exist Is there a \"repository\"?");
    }

    @Test
    void aLineThatIsCutOffStaysAsItIs() {
        assertThat(Restic.inWords("{\"message_type\":\"exit_error\",\"mess"))
                .isEqualTo("{\"message_type\":\"exit_error\",\"mess");
    }
}
