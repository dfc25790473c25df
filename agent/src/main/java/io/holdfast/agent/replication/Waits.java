package io.holdfast.agent.replication;

import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Waits within work that fails by {@link IOException}. */
final class Waits {
    private Waits() {}

    static long nowMillis() {
        return System.nanoTime() / 1_000_000;
    }

    static void sleep(long millis) throws InterruptedIOException {
        try {
            Thread.sleep(Math.max(0, millis));
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    static boolean acquire(Semaphore permits, long millis) throws InterruptedIOException {
        try {
            return permits.tryAcquire(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    static InterruptedIOException stopped() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the agent is being stopped");
    }
}
