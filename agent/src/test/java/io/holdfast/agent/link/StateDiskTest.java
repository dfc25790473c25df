package io.holdfast.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.Report;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDiskTest {
    private static Report report(StateDisk disk) {
        Report.Builder report = Report.newBuilder();
        disk.addTo(report);
        return report.build();
    }

    @Test
    void aDiskThatTakesNoWriteIsReported(@TempDir Path writable) {
        assertThat(report(new StateDisk(writable, Runnable::run)).getDiskReadOnly())
                .isFalse();
        // Not even root can make a file there.
        assertThat(report(new StateDisk(Path.of("/proc"), Runnable::run)).getDiskReadOnly())
                .isTrue();
    }

    @Test
    void aDiskThatHangsHoldsUpNoReport(@TempDir Path directory) {
        assertThat(report(new StateDisk(directory, _ -> {})).getDiskTotalBytes())
                .isPositive();
    }
}
