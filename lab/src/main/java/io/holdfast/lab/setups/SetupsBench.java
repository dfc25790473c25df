package io.holdfast.lab.setups;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.FurtherLab;
import io.holdfast.lab.Instance;
import io.holdfast.lab.installation.FormerRelease;
import io.holdfast.lab.machines.HostPrograms;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Seed;
import io.holdfast.lab.system.StoryResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lab bench setups}: plays {@link SetupTrial}s, in one lab for each {@link Setup}. */
@Command(
        name = "setups",
        mixinStandardHelpOptions = true,
        description = "Breaks the leading host of the reference set-ups, and times the restart of its guest.")
public final class SetupsBench implements Callable<Integer> {
    /** The journal of a guest is full after four hours. */
    private static final int MOST_TRIALS = 10;

    /** Longer than the time between two reports or two renewals of a lease. */
    private static final int MOST_DELAY_MILLIS = 2_000;

    @Option(names = "--setups", split = ",", paramLabel = "NAME", description = "nfs, ceph, san or two (default: all)")
    List<String> setups = Arrays.stream(Setup.values()).map(Setup::word).toList();

    @Option(
            names = "--cases",
            split = ",",
            paramLabel = "NAME",
            description =
                    "off, power-loss, hang, silent-12s, hang-sign, pauses-3s or late-write (default: the first four)")
    List<String> cases =
            SetupTrial.Case.USUAL.stream().map(SetupTrial.Case::word).toList();

    @Option(
            names = "--nfs-export",
            defaultValue = "3",
            paramLabel = "KIND",
            description = "of the set-up nfs: 3, 4.2 or all-squash (default 3)")
    String export = "3";

    @Option(names = "--from", paramLabel = "COMMIT", description = "install that commit instead of this build")
    @Nullable
    String from;

    @Option(names = "--trials", defaultValue = "3", description = "trials of each case (default 3)")
    int trials;

    @Option(names = "--selftest", paramLabel = "MINUTES", description = "then type holdfast selftest, for so long")
    int selftestMinutes;

    @Option(names = "--json", paramLabel = "FILE", description = "write the result as JSON, after each trial")
    @Nullable
    Path json;

    @Option(names = "--keep", description = "keep the lab's folder (logs) at the end")
    boolean keep;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Setup> chosen = setups.stream().map(Setup::named).distinct().toList();
        List<SetupTrial.Case> faults =
                cases.stream().map(SetupTrial.Case::named).distinct().toList();
        if (chosen.isEmpty() || faults.isEmpty()) {
            throw new LabException("--setups and --cases each need a name; or leave the option out");
        }
        if (trials < 1 || trials > MOST_TRIALS) {
            throw new LabException("--trials " + trials + ": choose 1 to " + MOST_TRIALS);
        }
        NfsExport.named(export);
        StoryResult result = new StoryResult(json);
        result.write(Map.of());
        if (chosen.size() > 1) {
            return inFurtherLabs(chosen, result);
        }
        if (Instance.inside()) {
            return run(chosen.getFirst(), faults, result, Terminal.standard());
        }
        ReferenceCluster.prepare(chosen.getFirst());
        if (from != null) {
            Programs programs = Programs.here();
            FormerRelease.prepare(programs, from, programs.home().resolve("target/packages"));
        }
        return Instance.launch(keep, false, HostPrograms.OF_MACHINE);
    }

    private int inFurtherLabs(List<Setup> chosen, StoryResult result) throws IOException, InterruptedException {
        Map<String, Object> figures = new LinkedHashMap<>();
        int worst = 0;
        for (Setup setup : chosen) {
            List<String> arguments = new ArrayList<>(List.of(
                    "setups",
                    "--setups=" + setup.word(),
                    "--cases=" + String.join(",", cases),
                    "--trials=" + trials,
                    "--nfs-export=" + export,
                    "--selftest=" + selftestMinutes,
                    "--keep=" + keep));
            if (from != null) {
                arguments.add("--from=" + from);
            }
            worst = Math.max(worst, FurtherLab.bench(arguments, figures));
            result.write(figures);
        }
        return worst;
    }

    private int run(Setup setup, List<SetupTrial.Case> faults, StoryResult result, Terminal terminal) {
        ReferenceCluster cluster = new ReferenceCluster(setup, new ReferenceCluster.Variant() {
            @Override
            public NfsExport export() {
                return NfsExport.named(export);
            }

            @Override
            public boolean formerRelease() {
                return from != null;
            }
        });
        SetupGuests guests = new SetupGuests(cluster);
        SetupTrial trial = new SetupTrial(cluster, guests);
        Map<String, SetupFigures> figures = new LinkedHashMap<>();
        Seed seed = Seed.current();
        try {
            cluster.build(terminal);
            trial.restoreCluster();
            guests.start(terminal);
            try (Progress progress = new Progress(terminal)) {
                for (int number = 1; number <= trials; number++) {
                    for (SetupTrial.Case fault : faults) {
                        if (fault == SetupTrial.Case.PAUSES_3S && number < trials) {
                            // It is twenty trials by itself.
                            continue;
                        }
                        SetupFigures own = figures.computeIfAbsent(fault.word(), _ -> new SetupFigures());
                        Cluster.step(progress, "server1 leads and has its guest", _ -> {
                            trial.prepare(fault);
                            return "all are well";
                        });
                        Cluster.step(progress, fault.word() + " " + number + "/" + trials, _ -> {
                            trial.play(fault, seed.delayMillis(fault.word(), MOST_DELAY_MILLIS), own);
                            return own.summary();
                        });
                        result.write(Map.of(setup.word(), figures));
                    }
                }
                if (selftestMinutes > 0) {
                    Cluster.step(progress, "holdfast selftest", _ -> selftest(cluster, guests));
                }
            }
        } finally {
            cluster.keepLogs();
        }
        boolean harmless = figures.values().stream().allMatch(SetupFigures::harmless);
        terminal.line(setup.word()
                + (harmless ? ": all counts are 0." : ": a count above is not 0, so a promise is broken."));
        return harmless ? 0 : 1;
    }

    /** Its exit code is the verdict. The bench's own guests must not notice it. */
    private String selftest(ReferenceCluster cluster, SetupGuests guests) {
        long began = SetupGuests.now();
        String report = cluster.first().type("holdfast selftest --json --minutes " + selftestMinutes);
        guests.awaitWrites();
        LabException.require(
                cluster.hypervisors().stream()
                        .allMatch(
                                home -> guests.timeline(home).bootsAfter(began).isEmpty()),
                "the self-test has ended another guest");
        return new Api.Selftest(Json.parseOrMissing(report)).steps() + " steps";
    }
}
