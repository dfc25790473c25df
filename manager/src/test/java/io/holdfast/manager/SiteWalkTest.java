package io.holdfast.manager;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After any history, the product's own advice gets each VM with whole disks running at exactly one site. */
class SiteWalkTest {
    /** In 187, a restore leaves a plan without a primary. HOLDFAST_SITE_WALK=FIRST-LAST chooses others. */
    static LongStream seeds() {
        String ranges = System.getenv().getOrDefault("HOLDFAST_SITE_WALK", "1-6,187-187");
        return Stream.of(ranges.split(","))
                .map(range -> range.split("-", 2))
                .flatMapToLong(ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[1])));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theAdviceLeadsOut(long seed, @TempDir Path directory) {
        List<String> log = new ArrayList<>();
        try (TaskWorld world = new TaskWorld(directory)) {
            new SiteWalk(world.sites(), seed, log).play();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "history " + seed + ": " + failure.getMessage() + "\n" + String.join("\n", log), failure);
        }
    }
}
