package io.holdfast.lab.everyday;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.setups.ReferenceCluster;
import io.holdfast.lab.setups.Setup;
import io.holdfast.lab.system.StoryResult;
import io.holdfast.lab.walk.FeatureWalk;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code lab installation --walk}: a {@link FeatureWalk} on {@link WalkServers}. */
public final class InstalledWalk {
    private static final List<String> DIFFERENCES = List.of(
            "One server has the guests, so a shared disk has one member.",
            "Its libvirt and agent run in User-Mode Linux, and its manager beside it.",
            "That kernel is slow, so the cluster gets " + WalkServers.SETTINGS + ".",
            "Secure Boot trusts Debian's test key instead of Microsoft's keys.",
            "Passthrough is left out: this kernel has neither PCI nor USB.",
            "The switch has no firewall rule: this kernel has no connection tracking zones.");

    private InstalledWalk() {}

    /** Fetches and builds what the story needs. The lab itself has no network for that. */
    public static void prepare() {
        ReferenceCluster.prepare(Setup.NFS);
        ReferenceCluster.fetchOpenVswitch();
    }

    /** Returns the exit code. */
    public static int run(@Nullable Path json) {
        StoryResult result = new StoryResult(json);
        Terminal terminal = Terminal.standard();
        DIFFERENCES.forEach(terminal::line);
        WalkServers servers = new WalkServers();
        try {
            servers.build(terminal);
            return walk(servers, terminal, result) ? 0 : 1;
        } finally {
            servers.keepLogs();
        }
    }

    private static boolean walk(WalkServers servers, Terminal terminal, StoryResult result) {
        try (Progress progress = new Progress(terminal)) {
            List<FeatureWalk.Outcome> outcomes = new FeatureWalk(servers).run(progress);
            boolean passed =
                    outcomes.stream().allMatch(outcome -> outcome.violations().isEmpty());
            result.write(Map.of("passed", passed, "features", outcomes, "differences", DIFFERENCES));
            return passed;
        }
    }
}
