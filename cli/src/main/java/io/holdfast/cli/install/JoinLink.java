package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.client.ServerCheck;
import io.holdfast.cli.output.Words;
import io.holdfast.protocol.join.JoinCode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** A server that joins asks the {@link JoinDesk}. The token is shown only to the one that the code names. */
final class JoinLink implements Admission {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    /** A slow BMC may take 40 s of it. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(90);

    private static final int FIRST_ERROR_STATUS = 400;

    private final URI desk;
    private final String token;
    private final HttpClient http;
    private final Words words;

    JoinLink(String address, int port, JoinCode code, Words words) {
        this.words = words;
        this.desk = URI.create("https://" + address + ":" + port + JoinDesk.PATH);
        this.token = code.token();
        // Believes the one certificate whose fingerprint a person has carried over, and no other.
        SSLContext context = ServerCheck.context(
                shown -> JoinCode.fingerprint(shown).equals(code.fingerprint()), words.of("join.otherServer"));
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_LIMIT)
                .sslContext(context)
                .build();
    }

    @Override
    public JsonNode admit(JsonNode host) {
        return ask("admit", host);
    }

    @Override
    public void withdraw(String name) {
        ask("withdraw", Json.object().put("name", name));
    }

    @Override
    public JsonNode state(String name) {
        return ask("state", Json.object().put("name", name));
    }

    private JsonNode ask(String word, JsonNode body) {
        HttpRequest request = HttpRequest.newBuilder(desk.resolve(word))
                .timeout(ANSWER_LIMIT)
                .header("Authorization", "Bearer " + token)
                .header("Accept-Language", words.language())
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build();
        try {
            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() >= FIRST_ERROR_STATUS) {
                throw ApiException.refused(Problem.of(answer.statusCode(), answer.body(), words.language()));
            }
            return Json.parse(answer.body());
        } catch (IOException silent) {
            throw ApiException.unanswered(new Problem(
                    0,
                    words.of("join.silent", desk.getHost(), desk.getPort()),
                    words.of("server.connectionFailed", reason(silent)),
                    "",
                    words.of("join.silentRemedy"),
                    "unreachable"));
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", stop);
        }
    }

    private static String reason(IOException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
