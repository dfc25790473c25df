package io.holdfast.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast performance}: the history of a host or VM as a table. */
@Command(name = "performance", description = "Shows the use of CPU, memory, disk and network, for up to a year")
final class PerformanceCommands {
    private static final String PERIODS = "hour (default), day, week, month or year";

    private final Holdfast root;

    PerformanceCommands(Holdfast root) {
        this.root = root;
    }

    @Command(name = "host", description = "Shows what a host has used")
    int host(
            @Parameters(paramLabel = "NAME", description = "Name of the host") String name,
            @Option(names = "--period", paramLabel = "PERIOD", defaultValue = "hour", description = PERIODS)
                    String period) {
        return show(ApiClient.path("hosts", name, "performance"), period);
    }

    @Command(name = "vm", description = "Shows what a virtual machine has used")
    int vm(
            @Parameters(paramLabel = "NAME", description = "Name of the virtual machine") String name,
            @Option(names = "--period", paramLabel = "PERIOD", defaultValue = "hour", description = PERIODS)
                    String period) {
        return show(ApiClient.path("vms", name, "performance"), period);
    }

    private int show(String path, String period) {
        Session session = root.session();
        String answer = session.api().get(ApiClient.query(path, Map.of("period", period)));
        return session.show(answer, history -> print(session, history));
    }

    private static void print(Session session, JsonNode history) {
        Table table = session.table(
                "time",
                ">busyCores",
                ">memory",
                ">readRate",
                ">writeRate",
                ">iops",
                ">ioLatency",
                ">receiveRate",
                ">sendRate");
        Instant from = Instant.parse(Json.string(history, "from"));
        for (int step = 0; step < history.path("cpuCores").size(); step++) {
            if (history.path("cpuCores").path(step).isNumber()) {
                Instant at = from.plusMillis(step * history.path("stepMillis").asLong());
                table.row(
                        String.format(Locale.ROOT, "%1$tF %1$tR", at.atZone(ZoneId.systemDefault())),
                        number("%.2f", history.path("cpuCores").path(step)),
                        bytes(history.path("memoryBytes").path(step)),
                        bytes(history.path("readBytesPerSecond").path(step)),
                        bytes(history.path("writtenBytesPerSecond").path(step)),
                        number("%.0f", history.path("iops").path(step)),
                        number("%.1f ms", history.path("latencyMillis").path(step)),
                        bytes(history.path("receivedBytesPerSecond").path(step)),
                        bytes(history.path("sentBytesPerSecond").path(step)));
            }
        }
        table.print(session.terminal(), session.words().of("performance.none"));
    }

    private static String number(String format, JsonNode value) {
        return value.isNumber() ? String.format(Locale.ROOT, format, value.asDouble()) : "-";
    }

    private static String bytes(JsonNode value) {
        return value.isNumber() ? Bytes.text(value.asLong()) : "-";
    }
}
