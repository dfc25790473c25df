package io.holdfast.agent.backup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.holdfast.protocol.agent.RemoteDisk;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/**
 * This host's one session in vSphere for a login. The servers of all its disks share it through a file, because vSphere
 * locks an account after five refused sign-ins.
 */
final class RemoteSession {
    /** The manager hears of the refusal before this is over, and then forbids further tries. */
    private static final Duration REST = Duration.ofMinutes(5);

    private static final String COOKIE = "vmware_soap_session=";
    private static final String REFUSED = "refused ";
    /** A lock on a file keeps out only other processes. */
    private static final Object TURN = new Object();

    /** Trying again at once does not help. */
    static final class Refused extends IOException {
        private Refused() {
            super("vSphere has refused the password; give the present login with: holdfast import resume");
        }
    }

    /** Sends a request with this header, and returns when its status has come. */
    interface Request {
        HttpURLConnection send(String header, String value) throws IOException;
    }

    private final RemoteDisk login;
    private final Path folder;
    private final Path file;
    private final Path forbidden;
    private volatile String cookie = "";

    /** @param folder in memory, and the same for all disks of the host */
    RemoteSession(Path folder, RemoteDisk login) {
        this.login = login;
        this.folder = folder;
        String account =
                String.join("\n", URI.create(login.getUrl()).getRawAuthority(), login.getUser(), login.getPassword());
        file = folder.resolve(
                UUID.nameUUIDFromBytes(account.getBytes(StandardCharsets.UTF_8)).toString());
        forbidden = Path.of(file + ".forbidden");
    }

    /** Takes the manager's word on whether vSphere refuses this login. A session that lasts goes on. */
    void hear() throws IOException {
        makeFolder();
        if (login.getLoginRefused()) {
            Files.writeString(forbidden, "");
        } else if (Files.deleteIfExists(forbidden) && stored().startsWith(REFUSED)) {
            Files.deleteIfExists(file);
        }
    }

    private void makeFolder() throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private String stored() throws IOException {
        return Files.exists(file) ? Files.readString(file) : "";
    }

    HttpURLConnection send(Request request) throws IOException {
        for (String ended = ""; ; ) {
            String present = cookie;
            if (!present.isEmpty() && !present.equals(ended)) {
                HttpURLConnection answer = request.send("Cookie", present);
                if (answer.getResponseCode() != HttpURLConnection.HTTP_UNAUTHORIZED || !ended.isEmpty()) {
                    return answer;
                }
                answer.disconnect();
                ended = present;
            }
            makeFolder();
            synchronized (TURN) {
                try (FileChannel lock = FileChannel.open(Path.of(file + ".lock"), CREATE, WRITE);
                        var _ = lock.lock()) {
                    String shared = stored();
                    if (!shared.startsWith(COOKIE) || shared.equals(ended)) {
                        return signIn(request, shared);
                    }
                    cookie = shared;
                }
            }
        }
    }

    private HttpURLConnection signIn(Request request, String shared) throws IOException {
        cookie = "";
        if (Files.exists(forbidden) || rests(shared)) {
            throw new Refused();
        }
        byte[] secret = (login.getUser() + ":" + login.getPassword()).getBytes(StandardCharsets.UTF_8);
        HttpURLConnection answer =
                request.send("Authorization", "Basic " + Base64.getEncoder().encodeToString(secret));
        if (answer.getResponseCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            answer.disconnect();
            // On Linux all processes share this clock.
            Files.writeString(file, REFUSED + System.nanoTime());
            throw new Refused();
        }
        cookie = answer.getHeaderFields().values().stream()
                .flatMap(List::stream)
                .filter(value -> value.startsWith(COOKIE))
                .map(value -> value.split(";", 2)[0])
                .findFirst()
                .orElse("");
        Files.writeString(file, cookie);
        return answer;
    }

    private static boolean rests(String shared) {
        if (!shared.matches(REFUSED + "-?\\d+")) {
            return false;
        }
        long since = System.nanoTime() - Long.parseLong(shared.substring(REFUSED.length()));
        return since >= 0 && since < REST.toNanos();
    }
}
