package io.holdfast.agent.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.storage.VolumeStore.Usage;
import org.junit.jupiter.api.Test;

class SpaceFloorTest {
    private long free = 1000;
    private int looks;

    @Test
    void writesStopAtTheLastTwentiethWithFewLooks() {
        SpaceFloor floor = new SpaceFloor(Integer.MAX_VALUE);
        SpaceFloor.Gauge gauge = () -> {
            looks++;
            return new Usage(1000, free);
        };
        for (int write = 0; write < 2000; write++) {
            free -= floor.allows(1, true, gauge) ? 1 : 0;
        }
        assertThat(free).isEqualTo(50);
        assertThat(looks).isLessThan(15);
    }

    @Test
    void aSilentDatastoreHasTheRoomThatItLastTold() {
        SpaceFloor floor = new SpaceFloor(0);
        SpaceFloor.Gauge silent = () -> new Usage(0, 0);
        assertThat(floor.allows(5000, true, silent)).isTrue();
        assertThat(floor.allows(30, true, () -> new Usage(1000, 100))).isTrue();
        assertThat(floor.allows(21, true, silent)).isFalse();
        assertThat(floor.allows(20, true, silent)).isTrue();
    }
}
