package io.holdfast.cli;

import com.sun.net.httpserver.HttpServer;
import io.holdfast.cli.output.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * Types the usual commands at a manager that knows nothing, so that the JVM can write a start-up cache of the classes
 * they need.
 */
final class TrainingRun {
    private static final byte[] ONE_EMPTY_ITEM = "{\"items\":[{}]}".getBytes(StandardCharsets.UTF_8);
    private static final List<String> COMMANDS = List.of(
            "status",
            "status --json --language zh",
            "host list",
            "vm list",
            "vm show web1",
            "alarm list",
            "task list",
            "event list",
            "failover list",
            "datastore list",
            "cluster list",
            "vm start web1",
            "host add host1 --address 10.0.0.1 --network business=vmbr0:eno1",
            "vm create web1 --cpu 1 --memory 1GiB --disk san:11:1GiB --nic business",
            "ha status",
            "host --help",
            "--help",
            "help",
            "help alarms",
            // No full-text search: every command would load Lucene's classes with the cache.
            "help alarm-vm-down");

    private TrainingRun() {}

    static int run() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, ONE_EMPTY_ITEM.length);
            exchange.getResponseBody().write(ONE_EMPTY_ITEM);
            exchange.close();
        });
        server.start();
        String address = "http://127.0.0.1:" + server.getAddress().getPort();
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        // An answer that a command can't use trains as well as another.
        COMMANDS.forEach(line -> Main.run(
                new Terminal(nowhere, true, true, 100),
                nowhere,
                name -> switch (name) {
                    case "HOLDFAST_SERVER" -> address;
                    case "PAGER" -> "cat >/dev/null";
                    case "HOLDFAST_CLI_DOC" -> Objects.requireNonNullElse(System.getenv(name), "");
                    default -> "";
                },
                line.split(" ", -1)));
        server.stop(0);
        return 0;
    }
}
