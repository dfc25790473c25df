package io.holdfast.manager;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.holdfast.protocol.site.SiteWitness;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A real site witness, to which each site has a link of its own that can be cut. */
final class SiteWalkWitness implements AutoCloseable {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** The sites that don't reach it. */
    final Set<String> cut = ConcurrentHashMap.newKeySet();

    private final SiteWitness witness;
    private final Map<String, HttpServer> links = new HashMap<>();

    SiteWalkWitness(TaskWorld world) throws IOException {
        witness = new SiteWitness(
                world.directory.resolve("witness"),
                ANY_PORT,
                () -> world.agents.clock.get().monotonicNanos(),
                _ -> {});
        for (String site : List.of("a", "b")) {
            HttpServer link = HttpServer.create(ANY_PORT, 0, "/", exchange -> forward(site, exchange));
            link.start();
            links.put(site, link);
        }
    }

    private void forward(String site, HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Connection", "close");
            if (cut.contains(site)) {
                exchange.sendResponseHeaders(503, -1);
                return;
            }
            URI asked = URI.create("http://127.0.0.1:" + witness.port() + exchange.getRequestURI());
            try (InputStream answer =
                    asked.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                byte[] body = answer.readAllBytes();
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    void setAt(SiteWalkDesk desk) {
        int port = Objects.requireNonNull(links.get(desk.name)).getAddress().getPort();
        desk.ask(
                "PUT",
                desk.peerPath() + "/witness",
                "{'address': '127.0.0.1:" + port + "', 'code': '"
                        + witness.code().text() + "'}");
    }

    @Override
    public void close() throws IOException {
        links.values().forEach(link -> link.stop(0));
        witness.close();
    }
}
