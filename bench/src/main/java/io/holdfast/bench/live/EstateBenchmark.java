package io.holdfast.bench.live;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * {@code ./holdfast bench estate}: whether a scrape and the report grow no faster than the number of VMs, and delay no
 * failover.
 */
public final class EstateBenchmark {
    private static final int HOSTS = 1000;
    private static final int VMS_EACH = 20;
    private static final int FACTOR = 10;
    private static final int MOST_GROWTH = 12;
    private static final int WARM_UPS = 10;
    private static final int SAMPLES = 11;

    /** The kernel counts processor time in steps of 10 ms. */
    private static final Duration SHORTEST_SAMPLE = Duration.ofMillis(500);

    private static final List<String> PATHS = List.of("/metrics", "/report");

    private static final int FAILOVERS = 3;
    /** One interval of the reports, by which any two failovers may differ. */
    private static final int MAX_DELAY_MILLIS = 500;

    /**
     * Medians, in milliseconds.
     *
     * @param reads the manager's processor time for each path
     * @param failover from a host's last report to the last start of its VMs
     * @param busyFailover the same while each path is asked for without a pause
     */
    record Times(List<Double> reads, long failover, long busyFailover) {}

    private EstateBenchmark() {}

    /** Measures and prints. Gives the exit code: 0 all targets are kept, 1 not, or broken off. */
    public static int run() {
        System.setProperty("org.jooq.no-logo", "true");
        System.setProperty("org.jooq.no-tips", "true");
        Path home = Path.of(System.getProperty("holdfast.home", ".")).toAbsolutePath();
        Path directory = home.resolve("bench/target/estate-" + System.currentTimeMillis());
        try {
            List<Double> few =
                    measure(home, directory, HOSTS / FACTOR, SAMPLES, 1).reads();
            Times large = measure(home, directory, HOSTS, SAMPLES, FAILOVERS);
            List<Double> many = large.reads();
            boolean met = true;
            for (int at = 0; at < PATHS.size(); at++) {
                double growth = many.get(at) / few.get(at);
                System.out.printf(
                        Locale.ROOT,
                        "GET %-8s %,d VMs: %.0f ms of processor; %,d VMs: %.0f ms; %.1f times (target: under %d)%n",
                        PATHS.get(at),
                        HOSTS / FACTOR * VMS_EACH,
                        few.get(at),
                        HOSTS * VMS_EACH,
                        many.get(at),
                        growth,
                        MOST_GROWTH);
                met &= growth < MOST_GROWTH;
            }
            System.out.printf(
                    Locale.ROOT,
                    "A failover takes %d ms, and %d ms beside both (target: at most %d ms more)%n",
                    large.failover(),
                    large.busyFailover(),
                    MAX_DELAY_MILLIS);
            return met && large.busyFailover() - large.failover() <= MAX_DELAY_MILLIS ? 0 : 1;
        } catch (IOException | RuntimeException failure) {
            System.err.println("holdfast: " + failure.getMessage() + ". See " + directory.resolve("manager.log"));
            return 1;
        }
    }

    /** @param failovers so many are timed alone, and as many beside the reads */
    static Times measure(Path home, Path directory, int hosts, int samples, int failovers) throws IOException {
        Files.createDirectories(directory);
        Times times;
        try (ManagerUnderLoad manager = new ManagerUnderLoad(home, directory, false);
                PlayedFleet fleet = new PlayedFleet(manager)) {
            PlayedFleet.await("the manager leads", manager::leads);
            // Each failover would wait 30 s for writes in flight, and any delay would hide in that wait.
            fleet.build(hosts, VMS_EACH, false);
            String lastVm = "host" + (hosts - 1) + "-vm" + (VMS_EACH - 1);
            List<Double> reads = PATHS.stream()
                    .map(path -> measure(manager, path, lastVm, samples))
                    .toList();
            long[] quiet = new long[failovers];
            long[] busy = new long[failovers];
            for (int trial = 0; trial < failovers; trial++) {
                quiet[trial] = timeFailover(manager, fleet, List.of());
                busy[trial] = timeFailover(manager, fleet, PATHS);
            }
            times = new Times(reads, median(quiet), median(busy));
        }
        LiveBenchmark.delete(directory);
        return times;
    }

    /** Cuts the power of the first living host, while these paths are read. */
    private static long timeFailover(ManagerUnderLoad manager, PlayedFleet fleet, List<String> paths)
            throws IOException {
        PlayedAgent victim =
                fleet.agents.stream().filter(PlayedAgent::powered).findFirst().orElseThrow();
        int all = fleet.running();
        AtomicBoolean over = new AtomicBoolean();
        try (ExecutorService readers = Executors.newCachedThreadPool()) {
            paths.forEach(path -> readers.execute(() -> {
                while (!over.get()) {
                    Optional<String> _ = manager.readText(path);
                }
            }));
            try {
                fleet.cut(List.of(victim));
                PlayedFleet.await("the VMs of " + victim.name + " run again", () -> fleet.running() >= all);
            } finally {
                over.set(true);
            }
        }
        fleet.awaitHealthy();
        return fleet.lastStart() - victim.reportedWallMillis;
    }

    private static long median(long[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    private static double measure(ManagerUnderLoad manager, String path, String lastVm, int samples) {
        Runnable read = () -> PlayedFleet.await(
                path + " is served with the last VM",
                () -> manager.readText(path)
                        .filter(text -> text.contains('"' + lastVm + '"'))
                        .isPresent());
        IntStream.range(0, WARM_UPS).forEach(_ -> read.run());
        return median(LongStream.generate(() -> sampleCpuNanos(manager, read))
                        .limit(samples)
                        .toArray())
                / 1e6;
    }

    /** The hosts' reports cost processor time too, so what an equally long rest takes is subtracted. */
    private static long sampleCpuNanos(ManagerUnderLoad manager, Runnable read) {
        long begun = System.nanoTime();
        long before = manager.cpuNanos();
        int reads = 0;
        do {
            read.run();
            reads++;
        } while (System.nanoTime() - begun < SHORTEST_SAMPLE.toNanos());
        long after = manager.cpuNanos();
        long ended = System.nanoTime();
        PlayedFleet.await("the rest is over", () -> System.nanoTime() - ended >= ended - begun);
        double resting = (manager.cpuNanos() - after) / (double) (System.nanoTime() - ended);
        return Math.round((after - before - resting * (ended - begun)) / reads);
    }
}
