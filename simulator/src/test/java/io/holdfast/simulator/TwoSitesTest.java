package io.holdfast.simulator;

import static io.holdfast.simulator.Cut.cut;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.inventory.Replica;
import io.holdfast.protocol.site.Reliance;
import io.holdfast.protocol.site.Standing;
import io.holdfast.simulator.sites.SitesHistory;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Violation;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A plan at two sites keeps its invariants, and each of them can fail. */
class TwoSitesTest {
    @Test
    void theHomeMovesAndNoInvariantBreaks() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int code = Main.run(new String[] {"--sites", "3", "--from", "244"}, out, out);
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains(" 0 violations")
                .doesNotContain(" 0 moves");
        assertThat(code).isZero();
    }

    private static void assertBreaks(String invariant, ProductRules rules) {
        assertThat(LongStream.rangeClosed(2, 100)
                        .anyMatch(seed -> SitesHistory.run(seed, rules, false).violation() instanceof Violation found
                                && found.invariant().equals(invariant)))
                .isTrue();
    }

    @Test
    void aSiteThatStartsWithoutAskingAfterItsReturnIsCaught() {
        assertBreaks("NeverAtBothSites", new CutCore(cut("HomeGuard.why", "startsHeld", false)).rules());
    }

    @Test
    void soIsOneThatOnlyWakesWithoutAsking() {
        assertBreaks("NeverAtBothSites", new CutCore(cut("ParkedRuns", "awaitsHome", null)).rules());
    }

    @Test
    void aStandbyThatDoesNotWaitForTheSiteLeaseIsCaught() {
        assertBreaks("NeverAtBothSites", new ProductRules() {
            @Override
            public boolean siteLeaseExpired(
                    Reliance reliance, Standing atWitness, long witnessQuietMillis, long quietMillis) {
                return reliance.withheld();
            }
        });
    }

    @Test
    void aReplicaThatStartsWithoutSettlingIsCaught() {
        assertBreaks("StartsFromWholePoint", new ProductRules() {
            @Override
            public Step step(State state, Event event) {
                Step step = super.step(state, event);
                List<Change> skipped = step.state().vms().values().stream()
                        .filter(vm -> vm.part().role() == Replica.Role.SETTLING)
                        .<Change>map(vm -> new Change.PutVm(vm.withDisks(vm.guestDisks())
                                .withReplica(vm.part().as(Replica.Role.PRIMARY))))
                        .toList();
                return skipped.isEmpty()
                        ? step
                        : new Step(
                                State.recall(
                                        step.state().stored().apply(skipped),
                                        step.state().memory()),
                                Stream.concat(step.changes().stream(), skipped.stream())
                                        .toList(),
                                step.commands(),
                                null);
            }
        });
    }
}
