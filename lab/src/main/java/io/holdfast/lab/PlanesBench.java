package io.holdfast.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.cli.Table;
import io.holdfast.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code ./holdfast lab bench planes}. Exit code 1: a row had another outcome than its default, or a disk was harmed.
 */
@Command(
        name = "planes",
        mixinStandardHelpOptions = true,
        description = "What follows when cables of a host fail: each row of the policy table, and members of a bond.")
final class PlanesBench implements Callable<Integer> {
    /** Rows first: some reboot a host, and a lab host loses its Open vSwitch then. */
    private static final List<String> CASES =
            Stream.concat(PolicyTrial.ROWS.stream(), BondTrial.CASES.stream()).toList();

    @Mixin
    LabLauncher.Size size = new LabLauncher.Size();

    @Option(names = "--trials", description = "trials of each case (default 5)")
    int trials = 5;

    @Option(names = "--json", paramLabel = "FILE", description = "write the result as JSON")
    @Nullable
    Path json;

    @Option(names = "--cases", split = ",", description = "which cases (default: ${DEFAULT-VALUE})")
    List<String> cases = CASES;

    /** @param millis until the last VM runs elsewhere, or the gap in the traffic; 0: nothing moved */
    record Outcome(String done, Set<String> proofs, long millis, boolean asExpected) {}

    /** {@code ./holdfast lab run}. */
    @Command(name = "run", mixinStandardHelpOptions = true, description = "Plays a scenario once.")
    static final class Scenarios {
        @Command(
                name = "policy-table",
                mixinStandardHelpOptions = true,
                description = "All eight rows with real faults: what is done, by which proof, in what time.")
        int policyTable(@Mixin LabLauncher.Size size) {
            PlanesBench bench = new PlanesBench();
            bench.size = size;
            bench.trials = 1;
            bench.cases = PolicyTrial.ROWS;
            return bench.call();
        }
    }

    @Override
    public Integer call() {
        LabOptions options = size.options(true);
        if (trials < 1 || trials > 1000) {
            throw new LabException("--trials " + trials + ": 1 to 1000");
        }
        if (options.hosts() < 3) {
            throw new LabException("--hosts " + options.hosts() + ": these faults need three hosts or more");
        }
        if (!CASES.containsAll(cases)) {
            throw new LabException("--cases " + String.join(",", cases) + ": there are: " + String.join(", ", CASES));
        }
        Optional<Path> file = Optional.ofNullable(json).map(Path::toAbsolutePath);
        file.ifPresent(DemoCommand::checkWritable);
        return LabLauncher.inside()
                ? measure(Session.begin(options, Terminal.standard()), file)
                : Instance.launch(size.keep, options.pair());
    }

    private int measure(Session session, Optional<Path> file) {
        Terminal terminal = Terminal.standard();
        BondTrial bond = new BondTrial(session.lab());
        Table table = Table.of("CASE", "WHAT", "PROOF", ">MIN", ">MEDIAN", ">MAX");
        Map<String, Object> figures = new LinkedHashMap<>();
        boolean well = true;
        for (String name : CASES.stream().filter(cases::contains).toList()) {
            Set<String> done = new TreeSet<>();
            Set<String> proofs = new TreeSet<>();
            List<Long> millis = new ArrayList<>();
            for (int trial = 1; trial <= trials; trial++) {
                Outcome outcome = BondTrial.CASES.contains(name) ? bond.run(name) : new PolicyTrial(session).run(name);
                terminal.line(name + " " + trial + " of " + trials + ": " + outcome.done() + " "
                        + seconds(outcome.millis()) + (outcome.asExpected() ? "" : "  NOT AS EXPECTED"));
                well &= outcome.asExpected();
                done.add(outcome.done());
                proofs.addAll(outcome.proofs());
                millis.add(outcome.millis());
            }
            WriterCheck check = session.lab().check();
            figures.put(
                    name,
                    new TreeMap<>(Map.of(
                            "trials",
                            trials,
                            "done",
                            done,
                            "proofs",
                            proofs,
                            BondTrial.CASES.contains(name) ? "gapMillis" : "cutToRunningMillis",
                            millis,
                            "twoWriters",
                            check.twoWriters().size(),
                            "lostWrites",
                            check.lostWrites().size())));
            file.ifPresent(path -> write(path, figures));
            List<Long> sorted = millis.stream().sorted().toList();
            table.row(
                    name,
                    String.join(", ", done),
                    String.join(", ", proofs),
                    seconds(sorted.getFirst()),
                    seconds(FailoverBench.median(sorted)),
                    seconds(sorted.getLast()));
        }
        terminal.line("");
        table.print(terminal, "");
        WriterCheck check = session.lab().check();
        terminal.line("two writers " + check.twoWriters().size() + ", lost writes "
                + check.lostWrites().size());
        return well && check.clean() ? 0 : 1;
    }

    private static String seconds(long millis) {
        return millis == 0 ? "" : String.format(Locale.ROOT, "%.3f s", millis / 1000.0);
    }

    private static void write(Path file, Map<String, Object> figures) {
        try {
            new ObjectMapper().writerWithDefaultPrettyPrinter().writeValue(file.toFile(), figures);
        } catch (IOException e) {
            throw new LabException("the file " + file + " can't be written: " + e.getMessage(), e);
        }
    }
}
