package io.holdfast.cli.network;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Progress;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Parameters;

/** Names a distributed switch on the command line, changes it, and follows the rollout. */
final class SwitchEdit extends ClusterChoice {
    private static final Set<String> UNDER_WAY = Set.of("pending", "applying");

    @Parameters(index = "0", paramLabel = "SWITCH")
    String name = "";

    String path() {
        return ApiClient.path("clusters", super.name(), "switches", name);
    }

    /** One that does not exist, if there is no such switch. */
    Api.Switch find(Session session) {
        return session
                .api()
                .read(ApiClient.path("clusters", super.name(), "switches"), Api.ListSwitchesAnswer::new)
                .items()
                .stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseGet(() -> new Api.Switch(MissingNode.getInstance()));
    }

    /** The definition bears its revision, so the manager refuses to overwrite another person's change. */
    int change(Session session, Consumer<Api.SwitchDefinition> edit) {
        Api.SwitchDefinition definition =
                session.api().read(path(), Api.Switch::new).definition();
        edit.accept(definition);
        session.api().put(path(), definition.json());
        return follow(session);
    }

    int create(Session session, Api.SwitchDefinition definition) {
        session.api().putNew(path(), definition.json());
        return follow(session);
    }

    /** Waits until every host that reports has the change, or one has failed. */
    int follow(Session session) {
        Api.Switch last;
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("switch.applying", name));
            last = Waiting.endless()
                    .until(
                            () -> find(session),
                            now -> hosts(now, UNDER_WAY).isEmpty() || now.hasFailure(),
                            now -> step.detail(hosts(now, UNDER_WAY)));
            String silent = hosts(last, Set.of("unknown"));
            if (last.hasFailure()) {
                step.failed(session.words().text(last.failure()));
            } else {
                step.done(silent.isEmpty() ? "" : session.words().of("switch.later", silent));
            }
        }
        if (session.json()) {
            session.terminal().line(last.exists() ? last.toString() : "{}");
        }
        return last.hasFailure() ? ExitCode.REFUSED : ExitCode.OK;
    }

    static String hosts(Api.Switch shown, Set<String> states) {
        return NameOrder.byName(shown.hosts(), Api.SwitchHost::name).stream()
                .filter(host -> states.contains(host.state()))
                .map(host -> host.name())
                .collect(Collectors.joining(" "));
    }
}
