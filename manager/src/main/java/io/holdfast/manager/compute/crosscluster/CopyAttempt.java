package io.holdfast.manager.compute.crosscluster;

import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.storage.volumes.VolumesFeature;
import java.time.Duration;
import java.util.UUID;

/** One try to take something to another cluster. It lives in one process, and {@link Leftovers} clears up after it. */
abstract class CopyAttempt implements AutoCloseable, DiskTransfer.Watch {
    static final Duration LOOK = Duration.ofMillis(200);

    /** For what ends by itself, such as a live migration or a new leader's first reports. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    static final Duration SILENCE = Duration.ofHours(6);

    final String id;
    final Frame frame;
    final Preflight preflight;
    final VolumesFeature volumes;
    final Task task;
    final Order order;
    final ClusterLoop source;
    final ClusterLoop target;
    final long epoch;

    volatile Progress progress = Progress.running(TaskText.PREPARING.of());
    volatile long heardNanos;
    long doneBytes;
    long wholeBytes;

    CopyAttempt(Preflight preflight, VolumesFeature volumes, Task task) {
        this.preflight = preflight;
        this.volumes = volumes;
        this.task = task;
        frame = preflight.frame();
        id = task.id() + "/" + UUID.randomUUID();
        order = Order.of(task);
        source = frame.tasks().loop(task);
        target = preflight.target(order);
        epoch = source.state().epoch();
        heardNanos = frame.workers().nanos();
    }

    String id() {
        return id;
    }

    Progress progress() {
        return progress;
    }

    abstract boolean stoppedGuest();

    /** Returns when the target has it. */
    abstract void run() throws InterruptedException;

    /** Frees a copy that waits for a host which takes nothing. Any thread may call it. */
    abstract void breakOffIfDue();

    @Override
    public abstract void close();

    @Override
    public void advanced(long offset) {
        heardNanos = frame.workers().nanos();
        progress = progress.at(doneBytes + offset, wholeBytes);
        check();
    }

    /** False: it is cancelled, or another manager leads. */
    boolean isWanted() {
        return frame.tasks().leadsIn(epoch) && !CrossClusterTasks.isCancelled(frame, task);
    }

    boolean waited(long sinceNanos, Duration limit) {
        return frame.workers().nanos() - sinceNanos > limit.toNanos();
    }
}
