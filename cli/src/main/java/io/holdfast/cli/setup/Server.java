package io.holdfast.cli.setup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The server that is set up: its files and its programs. Tests give a folder as root, and programs of their own. */
public final class Server {
    private static final long LIMIT_SECONDS = 60;
    private static final long PATIENT_SECONDS = 3600;

    private final Path root;
    private final Programs programs;

    public Server(Path root, Programs programs) {
        this.root = root;
        this.programs = programs;
    }

    /** This very machine. */
    public static Server here() {
        return new Server(Path.of("/"), Server::start);
    }

    /** This very machine, for programs that copy much. */
    public static Server patient() {
        return new Server(Path.of("/"), (input, command) -> start(input, command, PATIENT_SECONDS));
    }

    /** What a program printed, errors included, and its exit code. */
    public record Said(int code, String text) {
        public boolean well() {
            return code == 0;
        }
    }

    /** Runs programs. */
    @FunctionalInterface
    public interface Programs {
        /**
         * Runs one to its end.
         *
         * @param input what it reads; secrets go this way, for a command line can be read by every user
         * @return code 127 when there is no such program
         */
        Said run(String input, List<String> command);
    }

    /** The file by its absolute name. */
    public Path file(String name) {
        return root.resolve(name.substring(1));
    }

    boolean has(String name) {
        return Files.exists(file(name));
    }

    /** The file's text without blanks around it; empty when it can't be read. */
    String read(String name) {
        try {
            return Files.readString(file(name)).strip();
        } catch (IOException missing) {
            return "";
        }
    }

    /** Names in a folder, sorted; none when there is no such folder. */
    List<String> names(String folder) {
        try (Stream<Path> entries = Files.list(file(folder))) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (IOException missing) {
            return List.of();
        }
    }

    /** Runs a program that reads nothing. */
    public Said run(List<String> command) {
        return programs.run("", command);
    }

    Said ask(String... command) {
        return run(List.of(command));
    }

    Said feed(String input, String... command) {
        return programs.run(input, List.of(command));
    }

    static Said start(String input, List<String> command) {
        return start(input, command, LIMIT_SECONDS);
    }

    private static Said start(String input, List<String> command, long limitSeconds) {
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().put("LC_ALL", "C");
            Process process = builder.start();
            CompletableFuture<String> text = new CompletableFuture<>();
            Thread.ofVirtual().start(() -> text.complete(textOf(process)));
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException readsNothing) {
                // It has ended without reading; its exit code says more.
                text.join();
            }
            if (!process.waitFor(limitSeconds, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return new Said(124, command.getFirst() + " did not end within " + limitSeconds + " s");
            }
            return new Said(process.exitValue(), text.join());
        } catch (IOException missing) {
            return new Said(127, String.valueOf(missing.getMessage()));
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return new Said(130, "interrupted");
        }
    }

    private static String textOf(Process process) {
        try (InputStream stream = process.getInputStream()) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            return "";
        }
    }
}
