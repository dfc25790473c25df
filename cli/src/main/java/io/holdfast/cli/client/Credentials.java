package io.holdfast.cli.client;

import io.holdfast.protocol.file.DurableFile;
import io.holdfast.protocol.text.SavedText;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * With what a manager is shown who asks. In this order: the environment variable HOLDFAST_TOKEN; what {@code holdfast
 * login} has kept for that manager; and for root on a management node the socket of its manager, or else its key.
 */
public final class Credentials {
    private static final Path ROOT_KEY = Path.of("/var/lib/holdfast-manager/root.key");
    private static final Path ROOT_SOCKET = Path.of("/run/holdfast-manager/root.sock");
    /** Names the other node and the virtual address of a pair. */
    private static final Path SUPERVISOR = Path.of("/etc/holdfast/supervisor.properties");

    private static final Path MANAGER = Path.of("/etc/holdfast/manager.properties");

    private final Environment environment;

    public Credentials(Environment environment) {
        this.environment = environment;
    }

    /** What that manager is shown; empty: nothing. */
    public String of(URI server) {
        String given = environment.get("HOLDFAST_TOKEN");
        if (!given.isEmpty()) {
            return given;
        }
        String kept = kept(server);
        return kept.isEmpty() ? rootKey(server) : kept;
    }

    /** Where root reaches this node's manager without a key; null: the user has chosen to be somebody else there. */
    @Nullable
    public Path socket(URI server) {
        if (!environment.get("HOLDFAST_TOKEN").isEmpty() || !kept(server).isEmpty()) {
            return null;
        }
        String named = environment.get("HOLDFAST_SOCKET");
        if (!named.isEmpty()) {
            return Path.of(named);
        }
        // A command for a lab must not reach a manager that is installed on the same machine.
        return environment.get("HOLDFAST_ROOT_KEY").isEmpty() ? ROOT_SOCKET : null;
    }

    /** A lab names the key of its manager, which has a folder of its own. */
    private String rootKey(URI server) {
        String named = environment.get("HOLDFAST_ROOT_KEY");
        Path file = named.isEmpty() ? ROOT_KEY : Path.of(named);
        try {
            return Files.isReadable(file) && (!named.isEmpty() || isOurs(server.getHost()))
                    ? SavedText.secret(file)
                    : "";
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** The key opens everything, so only this node and the pair that it belongs to get to see it. */
    static boolean isOurs(String host) throws IOException {
        if (host.equals("localhost") || host.equals("[::1]")) {
            return true;
        }
        Properties pair = read(SUPERVISOR);
        return pair.getProperty("vip", "").startsWith(host + "/")
                || ("," + pair.getProperty("peer", "")).contains("," + host + ":")
                || isOwnAddress(host);
    }

    /** Of the pair that this machine belongs to, where the node that leads answers; null on any other machine. */
    public static @Nullable URI virtualAddress() {
        try {
            String vip = read(SUPERVISOR).getProperty("vip", "").replaceFirst("/.*", "");
            boolean https = read(MANAGER).getProperty("https", "on").equalsIgnoreCase("on");
            return vip.isEmpty() ? null : URI.create((https ? "https://" : "http://") + vip + ":7480");
        } catch (IOException unreadable) {
            return null;
        }
    }

    /** Where a host that is no management node has its manager. @param folder with the settings of this machine */
    public static Optional<String> managerOfHost(Path folder) {
        try {
            String first = read(folder.resolve("agent.properties"))
                    .getProperty("managers", "")
                    .split(",", -1)[0]
                    .strip();
            return first.isEmpty() || Files.exists(folder.resolve("manager.properties"))
                    ? Optional.empty()
                    : Optional.of("https://" + first.replaceFirst(":\\d+$", "") + ":7480");
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isOwnAddress(String host) {
        try {
            InetAddress address = InetAddress.ofLiteral(host); // Not a name such as 127.example.com.
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IllegalArgumentException | SocketException nameOrUnknown) {
            return false;
        }
    }

    /** What was kept for that manager; empty: nothing. */
    public String kept(URI server) {
        return kept().getProperty(name(server), "");
    }

    /** Keeps what that manager is to be shown, for this user alone. */
    public void keep(URI server, String key) throws IOException {
        Properties all = kept();
        all.setProperty(name(server), key);
        write(all);
    }

    /** Forgets it; false: there was nothing. */
    public boolean forget(URI server) throws IOException {
        Properties all = kept();
        if (all.remove(name(server)) == null) {
            return false;
        }
        write(all);
        return true;
    }

    private Properties kept() {
        Properties logins = new Properties();
        try {
            // Its names are addresses, with their capitals.
            logins.load(new StringReader(SavedText.read(file())));
            return logins;
        } catch (IOException unreadable) {
            return new Properties();
        }
    }

    private static Properties read(Path file) throws IOException {
        return Files.isReadable(file) ? SavedText.properties(file) : new Properties();
    }

    private void write(Properties all) throws IOException {
        Path file = file();
        Path folder = file.toAbsolutePath().resolveSibling(".");
        Files.createDirectories(
                folder.normalize(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        StringWriter text = new StringWriter();
        all.store(text, "Written by holdfast login; holdfast logout takes a line out");
        DurableFile.replacePrivate(file, text.toString());
    }

    private Path file() {
        String configuration = environment.get("XDG_CONFIG_HOME");
        Path folder =
                configuration.isEmpty() ? Path.of(environment.get("HOME")).resolve(".config") : Path.of(configuration);
        return folder.resolve("holdfast/logins");
    }

    private static String name(URI server) {
        return server.getScheme() + "://" + server.getAuthority();
    }
}
