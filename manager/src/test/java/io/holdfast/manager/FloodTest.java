package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager as a process of its own, under a flood of connections. */
class FloodTest {
    @TempDir
    Path directory;

    /**
     * With the smallest heap that is shipped. Such requests were kept in memory until their end would come, and 150 of
     * them ended the manager.
     */
    @Test
    void unfinishedRequestsAndUnreadStreamsDoNotKeepAWriteWaiting() throws Exception {
        List<Socket> open = new ArrayList<>();
        try (ManagerProcess process = new ManagerProcess(directory);
                RestClient rest = process.answering()) {
            int port = process.restPort();
            String key = "Authorization: Bearer "
                    + Files.readString(directory.resolve("state/root.key")).strip() + "\r\n";
            String head = "POST /api/v1/hosts HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n" + key;
            String stream = "GET /api/v1/events/stream HTTP/1.1\r\nHost: localhost\r\n" + key + "\r\n";
            for (int number = 0; number < 150; number++) {
                open.add(unfinished(port, head + "Content-Length: 65000\r\n\r\n", 64_999));
                for (int streams = 0; streams < 4; streams++) {
                    open.add(unfinished(port, stream, 0));
                }
            }
            for (int number = 0; number < 20; number++) {
                open.add(unfinished(port, head + "Content-Length: 50000000\r\n\r\n", 49_999_999));
            }
            List<Long> times = new ArrayList<>();
            for (int number = 1; number <= 20; number++) {
                long start = System.nanoTime();
                String body = "{\"name\": \"h%1$d\", \"address\": \"10.0.0.%1$d\"}".formatted(number);
                assertThat(rest.post("/hosts", body).status()).isEqualTo(201);
                times.add(System.nanoTime() - start);
            }
            Collections.sort(times);
            System.out.println("writes beside them, in ns: " + times);
            assertThat(Duration.ofNanos(times.get(times.size() / 2))).isLessThan(Duration.ofSeconds(1));
            // A machine that tests are run on pauses now and then. "./holdfast bench flood" demands 1 s of each.
            assertThat(Duration.ofNanos(times.getLast())).isLessThan(Duration.ofSeconds(5));
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    private static Socket unfinished(int port, String head, int bytes) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        try {
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(" ".repeat(bytes).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException refused) {
            return socket; // It was told so, and cut off.
        }
        return socket;
    }
}
