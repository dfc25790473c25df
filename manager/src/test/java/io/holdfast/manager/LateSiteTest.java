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
            for (TaskWorld primary : List.of(sites.a, sites.b)) {
                late(sites.a, true);
                world.agents.advance(Duration.ofSeconds(1));

                String task = primary.must(
                                "POST", "/recovery-plans/" + vm + "/actions/switch-over", "{'confirm': '" + vm + "'}")
                        .path("id")
                        .asText();
                world.agents.advance(Duration.ofSeconds(5));
                late(sites.a, false);

                assertThat(primary.ended(task).toString()).contains("\"state\":\"done\"");
                sites.assertRunsOnlyAt(sites.other(primary), vm);
                sites.awaitRpo(vm);
            }
        }
    }

    private static void late(TaskWorld site, boolean late) {
        site.get("/hosts")
                .path("items")
                .forEach(host -> site.cluster.host(host.path("name").asText()).reportsLate = late);
    }
}
