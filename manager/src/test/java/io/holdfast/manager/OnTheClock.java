package io.holdfast.manager;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/**
 * Waits as Awaitility does, but advances the test's {@link TestClock} between two looks. Limits are in that clock's
 * time. What happens outside that clock, such as a change of leader in a pair, needs Awaitility.
 */
public final class OnTheClock {
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);
    /** Between those two, a pause is this part of the time that has passed. */
    private static final int PAUSE_PART = 20;

    private final TestClock clock = TestClock.ofThisTest();
    private final String what;
    private Duration limit = Duration.ofSeconds(10);
    private Duration lasting = Duration.ZERO;

    private OnTheClock(String what) {
        this.what = what;
    }

    public static OnTheClock await() {
        return await("the condition");
    }

    public static OnTheClock await(String what) {
        return new OnTheClock(what);
    }

    public OnTheClock atMost(Duration time) {
        limit = time;
        return this;
    }

    /** The condition must hold for so long without a break. */
    public OnTheClock during(Duration time) {
        lasting = time;
        return this;
    }

    public void until(Callable<Boolean> holds) {
        boolean _ = until(holds, held -> held);
    }

    public void untilAsserted(ThrowingRunnable assertion) {
        AtomicReference<@Nullable AssertionError> last = new AtomicReference<>();
        Callable<Boolean> holds = () -> {
            try {
                assertion.run();
                return true;
            } catch (AssertionError notYet) {
                last.set(notYet);
                return false;
            } catch (Exception | Error failure) {
                throw failure;
            } catch (Throwable other) {
                throw new IllegalStateException(other);
            }
        };
        try {
            until(holds);
        } catch (Late late) {
            throw new Late(late.getMessage() + ": " + last.get(), last.get());
        }
    }

    /** Gives the value that fits. */
    public <T extends @Nullable Object> T until(Callable<T> look, Predicate<? super T> fits) {
        long begun = clock.nanos();
        long heldSince = begun;
        boolean held = false;
        while (true) {
            clock.pass(Duration.ofNanos(Math.clamp(
                    (clock.nanos() - begun) / PAUSE_PART, SHORTEST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos())));
            long now = clock.nanos();
            T seen = call(look);
            heldSince = held ? heldSince : now;
            held = fits.test(seen);
            if (held && now - heldSince >= lasting.toNanos()) {
                return seen;
            }
            if (now - begun >= limit.toNanos()) {
                throw new Late("Waited " + limit + " in vain for " + what + "; the last look gave " + seen, null);
            }
        }
    }

    private static <T extends @Nullable Object> T call(Callable<T> look) {
        try {
            return look.call();
        } catch (RuntimeException failure) {
            throw failure;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** No {@link AssertionError}, which an outer wait would take for "not yet". */
    static final class Late extends RuntimeException {
        private Late(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
