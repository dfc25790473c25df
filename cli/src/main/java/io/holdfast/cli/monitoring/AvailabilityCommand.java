package io.holdfast.cli.monitoring;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code holdfast availability}: the monthly report of downtime. */
@Command(name = "availability", description = "Shows how long each VM was down in a month, and why")
public final class AvailabilityCommand implements Callable<Integer> {
    private final Holdfast root;

    @Mixin
    private ClusterChoice cluster = new ClusterChoice();

    @Option(names = "--month", paramLabel = "YYYY-MM", description = "The month, if not the present one")
    private @Nullable String month;

    @Option(names = "--zone", paramLabel = "NAME", description = "The time zone, if not that of this machine")
    private @Nullable String zone;

    public AvailabilityCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        Map<String, String> query = new TreeMap<>();
        query.put("zone", zone == null ? ZoneId.systemDefault().getId() : zone);
        if (month != null) {
            query.put("month", month);
        }
        Session session = root.session();
        String answer;
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("availability.reading"));
            answer = session.api()
                    .get(ApiClient.query(ApiClient.path("clusters", cluster.name(), "availability"), query));
            step.done();
        }
        return session.show(answer, Api.Availability::new, report -> print(session, report));
    }

    private static void print(Session session, Api.Availability report) {
        Words words = session.words();
        Terminal terminal = session.terminal();
        if (report.vms().isEmpty()) {
            terminal.line(words.of("availability.nothing"));
            return;
        }
        terminal.line(words.of(
                "availability.summary",
                report.cluster().name(),
                time(report, report.from()),
                time(report, report.to()),
                report.zone(),
                percent(report.sum())));
        if (!report.wholeMonth()) {
            terminal.line(words.of("availability.partial"));
        }
        terminal.line("");
        Table vms = session.table("vm", ">availability", ">unplanned", ">planned");
        for (Api.Availability.VmsItem vm : report.vms()) {
            vms.row(
                    vm.vm().name(),
                    percent(vm.sum()),
                    Elapsed.text(vm.sum().unplannedMillis()),
                    Elapsed.text(vm.sum().plannedMillis()));
        }
        vms.print(terminal, "");
        terminal.line("");
        printServices(session, report);
        printDowntimes(session, report);
        terminal.line("");
        terminal.line(words.of("availability.unmeasured"));
    }

    private static void printServices(Session session, Api.Availability report) {
        Table table = session.table("service", ">availability", ">downtime", ">outages", ">longest", ">late");
        for (Api.Availability.ServicesItem each : report.services()) {
            table.row(
                    each.name(),
                    String.format(Locale.ROOT, "%.3f %%", each.percent().orElse(0)),
                    Elapsed.text(each.downMillis()),
                    String.valueOf(each.outages()),
                    Elapsed.text(each.longestMillis()),
                    String.valueOf(each.late()));
        }
        if (!table.isEmpty()) {
            table.print(session.terminal(), "");
            session.terminal().line("");
        }
    }

    private static void printDowntimes(Session session, Api.Availability report) {
        Words words = session.words();
        Table table = session.table("time", "vm", ">downtime", "cause", "result", "failover");
        for (Api.Availability.DowntimesItem each : report.downtimes()) {
            table.row(
                    time(report, each.from()),
                    each.vm().name(),
                    Elapsed.text(each.downMillis()),
                    words.of("availability." + each.cause()),
                    words.of("availability." + each.ending()),
                    each.failover());
        }
        table.print(session.terminal(), words.of("availability.none"));
        if (report.omitted() > 0) {
            session.terminal().line(words.of("availability.omitted", String.valueOf(report.omitted())));
        }
    }

    private static String time(Api.Availability report, String instant) {
        return String.format(Locale.ROOT, "%1$tF %1$tT", Instant.parse(instant).atZone(ZoneId.of(report.zone())));
    }

    private static String percent(Api.DowntimeSum sum) {
        return String.format(Locale.ROOT, "%.3f %%", sum.percent().orElse(0));
    }
}
