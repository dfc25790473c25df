package io.holdfast.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PipedInputTest {
    private final RecordedServer server = new RecordedServer().text("PUT /vms/web/guest/password", 204, "");
    private final InputStream before = System.in;

    @AfterEach
    void stop() {
        System.setIn(before);
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GBK", "UTF-16"})
    void aPasswordInAnotherEncodingIsRefusedAndNotSet(String encoding) {
        Run run = setPassword("密码123\n".getBytes(Charset.forName(encoding)));

        assertThat(server.requests()).isEmpty();
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("no text in UTF-8; save it as UTF-8");
    }

    @Test
    void aPasswordInUtf8ArrivesWhole() {
        Run run = setPassword("\uFEFF密码123\r\n".getBytes(StandardCharsets.UTF_8));

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(server.onlyRequest().body()).contains("\"密码123\"");
    }

    /** In a new thread, because a thread keeps its reader of the input. */
    private Run setPassword(byte[] input) {
        System.setIn(new ByteArrayInputStream(input));
        return CompletableFuture.supplyAsync(
                        () -> Run.of(server, "vm password web root"),
                        work -> Thread.ofPlatform().start(work))
                .join();
    }
}
