package io.holdfast.bench;

import io.holdfast.bench.figures.Tables;
import io.holdfast.bench.live.EstateBenchmark;
import io.holdfast.bench.live.FloodBenchmark;
import io.holdfast.bench.live.LiveBenchmark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** {@code ./holdfast bench}: runs the benchmarks and prints each figure beside its target. */
public final class Main {
    /** One figure that is promised, by the benchmark's method and parameter. */
    private record Target(String benchmark, double limit, String unit, String what) {}

    private static final List<Target> TARGETS = List.of(
            new Target("step", 50, "us", "a step, 100 hosts, 2,000 VMs"),
            new Target("stepWithASuspectHost", 50, "us", "a step, one of the 100 hosts suspect"),
            new Target("plan 70", 50, "ms", "1,000 VMs over 99 hosts, 200 rules, 70 % full"),
            new Target("plan 90", 50, "ms", "the same, 90 % full"),
            new Target("plan 98", 50, "ms", "the same, 98 % full (not all fit)"),
            new Target("reserveOfOneHost 80", 2000, "ms", "reserve for 1 of 100 hosts, 80 % full"),
            new Target("reserveOfOneHost 91", 2000, "ms", "reserve for 1 of 100 hosts, 91 % full"),
            new Target("reserveOfOneHost 95", 2000, "ms", "reserve for 1 of 100 hosts, 95 % full"),
            new Target("reserveOfTwoHosts 80", 2000, "ms", "reserve for 2 of 100 hosts, 80 % full"),
            new Target("reserveOfTwoHosts 91", 2000, "ms", "reserve for 2 of 100 hosts, 91 % full"),
            new Target("reserveOfTwoHosts 95", 2000, "ms", "reserve for 2 of 100 hosts, 95 % full"),
            new Target("rackOfFortyHostsLost", 1000, "ms", "5,000 hosts, 30,000 VMs, rack of 40 lost"));

    private static final String HELP = """
            ./holdfast bench solver [--json] [--seconds N] [--instances FROM-TO]
              How many VMs the planner places on 20 hard instances, beside what the constraint solver CP-SAT (OR-Tools) finds in N seconds of
              computing each (60: 20 minutes in all). Exit code 1 when the planner places over 0.5 % fewer.

            ./holdfast bench live [--json [FILE]] [--hosts N] [--vms N] [--seconds N] [--runs N] [--starve] [--console] [--no-records]
              Plays N hosts (50; 4 to 2500) with N VMs each (20; 1 to 32) against a real manager, over the real protocol. Measures
              N quiet seconds (20), the death of a host, a restart of the manager, and the death of a rack.
              --runs  gives the medians of so many runs (1)
              --starve  then holds the manager to a fifth of a core for a minute, while another rack fails. Needs root
              --console  times the console in Chromium too: its first paint, a search, and a jump in the tree
              --no-records  the manager keeps no records of failovers

            ./holdfast bench flood
              Writes to a real manager beside 150 unfinished requests, 600 unread event streams and 20 bodies of 50 MB.
              Exit code 1 when a write takes over a second.
            ./holdfast bench estate
              Takes the processor time of a scrape and of the report, in a real manager with 2,000 and with 20,000 played VMs.
              Exit code 1 when one takes twelve times as long, or more.
            ./holdfast bench balance
            The balancer beside CP-SAT on 20 instances. Exit code 1 when it ends over 5 % higher, or needs over half the moves.

            ./holdfast bench tables [NAME FILE quiet|busy]
              Writes the manual's tables of figures from the results in bench/figures. With arguments, it first keeps FILE, which
              a bench has written with --json at this commit, as the result NAME. The last word says whether other programs ran.

            ./holdfast bench [--json] [--quick] [NAME...]
              Runs the benchmarks of the decision core (JMH) and prints each figure beside its target. Takes several minutes.
              NAME     only these: StepBenchmark, PlanBenchmark, RackBenchmark, ReserveBenchmark
              --quick  a tenth of the time; the figures are rough
              --json   {"results": [{"benchmark", "what", "value", "error", "unit", "target", "met"}]}
            """;

    private Main() {}

    /** Exit code 0: all figures keep their targets; 1: not; 2: wrong usage. */
    public static void main(String[] arguments) throws RunnerException {
        List<String> words = new ArrayList<>(Arrays.asList(arguments));
        if (words.remove("--help") || words.remove("-h")) {
            System.out.print(HELP);
            return;
        }
        if (words.equals(List.of("balance"))) {
            System.exit(BalanceComparison.run() ? 0 : 1);
        }
        if (words.equals(List.of("estate"))) {
            System.exit(EstateBenchmark.run());
        }
        if (words.equals(List.of("flood"))) {
            System.exit(FloodBenchmark.run());
        }
        if (words.indexOf("tables") == 0) {
            Path home = Path.of(System.getProperty("holdfast.home", "."));
            System.exit(new Tables(home).run(words.subList(1, words.size())));
        }
        if (words.remove("live")) {
            System.exit(LiveBenchmark.run(words));
        }
        boolean json = words.remove("--json");
        if (words.remove("solver")) {
            System.exit(solver(words, json));
        }
        boolean quick = words.remove("--quick");
        for (String word : words) {
            if (!List.of("StepBenchmark", "PlanBenchmark", "RackBenchmark", "ReserveBenchmark")
                    .contains(word)) {
                System.err.println("holdfast: there is no benchmark '" + word + "'. See ./holdfast bench --help");
                System.exit(2);
            }
        }
        Collection<RunResult> results = new Runner(options(words, quick, json).build()).run();
        boolean met = json ? printJson(results) : printTable(results);
        System.exit(met ? 0 : 1);
    }

    private static int solver(List<String> words, boolean json) {
        double seconds = 60;
        int from = 0;
        int to = HardProblems.COUNT;
        try {
            for (int at = 0; at < words.size(); at += 2) {
                String value = at + 1 < words.size() ? words.get(at + 1) : "";
                switch (words.get(at)) {
                    case "--seconds" -> seconds = Double.parseDouble(value);
                    case "--instances" -> {
                        String[] ends = value.split("-", -1);
                        from = Integer.parseInt(ends[0]);
                        to = Integer.parseInt(ends[ends.length - 1]) + 1;
                    }
                    default -> throw new NumberFormatException(words.get(at));
                }
            }
        } catch (NumberFormatException wrong) {
            System.err.println("holdfast: cannot read '" + String.join(" ", words) + "'. See ./holdfast bench --help");
            return 2;
        }
        if (seconds <= 0 || from < 0 || to > HardProblems.COUNT || from >= to) {
            System.err.println("holdfast: instances are 0 to " + (HardProblems.COUNT - 1) + ", seconds more than 0");
            return 2;
        }
        return SolverComparison.run(from, to, seconds, json) ? 0 : 1;
    }

    private static ChainedOptionsBuilder options(List<String> words, boolean quick, boolean json) {
        // Java's warning about JMH would stand in the JSON.
        ChainedOptionsBuilder options = new OptionsBuilder()
                .jvmArgs("-Xmx2g", "-XX:+UseSerialGC", "--sun-misc-unsafe-memory-access=allow")
                .shouldFailOnError(true);
        options.verbosity(json || quick ? VerboseMode.SILENT : VerboseMode.NORMAL);
        for (String word : words.isEmpty() ? List.of("io.holdfast.bench") : words) {
            options.include(word);
        }
        return quick
                ? options.warmupIterations(1)
                        .measurementIterations(2)
                        .warmupTime(TimeValue.milliseconds(500))
                        .measurementTime(TimeValue.milliseconds(500))
                : options;
    }

    private static String name(RunResult result) {
        String label = result.getPrimaryResult().getLabel();
        String fill = result.getParams().getParam("fillPercent");
        return fill == null ? label : label + " " + fill;
    }

    private static Target target(String name) {
        return TARGETS.stream()
                .filter(target -> target.benchmark.equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static boolean printTable(Collection<RunResult> results) {
        boolean met = true;
        System.out.printf("%n%-48s %12s %10s %10s%n", "WHAT", "MEASURED", "±", "TARGET");
        for (RunResult result : results) {
            Target target = target(name(result));
            double value = result.getPrimaryResult().getScore();
            met &= value <= target.limit;
            System.out.printf(
                    Locale.ROOT,
                    "%-48s %9.1f %s %10s %7.0f %s%s%n",
                    target.what,
                    value,
                    target.unit,
                    error(result, "%.1f"),
                    target.limit,
                    target.unit,
                    value <= target.limit ? "" : "  MISSED");
        }
        return met;
    }

    private static String error(RunResult result, String format) {
        double error = result.getPrimaryResult().getScoreError();
        return Double.isNaN(error) ? "-" : String.format(Locale.ROOT, format, error);
    }

    private static boolean printJson(Collection<RunResult> results) {
        boolean met = true;
        List<String> rows = new ArrayList<>();
        for (RunResult result : results) {
            Target target = target(name(result));
            double value = result.getPrimaryResult().getScore();
            met &= value <= target.limit;
            String error = error(result, "%.3f");
            rows.add(String.format(
                    Locale.ROOT,
                    "{\"benchmark\": \"%s\", \"what\": \"%s\", \"value\": %.3f, \"error\": %s, \"unit\": \"%s\", \"target\": %.0f, \"met\": %b}",
                    target.benchmark,
                    target.what,
                    value,
                    "-".equals(error) ? "null" : error,
                    target.unit,
                    target.limit,
                    value <= target.limit));
        }
        System.out.println("{\"results\": [\n  " + String.join(",\n  ", rows) + "\n]}");
        return met;
    }
}
