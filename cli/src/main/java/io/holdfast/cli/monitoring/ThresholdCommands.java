package io.holdfast.cli.monitoring;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast threshold …}. */
@Command(name = "threshold", description = "When CPU, memory, space and old snapshots raise an alarm")
public final class ThresholdCommands implements Runnable {
    private static final String NAMES =
            "host-cpu, host-memory, vm-cpu, vm-memory, vm-file-system, datastore-space or snapshot-age";
    private static final String OBJECT = "Only for this host, VM or datastore. Without it: for all";

    private final Holdfast root;

    public ThresholdCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("threshold.whatToDo");
    }

    @Command(name = "list", description = "The thresholds for all, and those of single objects")
    int list() {
        Session session = root.session();
        return session.show(
                session.api().get("/thresholds"), Api.ListThresholdsAnswer::new, all -> print(session, all.items()));
    }

    private static void print(Session session, List<Api.Threshold> thresholds) {
        Table table = session.table("name", "about", "thresholdOn", ">thresholdLimit", ">thresholdLasting");
        for (Api.Threshold each : thresholds) {
            table.row(
                    View.value(each.name()),
                    Cell.of(
                            each.hasObject()
                                    ? each.object().name()
                                    : session.words().of("alarm.all")),
                    View.yesNo(session, each.enabled()),
                    Cell.of(
                            each.unit().equals(Api.Threshold.UNIT_DAYS)
                                    ? session.words().of("threshold.days", each.limit())
                                    : each.limit() + " %"),
                    Cell.of(session.words().of("threshold.minutes", each.lastingMinutes())));
        }
        table.print(session.terminal(), "");
    }

    @Command(
            name = "set",
            description = "Changes a threshold, or switches it off",
            footer = {
                "",
                "Examples: threshold set host-cpu --limit 80 --lasting 10m",
                "          threshold set vm-cpu batch1 --enabled false"
            })
    int set(
            @Parameters(index = "0", paramLabel = "THRESHOLD", description = NAMES) String name,
            @Parameters(index = "1", arity = "0..1", paramLabel = "OBJECT", description = OBJECT) @Nullable
                    String object,
            @Option(names = "--limit", paramLabel = "N", description = "Percent in use; days for snapshot-age")
                    @Nullable
                    Integer limit,
            @Option(names = "--lasting", paramLabel = "TIME", description = "For how long, such as 0, 10m or 2h")
                    @Nullable
                    String lasting,
            @Option(names = "--enabled", arity = "1", paramLabel = "true|false", description = "false switches it off")
                    @Nullable
                    Boolean enabled) {
        if (limit == null && lasting == null && enabled == null) {
            throw root.wrong("threshold.whatToChange");
        }
        Api.ThresholdChange change = new Api.ThresholdChange()
                .object(object)
                .limit(limit)
                .lastingMinutes(lasting == null ? null : AlarmCommands.minutes(root, "--lasting", lasting))
                .enabled(enabled);
        Session session = root.session();
        String answer = session.api().patch(ApiClient.path("thresholds", name), change.json());
        return session.show(answer, Api.Threshold::new, stored -> print(session, List.of(stored)));
    }

    @Command(name = "reset", description = "Removes an object's own threshold, or puts the one for all to its default")
    int reset(
            @Parameters(index = "0", paramLabel = "THRESHOLD", description = NAMES) String name,
            @Parameters(index = "1", arity = "0..1", paramLabel = "OBJECT", description = OBJECT) @Nullable
                    String object) {
        Session session = root.session();
        String path = ApiClient.path("thresholds", name);
        if (object == null) {
            session.api().delete(path);
            return session.removed("threshold.reset", name);
        }
        // An empty parameter would be left out, and the threshold for all would be reset.
        if (object.isEmpty()) {
            throw root.wrong("threshold.emptyName");
        }
        session.api().delete(ApiClient.query(path, Map.of("object", object)));
        return session.removed("threshold.removed", name, object);
    }
}
