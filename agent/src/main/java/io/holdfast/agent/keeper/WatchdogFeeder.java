package io.holdfast.agent.keeper;

import io.holdfast.agent.system.WatchdogDevice;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds the watchdog, but only while every living VM is covered by a lease (safety argument, section 4). A decision
 * older than {@link #STALE_NANOS} is taken anew: the argument's K has to cover the pause between deciding and writing.
 */
public final class WatchdogFeeder implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogFeeder.class);
    private static final long STALE_NANOS = 50_000_000;
    private static final long LONGEST_PERIOD_NANOS = 500_000_000;
    private static final int FEEDS_PER_TIMEOUT = 6;

    private final WatchdogDevice device;
    private final BooleanSupplier allCovered;
    private final IntSupplier timeoutMillis;
    private final LongSupplier bootNanos;
    private final AtomicLong passes = new AtomicLong();
    private volatile boolean stopped;
    private boolean withheld;
    private long fedNanos;
    private @Nullable BooleanSupplier starving;

    /** {@code timeoutMillis}: W of the lease profile, 0 while none is known; until then the watchdog isn't armed. */
    public WatchdogFeeder(
            WatchdogDevice device, BooleanSupplier allCovered, IntSupplier timeoutMillis, LongSupplier bootNanos) {
        this.device = device;
        this.allCovered = allCovered;
        this.timeoutMillis = timeoutMillis;
        this.bootNanos = bootNanos;
    }

    @Override
    public void run() {
        while (!stopped) {
            feed();
            passes.incrementAndGet();
            int timeout = timeoutMillis.getAsInt();
            LockSupport.parkNanos(
                    timeout == 0
                            ? LONGEST_PERIOD_NANOS / 2
                            : Math.min(LONGEST_PERIOD_NANOS, timeout * 1_000_000L / FEEDS_PER_TIMEOUT));
        }
    }

    /** How often its loop has gone round. */
    long passes() {
        return passes.get();
    }

    /** Feeds once, if that is allowed. */
    synchronized void feed() {
        int timeout = timeoutMillis.getAsInt();
        if (stopped || timeout == 0) {
            return;
        }
        if (starving != null && starving.getAsBoolean()) {
            return;
        }
        starving = null;
        long decided;
        do {
            decided = bootNanos.getAsLong();
            if (!allCovered.getAsBoolean()) {
                if (!withheld) {
                    LOG.warn(
                            "the watchdog isn't fed: a VM lives whose lease isn't held; the host is reset unless it ends");
                    withheld = true;
                }
                return;
            }
        } while (bootNanos.getAsLong() - decided > STALE_NANOS);
        withheld = false;
        fedNanos = decided;
        device.feed(timeout);
    }

    /** Feeds a last time, and not again until this is false once. Gives the instant of the last food. */
    synchronized long starveWhile(BooleanSupplier condition) {
        feed();
        starving = condition;
        return fedNanos;
    }

    synchronized boolean starving() {
        return starving != null && !stopped;
    }

    synchronized void endStarving() {
        starving = null;
        feed();
    }

    /** Stops feeding; the watchdog stays armed. */
    public synchronized void stop() {
        stopped = true;
    }
}
