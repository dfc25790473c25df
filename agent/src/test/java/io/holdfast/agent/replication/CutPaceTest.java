package io.holdfast.agent.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CutPaceTest {
    @ParameterizedTest
    @ValueSource(longs = {400, 3600, 50_000, 100_000})
    void steadyWritesAreCutLongBeforeTheyOutgrowASpool(long bytesPerMilli) {
        CutPace pace = new CutPace(0);
        long cut = 5000;
        pace.round(cut * bytesPerMilli, 1L << 30, cut);
        int cuts = 0;
        for (int look = 0; look < 100; look++) {
            long now = pace.lookMillis();
            long backlog = (now - cut) * bytesPerMilli;
            if (pace.due(backlog, now)) {
                assertThat(backlog).isBetween(32L << 20, 64L << 20);
                pace.round(backlog, 1L << 30, now);
                cut = now;
                cuts++;
            }
        }
        assertThat(cuts).isGreaterThan(3);
    }
}
