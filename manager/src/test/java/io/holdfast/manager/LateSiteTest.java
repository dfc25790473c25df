package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LateSiteTest {
    @Test
    void lateReportsAtEitherSiteOnlyDelayASwitchOver(@TempDir Path directory) {
        try (TaskWorld world = new TaskWorld(directory)) {
            TwoSites sites = world.sites();
            String vm = sites.replicated(sites.a);
            switchOver(sites, sites.a, vm, List.of("host1", "host2"));

            // The standby is heard, but its only host with room is late.
            sites.a.finish("POST", "/hosts/host2/actions/maintenance", "{'enabled': true}");
            world.agents.advance(Duration.ofSeconds(10));
            switchOver(sites, sites.b, vm, List.of("host1"));
        }
    }

    /** @param late hosts of the first site */
    private static void switchOver(TwoSites sites, TaskWorld primary, String vm, List<String> late) {
        sites.awaitRpo(vm);
        late.forEach(host -> sites.a.cluster.host(host).reportsLate = true);
        primary.agents.advance(Duration.ofSeconds(1));

        String task = primary.must(
                        "POST", "/recovery-plans/" + vm + "/actions/switch-over", "{'confirm': '" + vm + "'}")
                .path("id")
                .asText();
        primary.agents.advance(Duration.ofSeconds(5));
        late.forEach(host -> sites.a.cluster.host(host).reportsLate = false);

        assertThat(primary.ended(task).toString()).contains("\"state\":\"done\"");
        sites.assertRunsOnlyAt(sites.other(primary), vm);
    }
}
