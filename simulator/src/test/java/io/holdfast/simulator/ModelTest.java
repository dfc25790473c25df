package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The formal models (model/*.pml) checked exhaustively by Spin: no violation as they are, one for each sabotage. */
class ModelTest {
    private static final String PLACEMENT = "holdfast.pml";
    private static final String LEGS = "legs.pml";
    private static final String SITES = "sites.pml";
    private static final String SHARED = "shared.pml";
    private static final List<String> SMALL = List.of("-DFAULTS=1", "-DMAX_RUN=3");
    private static final String NO_SELF_FENCE = "SABOTAGE_NO_SELF_FENCE";

    /** Without anything broken. */
    private static final String AS_IT_IS = "";

    /** A model with one switch set. */
    record Variant(String model, String define) {}

    @TempDir
    private static Path folder;

    private static final Map<Variant, Future<Result>> RESULTS = new HashMap<>();
    private static final ExecutorService CHECKS =
            Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());

    /** Each check is one process on one core, so they run side by side. */
    @BeforeAll
    static void begin() throws IOException {
        List<Variant> all = new ArrayList<>(List.of(
                new Variant(PLACEMENT, AS_IT_IS),
                new Variant(PLACEMENT, NO_SELF_FENCE),
                new Variant(LEGS, AS_IT_IS),
                new Variant(SHARED, AS_IT_IS),
                new Variant(SITES, AS_IT_IS)));
        all.addAll(goals());
        all.addAll(sabotages());
        for (Variant variant : all) {
            Path directory = Files.createDirectory(folder.resolve(variant.model + "-" + variant.define));
            RESULTS.put(variant, CHECKS.submit(() -> check(directory, variant)));
        }
    }

    @AfterAll
    static void end() {
        CHECKS.shutdownNow();
    }

    private static Result result(Variant variant) throws Exception {
        return Objects.requireNonNull(RESULTS.get(variant), variant.toString()).get();
    }

    @Test
    void holdsAtTheSmallSizeInEveryReachableState() throws Exception {
        Result result = result(new Variant(PLACEMENT, AS_IT_IS));
        assertThat(result.errors()).as(result.output()).isZero();
        assertThat(result.states()).isGreaterThan(1_000_000);
        System.out.println("model: " + result.states() + " states, no violation");
    }

    @Test
    void twoLegsHoldInEveryReachableState() throws Exception {
        Result result = result(new Variant(LEGS, AS_IT_IS));
        assertThat(result.errors()).as(result.output()).isZero();
        assertThat(result.states()).isGreaterThan(100_000);
        System.out.println("two legs: " + result.states() + " states, no violation");
    }

    @Test
    void sharedDiskHoldsInEveryReachableState() throws Exception {
        Result result = result(new Variant(SHARED, AS_IT_IS));
        assertThat(result.errors()).as(result.output()).isZero();
        assertThat(result.states()).isGreaterThan(10_000);
    }

    @Test
    void noTwoSitesRunOneLineageInAnyReachableState() throws Exception {
        Result result = result(new Variant(SITES, AS_IT_IS));
        assertThat(result.errors()).as(result.output()).isZero();
        assertThat(result.states()).isGreaterThan(10_000);
    }

    /** A model in which nothing is ever restarted or woken would hold, too. */
    @ParameterizedTest
    @MethodSource("goals")
    void reachesItsGoalsAtAll(Variant goal) throws Exception {
        assertThat(result(goal).errors()).isPositive();
    }

    /** The watchdog alone keeps the bound: the agent's own kill is the quicker of two nets, not the only one. */
    @Test
    void holdsWithoutTheAgentsKillAsLongAsTheWatchdogIsThere() throws Exception {
        assertThat(result(new Variant(PLACEMENT, NO_SELF_FENCE)).errors()).isZero();
    }

    static List<Variant> goals() throws IOException {
        return switches("REACH_");
    }

    static List<Variant> sabotages() throws IOException {
        return switches("SABOTAGE_");
    }

    private static List<Variant> switches(String prefix) throws IOException {
        List<Variant> result = new ArrayList<>();
        for (String model : List.of(PLACEMENT, LEGS, SHARED, SITES)) {
            Files.readAllLines(path(model), StandardCharsets.UTF_8).stream()
                    .filter(line -> line.startsWith("#ifdef " + prefix))
                    .map(line -> line.substring("#ifdef ".length()))
                    .filter(name -> !name.equals(NO_SELF_FENCE))
                    .distinct()
                    .sorted()
                    .forEach(name -> result.add(new Variant(model, name)));
        }
        return result;
    }

    private static Path path(String model) {
        return Path.of("..", "model", model).toAbsolutePath().normalize();
    }

    @ParameterizedTest
    @MethodSource("sabotages")
    void findsEverySabotage(Variant sabotage) throws Exception {
        assertThat(result(sabotage).errors()).as(sabotage.toString()).isPositive();
    }

    private record Result(int errors, long states, String output) {}

    private static Result check(Path directory, Variant variant) throws Exception {
        String broken = variant.define;
        List<String> spin = new ArrayList<>(List.of("spin"));
        spin.addAll(SMALL);
        if (!broken.isEmpty()) {
            spin.add("-D" + broken);
        }
        spin.addAll(List.of("-a", path(variant.model).toString()));
        run(directory, spin);
        // Optimizing takes 5 s. It pays only for a search of all states of the large model.
        boolean large = variant.model.equals(PLACEMENT) && (broken.equals(AS_IT_IS) || broken.equals(NO_SELF_FENCE));
        String optimize = large ? "-O2" : "-O0";
        run(directory, List.of("gcc", optimize, "-DSAFETY", "-DCOLLAPSE", "-DMEMLIM=3000", "-w", "-o", "pan", "pan.c"));
        String output = run(directory, List.of("./pan", "-m300000"));
        int errors = Integer.parseInt(after(output, "errors: "));
        long states = output.lines()
                .filter(line -> line.contains("states, stored"))
                .mapToLong(line -> (long) Double.parseDouble(line.trim().split(" ")[0]))
                .findFirst()
                .orElse(0);
        assertThat(output).as("the whole state space was searched").doesNotContain("max search depth too small");
        return new Result(errors, states, output);
    }

    private static String after(String output, String mark) {
        int at = output.indexOf(mark);
        assertThat(at).as(output).isNotNegative();
        return output.substring(at + mark.length())
                .lines()
                .findFirst()
                .orElseThrow()
                .trim();
    }

    private static String run(Path directory, List<String> command) throws Exception {
        Path log = directory.resolve("log");
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            throw new AssertionError(
                    command.getFirst() + " cannot be run; install the Debian packages spin and gcc", e);
        }
        assertThat(process.waitFor(20, TimeUnit.MINUTES))
                .as("twenty minutes are enough for " + command)
                .isTrue();
        String output = Files.readString(log, StandardCharsets.UTF_8);
        assertThat(process.exitValue()).as(command + "\n" + output).isZero();
        return output;
    }
}
