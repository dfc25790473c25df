package io.holdfast.supervisor.node;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks this node's manager. Its port only redirects plain requests, so the answer comes from root's Unix socket. That
 * needs no key and no certificate: a certificate that has ended must not get a manager restarted. A manager with
 * {@code https=off}, or of a former version, is asked at its port.
 *
 * @param socket root's socket
 * @param rootKey the file with which root shows who it is at the port; a very old manager has written none
 */
public record OwnManager(Path socket, Path rootKey) {
    /** As the manager's unit has it. */
    public static final Path SOCKET = Path.of("/run/holdfast-manager/root.sock");

    /** The name of root's key in the manager's folder. */
    public static final String ROOT_KEY = "root.key";

    /** The status with which the port leads to HTTPS. */
    public static final int REDIRECT = 308;

    /** As the header {@code Prefer}, it asks for the status without figures. Those wait while the database stalls. */
    public static final String MINIMAL = "return=minimal";

    private static final Pattern ANSWER = Pattern.compile("(?s)HTTP/1\\.\\d (\\d{3}).*?\r\n\r\n(.*)");

    /** What the manager said. */
    public record Answer(int status, String body) {}

    /**
     * Asks as root.
     *
     * @param address at the manager's port, with {@code http}
     * @param json what is posted; empty: the request is a GET
     */
    public Answer ask(URI address, String json, Duration limit) throws IOException, InterruptedException {
        Map<String, String> headers = new HashMap<>();
        if (!json.isEmpty()) {
            headers.put("Content-Type", "application/json");
            headers.put("Idempotency-Key", UUID.randomUUID().toString());
        }
        if (Files.exists(socket)
                && atPort(address.resolve("/api/v1/status"), Map.of(), "", limit)
                                .status()
                        == REDIRECT) {
            return overSocket(address, headers, json, limit);
        }
        if (Files.exists(rootKey)) {
            headers.put("Authorization", "Bearer " + Files.readString(rootKey).strip());
        }
        return atPort(address, headers, json, limit);
    }

    /**
     * A GET over the socket, as a stranger. Root's status would count every virtual machine, ten times a second.
     *
     * @throws HttpTimeoutException there was no whole answer within the limit
     */
    public Answer glance(URI address, Duration limit) throws IOException {
        return overSocket(address, Map.of("Authorization", "Bearer nobody", "Prefer", MINIMAL), "", limit);
    }

    private static Answer atPort(URI address, Map<String, String> headers, String json, Duration limit)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address).timeout(limit);
        headers.forEach(request::header);
        if (!json.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(json));
        }
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Answer(answer.statusCode(), answer.body());
        }
    }

    /** The JDK's clients speak over no Unix socket. By HTTP/1.0 an answer is simply all that comes. */
    private Answer overSocket(URI address, Map<String, String> headers, String json, Duration limit)
            throws IOException {
        StringBuilder request = new StringBuilder(json.isEmpty() ? "GET " : "POST ");
        request.append(address.getRawPath()).append(" HTTP/1.0\r\nHost: localhost\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        request.append("Content-Length: " + json.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + json);
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        Thread timer = Thread.ofVirtual().start(() -> closeWhenLate(channel, limit));
        try (channel) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            Channels.newOutputStream(channel).write(request.toString().getBytes(StandardCharsets.UTF_8));
            byte[] said = Channels.newInputStream(channel).readAllBytes();
            Matcher answer = ANSWER.matcher(new String(said, StandardCharsets.UTF_8));
            if (!answer.matches()) {
                throw new IOException("the answer broke off");
            }
            return new Answer(Integer.parseInt(answer.group(1)), answer.group(2));
        } catch (ClosedChannelException late) {
            throw new HttpTimeoutException(socket + " gave no answer within " + limit.toMillis() + " ms");
        } catch (IOException refused) {
            throw new IOException(socket + ": " + refused.getMessage(), refused);
        } finally {
            timer.interrupt();
        }
    }

    private static void closeWhenLate(SocketChannel channel, Duration limit) {
        try {
            Thread.sleep(limit);
            channel.close();
        } catch (InterruptedException | IOException over) {
            // The exchange has ended either way.
        }
    }
}
