package io.holdfast.cli.ceph;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * The daemons of one kind on one host, which restart together.
 *
 * @param names with blanks between them
 */
record CephRestart(CephHost host, String kind, String names) {
    private static final Duration SPARE_LIMIT = Duration.ofHours(1);

    Map<String, String> call(String function) throws IOException {
        return host.call(function, (kind + " " + names).split(" ", -1));
    }

    /** Only a rebuild is waited for. A host in maintenance mode may be switched off at any moment. */
    boolean awaitSpare(Session session, CephCluster ceph, Progress.Step step) throws IOException {
        if (ceph.onOneHost()) {
            return allUp(ceph.osdMap()); // One host can spare nothing, so its guests wait.
        }
        return allUp(ceph.osdMap())
                && Waiting.atMost(SPARE_LIMIT)
                        .until(
                                () -> call("can_restart"),
                                answer -> answer.containsKey("safe"),
                                answer -> step.detail(answer.getOrDefault("left", "")))
                        .containsKey("safe")
                && ceph.hosts().keySet().stream()
                        .filter(name -> !name.equals(host.name()))
                        .noneMatch(name -> session.api()
                                .read(ApiClient.path("hosts", name), Api.Host::new)
                                .maintenance());
    }

    static boolean allUp(JsonNode map) {
        return map.path("osds").findValuesAsText("up").stream().allMatch("1"::equals);
    }
}
