package io.holdfast.bench.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveBenchmarkTest {
    /** The rack dies under a new leader, which knows the host that died before only from its witnesses. */
    @Test
    void aRealManagerRestartsVmsOnSmallReports(@TempDir Path directory) throws Exception {
        Map<String, Double> figures = LiveBenchmark.measure(Path.of(".."), directory, 16, 2, 1, null, true).stream()
                .collect(Collectors.toMap(LiveBenchmark.Figure::benchmark, LiveBenchmark.Figure::value));
        assertThat(figures)
                .containsKeys("host", "rack")
                .containsEntry("fenced", 0.0)
                .containsEntry("twice", 0.0);
        assertThat(figures.get("report")).as("bytes; 2,800 with all slots").isLessThan(1500);
    }

    @Test
    void wrongOptionsStartNothing() {
        assertThat(LiveBenchmark.run(List.of("--hosts", "1"), false)).isEqualTo(2);
        assertThat(LiveBenchmark.run(List.of("--vms"), false)).isEqualTo(2);
    }
}
