package io.holdfast.cli.clusters;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast policy …}. */
@Command(
        name = "policy",
        description = "What is done with VMs when planes of their host fail: of a cluster, or of one VM with --vm")
public final class PolicyCommands implements Runnable {

    private final Holdfast root;

    public PolicyCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("policy.whatToDo");
    }

    @Command(name = "show", description = "The eight rows, what each may be, and who set it")
    int show(
            @Mixin ClusterChoice cluster,
            @Option(names = "--vm", paramLabel = "NAME", description = "The rows that count for this VM") @Nullable
                    String vm) {
        Session session = root.session();
        return session.show(session.api().get(path(cluster, vm)), Api.Policy::new, policy -> print(session, policy));
    }

    @Command(
            name = "set",
            description = "Changes rows; a locked one is refused and nothing is changed",
            footer = {
                "",
                "Example: policy set ok-ok-fault=migrate-or-restart",
                "A row is the state of management, storage and business; policy show lists what each may be.",
                "ROW=default takes a setting back: a cluster's row gets its default, a VM's follows its cluster."
            })
    int set(
            @Parameters(paramLabel = "ROW=ACTION", arity = "1..8") List<String> rows,
            @Mixin ClusterChoice cluster,
            @Option(names = "--vm", paramLabel = "NAME", description = "Rows of this VM alone") @Nullable String vm) {
        String path = path(cluster, vm);
        Api.PolicyChange body = change(rows);
        Session session = root.session();
        return session.done(session.api().patch(path, body.json()), "policy.changed", subject(cluster, vm));
    }

    @Command(
            name = "preview",
            description = "Which VMs such a set would treat otherwise right now; changes nothing",
            footer = {"", "Example: policy preview ok-ok-fault=migrate-or-restart"})
    int preview(
            @Parameters(paramLabel = "ROW=ACTION", arity = "1..8") List<String> rows,
            @Mixin ClusterChoice cluster,
            @Option(names = "--vm", paramLabel = "NAME", description = "Rows of this VM alone") @Nullable String vm) {
        String path = path(cluster, vm) + "/preview";
        Api.PolicyChange body = change(rows);
        Session session = root.session();
        return session.show(
                session.api().post(path, body.json()), Api.PolicyPreview::new, answer -> printPreview(session, answer));
    }

    @Command(
            name = "reset",
            description = "A cluster's table becomes the default; a VM follows its cluster in all rows")
    int reset(@Mixin ClusterChoice cluster, @Option(names = "--vm", paramLabel = "NAME") @Nullable String vm) {
        String path = path(cluster, vm);
        Session session = root.session();
        if (vm != null) {
            session.api().delete(path);
            return session.removed("policy.resetVm", vm);
        }
        Api.PolicyChange body = new Api.PolicyChange().actions(Map.of());
        return session.done(session.api().put(path, body.json()), "policy.reset", subject(cluster, null));
    }

    private String path(ClusterChoice cluster, @Nullable String vm) {
        if (cluster.isGiven() && vm != null) {
            throw root.wrong("policy.clusterOrVm");
        }
        return vm != null
                ? ApiClient.path("vms", vm, "policy")
                : ApiClient.path("clusters", subject(cluster, null), "policy");
    }

    private static String subject(ClusterChoice cluster, @Nullable String vm) {
        return vm != null ? vm : cluster.name();
    }

    private Api.PolicyChange change(List<String> rows) {
        Map<String, @Nullable String> actions = new LinkedHashMap<>();
        for (String row : rows) {
            int equals = row.indexOf('=');
            if (equals < 1 || equals == row.length() - 1) {
                throw root.wrong("policy.rowForm", row);
            }
            String name = row.substring(0, equals);
            String action = row.substring(equals + 1);
            if (actions.containsKey(name)) {
                throw root.wrong("policy.rowTwice", name);
            }
            actions.put(name, action.equals("default") ? null : action);
        }
        return new Api.PolicyChange().actions(actions);
    }

    private static void print(Session session, Api.Policy policy) {
        Table table = session.table("row", "management", "storage", "business", "action", "source", "choices");
        for (Api.PolicyRow row : policy.rows()) {
            List<String> choices = row.choices();
            table.row(
                    View.value(row.row()),
                    View.code(session, row.management()),
                    View.code(session, row.storage()),
                    View.code(session, row.business()),
                    View.code(session, row.action()),
                    View.code(session, row.source()),
                    row.locked()
                            ? new Cell(session.words().of("policy.locked"), Style.QUIET)
                            : Cell.of(String.join(" ", choices)));
        }
        table.print(session.terminal(), "");
    }

    private static void printPreview(Session session, Api.PolicyPreview preview) {
        Words words = session.words();
        Terminal terminal = session.terminal();
        if (preview.rows().isEmpty()) {
            terminal.line(words.of("policy.nothing"));
            return;
        }
        terminal.line(terminal.paint(Style.STRONG, words.of("policy.rows")));
        Table rows = session.table("row", "now", "then", ">follow");
        for (Api.PolicyPreview.RowsItem row : preview.rows()) {
            rows.row(
                    View.value(row.row()),
                    View.code(session, row.now()),
                    View.code(session, row.then()),
                    View.value(row.vms()));
        }
        rows.print(terminal, "");
        terminal.line("");
        if (preview.items().isEmpty()) {
            terminal.line(words.of("policy.nobodyNow"));
            return;
        }
        terminal.line(terminal.paint(Style.STRONG, words.of("policy.items")));
        Table items = session.table("vm", "host", "row", "now", "then");
        for (Api.PolicyPreview.ItemsItem item : preview.items()) {
            items.row(
                    View.value(item.vm().name()),
                    View.value(item.host().name()),
                    View.value(item.row()),
                    View.code(session, item.now()),
                    View.code(session, item.then()));
        }
        items.print(terminal, "");
    }
}
