package io.holdfast.agent.network;

import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Rolls back a change that nobody confirms.
 *
 * <p>The rollback is a script on the disk, written before the change. A process in a session of its own runs the script
 * when the time is up, whether the agent lives or not. If the host dies first, the next agent runs it. Confirming
 * deletes the script. Change, rollback and confirmation hold one lock, and each needs the script to be there. So a
 * change is either confirmed or rolled back, never both.
 */
final class DeadManTimer {
    private static final String PREFIX = "rollback-";
    private static final String ROLL_BACK = "[ ! -e \"$0\" ] || { sh \"$0\" && rm \"$0\"; }";

    /** Tries for ten minutes: Open vSwitch may be restarting. */
    private static final String TIMER = "sleep \"$1\"; shift; for try in $(seq 120); do \"$@\" && exit; sleep 5; done";

    private final Path folder;

    DeadManTimer(Path folder) {
        this.folder = folder;
    }

    /** Runs the change, and gives the script to confirm. The timer runs on if this throws. */
    Path apply(String change, String rollback, int seconds) throws IOException {
        Files.createDirectories(folder);
        Path script = folder.resolve(PREFIX + UUID.randomUUID() + ".sh");
        DurableFile.replace(script, rollback);
        List<String> timer =
                new ArrayList<>(List.of("sh", "-c", "setsid --fork \"$@\" </dev/null >/dev/null 2>&1", "-"));
        timer.addAll(List.of("sh", "-c", TIMER, "holdfast-rollback", Integer.toString(seconds)));
        timer.addAll(locked(ROLL_BACK, script));
        Programs.feed("", timer);
        // From a file: an agent that dies while it fills a pipe would leave half a transaction to be run.
        Path whole = Files.writeString(folder.resolve("change.sh"), change);
        List<String> command = new ArrayList<>(locked("[ -e \"$0\" ] && sh \"$1\"", script));
        command.add(whole.toString());
        Programs.feed("", command);
        return script;
    }

    /** Throws if the timer has come first. */
    void confirm(Path script) throws IOException {
        Programs.feed("", locked("rm \"$0\" && sync \"${0%/*}\"", script));
    }

    /** Rolls back now whatever is unconfirmed. */
    void rollBack() throws IOException {
        for (Path script : unconfirmed()) {
            Programs.feed("", locked(ROLL_BACK, script));
        }
    }

    List<Path> unconfirmed() throws IOException {
        return everUsed()
                ? Cards.names(folder).stream()
                        .filter(name -> name.startsWith(PREFIX) && name.endsWith(".sh"))
                        .map(folder::resolve)
                        .toList()
                : List.of();
    }

    boolean everUsed() {
        return Files.isDirectory(folder);
    }

    private List<String> locked(String command, Path script) {
        return List.of("flock", folder.toString(), "sh", "-c", command, script.toString());
    }
}
