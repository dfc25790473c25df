package io.holdfast.agent.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskToolsTest {
    @Test
    void workIsGivenUpOnlyWhenItStandsStill() throws Exception {
        Duration standstill = Duration.ofMillis(200);
        List<String> busy = List.of(
                "bash", "-c", "while ((SECONDS < 2)); do read -r line </proc/uptime; sleep 0.01; done; echo whole");
        assertThat(DiskTools.work(busy, UnknownDriver.NONE, Duration.ofMillis(900)))
                .isEqualTo("whole");
        assertThatThrownBy(() -> DiskTools.work(List.of("sleep", "60"), UnknownDriver.NONE, standstill))
                .hasMessageContaining("has not answered");
    }
}
