package io.holdfast.testkit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Measures the longest time for which this process could not run: a starved processor, a paused machine, or a garbage
 * collection. It tells a fault of the product from a machine that stood still.
 */
public final class StallMeter implements AutoCloseable {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final AtomicLong longestMillis = new AtomicLong();
    private final Thread ticker;

    /** @param longer hears of each stall that is longer than all before it, in milliseconds */
    StallMeter(LongConsumer longer) {
        ticker = Thread.ofPlatform().name("stall-meter").daemon().start(() -> tick(longer));
    }

    /** For stages without JUnit: prints each longer stall, until it is ended. */
    public static void main(String[] arguments) throws InterruptedException {
        System.out.println(0);
        new StallMeter(System.out::println).ticker.join();
    }

    long longestMillis() {
        return longestMillis.get();
    }

    @Override
    public void close() {
        ticker.interrupt();
    }

    private void tick(LongConsumer longer) {
        long before = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(TICK_NANOS);
            long now = System.nanoTime();
            long stallMillis = TimeUnit.NANOSECONDS.toMillis(now - before - TICK_NANOS);
            before = now;
            if (stallMillis > longestMillis.get()) {
                longestMillis.set(stallMillis);
                longer.accept(stallMillis);
            }
        }
    }
}
