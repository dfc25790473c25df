package io.holdfast.agent.state;

import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How the agent asks the lease keeper to starve the watchdog, and what became of that. The request lies in memory, and
 * belongs to whichever of the two deletes it. The outcome lies on the disk, for the next boot.
 */
public record WatchdogTrialFiles(Path stateDirectory, Path runDirectory) {
    public enum Stage {
        STARVING,
        REFUSED,
        BROKEN_OFF,
        NEVER_RESET
    }

    /** @param aliveMillis the host still lived so long after the last food */
    public record Outcome(Stage stage, String bootId, long aliveMillis) {}

    /** Forgets the former outcome. A keeper that finds the request after this instant ignores it. */
    public void ask(long untilNanos) throws IOException {
        Files.deleteIfExists(outcomeFile());
        DurableFile.replaceInMemory(request(), Long.toString(untilNanos).getBytes(StandardCharsets.UTF_8));
    }

    /** False: the keeper has taken the request. */
    public boolean withdraw() throws IOException {
        return Files.deleteIfExists(request());
    }

    /** True once for each request that is still valid. */
    public boolean take(long nowNanos) throws IOException {
        if (!Files.exists(request())) {
            return false;
        }
        String until = text(request());
        return withdraw() && until.matches("\\d{1,18}") && nowNanos < Long.parseLong(until);
    }

    public void write(Outcome outcome) throws IOException {
        DurableFile.replace(outcomeFile(), outcome.stage() + " " + outcome.aliveMillis() + " " + outcome.bootId());
    }

    /** Empty: there is none that can be read. */
    public Optional<Outcome> outcome() throws IOException {
        String[] words = text(outcomeFile()).split(" ", 3);
        try {
            return words.length < 3
                    ? Optional.empty()
                    : Optional.of(new Outcome(Stage.valueOf(words[0]), words[2], Long.parseLong(words[1])));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static String text(Path file) throws IOException {
        return new String(DurableFile.read(file).orElse(new byte[0]), StandardCharsets.UTF_8);
    }

    private Path request() {
        return runDirectory.resolve("watchdog-trial-asked");
    }

    private Path outcomeFile() {
        return stateDirectory.resolve("watchdog-trial");
    }
}
