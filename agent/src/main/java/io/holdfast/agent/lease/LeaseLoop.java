package io.holdfast.agent.lease;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that repeats one step on a lease area. Each loop has a connection of its own, so none waits for another. */
public final class LeaseLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseLoop.class);
    private static final long AFTER_FAILURE_NANOS = 100_000_000;

    private final Thread thread;
    private volatile boolean stopped;

    /** {@code step} gives the time to wait. The loop closes {@code area} at its end. */
    public LeaseLoop(String name, Supplier<Duration> step, @Nullable LeaseArea area) {
        thread = Thread.ofPlatform().daemon().name(name).unstarted(() -> repeat(step, area));
    }

    public void start() {
        thread.start();
    }

    /** The next step does not wait. */
    void hurry() {
        LockSupport.unpark(thread);
    }

    private void repeat(Supplier<Duration> step, @Nullable LeaseArea area) {
        while (!stopped) {
            long wait;
            try {
                wait = step.get().toNanos();
            } catch (RuntimeException | Error e) {
                LOG.error("{}: a lease thread failed; it goes on", thread.getName(), e);
                wait = AFTER_FAILURE_NANOS;
            }
            if (wait > 0 && !stopped) {
                LockSupport.parkNanos(wait);
            }
        }
        if (area != null) {
            area.close();
        }
    }

    /** Returns at once. A step under way runs to its end. */
    @Override
    public void close() {
        stopped = true;
        LockSupport.unpark(thread);
    }
}
