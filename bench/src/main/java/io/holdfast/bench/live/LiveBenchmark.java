package io.holdfast.bench.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code ./holdfast bench live}: what a real manager costs under many hosts, and how fast it restarts their VMs. */
public final class LiveBenchmark {
    private static final int RACK_HOSTS = 25;
    private static final int SAMPLES = 21;

    private static final double STARVED_CORES = 0.2;
    /** Of these, one bad run is too many. */
    private static final Set<String> HARM = Set.of("fenced", "twice");

    /**
     * One result.
     *
     * @param benchmark its name for programs
     * @param value the median of the runs; of a harm, the worst
     */
    public record Figure(String benchmark, String what, double value, String unit, List<Double> runs) {
        Figure(String benchmark, String what, double value, String unit) {
            this(benchmark, what, value, unit, List.of(value));
        }

        Figure and(Figure later) {
            List<Double> all = Stream.concat(runs.stream(), later.runs.stream()).toList();
            List<Double> sorted = all.stream().sorted().toList();
            double median = (sorted.get((all.size() - 1) / 2) + sorted.get(all.size() / 2)) / 2;
            return new Figure(benchmark, what, HARM.contains(benchmark) ? sorted.getLast() : median, unit, all);
        }
    }

    private final ManagerUnderLoad manager;
    private final PlayedFleet fleet;
    private final List<Figure> figures = new ArrayList<>();

    private LiveBenchmark(ManagerUnderLoad manager, PlayedFleet fleet) {
        this.manager = manager;
        this.fleet = fleet;
    }

    /** Measures and prints. Gives the exit code: 0 measured, 1 broken off, 2 wrong usage. */
    public static int run(List<String> arguments) {
        LiveOptions options;
        try {
            options = LiveOptions.of(arguments);
        } catch (IllegalArgumentException wrong) {
            System.err.println("holdfast: " + wrong.getMessage() + ". See ./holdfast bench --help");
            return 2;
        }
        System.setProperty("org.jooq.no-logo", "true");
        System.setProperty("org.jooq.no-tips", "true");
        Path home = Path.of(System.getProperty("holdfast.home", ".")).toAbsolutePath();
        // Not in /tmp, which may be memory: every decision waits for a flush.
        Path directory = home.resolve("bench/target/live-" + System.currentTimeMillis());
        try {
            Map<String, Figure> figures = new LinkedHashMap<>();
            for (int run = 0; run < options.runs(); run++) {
                Files.createDirectories(directory);
                measure(home, directory, options).forEach(each -> figures.merge(each.benchmark(), each, Figure::and));
                delete(directory);
            }
            String json = new JsonMapper().writeValueAsString(Map.of("results", figures.values()));
            if (options.printsJson()) {
                System.out.println(json);
            } else {
                print(figures.values(), System.out);
            }
            if (options.file() instanceof Path file) {
                Files.writeString(file, json + "\n");
            }
            return 0;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            System.err.println("holdfast: " + failure.getMessage() + ". See " + directory.resolve("manager.log"));
            return 1;
        }
    }

    private static void print(Collection<Figure> figures, PrintStream out) {
        figures.forEach(each -> out.printf(Locale.ROOT, "%-66s %10.2f %s%n", each.what(), each.value(), each.unit()));
    }

    static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    static List<Figure> measure(Path home, Path directory, LiveOptions options)
            throws IOException, InterruptedException {
        Path console = options.console() ? ConsoleBenchmark.built(home) : null;
        int seconds = options.seconds();
        try (CpuLimit limit = new CpuLimit();
                ManagerUnderLoad manager = new ManagerUnderLoad(home, directory, options.records());
                PlayedFleet fleet = new PlayedFleet(manager)) {
            PlayedFleet.await("the manager leads", manager::leads);
            fleet.build(options.hosts(), options.vmsEach());
            LiveBenchmark bench = new LiveBenchmark(manager, fleet);
            bench.steady(seconds);
            bench.latency("page", "GET /vms, first 100 (median)", _ -> manager.get("/vms?limit=100"));
            bench.search();
            bench.latency(
                    "write",
                    "a write (median)",
                    number -> manager.send("PATCH", "/vms/host0-vm0", "{'notes': '" + number + "'}"));
            if (console != null) {
                bench.figures.addAll(ConsoleBenchmark.measure(console, manager));
            }
            List<PlayedAgent> first = fleet.clusters.getFirst().hosts.stream()
                    .filter(host -> !host.runs.isEmpty())
                    .toList();
            bench.cut("host", first.subList(0, 1));
            double peak = manager.peakMebibytes();
            bench.restart();
            int rack = Math.clamp(first.size() / 5, 1, RACK_HOSTS);
            bench.cut("rack", first.subList(1, 1 + rack));
            bench.watched(Math.min(seconds, 10));
            bench.add("stop", "manager: longest stop of all threads", manager.longestStopSeconds(), "s");
            if (options.starve()) {
                bench.starve(limit, first.subList(1 + rack, 1 + 2 * rack), Math.min(seconds, 20));
            }
            bench.add("memory", "manager: most resident memory", Math.max(peak, manager.peakMebibytes()), "MiB");
            bench.add("fenced", "living hosts fenced", manager.fenced(), "");
            bench.add("twice", "VMs that run twice", fleet.running() - options.hosts() * options.vmsEach(), "");
            return bench.figures;
        }
    }

    private void add(String name, String what, double value, String unit) {
        figures.add(new Figure(name, what, value, unit));
    }

    private void steady(int seconds) throws InterruptedException {
        System.err.println("Warming up, then measuring for " + seconds + " s");
        Thread.sleep(Duration.ofSeconds(Math.min(seconds, 30)));
        long bytes = bytes();
        long reports = reports();
        long cpu = manager.cpuNanos();
        long begun = System.nanoTime();
        Thread.sleep(Duration.ofSeconds(seconds));
        double nanos = (double) (System.nanoTime() - begun);
        add("cpu", "manager: processor, steady", (manager.cpuNanos() - cpu) / nanos, "cores");
        add("reports", "reports", (reports() - reports) * 1e9 / nanos, "/s");
        add("report", "a report (mean)", (double) (bytes() - bytes) / Math.max(1, reports() - reports), "bytes");
    }

    /** Asks what the console's list of VMs asks, and as often. */
    private void watched(int seconds) throws IOException, InterruptedException {
        System.err.println("Opening a console");
        long cpu = manager.cpuNanos();
        long begun = System.nanoTime();
        try (var _ = manager.watch()) {
            for (int second = 0; second < seconds; second++) {
                manager.get(second % 2 == 0 ? "/status" : "/vms?from=0&limit=25");
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
        double nanos = (double) (System.nanoTime() - begun);
        add("watched", "manager: processor, with a console open", (manager.cpuNanos() - cpu) / nanos, "cores");
    }

    /** The limit lasts for three times so many seconds, and the rack fails after the first third. */
    private void starve(CpuLimit limit, List<PlayedAgent> rack, int seconds) throws IOException, InterruptedException {
        System.err.println("Holding the manager to a fifth of a core for " + 3 * seconds + " s, while a rack fails");
        int all = fleet.running();
        fleet.clusters.forEach(cluster -> cluster.suspectedAlive.clear());
        limit.hold(manager.pid(), STARVED_CORES);
        Thread.sleep(Duration.ofSeconds(seconds));
        long cut = System.currentTimeMillis();
        fleet.cut(rack);
        Thread.sleep(Duration.ofSeconds(2L * seconds));
        limit.lift();
        long lifted = System.nanoTime();
        PlayedFleet.await("the VMs of the rack run again", () -> fleet.running() >= all);
        fleet.awaitHealthy();
        add(
                "recovered",
                "starved: from the end of the limit until all is well",
                (System.nanoTime() - lifted) / 1e9,
                "s");
        add(
                "starvedRack",
                "starved: from the loss of the rack to the last start",
                (fleet.lastStart() - cut) / 1e3,
                "s");
        int suspected = fleet.clusters.stream()
                .mapToInt(cluster -> cluster.suspectedAlive.size())
                .sum();
        add("suspected", "starved: living hosts that were probed", suspected, "");
    }

    private long bytes() {
        return fleet.agents.stream().mapToLong(agent -> agent.reportBytes.sum()).sum();
    }

    private long reports() {
        return fleet.agents.stream().mapToLong(agent -> agent.reports.sum()).sum();
    }

    /** A search that is shed is sent again, as its answer asks. The wait counts into its time. */
    private void search() {
        LongAdder sent = new LongAdder();
        BooleanSupplier served = () -> {
            sent.increment();
            return manager.serves("/search?q=vm&limit=20");
        };
        latency(
                "search",
                "a search that matches every VM (median)",
                _ -> PlayedFleet.await("a search is served", served));
        add("shed", "searches that the manager has shed", sent.intValue() - SAMPLES, "");
    }

    private void latency(String name, String what, IntConsumer request) {
        long[] nanos = IntStream.range(0, SAMPLES)
                .mapToLong(number -> {
                    long begun = System.nanoTime();
                    request.accept(number);
                    return System.nanoTime() - begun;
                })
                .sorted()
                .toArray();
        add(name, what, nanos[SAMPLES / 2] / 1e6, "ms");
    }

    private void cut(String name, List<PlayedAgent> victims) throws IOException {
        System.err.println("Cutting the power of a " + name);
        int all = fleet.running();
        long cpu = manager.cpuNanos();
        fleet.cut(victims);
        String what = (victims.size() == 1 ? "1 host" : victims.size() + " hosts") + " with "
                + victims.stream().mapToInt(host -> host.runs.size()).sum() + " VMs lost: ";
        try {
            PlayedFleet.await("the VMs of the " + name + " run again", () -> fleet.running() >= all);
        } catch (RuntimeException late) {
            print(figures, System.err);
            throw late;
        }
        add(name + "Cpu", what + "manager's processor time", (manager.cpuNanos() - cpu) / 1e9, "s");
        PlayedAgent last = victims.stream()
                .max(Comparator.comparingLong(host -> host.reportedWallMillis))
                .orElseThrow();
        long silent = last.reportedWallMillis;
        long started = fleet.lastStart();
        if (name.equals("host")) {
            add(
                    "suspicion",
                    what + "last report to suspicion",
                    seconds(silent, manager.get("/failovers/latest").path("startedAt")),
                    "s");
            manager.get("/events?limit=1000&host=" + last.id)
                    .path("items")
                    .valueStream()
                    .filter(line -> line.path("code").asText().equals("host-verdict-dead"))
                    .findFirst()
                    .ifPresent(line ->
                            add("verdict", what + "last report to verdict", seconds(silent, line.path("at")), "s"));
        }
        add(name, what + "last report to last start command", (started - silent) / 1e3, "s");
    }

    private static double seconds(long fromWallMillis, JsonNode instant) {
        return (Instant.parse(instant.asText()).toEpochMilli() - fromWallMillis) / 1e3;
    }

    private void restart() throws IOException {
        System.err.println("Killing the manager");
        long begun = System.nanoTime();
        manager.restart();
        PlayedFleet.await("the manager leads again", manager::leads);
        add("leads", "manager killed: leads again", (System.nanoTime() - begun) / 1e9, "s");
        fleet.awaitHealthy();
        add("healthy", "manager killed: all hosts report again", (System.nanoTime() - begun) / 1e9, "s");
        add("restartCpu", "manager killed: processor time until then", manager.cpuNanos() / 1e9, "s");
    }
}
