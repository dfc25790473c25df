package io.holdfast.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The extensions reach classes that do not name them. */
class ExtensionsTest {
    static class Hangs {
        @Test
        void forEver() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @Test
        void again() throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    static class Fails {
        @Test
        void atOnce() {
            throw new AssertionError("as it should");
        }
    }

    private record Outcome(List<String> failures, String printed) {}

    @Test
    void aClassThatHangsFailsAtItsLimitAndShowsWhereItHung() {
        Outcome outcome = run(Hangs.class, 1);

        assertThat(outcome.failures())
                .as("the test that hung, the next one, and the class")
                .hasSize(3)
                .last()
                .asString()
                .contains("Hangs has passed its time limit of 1 s");
        assertThat(outcome.printed()).contains("CountDownLatch.await", "ExtensionsTest$Hangs.");
    }

    @Test
    void aFailurePrintsTheLongestStall() {
        Outcome outcome = run(Fails.class, 600);

        assertThat(outcome.failures()).containsExactly("java.lang.AssertionError: as it should");
        assertThat(outcome.printed()).matches("Longest stall before the failure of Fails.atOnce: \\d+ ms\n");
    }

    @Test
    void theMeterSeesAProcessThatStoodStill() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process meter = new ProcessBuilder(java, "-cp", "target/classes", StallMeter.class.getName()).start();
        try (BufferedReader stalls = meter.inputReader()) {
            assertThat(stalls.readLine()).isEqualTo("0");
            // Until the meter has begun to tick, a stop goes unseen.
            Process stops = new ProcessBuilder(
                            "sh",
                            "-c",
                            "while kill -STOP $0; do sleep 0.4; kill -CONT $0; sleep 0.1; done",
                            String.valueOf(meter.pid()))
                    .start();

            assertThat(stalls.lines().mapToLong(Long::parseLong).anyMatch(millis -> millis >= 380))
                    .isTrue();
            stops.destroy();
        } finally {
            meter.destroyForcibly();
        }
    }

    private static Outcome run(Class<?> test, int limitSeconds) {
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(test))
                                    .configurationParameter(ClassTimeLimit.SECONDS, String.valueOf(limitSeconds))
                                    .build(),
                            summary);
        } finally {
            System.setOut(out);
        }
        return new Outcome(
                summary.getSummary().getFailures().stream()
                        .map(failure -> failure.getException().toString())
                        .toList(),
                printed.toString(StandardCharsets.UTF_8));
    }
}
