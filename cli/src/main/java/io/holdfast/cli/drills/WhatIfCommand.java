package io.holdfast.cli.drills;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.clusters.ClusterCommands;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast what-if}: plays a failure or a change on a copy of the present state. */
@Command(
        name = "what-if",
        sortOptions = false,
        description = "Shows what a failure or a change would do; changes nothing",
        footer = {
            "",
            "Example: holdfast what-if host1 host2",
            "Exit code 0: every VM would come back. 6: some VM would stay down, or the play did not end."
        })
public final class WhatIfCommand implements Callable<Integer> {
    private final Holdfast root;

    @Parameters(paramLabel = "HOST", description = "The hosts that fail")
    private List<String> hosts = new ArrayList<>();

    @Mixin
    private ClusterChoice cluster = new ClusterChoice();

    @Option(names = "--rack", paramLabel = "NAME", description = "All hosts of this rack fail")
    private @Nullable String rack;

    @Option(names = "--site", paramLabel = "NAME", description = "This site of a stretched cluster fails")
    private @Nullable String site;

    @Option(
            names = "--plane",
            paramLabel = "PLANE",
            description =
                    "What the hosts lose: power (default), management, storage, business, all networks (networks), or the link of their site (link)")
    private @Nullable String plane;

    @Option(names = "--datastore", paramLabel = "NAME", description = "The named hosts, or all, lose this datastore")
    private @Nullable String datastore;

    @Option(names = "--network", paramLabel = "NAME", description = "The named hosts, or all, lose this network")
    private @Nullable String network;

    @Option(
            names = "--switch",
            paramLabel = "NAME",
            description = "The named hosts, or all, lose this distributed switch")
    private @Nullable String lostSwitch;

    @Option(names = "--bmc-survives", description = "A BMC still answers after its host has lost power or all networks")
    private boolean bmcSurvives;

    @Option(names = "--leader", description = "The management node that leads fails")
    private boolean leader;

    @Option(names = "--standby", description = "The other management node of a pair fails")
    private boolean standby;

    @Option(names = "--policy", paramLabel = "ROW=ACTION", description = "Try another row of the policy table")
    private Map<String, String> policy = new LinkedHashMap<>();

    @Option(names = "--without-rule", paramLabel = "NAME", description = "Try without this rule")
    private List<String> withoutRules = new ArrayList<>();

    @Option(names = "--apart", paramLabel = "VM", split = ",", description = "Try a strict rule that keeps these apart")
    private List<String> apart = new ArrayList<>();

    @ArgGroup(validate = false, heading = "Settings to try:%n")
    private ClusterCommands.Settings settings = new ClusterCommands.Settings();

    public WhatIfCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        Api.WhatIf body = withChanges(failure());
        if (body.json().isEmpty()) {
            throw root.wrong("whatIf.what");
        }
        Session session = root.session();
        String answer;
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("whatIf.playing"));
            answer = session.api().post(ApiClient.path("clusters", cluster.name(), "what-if", "preview"), body.json());
            step.done();
        }
        session.show(answer, Api.Prediction::new, prediction -> print(session, prediction));
        Api.Prediction prediction = Json.parse(answer, Api.Prediction::new);
        return prediction.complete() && prediction.vms().stream().noneMatch(Api.Prediction.VmsItem::hasStaysDown)
                ? ExitCode.OK
                : ExitCode.NOT_WELL;
    }

    private Api.WhatIf failure() {
        if (Stream.of(plane, datastore, network, lostSwitch)
                        .filter(Objects::nonNull)
                        .count()
                > 1) {
            throw root.wrong("whatIf.onlyOne");
        }
        Api.WhatIf body = new Api.WhatIf().hosts(Given.list(hosts)).rack(rack).site(site);
        if (plane != null) {
            body.plane(plane);
        } else if (datastore != null) {
            body.plane("storage").datastore(datastore);
        } else if (lostSwitch != null) {
            body.plane("business").switch_(lostSwitch);
        } else if (network != null) {
            body.plane("business").network(network);
        }
        return body.bmcSurvives(Given.flag(bmcSurvives))
                .leader(Given.flag(leader))
                .standby(Given.flag(standby));
    }

    private Api.WhatIf withChanges(Api.WhatIf body) {
        return body.settings(Given.object(settings.given()))
                .policy(policy.isEmpty() ? null : new Api.PolicyChange().actions(policy))
                .withoutRules(Given.list(withoutRules))
                .rule(
                        apart.isEmpty()
                                ? null
                                : new Api.RuleChange().kind("apart").vms(apart));
    }

    private static void print(Session session, Api.Prediction prediction) {
        Words words = session.words();
        Table timeline = session.table(">after", "what");
        prediction.timeline().forEach(line -> timeline.row(seconds(line.afterMillis()), words.text(line.text())));
        timeline.print(session.terminal(), "");
        session.terminal().line("");
        Table vms = session.table("vm", "from", "to", "downtime");
        for (Api.Prediction.VmsItem vm : prediction.vms()) {
            vms.row(
                    vm.vm().name(),
                    vm.from().name(),
                    vm.to().name(),
                    vm.hasStaysDown()
                            ? words.of(
                                    vm.hasRunsOn() ? "whatIf.cutOff" : "whatIf.staysDown", words.text(vm.staysDown()))
                            : seconds(vm.downMillis().orElse(0)));
        }
        vms.print(session.terminal(), words.of("whatIf.unaffected"));
        if (prediction.hasReserve()) {
            session.terminal().line(words.text(prediction.reserve().text()));
            prediction.reserve().details().forEach(detail -> session.terminal().line(words.text(detail)));
        }
        prediction.services().forEach(service -> session.terminal().line(words.text(service.text())));
        session.terminal().line(words.of(prediction.complete() ? "whatIf.estimate" : "whatIf.unfinished"));
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }
}
