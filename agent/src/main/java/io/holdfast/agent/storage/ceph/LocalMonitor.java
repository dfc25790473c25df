package io.holdfast.agent.storage.ceph;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The admin socket of this host's monitor. It answers also while the monitors have no quorum. */
record LocalMonitor(String name) {
    private static final long ANSWER_MILLIS = 3000;
    private static final int MOST_BYTES = 1 << 20;

    /**
     * @param addresses the IP address of each monitor, by its name
     * @param quorum the names in it; empty while this monitor is in none
     */
    record Status(
            String fsid, boolean stretched, boolean electing, Map<String, String> addresses, Set<String> quorum) {}

    boolean exists() {
        return Files.exists(socket());
    }

    Status status() throws IOException {
        JsonObject status = JsonParser.parseString(ask("mon_status")).getAsJsonObject();
        JsonObject map = status.getAsJsonObject("monmap");
        String state = status.get("state").getAsString();
        Map<String, String> addresses = new TreeMap<>();
        Set<String> quorum = new TreeSet<>();
        for (JsonObject monitor : CephState.objects(map.get("mons"))) {
            String its = monitor.get("name").getAsString();
            addresses.put(its, Rados.addressOf(monitor.get("public_addr").getAsString()));
            if (state.matches("leader|peon") && status.getAsJsonArray("quorum").contains(monitor.get("rank"))) {
                quorum.add(its);
            }
        }
        return new Status(
                map.get("fsid").getAsString(),
                map.get("stretch_mode").getAsBoolean(),
                state.equals("electing"),
                addresses,
                quorum);
    }

    /** Calls an election, and takes part in it and all later ones, or in none until its restart. */
    void elect(boolean takePart) throws IOException {
        Status status = status();
        if (!status.electing() && status.quorum().isEmpty()) {
            throw new IOException("the monitor is still looking for the others, or copying their data");
        }
        String answer = ask(takePart ? "quorum enter" : "quorum exit");
        if (!answer.contains("initiated new election")) {
            throw new IOException("the monitor calls no election: " + answer);
        }
    }

    private Path socket() {
        return Path.of("/run/ceph/ceph-mon." + name + ".asok");
    }

    /** A request ends with a zero byte, and an answer begins with its length. */
    private String ask(String prefix) throws IOException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
                Selector selector = Selector.open()) {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            if (!channel.connect(UnixDomainSocketAddress.of(socket()))) {
                throw new IOException("the monitor takes no connection");
            }
            channel.write(StandardCharsets.UTF_8.encode("{\"prefix\":\"" + prefix + "\"}\0"));
            int length = read(channel, selector, Integer.BYTES).getInt();
            if (length < 0 || length > MOST_BYTES) {
                throw new IOException("the monitor announces an answer of " + length + " bytes");
            }
            return StandardCharsets.UTF_8
                    .decode(read(channel, selector, length))
                    .toString();
        }
    }

    private static ByteBuffer read(SocketChannel channel, Selector selector, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (selector.select(_ -> {}, ANSWER_MILLIS) == 0 || channel.read(bytes) < 0) {
                throw new IOException("the monitor gives no answer");
            }
        }
        return bytes.flip();
    }
}
