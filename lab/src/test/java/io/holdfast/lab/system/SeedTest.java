package io.holdfast.lab.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SeedTest {
    private static final Path HOME = Path.of("..");

    @Test
    void theLabAndTheTestCommandTakeTheSameSeedFromTheCommit() {
        String launcher = Shell.run("bash", "-c", """
                unset HOLDFAST_SEED; HOLDFAST_HOME=..
                . ../packaging/launcher/stories.sh; choose_seed; printenv HOLDFAST_SEED
                """);

        assertThat(Seed.choose(null, HOME)).isEqualTo(Long.parseLong(launcher.strip()));
    }

    @Test
    void aGivenSeedGoesFirstAndNoCheckoutIsNeeded(@TempDir Path empty) {
        assertThat(Seed.choose("4711", HOME)).isEqualTo(4711);
        assertThat(Seed.choose("", empty)).isZero();
        assertThatThrownBy(() -> Seed.choose("b79e", HOME)).hasMessageContaining("HOLDFAST_SEED=b79e");
    }

    @Test
    void aSingleTrialMeetsEachVariantWithSomeSeed() {
        assertThat(IntStream.range(0, 20).map(seed -> new Seed(seed).turn("work-power-cut", 1) % 3))
                .contains(0, 1, 2);
    }

    @Test
    void threeTrialsStillMeetThreeVariants() {
        Seed seed = new Seed(7);

        assertThat(IntStream.rangeClosed(1, 3).map(trial -> seed.turn("move", trial) % 3))
                .containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void aCaseAloneHasTheDelaysThatItHadAmongOthers() {
        Seed among = new Seed(7);
        among.delayMillis("other", 3_000);

        assertThat(among.delayMillis("kill", 3_000))
                .isEqualTo(new Seed(7).delayMillis("kill", 3_000))
                .isNotEqualTo(new Seed(8).delayMillis("kill", 3_000))
                .isNotEqualTo(among.delayMillis("kill", 3_000));
    }
}
