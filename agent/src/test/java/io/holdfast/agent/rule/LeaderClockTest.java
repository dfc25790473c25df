package io.holdfast.agent.rule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaderClockTest {
    private static final long S = 1_000_000_000L;
    private static final LeaseTimes TIMES = LeaseTimes.fast();
    private static final LeaderClock CLOCK = LeaderClock.UNKNOWN.granted(7, -900 * S, 100 * S);

    @Test
    void theBoundIsCloseAndNeverAheadOfTheLeaderWhateverTheRatesOfBothClocks() {
        for (double host : new double[] {0.99, 1, 1.01}) {
            for (double leader : new double[] {0.99, 1, 1.01}) {
                for (long since : new long[] {-60 * S, -S, 0, S, 4 * S}) {
                    long truth = -900 * S + (long) (since * leader);
                    long bound = CLOCK.readAfter(TIMES, 100 * S + (long) (since * host), 105 * S)
                            .orElseThrow();
                    assertThat(bound).isBetween(truth - Math.abs(since) / 20, truth + 1);
                }
            }
        }
    }

    @Test
    void nothingIsToldWithoutAFreshGrant() {
        assertThat(LeaderClock.UNKNOWN.readAfter(TIMES, S, S)).isEmpty();
        assertThat(CLOCK.readAfter(TIMES, 101 * S, 105 * S + 1)).isEmpty();
    }

    @Test
    void onlyALaterGrantOrALaterLeaderCounts() {
        assertThat(CLOCK.granted(6, 0, 101 * S)).isEqualTo(CLOCK);
        assertThat(CLOCK.granted(7, -901 * S, 101 * S)).isEqualTo(CLOCK);
        assertThat(CLOCK.granted(8, -950 * S, 101 * S)).isEqualTo(new LeaderClock(8, -950 * S, 101 * S));
    }

    @Test
    void aLowerEpochCountsOnceTheHigherOneHasFallenSilent() {
        assertThat(CLOCK.granted(6, 0, 105 * S)).isEqualTo(CLOCK);
        assertThat(CLOCK.granted(6, 0, 106 * S)).isEqualTo(new LeaderClock(6, 0, 106 * S));
    }
}
