package io.holdfast.manager;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Root at a manager that answers only over HTTPS. */
final class HttpsClient extends RestClient {
    private final HttpClient client;
    private final String address;
    private final String key;

    HttpsClient(int port, Path state) throws IOException, GeneralSecurityException {
        super(port, state);
        address = "https://127.0.0.1:" + port + "/api/v1";
        key = Files.readString(state.resolve("root.key")).strip();
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(state.resolve("pki/ca.pem"))) {
            store.setCertificateEntry(
                    "cluster", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder().sslContext(tls).build();
    }

    @Override
    Answer send(String method, String path, @Nullable String body, String... headers) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body == null ? "" : body))
                .headers("Authorization", "Bearer " + key, "Content-Type", "application/json")
                .timeout(Duration.ofMinutes(2))
                .build();
        try {
            HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
            return new Answer(answer.statusCode(), new JsonMapper().readTree(answer.body()), answer.headers());
        } catch (IOException | InterruptedException gone) {
            throw new IllegalStateException(method + " " + path, gone);
        }
    }

    @Override
    public void close() {
        super.close();
        client.shutdownNow();
    }
}
