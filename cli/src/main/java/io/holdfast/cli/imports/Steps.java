package io.holdfast.cli.imports;

import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Shows work of the manager that goes through steps, one after the other. */
final class Steps implements AutoCloseable {
    private final Progress progress;
    private Progress.@Nullable Step step;
    private String title = "";
    private final Set<String> notes = new HashSet<>();

    Steps(Session session) {
        progress = session.progress();
    }

    /** Ends the step before as done, unless it is this one. */
    void enter(String next) {
        if (!isAt(next)) {
            done();
            title = next;
            step = progress.begin(next);
        }
    }

    boolean isAt(String other) {
        return other.equals(title);
    }

    void detail(String now) {
        if (step != null) {
            step.detail(now);
        }
    }

    /** Prints what holds the work up, once. Empty: nothing does. */
    void note(String now) {
        if (!now.isEmpty() && notes.add(now)) {
            progress.line("   " + now);
        }
    }

    void done() {
        if (step != null) {
            step.done();
        }
    }

    void failed(String reason) {
        if (step != null) {
            step.failed(reason);
        }
    }

    @Override
    public void close() {
        progress.close();
    }
}
