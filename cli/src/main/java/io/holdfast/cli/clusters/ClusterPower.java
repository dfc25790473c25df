package io.holdfast.cli.clusters;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code holdfast cluster shutdown} and {@code start}: each waits until it is over. */
record ClusterPower(Session session, String cluster) {
    /** Without any progress. */
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private static final int MOST_NAMES = 5;

    int shutDown(String confirm) {
        session.api()
                .post(
                        path() + "/actions/shutdown",
                        new Api.ShutDownClusterRequest().confirm(confirm).json());
        return follow("cluster.stopping", "cluster.down", now -> names(now.vmsRunning()));
    }

    int start() {
        session.api().post(path() + "/actions/start", null);
        return follow("cluster.starting", "cluster.up", now -> {
            String hosts = names(now.hostsAwaited());
            long vms = now.vmsToStart();
            return hosts.isEmpty() && vms > 0 ? session.words().of("cluster.vmsToStart", vms) : hosts;
        });
    }

    /** @param left what is still waited for; empty: nothing */
    private int follow(String title, String done, Function<Api.ClusterShutdown, String> left) {
        Api.ClusterShutdown now;
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of(title));
            Waiting waiting = Waiting.atMost(LIMIT);
            Set<String> stages = new HashSet<>();
            now = waiting.until(
                    () -> session.api().read(path() + "/shutdown", Api.ClusterShutdown::new),
                    seen -> left.apply(seen).isEmpty(),
                    seen -> {
                        step.detail(left.apply(seen));
                        if (stages.add(left.apply(seen))) {
                            waiting.renew();
                        }
                    });
            if (left.apply(now).isEmpty()) {
                step.done();
            } else {
                step.failed("");
            }
        }
        if (left.apply(now).isEmpty()) {
            return session.done(now.toString(), done, cluster);
        }
        session.done(now.toString(), "cluster.late", left.apply(now));
        return ExitCode.NOT_WELL;
    }

    private static String names(List<String> all) {
        return all.stream().limit(MOST_NAMES).collect(Collectors.joining(", "))
                + (all.size() > MOST_NAMES ? ", … (" + all.size() + ")" : "");
    }

    private String path() {
        return ApiClient.path("clusters", cluster);
    }
}
