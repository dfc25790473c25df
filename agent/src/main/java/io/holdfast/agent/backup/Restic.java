package io.holdfast.agent.backup;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.RepositoryAccess;
import io.holdfast.protocol.disk.Sha256;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs restic for one job. Secrets travel in the environment, and are cut out of restic's complaints. */
final class Restic {
    private static final int NOT_INSTALLED = 127;
    private static final int LONGEST_COMPLAINT = 400;
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");
    private static final Pattern ABSENT = Pattern.compile("config file|bucket does not exist");
    private static final String RETRY = "returned error, retrying";
    private static final int RETRY_SECONDS = 5;
    /** A restore loads so many blobs at once. Restic's own default is 2 for a directory, and 5 for a server. */
    private static final int CONNECTIONS = 8;

    private static final String LOG = "restic.log";
    private static final String MOUNT_LOG = "mount.log";
    /** Restic dies with the agent, gives way to the guests, and is the first to go when memory runs out. */
    private static final List<String> PREFIX = List.of(
            "env",
            "--default-signal=INT",
            "setpriv",
            "--pdeathsig",
            "INT",
            "--",
            "choom",
            "-n",
            "1000",
            "--",
            "nice",
            "restic",
            "--quiet");

    private final RepositoryAccess access;
    private final Job job;
    private final Path cache;
    private final Set<String> spoilt;
    private @Nullable IOException warning;
    private @Nullable Path directory;

    Restic(RepositoryAccess access, Job job, Path cache) {
        this.access = access;
        this.job = job;
        this.cache = cache;
        spoilt = Set.copyOf(access.getSpoiltSnapshotsList());
    }

    String location() {
        return access.getLocation();
    }

    /** Whether a check has found that this snapshot can't be read. */
    boolean spoilt(String snapshot) {
        return spoilt.contains(snapshot);
    }

    /** The job's own folder. */
    Path folder() {
        return job.folder();
    }

    /** The same for a {@link Job#part}. */
    Restic of(Job part) {
        return new Restic(access, part, cache);
    }

    /** The same with a working directory. */
    Restic in(Path folder) {
        Restic other = new Restic(access, job, cache);
        other.directory = folder;
        return other;
    }

    /** Such as 0.14.0; empty: it does not say. */
    String version() throws IOException, InterruptedException {
        Matcher said = VERSION.matcher(run(
                List.of("version"),
                restic -> new String(restic.getInputStream().readNBytes(200), StandardCharsets.UTF_8)));
        return said.find() ? said.group() : "";
    }

    /** Restic has {@code repair packs} since 0.17. */
    boolean repairsPacks() throws IOException, InterruptedException {
        return !version().matches("0\\.(\\d|1[0-6])\\..*");
    }

    /** Feeds or reads a running restic. */
    interface Talk<T> {
        T with(Process restic) throws IOException, InterruptedException;
    }

    /** Opens the repository. Restic refuses to create one over another. */
    void open(boolean create) throws IOException, InterruptedException {
        try {
            run(List.of("cat", "config", "--no-lock"), this::awaitWithoutRetries);
        } catch (IOException e) {
            if (!create || !ABSENT.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
            run(List.of("init"), this::awaitWithoutRetries);
        }
    }

    /** For a question that a person may wait for: fails within seconds if the repository's server is away. */
    void requireServer() throws IOException, InterruptedException {
        if (!location().startsWith("/")) {
            open(false);
        }
    }

    /** Newer versions try a failed request again for 15 minutes. Only for a command that prints little. */
    private boolean awaitWithoutRetries(Process restic) throws IOException, InterruptedException {
        while (!restic.waitFor(RETRY_SECONDS, TimeUnit.SECONDS)) {
            List<String> retries = said(job.folder().resolve(LOG))
                    .lines()
                    .filter(line -> line.contains(RETRY))
                    .toList();
            if (!retries.isEmpty()) {
                end(restic);
                throw new Retrying(complaint(retries.getLast()));
            }
        }
        return true;
    }

    /** Restic was ended, so its last words tell nothing. */
    private static final class Retrying extends IOException {
        private static final long serialVersionUID = 1;

        Retrying(String complaint) {
            super(complaint);
        }
    }

    void run(List<String> arguments) throws IOException, InterruptedException {
        run(arguments, restic -> true);
    }

    <T> T run(List<String> arguments, Talk<T> talk) throws IOException, InterruptedException {
        return run(program(arguments), talk);
    }

    /** Restic reads this file as its standard input. */
    void feed(List<String> arguments, Path input) throws IOException, InterruptedException {
        run(program(arguments).inputFrom(input), restic -> true);
    }

    /** @throws IOException with restic's own complaint if it has one */
    private <T> T run(Program program, Talk<T> talk) throws IOException, InterruptedException {
        Path errors = job.folder().resolve(LOG);
        Process process = start(program.errorsTo(errors));
        T result;
        try {
            result = talk.with(process);
            process.getOutputStream().close();
            process.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (Retrying e) {
            throw e;
        } catch (IOException | JsonParseException e) {
            if (process.waitFor(2, TimeUnit.SECONDS) && process.exitValue() != 0) {
                throw complaint(process, errors);
            }
            end(process);
            throw e;
        }
        if (process.waitFor() != 0) {
            throw complaint(process, errors);
        }
        warning = Files.size(errors) == 0 ? null : complaint(process, errors);
        return result;
    }

    /** For a command whose complaints are its answer. Gives each line that it prints, without secrets. */
    boolean succeeds(List<String> arguments, Consumer<String> lines) throws IOException, InterruptedException {
        Process process = start(program(arguments).mergeErrors());
        try (BufferedReader said = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                lines.accept(withoutSecrets(line));
            }
        }
        boolean success = process.waitFor() == 0;
        job.check();
        return success;
    }

    private Program program(List<String> arguments) {
        Program program = Program.of(
                Stream.of(PREFIX, arguments, options()).flatMap(List::stream).toList());
        return directory == null ? program : program.in(directory);
    }

    private Process start(Program program) throws IOException {
        job.check();
        return job.own(program.environment(environment()).start());
    }

    /**
     * Returns when restic is gone, because no cleanup can remove the lock of a living process. Restic removes its lock
     * by itself only after the uploads that it has begun, and those may be slow.
     */
    private static void end(Process restic) throws InterruptedException {
        Job.stop(restic);
        restic.waitFor(Job.STOP_SECONDS + 5, TimeUnit.SECONDS);
    }

    private List<String> options() {
        return Stream.of(
                        "s3.region=" + access.getS3Region(),
                        "s3.bucket-lookup=" + access.getS3BucketLookup(),
                        "local.connections=" + CONNECTIONS,
                        "rest.connections=" + CONNECTIONS,
                        "s3.connections=" + CONNECTIONS)
                .filter(option -> !option.endsWith("="))
                .map(option -> "--option=" + option)
                .toList();
    }

    /**
     * Mounts the snapshots with this tag as folders that bear their ids. This restic outlives the agent and does not
     * give way, because a guest waits for it. It takes no lock, which a dead host would leave behind.
     */
    Process mount(Path folder, String tag) throws IOException {
        List<String> mount = List.of(
                "setsid",
                "restic",
                "--quiet",
                "mount",
                "--no-lock",
                "--path-template=%I",
                "--tag=" + tag,
                folder.toString());
        return Program.of(mount)
                .insert(mount.size() - 1, options())
                .dropOutput()
                .errorsTo(job.folder().resolve(MOUNT_LOG))
                .environment(environment())
                .start();
    }

    /** Why the {@link #mount} has ended. */
    IOException complaint(Process mount) throws IOException {
        return complaint(mount, job.folder().resolve(MOUNT_LOG));
    }

    /** Whether the last call has warned, although it succeeded. */
    boolean hasWarned() {
        return warning != null;
    }

    String passwordHash() {
        return Sha256.of(access.getPassword());
    }

    /** Throws what the last call has warned of, although it succeeded. */
    void requireNoWarning() throws IOException {
        if (warning != null) {
            throw warning;
        }
    }

    private Map<String, String> environment() {
        String location = access.getLocation();
        if (location.startsWith("rest:") && !access.getLogin().isEmpty()) {
            location = location.replaceFirst(
                    "://", "://" + encoded(access.getLogin()) + ":" + encoded(access.getLoginSecret()) + "@");
        }
        return Map.of(
                "RESTIC_REPOSITORY",
                location,
                "RESTIC_PASSWORD",
                access.getPassword(),
                "RESTIC_CACHE_DIR",
                cache.toString(),
                "AWS_ACCESS_KEY_ID",
                access.getLogin(),
                "AWS_SECRET_ACCESS_KEY",
                access.getLoginSecret());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private IOException complaint(Process process, Path errors) throws IOException {
        if (process.exitValue() == NOT_INSTALLED) {
            return new IOException("restic is missing; type on every host: apt-get install restic");
        }
        String said = said(errors);
        return new IOException(said.isBlank() ? "restic ended with code " + process.exitValue() : complaint(said));
    }

    private static String said(Path errors) throws IOException {
        try (InputStream in = Files.newInputStream(errors)) {
            return new String(in.readNBytes(1 << 16), StandardCharsets.UTF_8);
        }
    }

    private String complaint(String said) {
        // Secrets are cut out twice: JSON may escape one, and folding blanks may change one.
        String words = withoutSecrets(inWords(withoutSecrets(said)));
        return "restic: " + words.substring(0, Math.min(words.length(), LONGEST_COMPLAINT));
    }

    /** One line, from the fatal error on. With {@code --json}, newer versions print that error as JSON. */
    static String inWords(String said) {
        String plain = said.lines().map(Restic::withoutJson).collect(Collectors.joining("\n"));
        return plain.substring(Math.max(0, plain.indexOf("Fatal: ")))
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String withoutJson(String line) {
        try {
            return line.startsWith("{")
                            && JsonParser.parseString(line).getAsJsonObject().get("message")
                                    instanceof JsonPrimitive text
                    ? text.getAsString()
                    : line;
        } catch (JsonParseException cutOff) {
            return line;
        }
    }

    private String withoutSecrets(String text) {
        String said = text.replaceAll("://[^/\\s]*@", "://");
        for (String secret : List.of(access.getPassword(), access.getLoginSecret(), encoded(access.getLoginSecret()))) {
            said = secret.isEmpty() ? said : said.replace(secret, "***");
        }
        return said;
    }
}
