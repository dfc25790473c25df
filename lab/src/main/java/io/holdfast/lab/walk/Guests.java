package io.holdfast.lab.walk;

import io.holdfast.cli.client.ServerCheck;
import io.holdfast.cli.walk.Guest;
import io.holdfast.lab.client.ManagerClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;

/** Reaches a {@link Guest} through the lab's client. */
final class Guests {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().sslContext(ServerCheck.onThisMachine()).build();

    private Guests() {}

    /** @param path of the VM */
    static Guest of(Site site, String path) {
        return of(site.client(), site.sockets(), site.patienceMillis(), path);
    }

    static Guest of(ManagerClient api, URI sockets, long patienceMillis, String path) {
        return new Guest(
                listener -> {
                    String ticket =
                            api.post(path + "/console", Map.of()).path("path").asText();
                    return HTTP.newWebSocketBuilder()
                            .buildAsync(sockets.resolve(ticket), listener)
                            .join();
                },
                Duration.ofMillis(patienceMillis));
    }
}
