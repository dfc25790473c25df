package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What no route gets to see: requests of foreign pages, bodies that are no JSON or no text, and too much of everything.
 */
class FrontDoorTest {
    private static final String HOST = "{\"name\": \"h1\", \"address\": \"10.0.0.1\"}";
    private static final String JSON = "Content-Type: application/json\n";

    @TempDir
    Path directory;

    private record Answer(int status, String text) {}

    /** Sends these bytes as they are, and reads until the server closes. */
    private static Answer send(int port, String head, byte... body) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(40_000);
            socket.setSendBufferSize(8192);
            socket.getOutputStream().write(head.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().write(body);
            socket.getOutputStream().flush();
            String text = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(text).as(head).startsWith("HTTP/1.1 ");
            return new Answer(Integer.parseInt(text.split(" ")[1]), text);
        }
    }

    /** Sends a body of 60 KB by single bytes, until there is an answer. */
    private static Answer drip(int port) throws IOException, InterruptedException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            String head = "POST /api/v1/hosts HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                    + "Content-Type: application/json\r\nContent-Length: 60000\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            for (int sent = 0; sent < 500 && socket.getInputStream().available() == 0; sent++) {
                socket.getOutputStream().write(' ');
                Thread.sleep(50);
            }
            assertThat(socket.getInputStream().available()).isPositive();
            String text = new String(
                    socket.getInputStream().readNBytes(socket.getInputStream().available()), StandardCharsets.UTF_8);
            return new Answer(Integer.parseInt(text.split(" ")[1]), text);
        }
    }

    /** With which root shows who it is. */
    private String key(String state) throws IOException {
        return "Authorization: Bearer "
                + Files.readString(directory.resolve(state).resolve("root.key")).strip() + "\n";
    }

    private Answer get(int port, String path, String headers) throws IOException {
        return send(port, "GET " + path + " HTTP/1.1\nConnection: close\n" + key("") + headers + "\n");
    }

    private Answer post(int port, String headers, byte... body) throws IOException {
        String length = headers.contains("chunked") ? "" : "Content-Length: " + body.length + "\n";
        return send(
                port,
                "POST /api/v1/hosts HTTP/1.1\nHost: localhost\nConnection: close\n" + key("") + headers + length + "\n",
                body);
    }

    private static void refused(Answer answer, int status, String code) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.text()).contains("application/problem+json", "\"code\":\"" + code + "\"");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void foreignPagesAndNamesThatAreNotOursAreRefused() throws IOException {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, new TestManager.Panel())) {
            int port = manager.manager.restPort();
            String status = "/api/v1/status";
            for (String own : List.of("localhost:" + port, "127.0.0.1", "[::1]:7480", "10.0.0.7:7480")) {
                assertThat(get(port, status, "Host: " + own + "\n").status())
                        .as(own)
                        .isEqualTo(200);
            }
            refused(get(port, status, "Host: rebound.example:7480\n"), 421, "host-name");
            refused(get(port, status, "Host: localhost\nSec-Fetch-Site: cross-site\n"), 403, "cross-site");
            refused(
                    get(port, status, "Host: localhost\nSec-Fetch-Site: cross-site\nSec-Fetch-Mode: navigate\n"),
                    403,
                    "cross-site");
            refused(post(port, JSON + "Origin: http://evil.example\n", bytes(HOST)), 403, "cross-site");
            refused(post(port, JSON + "Origin: null\n", bytes(HOST)), 403, "cross-site");
            refused(post(port, "Content-Type: text/plain\n", bytes(HOST)), 415, "content-type");
            refused(post(port, "", bytes(HOST)), 415, "content-type");
            assertThat(manager.get("/hosts").items()).isEmpty();
            assertThat(post(port, JSON + "Origin: http://localhost\nSec-Fetch-Site: same-origin\n", bytes(HOST))
                            .status())
                    .isEqualTo(201);
        }
    }

    @Test
    void whatIsNoTextOrNoHttpIsRefusedInTheFormOfEveryRefusal() throws Exception {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, new TestManager.Panel())) {
            int port = manager.manager.restPort();
            refused(post(port, "Content-Type: application/json; charset=nonsense\n", bytes(HOST)), 400, "charset");
            refused(post(port, JSON, (byte) '"', (byte) 0xFF, (byte) '"'), 400, "charset");
            refused(post(port, JSON, bytes("{\"name\": \"\\ud800\"}")), 400, "character");
            refused(post(port, JSON, bytes("{\"name\"")), 400, "body-not-json");
            refused(post(port, JSON + "Transfer-Encoding: chunked\n", bytes("zz\r\n{}\r\n")), 400, "body-unreadable");
            refused(drip(port), 408, "body-slow");
            refused(post(port, JSON, new byte[65 * 1024]), 413, "body-large");
            // More than the sockets hold, so the client still writes when the length is known.
            refused(post(port, JSON, new byte[1 << 20]), 413, "body-large");
            String chunk = "10400\r\n" + " ".repeat(0x10400) + "\r\n0\r\n\r\n";
            refused(post(port, JSON + "Transfer-Encoding: chunked\n", bytes(chunk)), 413, "body-large");
            refused(get(port, "/api/v1/hosts/%zz", "Host: localhost\n"), 400, "http-refused");
            refused(
                    get(port, "/api/v1/hosts", "Host: localhost\nX: " + "x".repeat(20_000) + "\n"),
                    431,
                    "http-refused");
            assertThat(manager.get("/hosts").items()).isEmpty();
        }
    }

    @Test
    void aPasswordIsNeverRepeated() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, new TestManager.Panel())) {
            String host = "{\"name\": \"h1\", \"address\": \"10.0.0.1\", \"bmc\": %s}";
            String bmc = "{\"address\": \"b\", \"username\": \"a\", \"password\": %s}";
            for (String wrong : List.of(
                    bmc.formatted("987654"),
                    bmc.formatted("[\"987654\"]"),
                    bmc.formatted("\"987654\\u0000\""),
                    bmc.formatted("secret987654"),
                    "\"admin:987654@b\"")) {
                RestClient.Answer answer = manager.post("/hosts", host.formatted(wrong));
                assertThat(answer.status()).as(wrong).isEqualTo(400);
                assertThat(answer.body().toString()).doesNotContain("987654");
            }
        }
    }
}
