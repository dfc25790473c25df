package io.holdfast.agent.state;

import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The highest leadership epoch this agent has seen (safety argument, section 2), on disk before anything of that epoch
 * is obeyed; and the latest commit of which it has heard in that epoch, by which managers know an old database.
 */
public final class EpochMemory {
    /**
     * What managers said last.
     *
     * @param epoch the highest one; 0: none
     * @param commit the highest one in that epoch; 0: none
     */
    public record Heard(long epoch, long commit) {}

    private static final Logger LOG = LoggerFactory.getLogger(EpochMemory.class);

    private final Path epochFile;
    private final Path commitFile;
    private volatile Heard heard;

    public EpochMemory(Path stateDirectory) throws IOException {
        epochFile = stateDirectory.resolve("epoch");
        commitFile = stateDirectory.resolve("commit");
        Optional<String> stored = text(epochFile);
        long epoch = stored.isEmpty() ? 0 : epoch(stored.get());
        heard = new Heard(epoch, commitIn(epoch));
    }

    private long epoch(String text) throws IOException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IOException(
                    epochFile + " should hold the highest epoch seen, it holds '" + text
                            + "'; write the manager's present epoch into it",
                    e);
        }
    }

    /** 0 where the file is damaged: it is not flushed, and one host's memory is only one of many. */
    private long commitIn(long epoch) throws IOException {
        String[] words = text(commitFile).orElse("").split(" ", -1);
        try {
            return words.length == 2 && Long.parseLong(words[0]) == epoch ? Long.parseLong(words[1]) : 0;
        } catch (NumberFormatException damaged) {
            return 0;
        }
    }

    private static Optional<String> text(Path file) throws IOException {
        return DurableFile.read(file).map(content -> new String(content, StandardCharsets.UTF_8).strip());
    }

    /** The highest epoch seen; 0: none. */
    public long highest() {
        return heard.epoch();
    }

    /** Both at one instant: a commit says nothing without its epoch. */
    public Heard heard() {
        return heard;
    }

    /**
     * True when a manager of this epoch may be obeyed; a new highest one is flushed first. An error means: not obeyed.
     */
    public boolean accept(long epoch) throws IOException {
        return accept(epoch, 0);
    }

    /**
     * The same for a manager that says which commit is its latest. That one is written, but not flushed, for no command
     * shall wait for a disk because of it.
     */
    public synchronized boolean accept(long epoch, long commit) throws IOException {
        Heard before = heard;
        if (epoch < before.epoch()) {
            return false;
        }
        if (epoch > before.epoch()) {
            SpareRoom.write(epochFile, () -> DurableFile.replace(epochFile, Long.toString(epoch)));
            heard = new Heard(epoch, commit);
        } else if (commit > before.commit()) {
            heard = new Heard(epoch, commit);
        }
        if (commit > 0 && !heard.equals(before)) {
            try {
                DurableFile.replaceInMemory(commitFile, (epoch + " " + commit).getBytes(StandardCharsets.UTF_8));
            } catch (IOException full) {
                // No reason to disobey: other hosts remember it, too.
                LOG.warn("{} can't be written: {}", commitFile, full.getMessage());
            }
        }
        return true;
    }
}
