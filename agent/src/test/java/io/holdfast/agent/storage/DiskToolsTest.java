package io.holdfast.agent.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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

    @Test
    void aPatientQueryEndsAtARefusalOrWhenItsPatienceIsOver() {
        AtomicInteger tries = new AtomicInteger();
        assertThatThrownBy(() -> DiskTools.patiently(() -> {
                    tries.incrementAndGet();
                    return DiskTools.run(List.of("sh", "-c", "echo refused; false"));
                }))
                .hasMessage("refused");
        assertThat(tries).hasValue(1);

        assertThatThrownBy(() ->
                        DiskTools.patiently(() -> DiskTools.run(List.of("sleep", "60"), 1), Duration.ofSeconds(2)))
                .hasMessage("the storage has not answered for 2 s");
    }
}
