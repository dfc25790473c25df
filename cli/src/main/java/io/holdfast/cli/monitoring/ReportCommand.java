package io.holdfast.cli.monitoring;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.TimeRange;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Table;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast report}. */
@Command(
        name = "report",
        description = "The inventory, idle and oversized VMs, orphans, use by folder, and the room that is left",
        footer = {"", "Example: report folders --since 2027-01-01 --until 2027-01-31 --csv"})
public final class ReportCommand implements Callable<Integer> {
    private static final List<String> PARTS =
            List.of("clusters", "datastores", "folders", "findings", "orphans", "vms");

    private final Holdfast root;

    @Parameters(
            arity = "0..1",
            paramLabel = "PART",
            description =
                    "clusters, datastores, folders, findings, orphans or vms. Default: all but vms; with --csv, vms")
    private String part = "";

    @Option(names = "--cluster", paramLabel = "NAME")
    private String cluster = "";

    @Mixin
    private TimeRange range = new TimeRange();

    @Mixin
    private ListFormat format = new ListFormat();

    public ReportCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        if (!part.isEmpty() && !PARTS.contains(part)) {
            throw root.wrong("report.unknownPart", part, String.join(", ", PARTS));
        }
        Session session = format.session(root);
        Map<String, String> query = new TreeMap<>(range.query(root));
        query.put("cluster", cluster);
        String path = ApiClient.query("/report", query);
        String answer = format.csv()
                ? session.api().get(path)
                : session.waitingFor("report", () -> session.api().get(path));
        return session.show(answer, Api.Report::new, report -> print(session, report));
    }

    private void print(Session session, Api.Report report) {
        if (format.csv()) {
            format.print(session, tabulate(session, report, part.isEmpty() ? "vms" : part), "report.none");
            return;
        }
        session.terminal()
                .line(session.words()
                        .of(
                                "report.period",
                                day(report.since()),
                                day(report.until()).minusDays(1)));
        for (String each : part.isEmpty() ? PARTS.subList(0, PARTS.indexOf("vms")) : List.of(part)) {
            session.terminal().line("");
            session.terminal().line(session.words().of("report." + each));
            format.print(session, tabulate(session, report, each), "report.none");
        }
    }

    private Table tabulate(Session session, Api.Report report, String which) {
        return switch (which) {
            case "clusters" -> tabulateClusters(session, report.clusters());
            case "datastores" -> tabulateDatastores(session, report.datastores());
            case "folders" -> tabulateFolders(session, report.folders());
            case "orphans" -> tabulateOrphans(session, report.orphans());
            case "findings" ->
                tabulateVms(
                        session,
                        report.vms().stream()
                                .filter(vm -> !vm.findings().isEmpty())
                                .toList());
            default -> tabulateVms(session, report.vms());
        };
    }

    private static Table tabulateClusters(Session session, List<Api.ReportCluster> clusters) {
        Table table = session.table(
                "cluster", ">hosts", ">vms", ">memory", ">moreVms", ">withoutReserve", ">cpuEach", ">memoryEach");
        for (Api.ReportCluster each :
                NameOrder.byName(clusters, one -> one.cluster().name())) {
            table.row(
                    View.value(each.cluster().name()),
                    View.value(each.hosts()),
                    View.value(each.vms()),
                    View.size(each.sums().memoryBytes()),
                    View.value(each.moreVms()),
                    View.value(each.moreVmsWithoutReserve()),
                    decimal(each.averageCpuCores()),
                    View.size(each.averageMemoryBytes()));
        }
        return table;
    }

    private static Table tabulateDatastores(Session session, List<Api.ReportDatastore> datastores) {
        Table table = session.table("datastore", "cluster", ">size", ">free", ">promised", ">growthPerDay", "fullOn");
        for (Api.ReportDatastore each :
                NameOrder.byName(datastores, one -> one.datastore().name())) {
            // A size for people has no sign, so one that shrinks shows no growth.
            Cell growth = each.growthBytesPerDay().isPresent()
                    ? View.size(Math.max(0, each.growthBytesPerDay().getAsLong()))
                    : View.value("");
            table.row(
                    View.value(each.datastore().name()),
                    View.value(each.cluster().name()),
                    View.size(each.capacityBytes()),
                    View.size(each.freeBytes()),
                    View.size(each.promisedBytes()),
                    growth,
                    View.value(each.hasFullAt() ? day(each.fullAt()).toString() : ""));
        }
        return table;
    }

    private static Table tabulateFolders(Session session, List<Api.ReportFolder> folders) {
        Table table = session.table(
                "folder", "cluster", ">vmHours", ">vcpuHours", ">busyCoreHours", ">memoryGibHours", ">diskGibHours");
        for (Api.ReportFolder each : NameOrder.byName(folders, Api.ReportFolder::path)) {
            table.row(
                    View.value(each.path()),
                    View.value(each.cluster().name()),
                    decimal(each.vmHours()),
                    decimal(each.vcpuHours()),
                    decimal(each.busyCoreHours()),
                    decimal(each.memoryGibHours()),
                    decimal(each.diskGibHours()));
        }
        return table;
    }

    private static Table tabulateOrphans(Session session, List<Api.ReportOrphan> orphans) {
        Table table = session.table("volume", "datastore", ">size", "leftByMigration");
        for (Api.ReportOrphan each : NameOrder.byName(orphans, Api.ReportOrphan::name)) {
            table.row(
                    View.value(each.name()),
                    View.value(each.datastore().name()),
                    View.size(each.sizeBytes()),
                    View.yesNo(session, each.replaced()));
        }
        return table;
    }

    /** A spreadsheet has the room for the whole inventory. */
    private Table tabulateVms(Session session, List<Api.ReportVm> vms) {
        Stream<String> use = Stream.of(
                "name", "folder", "state", ">cpu", ">cpuAverage", ">cpuPeak", ">memory", ">memoryPeak", "findings");
        Stream<String> rest = Stream.of(
                ">memoryAverage",
                ">measuredHours",
                "displayName",
                "cluster",
                "host",
                "system",
                "created",
                "template",
                "version",
                ">disks",
                ">snapshots",
                "datastore",
                "network",
                "mac",
                "address",
                "tags",
                "contact",
                "notes");
        String[] heads = (format.csv() ? Stream.concat(use, rest) : use).toArray(String[]::new);
        Table table = session.table(heads);
        for (Api.ReportVm vm : NameOrder.byName(vms, Api.ReportVm::name)) {
            table.row(Stream.of(
                            View.value(vm.name()),
                            View.value(vm.folder()),
                            View.code(session, vm.state()),
                            View.value(vm.cpuCores()),
                            decimal(vm.cpuAverageCores()),
                            decimal(vm.cpuPeakCores()),
                            View.size(vm.memoryBytes()),
                            View.size(vm.memoryPeakBytes()),
                            View.value(String.join(
                                    ", ",
                                    vm.findings().stream()
                                            .map(session.words()::code)
                                            .toList())),
                            View.size(vm.memoryAverageBytes()),
                            decimal(vm.measuredHours()),
                            View.value(vm.displayName()),
                            View.value(vm.cluster()),
                            View.value(vm.host()),
                            View.value(vm.system()),
                            View.time(vm.createdAt()),
                            View.value(vm.template().name()),
                            View.value(vm.template().version()),
                            View.size(vm.diskBytes()),
                            View.value(vm.snapshots()),
                            join(vm.datastores()),
                            join(vm.networks()),
                            join(vm.macs()),
                            join(vm.addresses()),
                            join(vm.tags()),
                            View.value(vm.contact()),
                            View.value(vm.notes()))
                    .limit(heads.length)
                    .toArray(Cell[]::new));
        }
        return table;
    }

    private static Cell join(List<String> words) {
        return View.value(String.join(" ", words));
    }

    private static Cell decimal(OptionalDouble number) {
        return View.value(
                number.isPresent()
                        ? BigDecimal.valueOf(number.getAsDouble())
                                .stripTrailingZeros()
                                .toPlainString()
                        : "");
    }

    private static Cell decimal(double number) {
        return decimal(OptionalDouble.of(number));
    }

    private static LocalDate day(String instant) {
        return LocalDate.ofInstant(Instant.parse(instant), ZoneOffset.UTC);
    }
}
