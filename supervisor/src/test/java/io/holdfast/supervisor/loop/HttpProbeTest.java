package io.holdfast.supervisor.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.holdfast.supervisor.node.OwnManager;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpProbeTest {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    /**
     * The process and its old connections live on, but nobody can come in any more: what clients see, not what an old
     * connection says, counts.
     */
    @Test
    void noticesThatTheListenerIsDeadAlthoughTheProcessStillAnswersOnOldConnections() throws Exception {
        HttpProbe probe = new HttpProbe();
        try (ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> accept(listener));
            URI address = URI.create("http://127.0.0.1:" + listener.getLocalPort() + "/");
            assertThat(probe.get(address, LIMIT)).isEqualTo(new HttpProbe.Result.Answer(200, "good"));

            listener.close();

            assertThat(probe.get(address, LIMIT)).isInstanceOf(HttpProbe.Result.Refused.class);
        }
    }

    @Test
    void aManagerThatOnlyRedirectsIsAskedOverItsSocket(@TempDir Path folder) throws Exception {
        List<String> keys = new CopyOnWriteArrayList<>();
        List<String> preferences = new CopyOnWriteArrayList<>();
        HttpServer port = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        port.createContext("/", exchange -> {
            keys.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            preferences.add(String.valueOf(exchange.getRequestHeaders().getFirst("Prefer")));
            exchange.sendResponseHeaders(OwnManager.REDIRECT, -1);
            exchange.close();
        });
        port.start();
        URI address = URI.create("http://127.0.0.1:" + port.getAddress().getPort() + "/api/v1/status");
        // The JDK chooses a path that is short enough for a socket.
        ServerSocketChannel listener =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null);
        Path socket = ((UnixDomainSocketAddress) listener.getLocalAddress()).getPath();
        OwnManager manager = new OwnManager(socket, Files.writeString(folder.resolve("root.key"), "root-1"));
        HttpProbe probe = new HttpProbe();
        try (listener) {
            Thread.ofVirtual().start(() -> echoTwice(listener));
            assertThat(probe.get(manager, address, LIMIT).toString())
                    .contains("200", "GET /api/v1/status ", "Prefer: return=minimal");
            assertThat(preferences).containsExactly("return=minimal");
            assertThat(manager.ask(address, "{}", LIMIT).body())
                    .startsWith("POST ")
                    .endsWith("\r\n\r\n{}");
            assertThat(keys).as("no key goes to the port").containsOnly("null");
            assertThat(probe.get(manager, address, Duration.ofMillis(200))).isInstanceOf(HttpProbe.Result.Silent.class);
        } finally {
            Files.delete(socket);
            port.stop(0);
        }
    }

    private static void echoTwice(ServerSocketChannel listener) {
        for (int request = 0; request < 2; request++) {
            try (SocketChannel client = listener.accept()) {
                ByteBuffer read = ByteBuffer.allocate(4096);
                client.read(read);
                client.write(new ByteBuffer[] {StandardCharsets.UTF_8.encode("HTTP/1.1 200 OK\r\n\r\n"), read.flip()});
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    private static void accept(ServerSocket listener) {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> serve(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    /** Keeps the connection unless it's asked not to. */
    private static void serve(Socket client) {
        try (client;
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))) {
            boolean close = false;
            String line = in.readLine();
            while (line != null && !close) {
                StringBuilder head = new StringBuilder();
                while (line != null && !line.isEmpty()) {
                    head.append(line).append('\n');
                    line = in.readLine();
                }
                close = head.toString().contains("Connection: close");
                String answer = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n" + (close ? "Connection: close\r\n" : "")
                        + "\r\ngood";
                client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
                client.getOutputStream().flush();
                if (!close) {
                    line = in.readLine();
                }
            }
        } catch (IOException gone) {
            // The client has ended.
        }
    }
}
