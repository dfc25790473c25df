package io.holdfast.cli.upgrade;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;

/** Keeps a management pair in service while one host is updated or rebooted. */
record PairGuard(Session session) {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int VOTES = 3;

    /** Waits until the database has all its votes, and takes the lead from this host. Any host may run the arbiter. */
    void spare(Api.Host host, Progress.Step step) throws IOException {
        if (!look().mode().equals("pair")) {
            return;
        }
        step.detail(session.words().of("upgrade.pairWait"));
        if (leads(host, await(_ -> true))) {
            session.api().post("/management/switch-over", new Api.SwitchOverRequest().json());
            await(status -> !leads(host, status));
        }
    }

    /** Only waits until the database has all its votes. */
    void awaitVotes(Progress.Step step) throws IOException {
        if (look().mode().equals("pair")) {
            step.detail(session.words().of("upgrade.pairWait"));
            await(_ -> true);
        }
    }

    private Api.ManagementStatus await(Predicate<Api.ManagementStatus> also) throws IOException {
        Predicate<Api.ManagementStatus> good = also.and(PairGuard::isWhole);
        Api.ManagementStatus status = Waiting.atMost(LIMIT).until(this::look, good);
        if (!good.test(status)) {
            throw new IOException(session.words().of("upgrade.pairNotWhole"));
        }
        return status;
    }

    private static boolean isWhole(Api.ManagementStatus status) {
        return status.nodes().stream()
                .allMatch(node -> !node.role().equals("unknown")
                        && node.database().state().equals("primary")
                        && node.database().members().orElse(0) >= VOTES);
    }

    private static boolean leads(Api.Host host, Api.ManagementStatus status) {
        return status.nodes().stream()
                .anyMatch(node -> node.role().equals("leader")
                        && (node.name().equals(host.name()) || node.address().equals(host.address())));
    }

    private Api.ManagementStatus look() {
        return Waiting.endless()
                .bearing(ApiException::passes, LIMIT)
                .answer(() -> session.api().read("/management", Api.ManagementStatus::new));
    }
}
