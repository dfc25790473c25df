package io.holdfast.protocol.probe;

import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeGuest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Connects to a guest, and reads at most the status of an HTTP answer. */
public final class NetworkProbe {
    /** Why a host could not ask. The manager has longer words for it, in each language. */
    public static final String NO_GUEST_AGENT = "no guest agent";

    private static final int STATUS_BYTES = "HTTP/1.1 200".length();
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");

    private NetworkProbe() {}

    /** Returns within the probe's time, once a name is looked up. The outcome is that of {@code ProbeGuest}. */
    public static CommandResult ask(ProbeGuest probe) {
        InetSocketAddress target = new InetSocketAddress(probe.getAddress(), probe.getPort());
        if (target.isUnresolved()) {
            return result(Outcome.REFUSED, "the name " + probe.getAddress() + " is unknown");
        }
        if (!routed(target)) {
            return result(Outcome.REFUSED, "there is no route to " + probe.getAddress());
        }
        String server = (probe.getAddress().contains(":") ? "[" + probe.getAddress() + "]" : probe.getAddress()) + ":"
                + probe.getPort();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            // One limit for all: a guest could send a byte just before each read's own.
            var _ = done.orTimeout(probe.getTimeoutMillis(), TimeUnit.MILLISECONDS)
                    .whenComplete((_, _) -> close(socket));
            socket.connect(target);
            return probe.getPath().isEmpty() ? result(Outcome.DONE, "") : get(socket, server, probe);
        } catch (IOException failure) {
            String why = done.isDone() ? "no answer within " + probe.getTimeoutMillis() + " ms" : failure.getMessage();
            return result(Outcome.FAILED, server + ": " + why);
        } finally {
            done.complete(true);
        }
    }

    /** Connecting a datagram socket asks the routing table, and sends nothing. */
    private static boolean routed(InetSocketAddress target) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.connect(target);
            return true;
        } catch (IOException | UnsupportedAddressTypeException none) {
            return false;
        }
    }

    private static CommandResult get(Socket plain, String server, ProbeGuest probe) throws IOException {
        Socket socket = probe.getTls()
                ? anyCertificate().createSocket(plain, probe.getAddress(), probe.getPort(), true)
                : plain;
        String request = "GET " + probe.getPath() + " HTTP/1.1\r\nHost: " + server
                + "\r\nUser-Agent: holdfast-probe\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        Matcher status =
                STATUS.matcher(new String(socket.getInputStream().readNBytes(STATUS_BYTES), StandardCharsets.US_ASCII));
        if (!status.matches()) {
            return result(Outcome.FAILED, server + ": the answer is not HTTP");
        }
        int code = Integer.parseInt(status.group(1));
        return code >= 200 && code < 400 ? result(Outcome.DONE, "") : result(Outcome.FAILED, server + ": HTTP " + code);
    }

    /** A probe sends no secret, and a guest's certificate seldom names its address. */
    private static SSLSocketFactory anyCertificate() throws IOException {
        TrustManager any = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String kind) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String kind) {}

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {any}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException missing) {
            throw new IOException("this Java runtime has no TLS", missing);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException gone) {
            // Nothing more is read from it either way.
        }
    }

    /** Without an operation. */
    public static CommandResult result(Outcome outcome, String why) {
        return CommandResult.newBuilder().setOutcome(outcome).setMessage(why).build();
    }
}
