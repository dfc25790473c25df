package io.holdfast.cli.services;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Words;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Waits for the end of a guest, and shows how it stands. */
public final class GuestEnd {
    /** Well within the client's limit for one request. */
    private static final long LONGEST_LOOK_MILLIS = 10_000;

    private GuestEnd() {}

    public static String path(String vm, long run, long waitMillis) {
        return ApiClient.query(
                ApiClient.path("vms", vm, "fence"),
                new TreeMap<>(Map.of("run", Long.toString(run), "waitMillis", Long.toString(waitMillis))));
    }

    /** @return the exit code: 6 if the guest has not ended in time */
    public static int await(Session session, Api.Fence first, int seconds) {
        String name = first.vm().name();
        String path = path(first.vm().id(), first.run(), Math.min(1000L * seconds, LONGEST_LOOK_MILLIS));
        Api.Fence last = first.ended() || seconds <= 0
                ? first
                : session.waitingFor(
                        name,
                        () -> Waiting.atMost(Duration.ofSeconds(seconds))
                                .every(Duration.ofMillis(100))
                                .until(() -> session.api().read(path, Api.Fence::new), Api.Fence::ended));
        session.show(last.toString(), Api.Fence::new, fence -> print(session, fence));
        return last.ended() ? ExitCode.OK : ExitCode.NOT_WELL;
    }

    private static void print(Session session, Api.Fence fence) {
        Words words = session.words();
        String name = fence.vm().name();
        session.terminal().line(words.of(fence.ended() ? "fence.ended" : "fence.notEnded", name, fence.run()));
        if (fence.proof().exists()) {
            Api.Fence.Proof proof = fence.proof();
            session.terminal()
                    .line(words.of(
                            "fence.proof",
                            words.code(proof.kind()),
                            proof.host().name(),
                            View.instant(proof.at())));
        }
        fence.mayAnswerOn().forEach(host -> session.terminal().line(words.of("fence.mayAnswer", host.name())));
        if (fence.ended() && fence.presentRun().isPresent()) {
            session.terminal()
                    .line(words.of("fence.runsAgain", name, fence.presentRun().getAsLong()));
        }
        if (fence.order().exists()) {
            session.terminal().line(order(words, name, fence.order()));
        }
    }

    /** Empty without an order. */
    public static String order(Words words, String vm, Api.FenceOrder order) {
        if (!order.exists()) {
            return "";
        }
        return words.of(
                order.held() ? "fence.held" : order.kill() ? "fence.doomed" : "fence.willBeHeld", vm, order.actor());
    }
}
