package io.holdfast.testkit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Prints the longest stall with each failure. It counts from the start of the class, whose fixtures feel it too. */
public final class StallReport implements BeforeAllCallback, TestWatcher {
    private static final ExtensionContext.Namespace OWN = ExtensionContext.Namespace.create(StallReport.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        // JUnit closes it at the end of the class.
        context.getStore(OWN).put(StallMeter.class, new StallMeter(_ -> {}));
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        StallMeter meter = context.getStore(OWN).get(StallMeter.class, StallMeter.class);
        if (meter != null) {
            System.out.printf(
                    "Longest stall before the failure of %s.%s: %d ms%n",
                    context.getRequiredTestClass().getSimpleName(),
                    context.getRequiredTestMethod().getName(),
                    meter.longestMillis());
        }
    }
}
