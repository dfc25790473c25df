package io.holdfast.lab.setups;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Instance;
import io.holdfast.lab.LabLauncher;
import io.holdfast.lab.evidence.JournalCheck;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.machines.HostPrograms;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.StoryResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A story on the set-up {@code ceph}, under a writing guest on each host. None may restart, or lose a write. */
abstract class SetupStory implements Callable<Integer>, ReferenceCluster.Variant {
    final Map<String, Object> figures = new LinkedHashMap<>();

    @Option(names = "--json", paramLabel = "FILE", description = "write the result as JSON")
    @Nullable
    Path json;

    @Option(names = "--keep", description = "keep the lab's folder (logs) at the end")
    boolean keep;

    /** Runs outside the lab, where there is a network. */
    void fetch() {}

    /** Its steps by their titles, in their order. Each gives its result. */
    abstract List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster);

    @Override
    public Integer call() {
        StoryResult result = new StoryResult(json);
        if (!LabLauncher.inside()) {
            ReferenceCluster.prepare(Setup.CEPH);
            fetch();
            return Instance.launch(keep, false, HostPrograms.OF_MACHINE);
        }
        ReferenceCluster cluster = new ReferenceCluster(Setup.CEPH, this);
        SetupGuests guests = new SetupGuests(cluster);
        try {
            cluster.build(Terminal.standard());
            guests.start(Terminal.standard());
            long began = SetupGuests.now();
            try (Progress progress = new Progress(Terminal.standard())) {
                steps(cluster)
                        .forEach(step -> Cluster.step(
                                progress, step.getKey(), _ -> step.getValue().get()));
                Cluster.step(progress, "the guests' journals", _ -> journals(cluster, guests, began));
            }
        } finally {
            cluster.keepLogs();
        }
        figures.put("passed", true);
        result.write(figures);
        return 0;
    }

    private String journals(ReferenceCluster cluster, SetupGuests guests, long began) {
        guests.awaitWrites();
        long writes = 0;
        for (DebianServer home : cluster.hypervisors()) {
            JournalCheck check = guests.check(home);
            LabException.require(
                    check.clean() && check.records() > 0, "a write is lost, or a disk had two writers: " + check);
            LabException.require(
                    guests.timeline(home).bootsAfter(began).isEmpty(), SetupGuests.vm(home) + " has restarted");
            writes += check.records();
        }
        figures.put("writesChecked", writes);
        return writes + " writes, none lost; no restart";
    }

    /** Types a command that may fail, and demands these words in what it prints. */
    static void says(DebianServer server, String command, String words) {
        String said = server.type("{ " + command + "; } 2>&1 || true");
        LabException.require(said.contains(words), command + " does not say '" + words + "', but:\n" + said);
    }
}
