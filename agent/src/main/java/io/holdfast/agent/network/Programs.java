package io.holdfast.agent.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Runs the programs of Open vSwitch, iproute2 and lldpd. */
final class Programs {
    private static final String LIMIT_SECONDS = "20";

    private Programs() {}

    /** Gives what the program has printed. Throws its complaint if it fails, is missing or hangs. */
    static String run(String... command) throws IOException {
        return feed("", List.of(command));
    }

    /** The same with a text on its standard input. */
    static String feed(String input, List<String> command) throws IOException {
        List<String> limited = new ArrayList<>(List.of("timeout", "--signal=KILL", LIMIT_SECONDS));
        limited.addAll(command);
        Process process = new ProcessBuilder(limited).redirectErrorStream(true).start();
        try (var output = process.getInputStream()) {
            try (var pipe = process.getOutputStream()) {
                pipe.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String printed = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IOException(
                        printed.isEmpty()
                                ? command.getFirst() + " has failed"
                                : printed.lines().toList().getLast());
            }
            return printed;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("the agent is being stopped", stop);
        }
    }
}
