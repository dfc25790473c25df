package io.holdfast.lab.setups;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code lab bench setups} concludes from the logs of two hosts. */
final class LibvirtLogsTest {
    private static final String DOMAIN = "vm1-4689e476-5c45-3af8-ac09-ed5be308691c";
    private static final String OLD = "a".repeat(36);
    private static final String NEW = "b".repeat(36);

    private final Path first;
    private final Path second;
    private final LibvirtLogs logs;
    private final GuestTimeline timeline;

    LibvirtLogsTest(@TempDir Path first, @TempDir Path second) {
        this.first = first;
        this.second = second;
        logs = new LibvirtLogs(List.of(first, second));
        timeline = logs.of("vm1");
    }

    @Test
    void aRestartCountsFromTheStartThatSucceeded() throws IOException {
        starts(first, 0);
        writes(first, OLD, 500);
        starts(second, 4_000);
        starts(second, 9_000);
        writes(second, NEW, 9_700);
        writes(second, NEW, 10_200);
        starts(first, 20_000);

        assertThat(timeline.bootsAfter(1_000)).containsExactly(new GuestTimeline.Write(NEW, 9_700));
        assertThat(timeline.startBefore(timeline.bootsAfter(1_000).getFirst())).isEqualTo(9_000);
        assertThat(timeline.overlappingBoots()).isEmpty();
    }

    @Test
    void aLiveMigrationEndsNoGuest() throws IOException {
        writes(first, OLD, 500);
        starts(second, 2_000);
        writes(second, OLD, 3_000);

        assertThat(timeline.last()).contains(new GuestTimeline.Write(OLD, 3_000));
        assertThat(timeline.bootsAfter(1_000)).isEmpty();
    }

    @Test
    void anOldBootThatWritesAgainIsASecondWriter() throws IOException {
        writes(first, OLD, 500);
        writes(second, NEW, 9_000);
        writes(first, OLD, 13_000);

        assertThat(timeline.overlappingBoots()).containsExactly(OLD);
    }

    @Test
    void aPauseThatSpansTheFaultCountsAndAnEarlierOneDoesNot() throws IOException {
        for (long at : List.of(0L, 30_000L, 42_000L, 42_500L)) {
            writes(first, OLD, at);
        }

        assertThat(timeline.longestGapAfter(30_200)).isEqualTo(12_000);
    }

    @Test
    void halfALineWaitsForItsEnd() throws IOException {
        append(first, "-console.log", "ACK " + OLD.substring(0, 9), 100);
        append(first, "-console.log", OLD.substring(9) + " 1\n", 200);

        assertThat(timeline.last()).contains(new GuestTimeline.Write(OLD, 200));
    }

    private void starts(Path host, long at) throws IOException {
        append(host, ".log", "2027-01-01 10:00:00.000+0000: starting up libvirt version: 11.3.0\n", at);
    }

    private void writes(Path host, String boot, long at) throws IOException {
        append(host, "-console.log", "ACK " + boot + " 1\n", at);
    }

    private void append(Path host, String ending, String text, long at) throws IOException {
        Files.writeString(host.resolve(DOMAIN + ending), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        logs.look(at);
    }
}
