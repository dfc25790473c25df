package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Violation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The simulator must be able to fail: it finds each broken rule within a bounded number of seeds (table in
 * docs/development/simulator.md).
 */
class SabotageTest {
    private static final int SEEDS = 2000;
    /** Histories that run side by side, so that no core looks at seeds far behind the one that shows it. */
    private static final int BLOCK = 8;

    /** Prints the row of the table in docs/development/simulator.md, with the seed that has found it. */
    @ParameterizedTest
    @EnumSource(Sabotage.class)
    void isFound(Sabotage sabotage) {
        Options options = sabotage.options();
        History.Outcome found = null;
        long first = Traps.firstSeed(sabotage);
        for (long from = first; found == null && from < first + SEEDS; from += BLOCK) {
            found = LongStream.range(from, from + BLOCK)
                    .parallel()
                    .mapToObj(seed -> History.run(seed, options, sabotage.rules(), Traps.of(sabotage), false))
                    .filter(outcome -> outcome.violation() != null && sabotage.shownBy(outcome.violation()))
                    .findFirst()
                    .orElse(null);
        }
        assertThat(found).as("not found in " + SEEDS + " seeds").isNotNull();
        assertThat(History.run(
                                Objects.requireNonNull(found).seed(),
                                options,
                                ProductRules.REAL,
                                found.schedule(),
                                false)
                        .violation())
                .as("the same history without the sabotage")
                .isNull();
        Violation violation = Objects.requireNonNull(found).violation();
        System.out.println("| " + text(sabotage) + " | " + found.seed() + " | `"
                + Objects.requireNonNull(violation).invariant() + "` |");
    }

    private static String text(Sabotage sabotage) {
        return sabotage.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    @Test
    void thereAreAtLeastTwenty() {
        assertThat(List.of(Sabotage.values())).hasSizeGreaterThanOrEqualTo(20);
    }

    @Test
    void theTableInTheDocumentationNamesThemAll() throws IOException {
        List<String> rows = Files.readString(Path.of("../docs/development/simulator.md"), StandardCharsets.UTF_8)
                .lines()
                .dropWhile(line -> !line.startsWith("| sabotage |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("| "))
                .map(line -> line.substring(2, line.indexOf(" |", 2)))
                .toList();
        assertThat(rows)
                .containsExactlyElementsOf(
                        Arrays.stream(Sabotage.values()).map(SabotageTest::text).toList());
    }
}
