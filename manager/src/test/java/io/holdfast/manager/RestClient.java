package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client of the management interface on loopback. */
class RestClient implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    /** A request that hangs fails with its name. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final HttpClient client = HttpClient.newHttpClient();
    private final int port;
    private final String key;

    /** One that asks as root on the manager's machine. @param state the manager's folder */
    RestClient(int port, Path state) {
        this(port, read(state.resolve("root.key")));
    }

    /** @param key with which it shows who it is; empty: it doesn't */
    RestClient(int port, String key) {
        this.port = port;
        this.key = key;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        return key.isEmpty() ? request : request.header("Authorization", "Bearer " + key);
    }

    /** An answer. */
    record Answer(int status, JsonNode body, HttpHeaders headers) {
        String code() {
            return body.path("code").asText();
        }

        JsonNode items() {
            return body.path("items");
        }
    }

    String metrics() {
        try {
            return client.send(request("/metrics").build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException gone) {
            throw new UncheckedIOException("GET /metrics", gone);
        } catch (InterruptedException stop) {
            throw new IllegalStateException("GET /metrics", stop);
        }
    }

    Answer get(String path, String... headers) {
        return send("GET", path, null, headers);
    }

    /** Adds what the path names, unless it exists. Single quotes in the body stand for double ones. */
    Answer putNew(String path, String body) {
        return send("PUT", path, body.replace('\'', '"'), "If-None-Match", "*");
    }

    Answer post(String path, String body, String... headers) {
        return send("POST", path, body, headers);
    }

    Answer send(String method, String path, @Nullable String body, String... headers) {
        try {
            var builder = request("/api/v1" + path)
                    .method(
                            method,
                            body == null
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofString(body));
            if (body != null && !body.isEmpty() && !List.of(headers).contains("Content-Type")) {
                builder.header("Content-Type", "application/json");
            }
            if (headers.length > 0) {
                builder.headers(headers);
            }
            HttpResponse<InputStream> response =
                    client.send(builder.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofInputStream());
            String text;
            try (InputStream content = response.body()) {
                boolean endless =
                        response.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream");
                text = endless ? "" : new String(content.readAllBytes(), StandardCharsets.UTF_8);
            }
            return new Answer(
                    response.statusCode(),
                    text.startsWith("{")
                            ? JSON.readTree(text)
                            : JSON.createObjectNode().put("text", text),
                    response.headers());
        } catch (IOException gone) {
            throw new UncheckedIOException(method + " " + path, gone);
        } catch (InterruptedException stop) {
            throw new IllegalStateException(method + " " + path, stop);
        }
    }

    /** Announces all of a file, and sends only so many bytes. It breaks off when the wait has returned. */
    void breakOff(String path, String file, int sent, Runnable wait) {
        InputStream beginning = new SequenceInputStream(
                new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8), 0, sent), new InputStream() {
                    @Override
                    public int read() {
                        wait.run();
                        return -1;
                    }
                });
        HttpRequest request = request("/api/v1" + path)
                .header("Content-Type", "application/octet-stream")
                .PUT(HttpRequest.BodyPublishers.fromPublisher(
                        HttpRequest.BodyPublishers.ofInputStream(() -> beginning), file.length()))
                .build();
        assertThatThrownBy(() -> client.send(request, HttpResponse.BodyHandlers.discarding()))
                .isInstanceOf(IOException.class);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
