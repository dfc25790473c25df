package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.output.Failure;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Words;
import io.holdfast.protocol.join.JoinCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Lets further servers into the cluster, on the node that manages. It is a process of its own that lives as long as its
 * code is valid, so at other times nobody can even ask.
 *
 * <p>Who shows the token may do three things, and only for a host at the address from which the question comes: add it,
 * ask whether it is connected, and take it back. A host can't claim an address that it doesn't have, nor touch another
 * one. A wrong token costs nothing: if the code ended after some, anybody on the network could end it.
 */
final class JoinDesk implements AutoCloseable {
    static final int PORT = 7433;
    static final String PATH = "/v1/";
    /** Hosts for one code. */
    static final int MOST_HOSTS = 10;

    private static final int MOST_BODY_BYTES = 1 << 16;
    private static final String ALIAS = "join";
    private static final char[] PASSWORD = "joining".toCharArray();

    private final HttpsServer server;
    private final Admission manager;
    private final JoinCode code;
    /** Name of each host that was let in, with its address. */
    private final Map<String, String> admitted = new ConcurrentHashMap<>();

    /** @param folder where the key lies for a moment; only root may read it */
    JoinDesk(InetSocketAddress listen, Path folder, Admission manager) throws IOException {
        this.manager = manager;
        server = HttpsServer.create(listen, 0);
        boolean made = false;
        try {
            KeyStore store = newKey(folder);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, PASSWORD);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(keys.getKeyManagers(), null, new SecureRandom());
            server.setHttpsConfigurator(new HttpsConfigurator(context));
            code = JoinCode.of((X509Certificate) store.getCertificate(ALIAS));
            made = true;
        } catch (GeneralSecurityException e) {
            throw new Failure(e, "join.noKey", Sentence.reason(e));
        } finally {
            if (!made) {
                server.stop(0);
            }
        }
        server.createContext(PATH, this::answer);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    JoinCode code() {
        return code;
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /** By keytool, which every Java runtime has: there is no public interface that makes certificates. */
    private static KeyStore newKey(Path folder) throws IOException, GeneralSecurityException {
        Path file = folder.resolve("join.p12");
        Files.deleteIfExists(file);
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        String options = "-genkeypair -alias " + ALIAS + " -keyalg EC -groupname secp256r1 -dname CN=holdfast-join"
                + " -validity 2 -storetype PKCS12 -storepass " + new String(PASSWORD);
        List<String> command = new ArrayList<>(List.of(keytool, "-keystore", file.toString()));
        command.addAll(List.of(options.split(" ", -1)));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (process.waitFor() != 0) {
                throw new Failure("join.keytoolFailed", keytool, folder);
            }
            KeyStore store = KeyStore.getInstance("PKCS12");
            try (InputStream stream = Files.newInputStream(file)) {
                store.load(stream, PASSWORD);
            }
            return store;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", stop);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                if (!known(exchange)) {
                    throw refused(403, Sentence.of("join.wrongCode"), Sentence.of("join.wrongCodeRemedy"));
                }
                byte[] body = exchange.getRequestBody().readNBytes(MOST_BODY_BYTES);
                String word = exchange.getRequestURI().getPath().substring(PATH.length());
                String address = exchange.getRemoteAddress().getAddress().getHostAddress();
                send(exchange, 200, serve(word, address, Json.parse(new String(body, StandardCharsets.UTF_8))));
            } catch (ApiException refused) {
                Problem problem = refused.problem(words(exchange));
                send(exchange, problem.status() == 0 ? 503 : problem.status(), problem.document());
            } catch (IllegalArgumentException noJson) {
                send(exchange, 400, Json.object().put("title", words(exchange).of("join.unreadable")));
            }
        }
    }

    /** In the language of the server that joins. */
    private static Words words(HttpExchange exchange) {
        return new Words("zh".equals(exchange.getRequestHeaders().getFirst("Accept-Language")) ? "zh" : "en");
    }

    private boolean known(HttpExchange exchange) {
        String shown = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        return MessageDigest.isEqual(
                ("Bearer " + code.token()).getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode serve(String word, String address, JsonNode asked) {
        String name = Json.string(asked, "name");
        switch (word) {
            case "admit" -> {
                return admit(name, address, asked);
            }
            case "state" -> {
                requireOwn(name, address);
                return manager.state(name);
            }
            case "withdraw" -> {
                requireOwn(name, address);
                manager.withdraw(name);
                admitted.remove(name);
                return Json.object();
            }
            default -> throw refused(404, Sentence.of("join.unknownStep", word), Sentence.of("join.sameVersion"));
        }
    }

    private synchronized JsonNode admit(String name, String address, JsonNode asked) {
        if (admitted.size() >= MOST_HOSTS) {
            throw refused(403, Sentence.of("join.usedUp", MOST_HOSTS), Sentence.of("join.usedUpRemedy"));
        }
        if (!(asked instanceof ObjectNode host)) {
            throw refused(400, Sentence.of("join.noObject"), Sentence.of("join.sameVersion"));
        }
        JsonNode enrolment = manager.admit(host.put("address", address));
        admitted.put(name, address);
        return enrolment;
    }

    private void requireOwn(String name, String address) {
        if (!address.equals(admitted.get(name))) {
            throw refused(403, Sentence.of("join.notOwn", name, address), Sentence.of("asWorded", ""));
        }
    }

    private static ApiException refused(int status, Sentence title, Sentence remedy) {
        return ApiException.refused(
                words -> new Problem(status, title.in(words), "", "", remedy.in(words), "join-refused"));
    }

    private static void send(HttpExchange exchange, int status, JsonNode answer) throws IOException {
        byte[] body = answer.toString().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}
