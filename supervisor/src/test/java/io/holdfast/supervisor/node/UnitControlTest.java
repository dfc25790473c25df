package io.holdfast.supervisor.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class UnitControlTest {
    @Test
    void aUnitWhoseStartIsQueuedHasNotEnded() {
        assertThat(UnitControl.alive("ActiveState=inactive\nJob=412\n")).isTrue();
        assertThat(UnitControl.alive("ActiveState=activating\nJob=\n")).isTrue();
        assertThat(UnitControl.alive("ActiveState=inactive\nJob=\n")).isFalse();
        assertThat(UnitControl.alive("ActiveState=failed\nJob=\n")).isFalse();
    }
}
