package io.holdfast.agent.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A program to start; every process of the agent begins here. What is not set is as Java has it: the agent's
 * environment and folder, and a pipe each for input, output and errors.
 */
public final class Program {
    /** A program that has ended, and what it has printed. */
    public record Ended(int code, String said) {
        public boolean failed() {
            return code != 0;
        }
    }

    /** The program has outlasted its time limit, and was killed. */
    public static final class TooLate extends IOException {
        private TooLate(long limitSeconds) {
            super("it has not ended within " + limitSeconds + " s");
        }
    }

    /** Accompanies a process. It returns only when the process has ended. */
    public interface Escort {
        void follow(Process process) throws IOException, InterruptedException;
    }

    /** Gives a secret when the program starts. */
    public interface SecretContent {
        byte[] get() throws IOException;
    }

    private record Secret(int at, SecretContent content, Function<Path, List<String>> words) {}

    private final List<String> words;
    private final ProcessBuilder builder = new ProcessBuilder();
    private final List<Secret> secrets = new ArrayList<>();
    private byte @Nullable [] input;

    private Program(List<String> words) {
        this.words = new ArrayList<>(words);
    }

    public static Program of(String... words) {
        return new Program(List.of(words));
    }

    public static Program of(List<String> words) {
        return new Program(words);
    }

    /** The kernel sends it this signal, such as KILL, when the thread that starts it ends. */
    public static Program endingWithAgent(String signal, List<String> words) {
        return of(words).insert(0, List.of("setpriv", "--pdeathsig", signal, "--"));
    }

    /** The place of this word in the command; -1: it has none. */
    public int indexOf(String word) {
        return words.indexOf(word);
    }

    public List<String> words() {
        return List.copyOf(words);
    }

    public Program insert(int at, List<String> more) {
        words.addAll(at, more);
        return this;
    }

    /**
     * Hands the program a secret in a file that has no name, and lasts as long as the process.
     *
     * @param at the place in the command for the words that name the file
     */
    public Program secret(int at, byte[] content, Function<Path, List<String>> naming) {
        return secret(at, () -> content, naming);
    }

    /** The same for a secret that may be missing. */
    public Program secret(int at, SecretContent content, Function<Path, List<String>> naming) {
        secrets.add(new Secret(at, content, naming));
        return this;
    }

    /** Adds to the environment. */
    public Program environment(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /** It inherits nothing of the agent's environment. */
    public Program onlyEnvironment(Map<String, String> variables) {
        builder.environment().clear();
        return environment(variables);
    }

    /** For output that the agent reads. */
    public Program untranslated() {
        return environment(Map.of("LC_ALL", "C"));
    }

    public Program in(Path folder) {
        builder.directory(folder.toFile());
        return this;
    }

    /** All that it gets to read. More than a pipe holds makes {@link #start} wait for the program. */
    public Program input(byte[] all) {
        input = all;
        return this;
    }

    public Program inputFrom(Path file) {
        builder.redirectInput(file.toFile());
        return this;
    }

    public Program noInput() {
        return inputFrom(Path.of("/dev/null"));
    }

    public Program outputTo(Path file) {
        builder.redirectOutput(file.toFile());
        return this;
    }

    public Program outputAppendedTo(Path file) {
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()));
        return this;
    }

    public Program dropOutput() {
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        return this;
    }

    public Program errorsTo(Path file) {
        builder.redirectError(file.toFile());
        return this;
    }

    /** Its errors go where its output goes. */
    public Program mergeErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    /** Its errors go where those of this process go. */
    public Program shareErrors() {
        builder.redirectError(ProcessBuilder.Redirect.INHERIT);
        return this;
    }

    public Program dropErrors() {
        builder.redirectError(ProcessBuilder.Redirect.DISCARD);
        return this;
    }

    /** For a child that the caller talks to, or that lives long. The caller ends it. */
    public Process start() throws IOException {
        List<UnnamedFile> files = new ArrayList<>();
        try {
            List<String> command = new ArrayList<>(words);
            for (Secret secret : secrets) {
                files.add(UnnamedFile.of(secret.content().get()));
                command.addAll(secret.at(), secret.words().apply(files.getLast().path()));
            }
            Process process = builder.command(command).start();
            if (input != null) {
                try (OutputStream pipe = process.getOutputStream()) {
                    pipe.write(input);
                }
            }
            if (!files.isEmpty()) {
                var unused = process.onExit().thenRun(() -> files.forEach(UnnamedFile::close));
            }
            return process;
        } catch (IOException e) {
            files.forEach(UnnamedFile::close);
            throw e;
        }
    }

    /** Runs it to its end, however long that takes, and also through an interrupt. */
    public Ended run() throws IOException {
        if (input == null) {
            input = new byte[0];
        }
        return finish(start());
    }

    /** The same for a process that was started. */
    public static Ended finish(Process process) throws IOException {
        String said;
        try (InputStream output = process.getInputStream()) {
            said = new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
        awaitEnd(process, false);
        return new Ended(process.exitValue(), said);
    }

    /** Runs it under a time limit. Its answer must fit into a pipe; no file is needed, so a full disk does no harm. */
    public Ended ask(long limitSeconds) throws IOException, InterruptedException {
        Process process = start();
        try {
            await(process, limitSeconds);
            return finish(process);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs it, and keeps its output and errors in a file meanwhile. So it never waits for a reader. */
    public Ended capture(Escort escort) throws IOException, InterruptedException {
        Path output = Files.createTempFile("holdfast-output", "");
        try {
            Process process = mergeErrors().outputTo(output).start();
            escort.follow(process);
            return new Ended(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
        } finally {
            Files.deleteIfExists(output);
        }
    }

    /** Waits for the end. A process that is late is killed, and not waited for: it may hang in the kernel. */
    public static void await(Process process, long limitSeconds) throws TooLate, InterruptedException {
        if (!process.waitFor(limitSeconds, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new TooLate(limitSeconds);
        }
    }

    /** Kills a process, and returns only when it is gone, also through an interrupt. */
    public static void reap(Process process) {
        awaitEnd(process, true);
    }

    private static void awaitEnd(Process process, boolean kill) {
        boolean interrupted = false;
        while (process.isAlive()) {
            if (kill) {
                process.destroyForcibly();
            }
            try {
                int ignored = process.waitFor();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends SIGINT, which Java cannot. A process that has not ended after the grace is killed. Returns at once. */
    public static void interrupt(Process process, long graceSeconds) {
        if (!process.isAlive()) {
            return;
        }
        try {
            of("sh", "-c", "kill -INT " + process.pid()).start();
            CompletableFuture.delayedExecutor(graceSeconds, TimeUnit.SECONDS)
                    .execute(process.toHandle()::destroyForcibly);
        } catch (IOException e) {
            process.toHandle().destroyForcibly();
        }
    }
}
