package io.holdfast.agent.storage.san;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.system.Program;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Runs the programs of LVM and the device mapper. They have no time limit: one that is killed while it changes a
 * mapping leaves the device suspended, with its guest. Without a path they fail by themselves.
 */
final class Tools {
    private Tools() {}

    /** What the program has printed. Throws that when it fails. */
    static String run(List<String> command) throws IOException {
        return checked(program(command).run());
    }

    /** The same for a program that reads this first. */
    static String run(List<String> command, String input) throws IOException {
        return checked(
                program(command).input(input.getBytes(StandardCharsets.UTF_8)).run());
    }

    /** The same for qemu-img, whose image may be encrypted. */
    static String runWithKeys(List<String> command) throws IOException {
        return checked(DiskTools.withLogins(program(command), List.of()).run());
    }

    static Process start(List<String> command) throws IOException {
        return program(command).start();
    }

    private static Program program(List<String> command) {
        return Program.of(command).mergeErrors().untranslated().environment(Map.of("LVM_SUPPRESS_FD_WARNINGS", "1"));
    }

    /** Waits for the program's end, also through an interrupt. */
    static String result(Process process) throws IOException {
        return checked(Program.finish(process));
    }

    private static String checked(Program.Ended ended) throws IOException {
        String said = ended.said();
        if (ended.failed()) {
            String reason = said.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("WARNING"))
                    .collect(Collectors.joining(" "));
            throw new IOException(reason.isEmpty() ? "it was killed" : reason);
        }
        return said;
    }

    static void pause(long nanos) throws InterruptedIOException {
        try {
            Thread.sleep(Math.ceilDiv(nanos, 1_000_000));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("it was given up");
        }
    }
}
