package io.holdfast.protocol.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class SiteRulesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Set<String> VM = Set.of("vm");

    @Test
    void eitherLegHoldsTheLeaseAndALateGrantShortensNothing() {
        SiteLeaseRule lease = SiteLeaseRule.NONE
                .granted(false, SECOND)
                .granted(true, 9 * SECOND)
                .granted(true, SECOND);
        assertThat(lease.untilNanos(SiteLeaseRule.lossNanos(3500))).isEqualTo(39 * SECOND);
        assertThat(SiteLeaseRule.NONE.fresh(30 * SECOND, SECOND))
                .as("just after a boot")
                .isFalse();
    }

    @Test
    void everyWatchdogThatCountsResetsItsHostBeforeTheProof() {
        for (int reset = 0; SiteLeaseRule.backedBy(reset); reset += 500) {
            assertThat((SiteLeaseRule.lossNanos(reset) / 1e6 + reset) * 1.01 / 0.99)
                    .isLessThanOrEqualTo(SiteLeaseRule.EXPIRY_MILLIS);
        }
    }

    @Test
    void aPrimaryGuardsBeforeItPromisesAndLetsGoOnlyWhenTheStandbyHasHeard() {
        Pledge bound = Pledge.none(1).next(VM, _ -> true, 0, 0);
        assertThat(bound.promised()).isEmpty();
        assertThat(bound.next(VM, _ -> false, 0, 0)).isEqualTo(bound);
        Pledge promised = bound.next(VM, _ -> true, 0, 0);
        assertThat(promised.promised()).isEqualTo(VM);
        Pledge leaving = promised.next(Set.of(), _ -> true, promised.serial(), 0);
        assertThat(leaving.promised()).isEmpty();
        assertThat(leaving.next(Set.of(), _ -> true, promised.serial(), 0).bound())
                .isEqualTo(VM);
        assertThat(leaving.next(Set.of(), _ -> true, leaving.serial(), 0).bound())
                .isEmpty();
    }

    @Test
    void aRestoredPrimaryTakesBackThePromiseThatItHasForgotten() {
        Pledge restored = Pledge.none(1).next(Set.of(), _ -> true, 7, 0);
        assertThat(Reliance.none(1)
                        .heard(VM, 7)
                        .heard(restored.promised(), restored.serial())
                        .promised())
                .isEmpty();
    }

    @Test
    void aProofNeedsThisTurnsRevocationAndBothGiversQuiet() {
        Reliance seeks = Reliance.none(1).heard(VM, 1).seeking(true);
        assertThat(seeks.heard(Set.of(), 2)).isEqualTo(seeks);
        assertThat(seeks.answered(new Standing(1, 0)).withheld()).isFalse();
        Standing revoked = seeks.standing();
        Reliance waits = seeks.answered(revoked);
        assertThat(waits.proves(revoked, 35_000, 35_000)).isTrue();
        assertThat(waits.proves(revoked, 34_999, 35_000)).isFalse();
        assertThat(waits.proves(revoked, 35_000, 34_999)).isFalse();
        assertThat(waits.seeking(false).seeking(true).answered(revoked).proves(revoked, 35_000, 35_000))
                .isFalse();
    }
}
