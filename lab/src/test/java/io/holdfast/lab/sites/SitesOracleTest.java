package io.holdfast.lab.sites;

import static io.holdfast.lab.sites.NumberedGuest.seed;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.sites.NumberedGuest.Content;
import io.holdfast.lab.sites.SitesFigures.Harm;
import io.holdfast.lab.sites.SitesOracle.Boot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The bench of two sites believes its oracle, so each planted fault must show. */
class SitesOracleTest {
    private final SitesOracle oracle = new SitesOracle();
    private final SitesOracle.Host first = oracle.hostAt("east");
    private final SitesOracle.Host second = oracle.hostAt("east");
    private final SitesOracle.Host far = oracle.hostAt("west");

    @BeforeEach
    void aGuestHasWrittenThreeBlocks() {
        oracle.guard("vm");
        scan(first, 1, "1 running");
        tell(first, 1, "says vm B a 40 0 0 0 0", "says vm W a 1", "says vm W a 2", "says vm W a 3");
    }

    @Test
    void aLiveMigrationAndASwitchOverAreNoHarm() {
        scan(second, 3, "2 running incoming");
        scan(first, 3, "1 running");
        tell(first, 4, "scanned");
        assertThat(harms()).isEmpty();

        oracle.mayEnd("vm");
        tell(second, 5, "scanned");
        boot(far, 1, 2, 3);
        assertThat(harms()).isEmpty();
    }

    @Test
    void aPointWithAHoleIsTorn() {
        oracle.mayEnd("vm");
        boot(far, 1, 3);
        assertThat(harms()).containsExactly(Harm.TORN_POINTS);
    }

    @Test
    void anOlderPointIsWholeButLacksWrites() {
        Boot former = oracle.latest("vm").orElseThrow();
        oracle.mayEnd("vm");
        boot(far, 1, 2);
        assertThat(harms()).isEmpty();
        assertThat(SitesOracle.firstMissing(oracle.latest("vm").orElseThrow().found, former))
                .isPresent();
    }

    @Test
    void anUnsentWriteOfTheLostSiteTearsALaterPoint() {
        boot(far, 1, 2);
        int others = seed(1, 0xa) + seed(2, 0xa) + seed(4, 0xb);
        assertThat(oracle.whole(new Content(64, 4, 0xb, 0, others + seed(3, 0xb))))
                .isTrue();
        assertThat(oracle.whole(new Content(64, 4, 0xb, 0, others + seed(3, 0xa))))
                .isFalse();
    }

    @Test
    void aQemuAtEachSiteCountsUnlessOneIsFrozen() {
        scan(first, 5, "1 frozen");
        scan(first, 7, "1 frozen");
        scan(far, 7, "6 running");
        assertThat(harms()).isEmpty();

        scan(first, 8, "1 running");
        scan(first, 9, "1 running");
        scan(far, 9, "6 running");
        assertThat(harms()).containsExactly(Harm.TWO_SITES);
    }

    @Test
    void aLateWriteOfTheFormerBootIsASecondWriter() {
        oracle.mayEnd("vm");
        boot(second, 1, 2, 3);
        tell(first, 12, "says vm W a 4");
        assertThat(harms()).containsExactly(Harm.TWO_WRITERS);
    }

    @Test
    void aGuestThatEndsUnaskedCountsOnce() {
        tell(first, 2, "scanned");
        assertThat(harms()).containsExactly(Harm.GUESTS_ENDED);
        assertThat(harms()).isEmpty();
    }

    /** At second 10, another boot finds these writes of the first one. */
    private static void boot(SitesOracle.Host host, int... numbers) {
        int digest = Arrays.stream(numbers).map(number -> seed(number, 0xa)).sum();
        scan(host, 10, "9 running");
        tell(host, 10, "says vm B b 40 %x a 0 %x".formatted(numbers[numbers.length - 1], digest));
    }

    private static void scan(SitesOracle.Host host, int second, String startAndTraits) {
        tell(host, second, "qemu vm 100 " + startAndTraits, "scanned");
    }

    private static void tell(SitesOracle.Host host, int second, String... lines) {
        Arrays.stream(lines).forEach(line -> host.take(second + " " + line, second * 1000L));
    }

    private List<Harm> harms() {
        List<Harm> harms = new ArrayList<>();
        oracle.judge((harm, _) -> harms.add(harm));
        return harms;
    }
}
