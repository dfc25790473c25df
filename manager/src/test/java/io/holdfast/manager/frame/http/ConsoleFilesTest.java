package io.holdfast.manager.frame.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Now;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.folders.Folders;
import io.holdfast.manager.frame.leadership.SoloLeadership;
import io.holdfast.manager.frame.store.Database;
import io.holdfast.manager.frame.store.RecordJson;
import io.holdfast.manager.frame.store.SecretBox;
import io.holdfast.manager.frame.store.SqlLedger;
import io.holdfast.manager.security.access.Accounts;
import io.holdfast.manager.security.access.AuditKey;
import io.holdfast.manager.security.access.AuditTrail;
import io.holdfast.manager.security.access.ClusterSecret;
import io.holdfast.manager.security.access.SignIn;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConsoleFilesTest {

    @TempDir
    Path folder;

    /** As installed: {@code /usr/lib/holdfast} and {@code /opt/holdfast/current} are links. */
    @Test
    void aConsoleBehindALinkIsServedWithItsScripts() throws Exception {
        Path version = Files.createDirectories(folder.resolve("0.1.0/assets"));
        Files.writeString(version.resolve("index.js"), "start()");
        Files.writeString(folder.resolve("0.1.0/index.html"), "<html>");
        Path current = Files.createSymbolicLink(folder.resolve("current"), Path.of("0.1.0"));

        try (RestServer server = new RestServer(
                new InetSocketAddress("127.0.0.1", 0),
                List.of(),
                List.of(),
                socket -> {},
                gate(),
                _ -> {},
                current,
                null)) {
            assertThat(get(server, "/assets/index.js").body()).isEqualTo("start()");
            assertThat(get(server, "/hosts").body()).isEqualTo("<html>");
            assertThat(get(server, "/assets/missing.js").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void scriptsComeCompressedAndMayBeKeptButThePageMayNot() throws Exception {
        String program = "start();".repeat(1000);
        Files.writeString(Files.createDirectories(folder.resolve("assets")).resolve("index.js"), program);
        Files.writeString(folder.resolve("index.html"), "<html>");
        try (RestServer server = new RestServer(
                        new InetSocketAddress("127.0.0.1", 0),
                        List.of(),
                        List.of(),
                        socket -> {},
                        gate(),
                        _ -> {},
                        folder,
                        null);
                HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> plain = get(server, "/assets/index.js");
            HttpRequest asked = HttpRequest.newBuilder(plain.uri())
                    .header("Accept-Encoding", "gzip")
                    .build();
            var packed = client.send(asked, HttpResponse.BodyHandlers.ofInputStream());

            assertThat(plain.body()).isEqualTo(program);
            assertThat(packed.headers().allValues("Content-Encoding")).containsExactly("gzip");
            assertThat(new GZIPInputStream(packed.body())).hasContent(program);
            assertThat(packed.headers().allValues("Content-Type").toString()).contains("javascript");
            assertThat(packed.headers().allValues("Cache-Control")).containsExactly("max-age=31536000, immutable");
            for (String path : List.of("/", "/assets/missing.js")) {
                assertThat(get(server, path)
                                .headers()
                                .allValues("Cache-Control")
                                .toString())
                        .doesNotContain("immutable");
            }
        }
    }

    @Test
    void theConsoleIsServedThoughRootsSocketIsUnsafeOrCannotBeBound() throws Exception {
        Files.writeString(folder.resolve("index.html"), "<html>");
        Path open = Files.createDirectory(folder.resolve("open"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (RestServer server = new RestServer(
                new InetSocketAddress("127.0.0.1", 0),
                List.of(),
                List.of(),
                socket -> {},
                gate(),
                _ -> {},
                folder,
                null)) {
            for (Path socket :
                    List.of(open.resolve("s"), folder.resolve("missing/s"), folder.resolve("s".repeat(120)))) {
                server.listenForRoot(socket);
                assertThat(socket).doesNotExist();
            }
            server.listenForRoot(folder.resolve("index.html"));
            assertThat(get(server, "/").body()).isEqualTo("<html>");
        }
    }

    /** The supervisor asks for it, and says "console ok" to what is answered well. */
    @Test
    void aPageWhoseScriptIsMissingIsNoConsole() throws Exception {
        Path script = Files.createDirectories(folder.resolve("assets")).resolve("index.js");
        Files.writeString(script, "start()");
        Files.writeString(folder.resolve("index.html"), "<script type=\"module\" src=\"/assets/index.js\"></script>");
        try (RestServer server = new RestServer(
                new InetSocketAddress("127.0.0.1", 0),
                List.of(),
                List.of(),
                socket -> {},
                gate(),
                _ -> {},
                folder,
                null)) {
            assertThat(get(server, "/").statusCode()).isEqualTo(200);
            Files.delete(script);
            assertThat(get(server, "/").statusCode()).isEqualTo(500);
        }
    }

    /** Work that never waits, as an upload whose next bytes are always there, on more requests than there are cores. */
    @Test
    void busyRequestsKeepNoOtherWaiting() throws Exception {
        Files.writeString(folder.resolve("index.html"), "<html>");
        int count = Runtime.getRuntime().availableProcessors() + 1;
        CountDownLatch busy = new CountDownLatch(count);
        AtomicBoolean over = new AtomicBoolean();
        Route computing = Route.get("/status", _ -> {
            busy.countDown();
            while (!over.get()) {
                Thread.onSpinWait();
            }
        });
        try (RestServer server = new RestServer(
                new InetSocketAddress("127.0.0.1", 0),
                List.of(),
                List.of(computing),
                socket -> {},
                gate(),
                _ -> {},
                folder,
                null)) {
            try {
                assertThat(get(server, "/").statusCode()).isEqualTo(200);
                URI uri = URI.create("http://127.0.0.1:" + server.port() + RestServer.PREFIX + "/status");
                for (int request = 0; request < count; request++) {
                    var _ = HttpClient.newHttpClient()
                            .sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding());
                }
                assertThat(busy.await(10, TimeUnit.SECONDS))
                        .as("all are served at once")
                        .isTrue();
                assertThat(get(server, "/").body()).isEqualTo("<html>");
            } finally {
                over.set(true);
            }
        }
    }

    private Gate gate() throws IOException {
        return gate(folder);
    }

    static Gate gate(Path folder) throws IOException {
        Path key = folder.resolve("secrets.key");
        SqlLedger ledger = new SqlLedger(
                Database.sqlite(folder.resolve("holdfast.db")), new RecordJson(), SecretBox.openOrCreate(key), () -> 1);
        SoloLeadership leadership = new SoloLeadership("node", () -> 1);
        SignIn signIn = new SignIn(
                new Accounts(ledger, leadership, () -> new Now(1, 1)),
                ClusterSecret.read(key),
                null,
                null,
                false,
                () -> new Now(1, 1));
        return new Gate(
                leadership,
                () -> false,
                new Doorkeeper(
                        signIn,
                        new AuditTrail(
                                ledger, leadership, () -> 1, new AuditKey(new byte[] {1}, folder.resolve("none"))),
                        new GrantWords(new Clusters(), new Folders(ledger, () -> 1), ledger),
                        true,
                        new WriteRate(1, () -> 1)),
                new OpenForms(new Directory(new Clusters()), System::nanoTime, () -> 0));
    }

    private static HttpResponse<String> get(RestServer server, String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
