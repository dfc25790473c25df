package io.holdfast.lab.setups;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Memory, threads and open files of one server's manager, agent and lease keeper, over time. */
final class Footprints {
    static final String PID_OF_MANAGER =
            "$(grep -lsa 'io.holdfast.manager.Manager[M]ain' /proc/[0-9]*/cmdline | cut -d/ -f3)";

    /** Prints a line for each program. The kernel drops and reads mapped files as it likes, so they don't count. */
    static final String SCRIPT = """
            show() {
              echo $1 $2 $(awk '/^(RssAnon|VmSwap)/ { sum += $2 } /^Threads/ { threads = $2 } END { print sum, threads }' \\
                /proc/$2/status) $(ls /proc/$2/fd | wc -l)
            }
            show manager %s
            show agent $(systemctl show --value -p MainPID holdfast-agentd)
            show keeper $(systemctl show --value -p MainPID holdfast-keeper)
            """.formatted(PID_OF_MANAGER);

    private static final List<String> PROGRAMS = List.of("manager", "agent", "keeper");

    /** Work in progress makes the counts vary by a few, and the collector makes the memory vary. */
    private static final int NOISE_PERCENT = 5;

    private static final int NOISE_OF_COUNTS = 2;

    record Sample(long second, String program, long pid, long kibibytes, long threads, long openFiles) {}

    /** The medians of the run's third and fourth quarter. */
    record Trend(String program, String what, long thirdQuarter, long fourthQuarter) {
        boolean grows() {
            return fourthQuarter - thirdQuarter > Math.max(NOISE_OF_COUNTS, thirdQuarter * NOISE_PERCENT / 100);
        }
    }

    private final List<Sample> samples = new ArrayList<>();

    /** @param printed by {@link #SCRIPT}. A program that does not run just now gives no sample. */
    void add(long second, String printed) {
        printed.lines()
                .filter(line -> line.matches("\\w+( \\d+){4}"))
                .map(line -> line.split(" ", -1))
                .forEach(words -> samples.add(new Sample(
                        second,
                        words[0],
                        Long.parseLong(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]),
                        Long.parseLong(words[4]))));
    }

    List<Sample> samples() {
        return List.copyOf(samples);
    }

    List<Trend> trends() {
        long end = samples.isEmpty() ? 0 : samples.getLast().second();
        List<Trend> trends = new ArrayList<>();
        Map<String, ToLongFunction<Sample>> figures = new TreeMap<>(
                Map.of("kibibytes", Sample::kibibytes, "threads", Sample::threads, "openFiles", Sample::openFiles));
        for (String program : PROGRAMS) {
            figures.forEach((what, figure) -> trends.add(new Trend(
                    program,
                    what,
                    median(program, figure, end / 2, end * 3 / 4),
                    median(program, figure, end * 3 / 4, end + 1))));
        }
        return trends;
    }

    /** What has grown, and each program that has restarted, because a restart would hide its growth. */
    List<String> faults() {
        List<String> found = new ArrayList<>();
        for (String program : PROGRAMS) {
            long processes = samples.stream()
                    .filter(one -> one.program().equals(program))
                    .map(Sample::pid)
                    .distinct()
                    .count();
            if (processes != 1) {
                found.add("the " + program + (processes == 0 ? " was never measured" : " has restarted"));
            }
        }
        trends().stream()
                .filter(Trend::grows)
                .forEach(trend -> found.add("the %s has grown from %d to %d %s"
                        .formatted(trend.program(), trend.thirdQuarter(), trend.fourthQuarter(), trend.what())));
        return found;
    }

    /** 0: there is no sample. */
    private long median(String program, ToLongFunction<Sample> figure, long from, long before) {
        long[] sorted = samples.stream()
                .filter(one -> one.program().equals(program) && one.second() >= from && one.second() < before)
                .mapToLong(figure)
                .sorted()
                .toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }
}
