package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Credentials;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.client.Waiting;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The manager as the provider's settings name it. A request outlasts a change of leader, and has one effect. */
public final class Connection {
    public static final Block SETTINGS = Block.of(
            "holdfast",
            "How to reach the manager.",
            text("server", "Such as https://10.0.0.10:7480; of a pair, its virtual address. Default: HOLDFAST_SERVER."),
            text("token", "Default: HOLDFAST_TOKEN, or else the session of holdfast login.")
                    .secret(),
            text(
                    "ca_file",
                    "The authority of the manager's certificate. Default: HOLDFAST_CA_FILE, or else this machine's."),
            number("timeout_seconds", "How long to wait for a start, a shutdown, a copy or a rollout.")
                    .orElse(1800),
            number("retry_seconds", "How long to repeat a request while no manager leads.")
                    .orElse(60));

    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;
    private static final Set<Integer> NOT_SHOWN = Set.of(403, NOT_FOUND, 409, 422);
    private static final Set<String> UNDER_WAY = Set.of(Api.Task.STATE_WAITING, Api.Task.STATE_RUNNING);

    private final UnaryOperator<String> environment;
    private JsonNode settings = MissingNode.getInstance();
    private @Nullable ApiClient client;

    public Connection(UnaryOperator<String> environment) {
        this.environment = environment;
    }

    /** Nothing is asked yet: the settings may come of resources that are still to be made. */
    public synchronized void configure(JsonNode written) {
        SETTINGS.check(written);
        settings = SETTINGS.planned(written, MissingNode.getInstance());
        client = null;
    }

    private synchronized ApiClient client() {
        if (client == null) {
            if (!Values.settled(settings)) {
                throw wrong("They depend on what is not made yet. Apply that first, with -target.");
            }
            URI server = server(setting("server", "HOLDFAST_SERVER"));
            client = new ApiClient(server, "en", token(server)).verifying(authority());
        }
        return client;
    }

    private String setting(String name, String variable) {
        String written = Values.text(settings, name);
        return (written.isEmpty() ? environment.apply(variable) : written).strip();
    }

    private static URI server(String address) {
        try {
            URI server = new URI(address);
            if (address.matches("https?://[^/@?#]+/?") && server.getHost() != null) {
                return server;
            }
        } catch (URISyntaxException malformed) {
            // Told below, and without the text, which may hold a password.
        }
        throw wrong("Set server, or HOLDFAST_SERVER, to an address such as https://10.0.0.10:7480.");
    }

    private String token(URI server) {
        String token = setting("token", "HOLDFAST_TOKEN");
        if (token.isEmpty()) {
            token = new Credentials(environment::apply).kept(server);
        }
        // The JDK would quote a malformed one in its error.
        if (!token.matches("\\p{Graph}+")) {
            throw wrong("Set HOLDFAST_TOKEN to a token, in one line. \"holdfast token add\" makes one.");
        }
        return token;
    }

    private @Nullable Path authority() {
        String file = setting("ca_file", "HOLDFAST_CA_FILE");
        if (file.isEmpty()) {
            return null;
        }
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            if (!CertificateFactory.getInstance("X.509")
                    .generateCertificates(in)
                    .isEmpty()) {
                return Path.of(file);
            }
        } catch (IOException | CertificateException unusable) {
            // Told below. The client would silently believe other authorities instead.
        }
        throw wrong("No certificate can be read from " + file + ". Name a copy of the manager's pki/ca.pem.");
    }

    private static Refusal wrong(String text) {
        return new Refusal("The provider's settings are not usable", text);
    }

    private synchronized Duration seconds(String name) {
        return Duration.ofSeconds(Math.min(settings.path(name).asLong(), Integer.MAX_VALUE));
    }

    JsonNode get(String path) {
        return send("GET", path, null);
    }

    /** Null: there is no such thing. */
    @Nullable
    JsonNode find(String path) {
        return unlessGone("GET", path);
    }

    /** Null: the manager does not show it, be it for a role or for a name that means several. */
    @Nullable
    JsonNode peek(String path) {
        try {
            return get(path);
        } catch (ApiException failure) {
            if (NOT_SHOWN.contains(failure.problem().status())) {
                return null;
            }
            throw failure;
        }
    }

    /** Null: it had gone already. */
    @Nullable
    JsonNode delete(String path) {
        return unlessGone("DELETE", path);
    }

    private @Nullable JsonNode unlessGone(String method, String path) {
        try {
            return send(method, path, null);
        } catch (ApiException failure) {
            // A proxy's page has no code, and says nothing of the thing.
            if (failure.problem().status() == NOT_FOUND
                    && !failure.problem().code().isEmpty()) {
                return null;
            }
            throw failure;
        }
    }

    JsonNode send(String method, String path, @Nullable JsonNode body) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("interrupted");
        }
        ApiClient api = client();
        String key = UUID.randomUUID().toString();
        String answer = Waiting.endless()
                .bearing(Connection::passes, seconds("retry_seconds"))
                .answer(() -> api.attempt(method, path, body, key));
        return answer.isEmpty() ? MissingNode.getInstance() : Json.parse(answer);
    }

    private static boolean passes(ApiException failure) {
        return (failure.leaderAway() || failure.problem().status() == UNAVAILABLE) && !distrusted(failure);
    }

    private static boolean distrusted(Throwable failure) {
        return failure instanceof CertificateException
                || (failure.getCause() instanceof Throwable cause && distrusted(cause));
    }

    /** Waits for the task that this answer has begun, if any. */
    void finish(JsonNode answer) {
        finish(answer, _ -> false);
    }

    /** @param enough ends the wait before the task has ended; the task is returned then */
    Api.@Nullable Task finish(JsonNode answer, Predicate<Api.Task> enough) {
        String id = Values.text(answer, "taskId");
        if (id.isEmpty()) {
            return null;
        }
        Duration limit = seconds("timeout_seconds");
        Api.Task task = Waiting.atMost(limit)
                .bearing(_ -> false, Duration.ZERO)
                .until(
                        () -> new Api.Task(get(ApiClient.path("tasks", id))),
                        seen -> !UNDER_WAY.contains(seen.state()) || enough.test(seen));
        if (task.state().equals(Api.Task.STATE_DONE)) {
            return null;
        }
        String what = task.title().text().en() + ": "
                + (task.failure().exists() ? task.failure() : task.step())
                        .text()
                        .en();
        if (!UNDER_WAY.contains(task.state())) {
            throw new Refusal("The task has not succeeded", what);
        }
        if (enough.test(task)) {
            return task;
        }
        throw new Refusal(
                "Not finished after " + limit.toSeconds() + " s",
                what
                        + "\nThe work goes on; \"holdfast task list\" shows it."
                        + " timeout_seconds lets the provider wait longer.");
    }

    public static Refusal explained(ApiException failure) {
        Problem problem = failure.problem();
        if (failure.waitsForSecondPerson()) {
            return new Refusal("A second person must agree", problem.detail() + " Apply again afterwards.");
        }
        if (distrusted(failure)) {
            return new Refusal(
                    "The manager's certificate is not trusted",
                    problem.detail()
                            + " Set ca_file to its authority, and server to a name that the certificate bears.");
        }
        if (problem.status() == 0) {
            return new Refusal(problem.title(), (problem.detail() + " Check the setting server.").strip());
        }
        return new Refusal(
                problem.title(),
                problem.detail() + (problem.field().isEmpty() ? "" : " (field " + problem.field() + ")"));
    }
}
