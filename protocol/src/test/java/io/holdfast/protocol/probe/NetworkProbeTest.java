package io.holdfast.protocol.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeGuest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class NetworkProbeTest {
    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static CommandResult ask(ServerSocket server, String path, int timeoutMillis) {
        return NetworkProbe.ask(ProbeGuest.newBuilder()
                .setAddress(server.getInetAddress().getHostAddress())
                .setPort(server.getLocalPort())
                .setPath(path)
                .setTimeoutMillis(timeoutMillis)
                .build());
    }

    private static CommandResult answered(String answer) throws Exception {
        try (ServerSocket server = listen()) {
            Future<CommandResult> result = CompletableFuture.supplyAsync(() -> ask(server, "/health", 20_000));
            try (Socket client = server.accept()) {
                assertThat(new String(client.getInputStream().readNBytes(11), StandardCharsets.US_ASCII))
                        .isEqualTo("GET /health");
                client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
                return result.get();
            }
        }
    }

    @Test
    void aPortAnswersOnlyWhileItIsOpen() throws Exception {
        ServerSocket server = listen();
        try (server) {
            assertThat(ask(server, "", 20_000).getOutcome()).isEqualTo(Outcome.DONE);
        }
        assertThat(ask(server, "", 20_000).getOutcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void theStatusDecides() throws Exception {
        assertThat(answered("HTTP/1.0 302 Found\r\n").getOutcome()).isEqualTo(Outcome.DONE);
        assertThat(answered("HTTP/1.1 503 Busy\r\n").getMessage()).endsWith("HTTP 503");
        assertThat(answered("SSH-2.0-OpenSSH\r\n").getMessage()).endsWith("the answer is not HTTP");
    }

    @Test
    void aSilentServerFailsByTheLimit() throws Exception {
        try (ServerSocket server = listen()) {
            assertThat(ask(server, "/", 200).getMessage()).endsWith("no answer within 200 ms");
        }
    }
}
