package io.holdfast.cli.clusters;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Words;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast cluster retire}. */
@Command(
        name = "retire",
        description = "Takes all VMs, templates and ISOs to another cluster, and removes this one with its hosts",
        footer = {
            "",
            "Example: cluster retire old --to gen2 --dry-run",
            "Each running guest pauses or restarts once. See: holdfast help change-cluster"
        })
final class ClusterRetirement implements Callable<Integer> {
    @ParentCommand
    @Nullable
    ClusterCommands parent;

    @Parameters(paramLabel = "NAME", description = "Name or id")
    String name = "";

    @Option(names = "--to", paramLabel = "CLUSTER", required = true, description = "The target")
    String to = "";

    @Option(names = "--dry-run", description = "Only shows what would move and be removed, and all that blocks it")
    boolean dryRun;

    @Option(names = "--keep-hosts", description = "Only empties it: the cluster stays, with its hosts and datastores")
    boolean keepsHosts;

    @Option(
            names = "--datastore",
            paramLabel = "DATASTORE",
            description = "Where the disks go; default: the one with the most free space")
    @Nullable
    String datastore;

    @Option(
            names = "--network",
            paramLabel = "FORMER=NEW",
            description = "A network that has another name there; repeatable")
    List<String> networks = new ArrayList<>();

    @Option(names = "--discard-memory", description = "Snapshots with memory keep only their disks")
    boolean discardsMemory;

    @Option(
            names = "--guest",
            paramLabel = "auto|pause|restart",
            description = "A running guest pauses and keeps its memory, or restarts; default: auto")
    @Nullable
    String guest;

    @Override
    public Integer call() {
        Session session = Objects.requireNonNull(parent).root.session();
        if (dryRun) {
            return preview(session);
        }
        Api.RetireClusterRequest body = new Api.RetireClusterRequest()
                .to(to)
                .datastore(datastore)
                .networks(networks)
                .guest(guest)
                .discardMemory(discardsMemory)
                .keepHosts(keepsHosts);
        String answer = session.api().post(ApiClient.path("clusters", name, "actions", "retire"), body.json());
        return TaskCommands.follow(
                session, Json.parse(answer, Api.Retirement::new).taskId(), null);
    }

    private int preview(Session session) {
        Map<String, String> query = new LinkedHashMap<>(Map.of("to", to));
        query.put("keepHosts", String.valueOf(keepsHosts));
        query.put("discardMemory", String.valueOf(discardsMemory));
        if (!networks.isEmpty()) {
            query.put("networks", String.join(",", networks));
        }
        query.computeIfAbsent("guest", _ -> guest);
        query.computeIfAbsent("datastore", _ -> datastore);
        String answer = session.api().get(ApiClient.query(ApiClient.path("clusters", name, "retirement"), query));
        int shown = session.show(answer, Api.Retirement::new, plan -> print(session, plan));
        return Json.parse(answer, Api.Retirement::new).blockers().isEmpty() ? shown : ExitCode.REFUSED;
    }

    private void print(Session session, Api.Retirement plan) {
        Words words = session.words();
        Table table = session.table("name", "kind", "result");
        for (Api.RetirementItem item : plan.items()) {
            table.row(
                    View.value(item.name()),
                    Cell.of(words.of("retirement." + item.kind())),
                    Cell.of(words.of("retirement." + item.outcome(), to)));
        }
        table.print(session.terminal(), words.of("retirement.empty", name));
        plan.items().stream()
                .filter(Api.RetirementItem::hasWhyRestart)
                .map(item -> words.text(item.whyRestart()))
                .distinct()
                .forEach(session.terminal()::line);
        plan.blockers()
                .forEach(why -> session.terminal().line(session.terminal().paint(Style.WARNING, words.text(why))));
        session.terminal().line(words.of(plan.blockers().isEmpty() ? "retirement.possible" : "retirement.blocked"));
    }
}
