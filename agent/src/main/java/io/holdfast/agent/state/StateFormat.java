package io.holdfast.agent.state;

import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The version of all files in the agent's folder. Raise it with a change that a former agent would misread. */
public final class StateFormat {
    private static final Logger LOG = LoggerFactory.getLogger(StateFormat.class);
    private static final int VERSION = 1;
    private static final String FILE = "format";

    private StateFormat() {}

    /** Why this agent must not use the folder; empty: it may. Release 0.1.0 has left no mark. */
    public static Optional<String> refusal(Path stateDirectory) throws IOException {
        Path file = stateDirectory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        String found = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        return found.matches("\\d{1,9}") && Integer.parseInt(found) <= VERSION
                ? Optional.empty()
                : Optional.of(file + " says '" + found + "', and this agent reads format " + VERSION
                        + ": a newer version has used this folder; install that version again");
    }

    /** Marks the folder as this version's. @throws IOException a newer version has used it */
    public static void claim(Path stateDirectory) throws IOException {
        Optional<String> refusal = refusal(stateDirectory);
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        try {
            Files.createDirectories(stateDirectory);
            DurableFile.replace(stateDirectory.resolve(FILE), Integer.toString(VERSION));
        } catch (IOException full) {
            // A host without its agent is worse than a folder without its mark.
            LOG.warn("{} can't be written: {}", stateDirectory.resolve(FILE), full.getMessage());
        }
    }
}
