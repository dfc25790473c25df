package io.holdfast.replay;

import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches the steps of one cluster, and gives a {@link Recording} of each failover. States and events are immutable, so
 * it only holds on to them. One thread uses it.
 */
public final class Recorder {
    private static final long STRETCH_NANOS = 1_000_000_000L;
    /** Kept while all is well, so that a record begins before the first missed report. */
    private static final int CALM_STRETCHES = 3;
    /** Kept while a host with runs is suspect. One without may stay dead for weeks. */
    private static final int SUSPECT_STRETCHES = 30;

    /** Reports that are held for seconds reach the heap's old part, which a large manager can't afford. */
    private static final int CALM_STEPS = 400;

    private static final int SUSPECT_STEPS = 3000;
    private static final int MOST_STEPS = 20_000;
    /** A failover that waits for hours goes on in another record. */
    private static final long QUIET_NANOS = 60_000_000_000L;

    private record Stretch(State before, long beganNanos, List<Recording.Decision> steps) {}

    private final Consumer<Recording> finished;
    private final Deque<Stretch> stretches = new ArrayDeque<>();
    private @Nullable State last;
    private int steps;
    private boolean recording;
    private boolean decisive;
    private long changedNanos;

    /** @param finished must not wait */
    public Recorder(Consumer<Recording> finished) {
        this.finished = finished;
    }

    /** Takes a step in whose changes are stored. */
    @SuppressWarnings("ReferenceEquality") // Any other state was loaded from the database, and no step leads to it.
    public void stepped(State before, Event event, Step step) {
        if (before != last) {
            finish();
        }
        last = step.state();
        long nanos = event.now().monotonicNanos();
        if (stretches.isEmpty() || (!recording && nanos - stretches.getLast().beganNanos() >= STRETCH_NANOS)) {
            stretches.add(new Stretch(before, nanos, new ArrayList<>()));
            boolean calm = before.working.suspects().stream()
                    .allMatch(host -> before.liveOn(host).isEmpty());
            forget(calm ? CALM_STRETCHES : SUSPECT_STRETCHES, calm ? CALM_STEPS : SUSPECT_STEPS);
        }
        stretches.getLast().steps().add(new Recording.Decision(event, step.changes(), step.commands()));
        steps++;
        if (!step.changes().isEmpty()) {
            note(before, step, nanos);
        }
        boolean over = step.state().failovers().isEmpty() || !step.state().leading();
        if (recording && (over || steps >= MOST_STEPS || nanos - changedNanos >= QUIET_NANOS)) {
            finish();
        }
    }

    private void forget(int kept, int mostSteps) {
        while (stretches.size() > 1 && (stretches.size() > kept || steps > mostSteps)) {
            steps -= stretches.removeFirst().steps().size();
        }
    }

    private void note(State before, Step step, long nanos) {
        for (Change change : step.changes()) {
            if (change instanceof Change.PutFailover put) {
                recording = true;
                changedNanos = nanos;
                decisive |= !put.failover().open()
                        || !before.failovers().containsKey(put.failover().id());
            }
        }
        decisive |= recording && step.changes().stream().anyMatch(Change.PutPlacement.class::isInstance);
    }

    /** A record in which a failover only goes on waiting is dropped: many of them would push the others out. */
    private void finish() {
        if (decisive) {
            finished.accept(new Recording(
                    stretches.getFirst().before(),
                    stretches.stream()
                            .flatMap(stretch -> stretch.steps().stream())
                            .toList()));
        }
        stretches.clear();
        steps = 0;
        recording = false;
        decisive = false;
    }
}
