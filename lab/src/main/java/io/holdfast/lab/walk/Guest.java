package io.holdfast.lab.walk;

import io.holdfast.cli.client.ServerCheck;
import io.holdfast.lab.LabException;
import io.holdfast.lab.ManagerClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Talks to the program {@code walk/guest.c} in one VM, over the product's serial console. */
final class Guest implements AutoCloseable {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().sslContext(ServerCheck.onThisMachine()).build();
    private static final long FIRST_WAIT_MILLIS = 200;
    private static final int SHOWN_LETTERS = 300;

    private final ManagerClient api;
    private final URI sockets;
    private final long patienceMillis;
    private final String path;
    private final LinkedBlockingQueue<String> arrived = new LinkedBlockingQueue<>();
    private @Nullable WebSocket socket;
    private int tag;

    /** @param path of the VM */
    Guest(Site site, String path) {
        this(site.client(), site.sockets(), site.patienceMillis(), path);
    }

    Guest(ManagerClient api, URI sockets, long patienceMillis, String path) {
        this.api = api;
        this.sockets = sockets;
        this.patienceMillis = patienceMillis;
        this.path = path;
    }

    Sight look() {
        return Sight.of(ask(1));
    }

    /** Returns when the guest has been told that the write is safe. */
    void write(int mebibytes, int spot, int stamp) {
        require(ask(2, mebibytes, spot, stamp), "its disk of " + mebibytes + " MiB");
    }

    void setVariable(int stamp) {
        require(ask(3, stamp), "its variable of UEFI");
    }

    void writeTpm(int value) {
        require(ask(4, value), "its TPM");
    }

    /** Whether Secure Boot is on, and the TPM holds this byte. */
    boolean isSecuredWith(int value) {
        return ask(5).contains("secure 1 tpm " + Integer.toHexString(value));
    }

    private static void require(List<String> answer, String what) {
        if (!answer.contains("written")) {
            throw new LabException("the guest can't write to " + what);
        }
    }

    /** A guest that still boots hears nothing, and a move closes the console. Every order bears repeating. */
    private List<String> ask(int... order) {
        String words = Arrays.stream(order).mapToObj(Integer::toHexString).collect(Collectors.joining(" "));
        List<String> ends = new ArrayList<>();
        StringBuilder heard = new StringBuilder();
        String trouble = "";
        long limit = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMillis);
        for (long wait = FIRST_WAIT_MILLIS; System.nanoTime() < limit; wait += wait / 8) {
            String number = Integer.toHexString(++tag);
            ends.add("\nend " + number + "\n");
            trouble = send("\n" + number + " " + words + "\n").orElse(trouble);
            for (String more = next(wait); more != null; more = next(wait)) {
                heard.append(more);
                for (String end : ends) {
                    int to = heard.indexOf(end);
                    int from = heard.lastIndexOf("\nboot ", to);
                    if (from >= 0) {
                        return heard.substring(from + 1, to).lines().toList();
                    }
                }
            }
        }
        String last = heard.substring(Math.max(0, heard.length() - SHOWN_LETTERS));
        throw new LabException("the guest does not answer within " + patienceMillis / 1000
                + " s, so it has not booted, or hangs. Its last words: '" + last.replaceAll("\\p{Cntrl}", " ") + "'"
                + trouble);
    }

    private @Nullable String next(long millis) {
        try {
            return arrived.poll(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted", e);
        }
    }

    /** Gives what went wrong. */
    private Optional<String> send(String line) {
        try {
            WebSocket open = socket;
            if (open == null || open.isInputClosed() || open.isOutputClosed()) {
                open = open();
                socket = open;
            }
            open.sendBinary(StandardCharsets.US_ASCII.encode(line), true).join();
            return Optional.empty();
        } catch (LabException | CompletionException e) {
            close();
            return Optional.of("; its console: " + e.getMessage());
        }
    }

    private WebSocket open() {
        String ticket = api.post(path + "/console", Map.of()).path("path").asText();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
                arrived.add(StandardCharsets.ISO_8859_1.decode(data).toString());
                from.request(1);
                return null;
            }
        };
        return HTTP.newWebSocketBuilder()
                .buildAsync(sockets.resolve(ticket), listener)
                .join();
    }

    @Override
    public void close() {
        if (socket != null) {
            socket.abort();
            socket = null;
        }
    }
}
