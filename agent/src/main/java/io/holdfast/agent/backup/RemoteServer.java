package io.holdfast.agent.backup;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.RemoteDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves a disk of vSphere over NBD, read only, with nbdkit (docs/decisions/vsphere-import.md). */
final class RemoteServer {
    /** Each request is tried again for so long. Then the guest is paused, and goes on later. */
    private static final int RETRY_SECONDS = 20;

    private static final int REQUEST_SECONDS = 30;
    /** A session of vSphere lasts 30 minutes, unless its server is restarted. */
    private static final int SESSION_SECONDS = 300;

    private static final int LONGEST_COMPLAINT = 400;
    private static final Pattern SIZE = Pattern.compile("\"virtual-size\": (\\d+)");

    /** A password in each request would cost vSphere a sign-in each time. */
    private static final String SIGN_IN = """
            head=$(curl --config "$LOGIN" "$url") || exit 1
            printf '%s\\n' "$head" | sed -n 's/^set-cookie: *\\(vmware_soap_session=[^;[:cntrl:]]*\\).*/\\1/ip' | head -n 1
            """;

    private RemoteServer() {}

    /**
     * Starts the server, which outlives the agent. Its files lie in the job's folder.
     *
     * @return the bytes of the disk
     */
    static long start(Job job, Path socket, RemoteDisk disk) throws IOException, InterruptedException {
        if (!disk.getWithdrawn().isEmpty()) {
            throw new IOException(disk.getWithdrawn());
        }
        Path certificate = Files.writeString(job.folder().resolve("server.pem"), disk.getCertificate());
        Path login = Files.writeString(
                job.folder().resolve("login"),
                String.join(
                        "\n",
                        "head",
                        "fail",
                        "silent",
                        "show-error",
                        "max-time = " + REQUEST_SECONDS,
                        "cacert = " + DiskTools.quoted(certificate.toString()),
                        "capath = " + DiskTools.quoted(job.folder().toString()),
                        "user = " + DiskTools.quoted(disk.getUser() + ":" + disk.getPassword()),
                        ""));
        // Without a proxy of the agent's environment.
        Map<String, String> environment = Map.of(
                "PATH", Objects.requireNonNullElse(System.getenv("PATH"), "/usr/bin"), "LOGIN", login.toString());
        if (Program.of("sh", "-c", "command -v nbdkit && command -v curl")
                .capture(tool -> Program.await(tool, 10))
                .failed()) {
            throw new IOException("a program is missing; type on every host: apt-get install nbdkit curl");
        }
        // First by itself, so that a wrong password is not tried until vSphere locks the account.
        signIn(login, disk.getUrl(), environment);
        DiskServer.listen(
                job,
                Program.of(command(job.folder(), socket, disk, certificate)).onlyEnvironment(environment));
        return sizeBytes(job.folder(), socket);
    }

    /** Bears a link that is away for a moment. */
    private static void signIn(Path login, String url, Map<String, String> environment)
            throws IOException, InterruptedException {
        Set<Integer> linkAway = Set.of(6, 7, 28, 35, 52, 55, 56);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(RETRY_SECONDS);
        while (true) {
            Program.Ended ended = Program.of("curl", "--config", login.toString(), "--output", "/dev/null", url)
                    .onlyEnvironment(environment)
                    .capture(tool -> Program.await(tool, 2L * REQUEST_SECONDS));
            if (!ended.failed()) {
                return;
            }
            if (!linkAway.contains(ended.code()) || System.nanoTime() - end > 0) {
                throw new IOException(ended.said().lines().findFirst().orElse("curl has failed"));
            }
            Thread.sleep(500);
        }
    }

    private static List<String> command(Path folder, Path socket, RemoteDisk disk, Path certificate) {
        return List.of(
                "setsid",
                // Nbdkit 1.32 always ends with the thread that has started it, so a shell stands in between.
                "sh",
                "-c",
                "nbdkit \"$@\"; exit $?",
                "sh",
                "--exit-with-parent",
                "--readonly",
                "--unix=" + socket,
                "--pidfile=" + folder.resolve(DiskServer.PID_FILE),
                "--filter=retry-request",
                "curl",
                "url=" + disk.getUrl(),
                "cainfo=" + certificate,
                "capath=" + folder,
                "protocols=https",
                "followlocation=false",
                "timeout=" + REQUEST_SECONDS,
                "cookie-script=" + SIGN_IN,
                "cookie-script-renew=" + SESSION_SECONDS,
                "retry-request-retries=" + RETRY_SECONDS,
                "retry-request-delay=1");
    }

    private static long sizeBytes(Path folder, Path socket) throws IOException, InterruptedException {
        try {
            List<String> info =
                    List.of("qemu-img", "info", "--output=json", "-f", "raw", "nbd+unix://?socket=" + socket);
            Matcher size = SIZE.matcher(DiskTools.run(info, 2L * REQUEST_SECONDS));
            return size.find() ? Long.parseLong(size.group(1)) : 0;
        } catch (IOException unread) {
            String said = Files.readString(folder.resolve("nbd.log"), StandardCharsets.ISO_8859_1)
                    .strip();
            throw new IOException(
                    said.isEmpty()
                            ? unread.getMessage()
                            : said.substring(Math.max(0, said.length() - LONGEST_COMPLAINT)),
                    unread);
        }
    }

    /** Proves that this host can read the file. */
    static void probe(Job job, RemoteDisk file) throws IOException, InterruptedException {
        try {
            start(job, job.folder().resolve("nbd"), file);
        } finally {
            job.stopProcesses();
        }
    }
}
