package io.holdfast.agent.link;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.system.MemoryFolders;
import io.holdfast.protocol.agent.Report;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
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

    @Test
    void onAFullDiskNoStartFitsAndAGuestCanStillLeave(@TempDir Path directory) throws IOException {
        MemoryFolders.mount(directory, 48 << 20);
        try {
            assertThat(report(new StateDisk(directory, Runnable::run)).getDiskReadOnly())
                    .isFalse();
            RunJournal journal = new RunJournal(directory);
            EpochMemory epochs = new EpochMemory(directory);
            journal.starting(
                    RunJournal.Entry.open("vm", 1, "vm", Set.of("store"), "boot", RunJournal.Phase.RUNNING, 0));
            for (int round = 1; round <= 10; round++) {
                fill(directory);
                assertThat(epochs.accept(round)).isTrue();
                fill(directory);
                assertThat(journal.handOver("vm", 1, 1 + round)).isTrue();
                assertThat(report(new StateDisk(directory, Runnable::run)).getDiskReadOnly())
                        .isTrue();
            }
            assertThat(new RunJournal(directory).find("vm", 1).orElseThrow().spentTarget())
                    .isEqualTo(11);
        } finally {
            MemoryFolders.unmount(directory);
        }
    }

    /** As a log does that takes each block that becomes free. */
    private static void fill(Path directory) {
        assertThatIOException().isThrownBy(() -> {
            try (OutputStream log = Files.newOutputStream(directory.resolve("log"), CREATE, APPEND)) {
                while (true) {
                    log.write(new byte[1 << 16]);
                }
            }
        });
    }
}
