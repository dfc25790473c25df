package io.holdfast.lab.machines;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.holdfast.lab.system.LabException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A repository in memory, by version 2 of restic's REST protocol: for hosts that share no directory. */
public final class ResticServer {
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d+)-(\\d*)");

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    private ResticServer() {}

    /** Serves on the lab's own address until the lab ends. Gives the repository's location. */
    public static String start() {
        String address = Network.MANAGEMENT.address(1);
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(address, 0), 0);
            server.createContext("/", new ResticServer()::serve);
            server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            server.start();
            return "rest:http://" + address + ":" + server.getAddress().getPort() + "/";
        } catch (IOException e) {
            throw new LabException("the lab's repository can't listen on " + address + ": " + e.getMessage(), e);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String method = exchange.getRequestMethod();
            byte[] file = files.get(path);
            if (method.equals("POST")) {
                files.put(path, exchange.getRequestBody().readAllBytes());
                exchange.sendResponseHeaders(200, -1);
            } else if (path.endsWith("/")) {
                exchange.getResponseHeaders().set("Content-Type", "application/vnd.x.restic.rest.v2");
                send(exchange, 200, list(path).getBytes(StandardCharsets.US_ASCII));
            } else if (file == null) {
                exchange.sendResponseHeaders(404, -1);
            } else if (method.equals("GET")) {
                get(exchange, file);
            } else if (method.equals("DELETE")) {
                files.remove(path);
                exchange.sendResponseHeaders(200, -1);
            } else {
                exchange.getResponseHeaders().set("Content-Length", String.valueOf(file.length));
                exchange.sendResponseHeaders(200, -1);
            }
        }
    }

    private String list(String folder) {
        return files.entrySet().stream()
                .filter(file ->
                        file.getKey().startsWith(folder) && !file.getKey().equals(folder))
                .map(file -> "{\"name\":\"" + file.getKey().substring(folder.length()) + "\",\"size\":"
                        + file.getValue().length + "}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static void get(HttpExchange exchange, byte[] file) throws IOException {
        Matcher range =
                RANGE.matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Range")));
        if (!range.matches()) {
            send(exchange, 200, file);
            return;
        }
        int to = range.group(2).isEmpty() ? file.length : Math.min(file.length, Integer.parseInt(range.group(2)) + 1);
        send(exchange, 206, Arrays.copyOfRange(file, Math.min(to, Integer.parseInt(range.group(1))), to));
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }
}
