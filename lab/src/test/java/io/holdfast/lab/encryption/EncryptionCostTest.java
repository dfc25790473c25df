package io.holdfast.lab.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EncryptionCostTest {
    private static final EncryptionCost.Times QUIET = times(1000, 500L, 510L, 520L);

    private static EncryptionCost.Times times(long orderedMillis, Long... startMillis) {
        return new EncryptionCost.Times(orderedMillis, 0, List.of(startMillis));
    }

    @Test
    void stallsAreNoCost() {
        assertThat(new EncryptionCost(QUIET, times(1000, 4000L, 600L, 9000L)).tooSlow())
                .isFalse();
    }

    @Test
    void aSlowerStartOrALaterOrderIsACost() {
        assertThat(new EncryptionCost(QUIET, times(1000, 820L, 4000L, 9000L)).tooSlow())
                .isTrue();
        assertThat(new EncryptionCost(QUIET, times(1320, 500L, 510L, 520L)).tooSlow())
                .isTrue();
    }
}
