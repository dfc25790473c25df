package io.holdfast.testkit;

import java.time.Duration;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives each test class a time limit. At the limit all threads are printed, the test is interrupted, and the class
 * fails. A class that does not even end then takes its JVM down, so that the run still comes to its summary.
 */
public final class ClassTimeLimit implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {
    /** {@code ./holdfast test} sets it for each stage. */
    static final String SECONDS = "holdfast.class.limit.seconds";

    private static final long DEFAULT_SECONDS = 1800;
    private static final ExtensionContext.Namespace OWN = ExtensionContext.Namespace.create(ClassTimeLimit.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        Duration limit = Duration.ofSeconds(
                context.getConfigurationParameter(SECONDS, Long::valueOf).orElse(DEFAULT_SECONDS));
        context.getStore(OWN).put(Watch.class, new Watch(context.getRequiredTestClass(), limit));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        failIfLate(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        failIfLate(context);
    }

    private static void failIfLate(ExtensionContext context) {
        Watch watch = context.getStore(OWN).get(Watch.class, Watch.class);
        if (watch != null && watch.late) {
            throw new AssertionError(watch.complaint);
        }
    }

    /** JUnit closes it at the end of the class. */
    private static final class Watch implements AutoCloseable {
        private final Thread tested = Thread.currentThread();
        private final String complaint;
        private final Thread timer;
        private volatile boolean late;

        Watch(Class<?> test, Duration limit) {
            complaint = "%s has passed its time limit of %d s. Its output has all threads."
                    .formatted(test.getSimpleName(), limit.toSeconds());
            timer = Thread.ofPlatform().name("class-time-limit").daemon().start(() -> watch(limit));
        }

        private void watch(Duration limit) {
            try {
                Thread.sleep(limit);
                late = true;
                System.out.println(complaint + threads());
                tested.interrupt();
                Thread.sleep(Duration.ofMinutes(1));
                System.out.flush();
                Runtime.getRuntime().halt(1);
            } catch (InterruptedException classHasEnded) {
                // Nothing is left to watch.
            }
        }

        private static String threads() {
            StringBuilder text = new StringBuilder();
            Thread.getAllStackTraces().forEach((thread, frames) -> {
                text.append("\n\"").append(thread.getName()).append("\" ").append(thread.getState());
                for (StackTraceElement frame : frames) {
                    text.append("\n\tat ").append(frame);
                }
            });
            return text.toString();
        }

        @Override
        public void close() {
            timer.interrupt();
        }
    }
}
