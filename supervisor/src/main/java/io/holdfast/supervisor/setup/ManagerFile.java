package io.holdfast.supervisor.setup;

import io.holdfast.protocol.text.SavedText;
import io.holdfast.supervisor.node.OwnManager;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/** A {@code manager.properties}: what it says, and what it says as one of a pair. */
final class ManagerFile {

    private static final List<String> OF_PAIR = List.of(
            "manager.id",
            "advertise",
            "database",
            "database.url",
            "database.user",
            "database.password.file",
            "supervisor",
            "listen",
            "state");
    private static final String HEAD = "# Written by Holdfast (ha enable); ha disable puts the former file back.\n";

    private final Properties entries;

    private ManagerFile(Properties entries) {
        this.entries = entries;
    }

    /** A file that isn't there says nothing. */
    static ManagerFile read(Path file) throws IOException {
        Properties entries = Files.exists(file) ? SavedText.properties(file) : new Properties();
        return new ManagerFile(entries);
    }

    static ManagerFile parse(String text) throws IOException {
        return new ManagerFile(SavedText.properties(text));
    }

    /** The file with which root of this machine shows its manager who it is. */
    static Path rootKey(NodeSettings node) throws IOException {
        return Path.of(read(node.managerConfiguration())
                        .text("state", node.managerState().toString()))
                .resolve(OwnManager.ROOT_KEY);
    }

    /**
     * Asks this machine's manager as root.
     *
     * @param path below {@code /api/v1}
     * @param json what is posted; empty: the request is a GET
     */
    static OwnManager.Answer ask(NodeSettings node, String path, String json, Duration limit)
            throws IOException, InterruptedException {
        int port = read(node.managerConfiguration()).port("listen", 7480);
        return new OwnManager(OwnManager.SOCKET, rootKey(node))
                .ask(URI.create("http://127.0.0.1:" + port + "/api/v1" + path), json, limit);
    }

    String text(String key, String otherwise) {
        return entries.getProperty(key, otherwise).strip();
    }

    /** Port of an entry {@code address:port}. */
    int port(String key, int otherwise) {
        String value = text(key, "");
        int colon = value.lastIndexOf(':');
        return colon < 0 ? otherwise : Integer.parseInt(value.substring(colon + 1));
    }

    /**
     * As one of a pair that agents reach at these addresses. Clients come through the VIP, so it listens on all of its
     * addresses.
     *
     * @param vip without a prefix length
     */
    String paired(String node, List<String> addresses, String vip) {
        Set<String> names = new LinkedHashSet<>(List.of(
                text("names", "").isEmpty() ? new String[0] : text("names", "").split("\\s*,\\s*", -1)));
        names.add(vip); // The certificate for browsers bears it.
        return HEAD
                + kept("names")
                + "names=" + String.join(",", names) + "\n"
                + "manager.id=" + node + "\nlisten=0.0.0.0:" + port("listen", 7480)
                + "\n" + advertise(addresses)
                + "\ndatabase=mariadb\n";
    }

    /** The line that tells agents of nodes with these addresses. */
    String advertise(List<String> addresses) {
        int agents = port("agent.listen", 7443);
        return addresses.stream()
                .map(address -> address + ":" + agents)
                .collect(Collectors.joining(",", "advertise=", ""));
    }

    /** As a single one again. */
    String single() {
        return kept("") + "manager.id=" + text("manager.id", "manager-1") + "\nstate="
                + text("state", "/var/lib/holdfast-manager") + "\nlisten=" + text("listen", "0.0.0.0:7480") + "\n";
    }

    /** On this machine: with its own folders, and without a console that isn't there. */
    String here(Path state, Path password) {
        entries.setProperty("state", state.toString());
        entries.setProperty("database.password.file", password.toString());
        String console = text("console", "");
        if (!console.isEmpty() && !Files.isDirectory(Path.of(console))) {
            entries.remove("console");
        }
        return HEAD
                + entries.stringPropertyNames().stream()
                        .sorted()
                        .map(this::line)
                        .collect(Collectors.joining());
    }

    private String kept(String but) {
        return entries.stringPropertyNames().stream()
                .filter(key -> !OF_PAIR.contains(key) && !key.equals(but))
                .sorted()
                .map(this::line)
                .collect(Collectors.joining());
    }

    private String line(String key) {
        return key + "=" + SavedText.escaped(text(key, "")) + "\n";
    }
}
