package io.holdfast.bench.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveBenchmarkTest {
    @Test
    void aScrapeAndTheReportOfPlayedVmsAreTimed(@TempDir Path estate) throws Exception {
        EstateBenchmark.Times times = EstateBenchmark.measure(Path.of(".."), estate.resolve("run"), 6, 3, 1);
        assertThat(times.reads()).hasSize(2).allMatch(millis -> millis > 0);
        assertThat(times.failover()).isPositive();
        assertThat(times.busyFailover()).isPositive();
    }

    /** The rack dies under a new leader, which knows the host that died before only from its witnesses. */
    @Test
    void aRealManagerRestartsVmsOnSmallReports(@TempDir Path directory) throws Exception {
        Map<String, Double> figures = measure(directory, "--hosts", "16", "--vms", "2", "--seconds", "1", "--starve");
        assertThat(figures)
                .containsKeys("host", "rack", "stop", "recovered")
                .containsEntry("shed", 0.0)
                .containsEntry("fenced", 0.0)
                .containsEntry("twice", 0.0);
        assertThat(figures.get("report")).as("bytes; 2,800 with all slots").isLessThan(1500);
    }

    /** From 200 hosts on, reports are read in batches. */
    @Test
    void aFullClusterGetsOverARestartAndALostRack(@TempDir Path directory) throws Exception {
        assertThat(measure(directory, "--hosts", "250", "--vms", "2", "--seconds", "1"))
                .containsKeys("host", "rack")
                .containsEntry("fenced", 0.0)
                .containsEntry("twice", 0.0);
    }

    private static Map<String, Double> measure(Path directory, String... options) throws Exception {
        return LiveBenchmark.measure(Path.of(".."), directory, LiveOptions.of(List.of(options))).stream()
                .collect(Collectors.toMap(LiveBenchmark.Figure::benchmark, LiveBenchmark.Figure::value));
    }

    @Test
    void aShedRequestIsNoFailureButAnErrorIs(@TempDir Path directory) throws Exception {
        try (ManagerUnderLoad manager = new ManagerUnderLoad(Path.of(".."), directory, false)) {
            manager.kill();
            Files.writeString(
                    Files.createDirectories(directory.resolve("state")).resolve("root.key"), "key");
            HttpServer server =
                    HttpServer.create(new InetSocketAddress("127.0.0.1", manager.restPort), 0, "/", call -> {
                        call.sendResponseHeaders(
                                Integer.parseInt(call.getRequestURI().getQuery()), -1);
                        call.close();
                    });
            server.start();
            try {
                assertThat(manager.serves("/search?200")).isTrue();
                assertThat(manager.serves("/search?503")).isFalse();
                assertThatThrownBy(() -> manager.serves("/search?500")).isInstanceOf(UncheckedIOException.class);
            } finally {
                server.stop(0);
            }
        }
    }

    @Test
    void wrongOptionsStartNothing() {
        assertThat(LiveBenchmark.run(List.of("--hosts", "1"))).isEqualTo(2);
        assertThat(LiveBenchmark.run(List.of("--vms"))).isEqualTo(2);
        assertThat(LiveBenchmark.run(List.of("--json", "no/such/folder.json"))).isEqualTo(2);
    }

    @Test
    void severalRunsGiveTheMedianButHideNoHarm() {
        assertThat(ofRuns("cpu", 9, 1, 2)).isEqualTo(2);
        assertThat(ofRuns("twice", 0, 1, 0)).isEqualTo(1);
    }

    private static double ofRuns(String name, double... values) {
        return DoubleStream.of(values)
                .mapToObj(value -> new LiveBenchmark.Figure(name, "", value, ""))
                .reduce(LiveBenchmark.Figure::and)
                .orElseThrow()
                .value();
    }
}
