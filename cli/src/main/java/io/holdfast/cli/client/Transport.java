package io.holdfast.cli.client;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Brings one request to the manager and its answer back. By the JDK's older client: the start of the newer one costs as
 * much as the rest of a command. PATCH, which the older one does not know, gets a connection of its own.
 */
final class Transport {
    private static final int FIRST_ERROR_STATUS = 400;

    private final Duration connectTimeout;
    private final Duration answerTimeout;
    private final Trusted trusted;
    /** By host. The JDK keeps a connection open only for the factory that has made it. */
    private final Map<String, SSLSocketFactory> factories = new HashMap<>();

    Transport(Duration connectTimeout, Duration answerTimeout, Trusted trusted) {
        this.trusted = trusted;
        this.connectTimeout = connectTimeout;
        this.answerTimeout = answerTimeout;
    }

    /** Whom to believe over HTTPS. */
    interface Trusted {
        SSLContext at(URI address) throws IOException;
    }

    /** @param header gives the first value of a header by its name */
    record Answer(int status, String body, Function<String, Optional<String>> header) {}

    /** An answer whose body is still arriving. */
    public record Stream(int status, InputStream body, Function<String, Optional<String>> header) {
        /** Reads the whole body, and closes it. */
        String text() throws IOException {
            try (body) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    /** @param body null: none */
    Answer send(String method, URI address, Map<String, String> headers, @Nullable String body) throws IOException {
        return method.equals("PATCH") ? patch(address, headers, body) : exchange(method, address, headers, body);
    }

    private Answer exchange(String method, URI address, Map<String, String> headers, @Nullable String body)
            throws IOException {
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(factory(address));
        }
        connection.setConnectTimeout((int) connectTimeout.toMillis());
        connection.setReadTimeout((int) answerTimeout.toMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(method);
        headers.forEach(connection::setRequestProperty);
        if (body != null) {
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in =
                status >= FIRST_ERROR_STATUS ? connection.getErrorStream() : connection.getInputStream()) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return new Answer(status, text, name -> Optional.ofNullable(connection.getHeaderField(name)));
        }
    }

    /**
     * Sends or fetches a stream over a connection of its own. The newer client takes twice the processor time for that,
     * and the older one loses the answer to an upload that is refused. The caller closes the answer's body.
     *
     * @param limit until the answer begins
     */
    Stream open(HttpFraming.Request request, Duration limit) throws IOException {
        return open(request, limit, Duration.ZERO);
    }

    /** @param silenceLimit within the answer's body; zero: none */
    private Stream open(HttpFraming.Request request, Duration limit, Duration silenceLimit) throws IOException {
        Socket plain = newSocket(request.address());
        Stream answer = null;
        try {
            BatchingSocket below = connect(plain, request.address());
            Socket socket = secure(below, request.address());
            OutputStream out = below.batched(socket.getOutputStream());
            // Beside the reader, because TLS closes the socket when a write fails, with the answer unread.
            Thread.ofPlatform().daemon().name("request").start(() -> {
                try {
                    HttpFraming.write(request, out);
                } catch (IOException | RuntimeException unreadable) {
                    abort(plain);
                }
            });
            socket.setSoTimeout((int) limit.toMillis());
            Stream begun = HttpFraming.read(socket.getInputStream());
            socket.setSoTimeout((int) silenceLimit.toMillis());
            answer = new Stream(begun.status(), closing(begun.body(), plain), begun.header());
            return answer;
        } finally {
            if (answer == null) {
                abort(plain);
            }
        }
    }

    /** An interrupt ends the wait of a channel's socket. A proxy is the JVM's, which the other clients use too. */
    private static Socket newSocket(URI address) throws IOException {
        ProxySelector selector = ProxySelector.getDefault();
        Proxy proxy =
                selector == null ? Proxy.NO_PROXY : selector.select(address).getFirst();
        return proxy.type() == Proxy.Type.DIRECT ? SocketChannel.open().socket() : new Socket(proxy);
    }

    private BatchingSocket connect(Socket plain, URI address) throws IOException {
        int port = address.getPort() >= 0 ? address.getPort() : address.toURL().getDefaultPort();
        plain.connect(new InetSocketAddress(address.getHost(), port), (int) connectTimeout.toMillis());
        plain.setTcpNoDelay(true);
        return new BatchingSocket(plain);
    }

    private Socket secure(Socket plain, URI address) throws IOException {
        if (!"https".equals(address.getScheme())) {
            return plain;
        }
        String host = address.getHost().replace("[", "").replace("]", "");
        SSLSocket tls = (SSLSocket) factory(address).createSocket(plain, host, plain.getPort(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        tls.setSoTimeout((int) answerTimeout.toMillis());
        tls.startHandshake();
        return tls;
    }

    /** Closes the socket below TLS, because TLS would wait for a write that hangs. */
    private static InputStream closing(InputStream body, Socket plain) {
        return new FilterInputStream(body) {
            @Override
            public void close() throws IOException {
                plain.close();
            }
        };
    }

    private static void abort(Socket plain) {
        try {
            plain.close();
        } catch (IOException closed) {
            // The reader reports the loss.
        }
    }

    private synchronized SSLSocketFactory factory(URI address) throws IOException {
        SSLSocketFactory factory = factories.get(address.getHost());
        if (factory == null) {
            factory = trusted.at(address).getSocketFactory();
            factories.put(address.getHost(), factory);
        }
        return factory;
    }

    private Answer patch(URI address, Map<String, String> headers, @Nullable String body) throws IOException {
        byte[] content = Objects.requireNonNullElse(body, "").getBytes(StandardCharsets.UTF_8);
        Stream answer = open(
                new HttpFraming.Request("PATCH", address, headers, new ByteArrayInputStream(content), content.length),
                answerTimeout,
                answerTimeout);
        return new Answer(answer.status(), answer.text(), answer.header());
    }
}
