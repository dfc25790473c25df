package io.holdfast.simulator;

import static io.holdfast.simulator.Cut.cut;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.simulator.clusters.ClustersHistory;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Violation;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** VMs that change their cluster keep the invariants, and those can fail. */
class TwoClustersTest {
    @Test
    void vmsChangeTheirClusterAndNoInvariantBreaks() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int code = Main.run(new String[] {"--clusters", "8"}, out, out);
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains(" 0 violations")
                .doesNotContain(" 0 migrations");
        assertThat(code).isZero();
    }

    /** An observer has lost its storage before the guest ended, and shows a new leader the slot of that time. */
    @Test
    void aStaleSlotThatListsAVmWhichHasLeftPausesNoHa() {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        assertThat(Main.run(new String[] {"--clusters", "1", "--from", "8202073"}, nowhere, nowhere))
                .isZero();
    }

    private static void assertBreaks(String invariant, Cut... cuts) {
        ProductRules rules = new CutCore(cuts).rules();
        assertThat(LongStream.rangeClosed(1, 60)
                        .anyMatch(
                                seed -> ClustersHistory.run(seed, rules, false).violation() instanceof Violation found
                                        && found.invariant().equals(invariant)))
                .isTrue();
    }

    @Test
    void memoryThatStaysDueAfterItsGuestHasGoneOnIsCaught() {
        assertBreaks(
                "NoWriteIsLost",
                cut("Suspensions.running", "loadedBy", null),
                cut("Suspensions.mayHaveRun", "loadedBy", null));
    }

    @Test
    void aSealBeforeTheEndOfTheGuestIsCaught() {
        assertBreaks("NoWriteIsLost", cut("Departures.seal", "requireSilence", null));
    }
}
