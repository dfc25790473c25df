package io.holdfast.lab.data;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Instance;
import io.holdfast.lab.LabLauncher;
import io.holdfast.lab.failover.FailoverBench;
import io.holdfast.lab.failover.MigrationBench;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.StoryResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lab bench data}. It fails when a disk arrives changed; speed is only reported. */
@Command(
        name = "data",
        mixinStandardHelpOptions = true,
        description = "How long each way that moves a disk takes, beside its plain tool on the same data.")
public final class DataBench implements Callable<Integer> {
    @Option(names = "--storage", description = "directory (default) or ceph, which keeps three replicas in memory")
    String storage = "directory";

    @Option(
            names = "--gibibytes",
            description = "data on the disk, 0.0625 to 100 (default 1); the disk is 8 times as large")
    double gibibytes = 1;

    @Option(names = "--trials", description = "trials of each path, of which the median counts (default 1)")
    int trials = 1;

    @Option(names = "--cases", split = ",", description = "which paths (default: ${DEFAULT-VALUE})")
    List<String> cases = DataPaths.NAMES;

    @Option(names = "--json", paramLabel = "FILE", description = "write the result as JSON")
    @Nullable
    Path json;

    @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
    boolean keep;

    @Override
    public Integer call() throws IOException {
        if (!List.of("directory", "ceph").contains(storage)) {
            throw new LabException("--storage " + storage + ": it is directory or ceph");
        }
        if (!(gibibytes >= 0.0625 && gibibytes <= 100)) {
            throw new LabException("--gibibytes " + gibibytes + ": 0.0625 to 100");
        }
        if (trials < 1 || trials > 100) {
            throw new LabException("--trials " + trials + ": 1 to 100");
        }
        if (!DataPaths.NAMES.containsAll(cases)) {
            throw new LabException(
                    "--cases " + String.join(",", cases) + ": there are: " + String.join(", ", DataPaths.NAMES));
        }
        Optional<Path> file = Optional.ofNullable(json).map(Path::toAbsolutePath);
        file.ifPresent(StoryResult::checkWritable);
        if (!LabLauncher.inside()) {
            return Instance.launch(keep, false);
        }
        Terminal terminal = Terminal.standard();
        DataPaths paths =
                new DataPaths(new DataLab(storage.equals("ceph"), terminal), Math.round(gibibytes * 1024) << 20);
        Map<String, Object> figures = new LinkedHashMap<>();
        for (String name : DataPaths.NAMES.stream().filter(cases::contains).toList()) {
            List<DataPaths.Times> all = new ArrayList<>();
            for (int trial = 0; trial < trials; trial++) {
                all.add(paths.time(name));
            }
            DataPaths.Times median = new DataPaths.Times(
                    median(all, DataPaths.Times::millis), median(all, DataPaths.Times::baselineMillis));
            terminal.line(String.format(
                    Locale.ROOT,
                    "%-12s %6d ms, baseline %6d ms, ratio %.2f",
                    name,
                    median.millis(),
                    median.baselineMillis(),
                    (double) median.millis() / median.baselineMillis()));
            figures.put(name, median);
            file.ifPresent(path -> MigrationBench.write(path, figures));
        }
        return 0;
    }

    private static long median(List<DataPaths.Times> all, ToLongFunction<DataPaths.Times> figure) {
        return FailoverBench.median(
                all.stream().mapToLong(figure).sorted().boxed().toList());
    }
}
