package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.TimeRange;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code holdfast snapshot list} for all VMs. */
final class SnapshotListing {
    private static final int PAGE = 1000;

    private SnapshotListing() {}

    /** @param vm empty: all */
    static int print(Holdfast root, String vm, TimeRange range, ListFormat format) {
        Session session = format.session(root);
        Map<String, String> filter = new TreeMap<>(range.query(root));
        filter.put("vm", vm);
        filter.put("limit", String.valueOf(PAGE));
        List<Api.ListedSnapshot> all = new ArrayList<>();
        List<Api.ListedSnapshot> page;
        do {
            filter.put("from", String.valueOf(all.size()));
            page = session.api()
                    .read(ApiClient.query("/snapshots", filter), Api.ListAllSnapshotsAnswer::new)
                    .items();
            all.addAll(page);
        } while (page.size() == PAGE);
        String whole =
                new Api.ListAllSnapshotsAnswer().items(all).total(all.size()).toString();
        return session.show(whole, Api.ListAllSnapshotsAnswer::new, _ -> {
            format.print(session, table(session, all), range.given() ? "none.fits" : "none.snapshots");
            if (!format.csv() && !all.isEmpty()) {
                session.terminal().line(session.words().of("snapshot.sizeMeans"));
            }
        });
    }

    private static Table table(Session session, List<Api.ListedSnapshot> all) {
        Table table = session.table("vm", "name", "time", ">ageDays", ">ownData", "datastore", "stage");
        for (Api.ListedSnapshot each : all) {
            Api.VmSnapshot snapshot = each.snapshot();
            long age = System.currentTimeMillis()
                    - Instant.parse(snapshot.takenAt()).toEpochMilli();
            table.row(
                    Names.both(each.vm().name(), each.vm().displayName()),
                    Names.both(snapshot.name(), snapshot.displayName()),
                    View.time(snapshot.takenAt()),
                    View.value(Duration.ofMillis(Math.max(0, age)).toDays()),
                    View.size(each.sizeBytes()),
                    Cell.of(each.datastores().stream().map(Api.Reference::name).collect(Collectors.joining(" "))),
                    View.code(session, snapshot.stage()));
        }
        return table;
    }
}
