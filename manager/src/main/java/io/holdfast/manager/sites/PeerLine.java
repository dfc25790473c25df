package io.holdfast.manager.sites;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.holdfast.api.Api;
import io.holdfast.manager.http.Answers;
import io.holdfast.manager.pki.PinnedTrust;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.sites.peers.Pairing;
import io.holdfast.manager.sites.peers.PeerSite;
import io.holdfast.manager.store.RequestJson;
import io.holdfast.manager.store.SecretBox;
import io.holdfast.manager.store.StorageException;
import io.holdfast.protocol.peersite.SiteHello;
import io.holdfast.protocol.peersite.SiteQuestion;
import io.holdfast.protocol.peersite.SiteWord;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Both ends of {@code GET /site-link}: asks the manager of a peer site, and answers it. */
final class PeerLine {
    static final String PATH = "/site-link";
    /** Of {@link SiteWord}. It grows only when an older site would misread a word. */
    static final int FORMAT = 1;

    private static final String QUESTION = "question";
    private static final String WORD = "word";

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration ANSWER = Duration.ofSeconds(8);
    private static final long MOST_BYTES = 16L << 20;

    private final Sites sites;
    private final SecretBox box;
    private @Nullable HttpClient client;

    PeerLine(Sites sites) {
        this.sites = sites;
        box = sites.frame().box();
    }

    /** @throws ProblemException there is no right answer */
    SiteHello greet(PeerSite peer) throws InterruptedException {
        SiteHello hello = fetch(peer, "", peer.pairing().ofHello(box), SiteHello.parser());
        if (hello.getPublicKey().equals(peer.pairing().publicKey())) {
            throw SiteText.ITSELF.refusal(peer.name());
        }
        return hello;
    }

    /** @throws ProblemException there is no right answer */
    SiteWord ask(PeerSite peer, List<String> definitions) throws InterruptedException {
        String nonce = UUID.randomUUID().toString();
        String question = sealed(
                peer.pairing().outgoing(box, QUESTION),
                SiteQuestion.newBuilder()
                        .setNonce(nonce)
                        .addAllDefinitions(definitions)
                        .build());
        SiteWord word = fetch(
                peer,
                "&question=" + URLEncoder.encode(question, StandardCharsets.UTF_8),
                peer.pairing().incoming(box, WORD),
                SiteWord.parser());
        if (!word.getNonce().equals(nonce)) {
            throw SiteText.NOT_PAIRED.refusal(peer.name());
        }
        if (word.getFormat() > FORMAT) {
            throw SiteText.TOO_NEW.refusal(peer.name(), word.getVersion());
        }
        return word;
    }

    private <T> T fetch(PeerSite peer, String query, SecretBox key, Parser<T> parser) throws InterruptedException {
        URI uri = URI.create(
                peer.address() + "/api/v1" + PATH + "?pairing=" + peer.pairing().id() + query);
        var asked = client().sendAsync(
                        HttpRequest.newBuilder(uri).build(),
                        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MOST_BYTES));
        try {
            HttpResponse<String> answer = asked.get(ANSWER.toMillis(), TimeUnit.MILLISECONDS);
            if (answer.statusCode() != 200) {
                throw SiteText.UNREACHABLE.refusal(peer.name(), "HTTP " + answer.statusCode());
            }
            return parser.parseFrom(Pairing.bytes(key.open(
                    RequestJson.READER.readTree(answer.body()).path("sealed").asText())));
        } catch (ExecutionException | TimeoutException silent) {
            throw SiteText.UNREACHABLE.refusal(
                    peer.name(),
                    silent.getCause() instanceof Throwable cause
                            ? Objects.requireNonNullElse(cause.getMessage(), "no connection")
                            : "timed out");
        } catch (IOException | StorageException forged) {
            throw SiteText.NOT_PAIRED.refusal(peer.name());
        } finally {
            asked.cancel(true);
        }
    }

    /** Any certificate will do: the seal tells who has answered. */
    private synchronized HttpClient client() {
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .connectTimeout(CONNECT)
                    .sslContext(PinnedTrust.context(_ -> true))
                    .build();
        }
        return client;
    }

    /**
     * A stranger gets an empty answer. A refusal would enter the audit each second while two sites are being paired.
     */
    void answer(Context context, OwnWord own) {
        String sealed = sites.records().current().peers().stream()
                .filter(peer -> peer.pairing().id().equals(context.queryParam("pairing")))
                .findFirst()
                .map(peer -> context.queryParam(QUESTION) instanceof String asked
                        ? wordFor(peer, asked, own)
                        : sealed(peer.pairing().ofHello(box), peer.pairing().hello()))
                .orElse("");
        Answers.json(context, new Api.SealedMessage().sealed(sealed));
    }

    private String wordFor(PeerSite peer, String asked, OwnWord own) {
        SiteQuestion question;
        try {
            question = SiteQuestion.parseFrom(
                    Pairing.bytes(peer.pairing().incoming(box, QUESTION).open(asked)));
        } catch (IOException | StorageException forged) {
            return "";
        }
        return sealed(
                peer.pairing().outgoing(box, WORD),
                own.to(peer, question)
                        .setFormat(FORMAT)
                        .setNonce(question.getNonce())
                        .build());
    }

    private static String sealed(SecretBox key, MessageLite message) {
        return key.seal(Pairing.text(message.toByteArray()));
    }
}
