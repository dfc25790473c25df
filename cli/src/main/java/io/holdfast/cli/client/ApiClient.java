package io.holdfast.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.output.Words;
import io.holdfast.protocol.disk.SparseCoding;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A client of the management API ({@code /api/v1}, see the manager's {@code openapi.yaml}); also used by the lab.
 *
 * <p>Answers come back as the server's text, so that {@code --json} can print them unchanged. Every method throws
 * {@link ApiException} when the server cannot be reached or answers with a problem. Writes carry an idempotency key.
 */
public final class ApiClient implements AutoCloseable {

    /** Its body is large, so the manager reads it only once it knows who asks. */
    public static final String APPLIANCE = "/imports/files/preview";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** The check before an upgrade reads the whole archive; nothing else takes longer. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(120);

    /** Until the answer begins, so for the whole way of a large file. */
    private static final Duration UPLOAD_TIMEOUT = Duration.ofHours(24);

    /** The virtual IP follows the leadership within seconds. */
    private static final Duration VIRTUAL_IP_MOVES = Duration.ofSeconds(10);

    /** A smaller file is sent in a moment, with or without its zeros. */
    private static final long MIN_SPARSE_BYTES = 16L << 20;

    private static final int FIRST_ERROR_STATUS = 400;
    private static final int FIRST_REDIRECT_STATUS = 300;
    private static final int STANDBY_STATUS = 503;

    private volatile URI server;
    private volatile @Nullable URI leader;
    private volatile @Nullable RootSocket rootSocket;
    private volatile boolean atVirtualIp;
    private volatile String emergency = "";
    private volatile @Nullable List<Path> authorities;
    private volatile Consumer<Api.Text> warnings = _ -> {};
    private volatile LongSupplier clock = System::currentTimeMillis;
    private final String language;
    private final String key;
    private final Transport transport = new Transport(CONNECT_TIMEOUT, ANSWER_TIMEOUT, this::trust);
    private @Nullable HttpClient http;

    /**
     * @param server scheme, host and port, for example {@code https://127.0.0.1:7480}
     * @param language {@code en} or {@code zh}: in which errors are told
     */
    public ApiClient(URI server, String language) {
        this(server, language, "");
    }

    /** @param key with which the manager is shown who asks; empty: none */
    public ApiClient(URI server, String language, String key) {
        this(server, language, key, null);
    }

    /** @param leader who is asked from then on when the server says that it stands by; null: nobody */
    public ApiClient(URI server, String language, String key, @Nullable URI leader) {
        this.key = key;
        this.leader = leader;
        this.server = server;
        this.language = language;
    }

    /**
     * Asks over this Unix socket whenever a manager listens there.
     *
     * @param socket of the same manager as the server; null: none
     */
    public ApiClient preferring(@Nullable Path socket) {
        rootSocket = socket == null ? null : new RootSocket(socket, ANSWER_TIMEOUT);
        return this;
    }

    /** @param wallMillis dates the signatures of root */
    public ApiClient signingBy(LongSupplier wallMillis) {
        clock = wallMillis;
        return this;
    }

    /** @param shown gets each of the warnings in the answer to a change */
    public ApiClient warningBy(Consumer<Api.Text> shown) {
        warnings = shown;
        return this;
    }

    /** Passes the warnings of an answer on, and gives that answer. */
    public String warned(String answer) {
        if (answer.contains("\"warnings\"")) {
            // Every answer with warnings has them where a VM has.
            new Api.Vm(Json.parseOrMissing(answer)).warnings().forEach(warnings);
        }
        return answer;
    }

    /** @param reason why root does alone what takes two people; empty: it does not */
    public ApiClient breakingGlass(String reason) {
        emergency = reason;
        return this;
    }

    /**
     * Checks the server's certificate on the loopback too.
     *
     * @param authority PEM with the only authorities that are believed; null: those of this machine
     */
    public ApiClient verifying(@Nullable Path authority) {
        authorities = authority == null ? Trust.AUTHORITIES : List.of(authority);
        return this;
    }

    private SSLContext trust(URI address) throws IOException {
        List<Path> named = authorities;
        return named == null ? Trust.context(address) : Trust.context(named);
    }

    /** The path with the reason why root acts alone; without one, the path itself. */
    public static String withEmergency(String path, String reason) {
        return reason.isEmpty() ? path : path + (path.contains("?") ? "&" : "?") + "breakGlass=" + encode(reason);
    }

    /** The same with this client's reason, for {@link #attempt} and {@link #download}. */
    public String withEmergency(String path) {
        return withEmergency(path, emergency);
    }

    private synchronized HttpClient http() {
        if (http == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).version(HttpClient.Version.HTTP_1_1);
            try {
                builder.sslContext("https".equals(server.getScheme()) ? trust(server) : NoTls.context());
            } catch (IOException unusable) {
                throw new UncheckedIOException(unusable);
            }
            http = builder.build();
        }
        return http;
    }

    /** Joins path segments, each encoded: {@code path("hosts", "a b")} is {@code /hosts/a%20b}. */
    public static String path(String... segments) {
        return Stream.of(segments).map(segment -> "/" + encode(segment)).collect(Collectors.joining());
    }

    /** Appends query parameters to a path; those with an empty value are left out. */
    public static String query(String path, Map<String, String> parameters) {
        String query = parameters.entrySet().stream()
                .filter(parameter -> !parameter.getValue().isEmpty())
                .map(parameter -> parameter.getKey() + "=" + encode(parameter.getValue()))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "?" + query;
    }

    /** The body of the answer. */
    public String get(String path) {
        return send("GET", path, null);
    }

    /** The body of the answer, as a type such as {@code Api.Vm::new}. */
    public <T> T read(String path, Function<JsonNode, T> type) {
        return Json.parse(get(path), type);
    }

    /** Posts a body ({@code null}: none); the body of the answer. */
    public String post(String path, @Nullable JsonNode body) {
        return send("POST", path, body);
    }

    /** Replaces what is at the path; the body of the answer. */
    public String put(String path, JsonNode body) {
        return send("PUT", path, body);
    }

    /** Adds what the path names. Refused with {@code name-taken} if it exists. */
    public String putNew(String path, JsonNode body) {
        return warned(sent("PUT", withEmergency(path, emergency), body, Map.of("If-None-Match", "*"))
                .body());
    }

    /** Changes what is at the path; the body of the answer. */
    public String patch(String path, JsonNode body) {
        return send("PATCH", path, body);
    }

    /**
     * Signs in. The code of a second factor may be empty. @return with what the manager is shown from then on who asks
     */
    public String signIn(String name, String password, String code) {
        Api.SignInRequest body =
                new Api.SignInRequest().name(name).password(password).code(Given.text(code));
        Transport.Answer answer = sent("POST", "/session", body.json());
        String cookie = answer.header().apply("Set-Cookie").orElse("");
        return cookie.substring(cookie.indexOf('=') + 1).split(";", -1)[0];
    }

    /** Sends a file as what is at the path, a large one without its zeros; the body of the answer. */
    public String upload(String path, InputStream content, long length) {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/octet-stream"));
        try {
            if (length < MIN_SPARSE_BYTES) {
                return warned(open(path, headers, content, length).text());
            }
            headers.put("Content-Encoding", SparseCoding.NAME);
            headers.put(SparseCoding.LENGTH_HEADER, String.valueOf(length));
            return warned(open(path, headers, SparseCoding.encode(content), HttpFraming.UNKNOWN_LENGTH)
                    .text());
        } catch (IOException lost) {
            throw ApiException.unreachable(server, lost, new Words(language));
        }
    }

    /** Opens the file at the path. Reading throws when less comes than was announced. */
    public Transport.Stream download(String path) {
        Transport.Stream answer = open(path, Map.of("Accept-Encoding", SparseCoding.NAME), null, 0);
        return answer.header()
                .apply(SparseCoding.LENGTH_HEADER)
                .map(length -> new Transport.Stream(
                        answer.status(),
                        SparseCoding.decode(answer.body(), Long.parseLong(length)),
                        name -> name.equals("Content-Length")
                                ? Optional.of(length)
                                : answer.header().apply(name)))
                .orElse(answer);
    }

    /** @param content what a PUT sends; null: the request is a GET */
    private Transport.Stream open(String path, Map<String, String> more, @Nullable InputStream content, long length) {
        String method = content == null ? "GET" : "PUT";
        Map<String, String> headers = new HashMap<>(more);
        headers.put("Accept-Language", language);
        try {
            RootSocket socket = rootSocket;
            InputStream sent = content == null ? InputStream.nullInputStream() : content;
            Transport.Stream answer = socket == null
                    ? null
                    : new RootSocket(socket.path(), UPLOAD_TIMEOUT)
                            .open(new HttpFraming.Request(method, address(path), headers, sent, length));
            if (answer == null) {
                headers.putAll(headers(method, path, content == null ? RootSignature.hash("") : RootSignature.STREAM));
                answer = transport.open(
                        new HttpFraming.Request(method, address(path), headers, sent, length), UPLOAD_TIMEOUT);
            }
            if (answer.status() < FIRST_REDIRECT_STATUS) {
                return answer;
            }
            String body = answer.text();
            // Content that has been read can't be sent again.
            if (content == null && standsBy(answer.status(), body)) {
                return open(path, more, null, 0);
            }
            throw ApiException.refused(Problem.of(answer.status(), body, language));
        } catch (IOException lost) {
            throw ApiException.unreachable(server, lost, new Words(language));
        }
    }

    /** Removes what is at the path. */
    public void delete(String path) {
        send("DELETE", path, null);
    }

    /** Gives the answer, which is empty unless the deletion goes on. */
    public String deleteAndRead(String path) {
        return send("DELETE", path, null);
    }

    /**
     * Reads the event stream until the server ends it or {@code goOn} says no after an event.
     *
     * @param lastEventId where to go on; empty begins with a snapshot
     */
    public void events(String lastEventId, BooleanSupplier goOn, ServerSentEvents.Handler handler) {
        Map<String, String> headers = new HashMap<>(Map.of("Accept", "text/event-stream"));
        if (!lastEventId.isEmpty()) {
            headers.put("Last-Event-ID", lastEventId);
        }
        InputStream body = open("/events/stream", headers, null, 0).body();
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
            ServerSentEvents.read(reader.lines().iterator(), goOn, handler);
        } catch (IOException | UncheckedIOException lost) {
            throw ApiException.unreachable(server, lost, new Words(language));
        }
    }

    /**
     * Opens a WebSocket that an answer has named.
     *
     * @param path from the server's root, with its own permission in it
     */
    public WebSocket socket(String path, WebSocket.Listener listener) {
        URI address = server.resolve(path);
        String scheme = "https".equals(address.getScheme()) ? "wss" : "ws";
        try {
            return http().newWebSocketBuilder()
                    .connectTimeout(CONNECT_TIMEOUT)
                    .buildAsync(
                            URI.create(scheme
                                    + address.toString()
                                            .substring(address.getScheme().length())),
                            listener)
                    .get();
        } catch (ExecutionException lost) {
            throw ApiException.unreachable(server, new IOException(lost.getCause()), new Words(language));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw ApiException.unreachable(server, interrupted, new Words(language));
        }
    }

    @Override
    public synchronized void close() {
        if (http != null) {
            http.shutdownNow();
        }
    }

    /** One try of a request that its caller repeats, with the same key, while the outcome is unknown. */
    public String attempt(String method, String path, @Nullable JsonNode body, String idempotencyKey) {
        return sentOnce(method, path, body, Map.of(), idempotencyKey).body();
    }

    private String send(String method, String path, @Nullable JsonNode body) {
        return method.equals("GET")
                ? sent(method, path, body).body()
                : warned(sent(method, withEmergency(path, emergency), body).body());
    }

    private Transport.Answer sent(String method, String path, @Nullable JsonNode body) {
        return sent(method, path, body, Map.of());
    }

    private Transport.Answer sent(String method, String path, @Nullable JsonNode body, Map<String, String> more) {
        String idempotencyKey = UUID.randomUUID().toString();
        return atVirtualIp
                ? Waiting.endless()
                        .bearing(ApiException::standsBy, VIRTUAL_IP_MOVES)
                        .answer(() -> sentOnce(method, path, body, more, idempotencyKey))
                : sentOnce(method, path, body, more, idempotencyKey);
    }

    private Transport.Answer sentOnce(
            String method, String path, @Nullable JsonNode body, Map<String, String> more, String idempotencyKey) {
        String content = body == null ? "" : body.toString();
        Map<String, String> headers = new HashMap<>(Map.of("Accept-Language", language));
        headers.putAll(more);
        if (!method.equals("GET")) {
            headers.put("Idempotency-Key", idempotencyKey);
        }
        if (body != null) {
            headers.put("Content-Type", "application/json");
        }
        try {
            RootSocket socket = rootSocket;
            Transport.Answer answer = socket == null ? null : socket.send(method, address(path), headers, content);
            if (answer == null) {
                String hash = path.equals(APPLIANCE) ? RootSignature.STREAM : RootSignature.hash(content);
                headers.putAll(headers(method, path, hash));
                answer = transport.send(method, address(path), headers, body == null ? null : content);
            }
            if (standsBy(answer.status(), answer.body())) {
                return sent(method, path, body, more);
            }
            if (answer.status() >= FIRST_ERROR_STATUS) {
                throw ApiException.refused(Problem.of(answer.status(), answer.body(), language));
            }
            if (answer.status() >= FIRST_REDIRECT_STATUS) {
                throw ApiException.elsewhere(
                        server, answer.header().apply("Location").orElse(""), new Words(language));
            }
            return answer;
        } catch (IOException unreachable) {
            throw method.equals("GET")
                    ? ApiException.unreachable(server, unreachable, new Words(language))
                    : ApiException.changeUnanswered(server, unreachable, new Words(language));
        }
    }

    /** Whether to ask again, for another one leads, and is asked from now on. */
    private synchronized boolean standsBy(int status, String body) {
        URI other = leader;
        if (status != STANDBY_STATUS
                || other == null
                || !Problem.of(status, body, language).code().equals("not-leader")) {
            return false;
        }
        server = other;
        atVirtualIp = true;
        leader = null;
        rootSocket = null;
        close();
        http = null;
        return true;
    }

    private Map<String, String> headers(String method, String path, String bodyHash) {
        Map<String, String> headers = new HashMap<>(Map.of("Accept-Language", language));
        if (RootSignature.isNeeded(key)) {
            headers.put("Authorization", RootSignature.header(key, method, address(path), bodyHash, clock.getAsLong()));
        } else if (!key.isEmpty()) {
            headers.put("Authorization", "Bearer " + key);
        }
        return headers;
    }

    private URI address(String path) {
        String base = server.toString();
        String stripped = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
        return URI.create(stripped + "/api/v1" + path);
    }

    private static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
