package io.holdfast.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.protocol.disk.SparseCoding;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Root's commands take the socket where a manager listens on it, and the port otherwise. */
class RootSocketTest {
    private final RecordedServer port = new RecordedServer().text("GET /hosts", 200, "by the port");
    private final URI address = URI.create(port.url());
    private final ServerSocketChannel listener;
    private final Path socket;
    private final ApiClient api;

    RootSocketTest() throws IOException {
        // The JDK chooses a path that is short enough for a socket.
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null);
        socket = ((UnixDomainSocketAddress) listener.getLocalAddress()).getPath();
        api = new ApiClient(address, "en", "root-key", address).preferring(socket);
    }

    @AfterEach
    void close() throws IOException {
        api.close();
        port.close();
        listener.close();
        Files.deleteIfExists(socket);
    }

    /** Answers one request, and gives that request. */
    private Future<String> answer(String text) {
        FutureTask<String> request = new FutureTask<>(() -> {
            try (SocketChannel client = listener.accept()) {
                ByteBuffer read = ByteBuffer.allocate(4096);
                client.read(read);
                client.write(StandardCharsets.UTF_8.encode(text));
                return StandardCharsets.UTF_8.decode(read.flip()).toString();
            }
        });
        Thread.ofPlatform().daemon().start(request);
        return request;
    }

    @Test
    void aRequestCarriesNoKey() throws Exception {
        var request =
                answer("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\n名\r\nA\r\n0123456789\r\n0\r\n\r\n");
        assertThat(api.patch("/vms/a%20b?c=d", Json.object().put("a", "名"))).isEqualTo("名0123456789");
        assertThat(request.get())
                .startsWith("PATCH /api/v1/vms/a%20b?c=d HTTP/1.1\r\n")
                .endsWith("Content-Length: 11\r\n\r\n{\"a\":\"名\"}")
                .doesNotContain("Authorization");
    }

    @Test
    void rootBreaksTheGlassWithAReason() throws Exception {
        var request = answer("HTTP/1.1 204 No Content\r\n\r\n");
        Run run = Run.with(
                Map.of("HOLDFAST_SOCKET", socket.toString()), "host", "remove", "h1", "--break-glass", "a fire");
        assertThat(run.err()).isEmpty();
        assertThat(request.get()).startsWith("DELETE /api/v1/hosts/h1?breakGlass=a%20fire ");
    }

    @Test
    void uploadsDownloadsAndEventsCarryNoKeyEither() throws Exception {
        var upload = answer("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}");
        assertThat(api.upload("/a", new ByteArrayInputStream(new byte[] {'x'}), 1))
                .isEqualTo("{}");
        assertThat(upload.get()).startsWith("PUT /api/v1/a ").endsWith("Content-Length: 1\r\n\r\nx");

        var download = answer("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\ndisk");
        assertThatThrownBy(api.download("/a")::text).hasMessage("the answer broke off");

        var stream = answer("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n8\r\ndata:a\n\n");
        List<String> events = new ArrayList<>();
        api.events("7", () -> false, (_, _, data) -> events.add(data));
        assertThat(events).as("without waiting for the next chunk").containsExactly("a");
        assertThat(stream.get()).contains("Last-Event-ID: 7");
        assertThat(upload.get() + download.get() + stream.get()).doesNotContain("Authorization");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLargeUploadLeavesItsZerosOut(boolean bySocket) throws Exception {
        byte[] disk = new byte[20_000_001];
        disk[0] = 1;
        disk[disk.length - 1] = 2;
        CompletableFuture<byte[]> body = new CompletableFuture<>();
        port.http().createContext("/api/v1/disk", exchange -> {
            body.complete(exchange.getRequestBody().readAllBytes());
            byte[] length =
                    exchange.getRequestHeaders().getFirst("Decoded-Length").getBytes(StandardCharsets.US_ASCII);
            exchange.sendResponseHeaders(200, length.length);
            exchange.getResponseBody().write(length);
            exchange.close();
        });
        if (bySocket) {
            Thread.ofPlatform().daemon().start(new FutureTask<>(this::relayToPort));
        } else {
            listener.close();
        }

        assertThat(api.upload("/disk", new ByteArrayInputStream(disk), disk.length))
                .isEqualTo("20000001");

        assertThat(body.get()).hasSizeLessThan(100_000);
        assertThat(SparseCoding.decode(new ByteArrayInputStream(body.get()), disk.length)
                        .readAllBytes())
                .isEqualTo(disk);
    }

    /** Lets a real HTTP server read what comes over the socket. */
    private long relayToPort() throws IOException {
        try (SocketChannel client = listener.accept();
                Socket server = new Socket(address.getHost(), address.getPort())) {
            Thread.ofPlatform()
                    .daemon()
                    .start(new FutureTask<>(
                            () -> server.getInputStream().transferTo(Channels.newOutputStream(client))));
            return Channels.newInputStream(client).transferTo(server.getOutputStream());
        }
    }

    @Test
    void aRefusedUploadSaysWhy() throws Exception {
        String problem = "{\"title\":\"No room\",\"code\":\"full\"}";
        var request = answer("HTTP/1.1 409 No\r\nContent-Length: " + problem.length() + "\r\n\r\n" + problem);
        assertThatThrownBy(() -> api.upload("/a", new ByteArrayInputStream(new byte[4 << 20]), 4 << 20))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refused -> assertThat(refused.problem().code()).isEqualTo("full"));
        assertThat(request.get()).startsWith("PUT");
    }

    @Test
    void aDeadOrMissingSocketLeadsToThePort() throws IOException {
        listener.close();
        assertThat(api.get("/hosts")).isEqualTo("by the port");
        Files.delete(socket);
        assertThat(api.get("/hosts")).isEqualTo("by the port");
    }

    @Test
    void aStandbyLeadsToTheLeader() throws Exception {
        var request = answer("HTTP/1.1 503 No\r\n\r\n{\"title\":\"This node stands by\",\"code\":\"not-leader\"}");
        assertThat(api.get("/hosts")).isEqualTo("by the port");
        assertThat(request.get()).startsWith("GET");
    }

    @Test
    void aRequestWhoseAnswerBreaksOffIsNotSentAgain() throws Exception {
        var request = answer("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{");
        assertThatThrownBy(() -> api.get("/hosts"))
                .isInstanceOf(ApiException.class)
                .hasRootCauseMessage("the answer broke off");
        assertThat(request.get()).startsWith("GET");
    }

    @Test
    void aManagerThatHangsIsGivenUp() {
        RootSocket hanging = new RootSocket(socket, Duration.ofSeconds(3));
        assertThatThrownBy(() -> hanging.send("GET", address, Map.of(), "")).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aTokenOrALabKeepsRootOffTheSocket() {
        assertThat(new Credentials(_ -> "").socket(address)).isNotNull();
        assertThat(new Credentials(name -> name.equals("HOLDFAST_TOKEN") ? "a" : "").socket(address))
                .isNull();
        assertThat(new Credentials(name -> name.equals("HOLDFAST_ROOT_KEY") ? "a" : "").socket(address))
                .isNull();
    }
}
