package io.holdfast.cli.monitoring;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Table;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.DoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast performance}: the history of a host or VM as a table. */
@Command(name = "performance", description = "Shows the use of CPU, memory, disk and network, for up to a year")
public final class PerformanceCommands {
    private static final String PERIODS = "live (five minutes), hour (default), day, week, month or year";

    private static final DoubleFunction<String> BYTES = value -> Bytes.text((long) value);

    private final Holdfast root;

    public PerformanceCommands(Holdfast root) {
        this.root = root;
    }

    @Command(name = "host", description = "Shows what a host has used")
    int host(
            @Parameters(paramLabel = "NAME", description = "Name of the host") String name,
            @Option(names = "--period", paramLabel = "PERIOD", defaultValue = "hour", description = PERIODS)
                    String period) {
        return show(ApiClient.path("hosts", name, "performance"), period, false);
    }

    @Command(name = "vm", description = "Shows what a virtual machine has used")
    int vm(
            @Parameters(paramLabel = "NAME", description = "Name of the virtual machine") String name,
            @Option(names = "--period", paramLabel = "PERIOD", defaultValue = "hour", description = PERIODS)
                    String period) {
        return show(ApiClient.path("vms", name, "performance"), period, true);
    }

    private int show(String path, String period, boolean ofVm) {
        Session session = root.session();
        String answer = session.api().get(ApiClient.query(path, Map.of("period", period)));
        return session.show(answer, Api.Performance::new, history -> print(session, history, ofVm));
    }

    private static void print(Session session, Api.Performance history, boolean ofVm) {
        List<String> heads = new ArrayList<>(List.of(
                "time",
                ">busyCores",
                ">memory",
                ">readRate",
                ">writeRate",
                ">iops",
                ">ioLatency",
                ">receiveRate",
                ">sendRate"));
        if (ofVm) {
            heads.add(">memoryOnHost");
        }
        Table table = session.table(heads.toArray(String[]::new));
        Instant from = Instant.parse(history.from());
        List<List<OptionalDouble>> series = List.of(
                history.cpuCores(),
                ofVm ? history.guestMemoryBytes() : history.memoryBytes(),
                history.readBytesPerSecond(),
                history.writtenBytesPerSecond(),
                history.iops(),
                history.latencyMillis(),
                history.receivedBytesPerSecond(),
                history.sentBytesPerSecond(),
                history.memoryBytes());
        List<DoubleFunction<String>> forms =
                List.of(number("%.2f"), BYTES, BYTES, BYTES, number("%.0f"), number("%.1f ms"), BYTES, BYTES, BYTES);
        for (int step = 0; step < series.getFirst().size(); step++) {
            if (series.getFirst().get(step).isPresent()) {
                Instant at = from.plusMillis(step * history.stepMillis());
                List<String> row = new ArrayList<>();
                row.add(String.format(
                        Locale.ROOT,
                        history.stepMillis() < 60_000 ? "%1$tF %1$tT" : "%1$tF %1$tR",
                        at.atZone(ZoneId.systemDefault())));
                for (int column = 0; column < heads.size() - 1; column++) {
                    row.add(cell(series.get(column), step, forms.get(column)));
                }
                table.row(row.toArray(String[]::new));
            }
        }
        table.print(session.terminal(), session.words().of("performance.none"));
    }

    private static DoubleFunction<String> number(String format) {
        return value -> String.format(Locale.ROOT, format, value);
    }

    private static String cell(List<OptionalDouble> series, int step, DoubleFunction<String> form) {
        return step < series.size() && series.get(step).isPresent()
                ? form.apply(series.get(step).getAsDouble())
                : "-";
    }
}
