package io.holdfast.bench.live;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** How long a real manager takes to acknowledge writes beside unfinished requests, unread streams and huge bodies. */
public final class FloodBenchmark {
    private static final int UNFINISHED = 150;
    private static final int STREAMS = 600;
    private static final int HUGE = 20;
    private static final int WRITES = 100;
    private static final double TARGET_SECONDS = 1;

    private FloodBenchmark() {}

    /** Measures and prints. Gives the exit code: 0 every write was acknowledged within a second, 1 not. */
    public static int run() {
        Path home = Path.of(System.getProperty("holdfast.home", ".")).toAbsolutePath();
        // Not in /tmp, which may be memory: every write waits for a flush.
        Path directory = home.resolve("bench/target/flood-" + System.currentTimeMillis());
        try {
            List<Double> seconds = measure(home, Files.createDirectories(directory));
            boolean met = seconds.getLast() <= TARGET_SECONDS;
            System.out.printf(
                    Locale.ROOT,
                    "%d writes beside the flood: median %.3f s, slowest %.3f s, target %.0f s%s%n",
                    WRITES,
                    seconds.get(WRITES / 2),
                    seconds.getLast(),
                    TARGET_SECONDS,
                    met ? "" : "  MISSED");
            LiveBenchmark.delete(directory);
            return met ? 0 : 1;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            System.err.println("holdfast: " + failure.getMessage() + ". See " + directory.resolve("manager.log"));
            return 1;
        }
    }

    /** The time of each write, sorted. */
    private static List<Double> measure(Path home, Path directory) throws IOException, InterruptedException {
        List<Socket> open = new ArrayList<>();
        try (ManagerUnderLoad manager = new ManagerUnderLoad(home, directory, true)) {
            PlayedFleet.await("the manager leads", manager::leads);
            String headers = " HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + manager.authorization() + "\r\n";
            String post = "POST /api/v1/hosts" + headers + "Content-Type: application/json\r\nContent-Length: ";
            hold(open, manager, UNFINISHED, post + "65000\r\n\r\n" + " ".repeat(64_999));
            hold(open, manager, STREAMS, "GET /api/v1/events/stream" + headers + "\r\n");
            hold(open, manager, HUGE, post + "50000000\r\n\r\n" + " ".repeat(49_999_999));
            List<Double> seconds = new ArrayList<>();
            for (int number = 1; number <= WRITES; number++) {
                long start = System.nanoTime();
                manager.send("POST", "/hosts", "{'name': 'h" + number + "', 'address': '10.0.0." + number + "'}");
                seconds.add((System.nanoTime() - start) / 1e9);
            }
            return seconds.stream().sorted().toList();
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    private static void hold(List<Socket> open, ManagerUnderLoad manager, int count, String request)
            throws IOException {
        byte[] bytes = request.getBytes(StandardCharsets.US_ASCII);
        for (int number = 0; number < count; number++) {
            open.add(new Socket(InetAddress.getLoopbackAddress(), manager.restPort));
            try {
                open.getLast().getOutputStream().write(bytes);
            } catch (IOException cutOff) {
                // The manager may refuse a body that is too large.
            }
        }
    }
}
