package io.holdfast.cli.monitoring;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.TimeRange;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.DisplayWidth;
import io.holdfast.cli.output.Table;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code holdfast event …}: the timeline of the cluster. */
@Command(name = "event", description = "The timeline of everything that happened")
public final class EventCommands implements Runnable {

    /** Time between attempts to reach a manager whose stream ended. */
    private static final Duration RECONNECT = Duration.ofSeconds(1);

    private final Holdfast root;

    public EventCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("event.whatToDo");
    }

    @Command(
            name = "list",
            description = "The latest events, oldest first; with --follow goes on with new ones until Ctrl-C")
    int list(
            @Option(
                            names = {"--follow", "-f"},
                            description = "Go on with new events as they come")
                    boolean follow,
            @Option(names = "--limit", paramLabel = "N", defaultValue = "50", description = "How many, 1 to 1000 (50)")
                    int limit,
            @Option(names = "--host", paramLabel = "NAME", defaultValue = "") String host,
            @Option(names = "--vm", paramLabel = "NAME", defaultValue = "") String vm,
            @Option(names = "--failover", paramLabel = "ID", defaultValue = "") String failover,
            @Mixin TimeRange range,
            @Mixin ListFormat format) {
        if (limit < 1 || limit > 1_000) {
            throw root.wrong("event.limitRange", limit);
        }
        if (follow && !(host + vm + failover).isEmpty()) {
            throw root.wrong("event.followAll");
        }
        if (follow && (range.given() || format.csv())) {
            throw root.wrong("event.followFromNow");
        }
        Session session = format.session(root);
        Map<String, String> filter = new LinkedHashMap<>();
        filter.put("limit", String.valueOf(limit));
        filter.put("host", host);
        filter.put("vm", vm);
        filter.put("failover", failover);
        filter.putAll(range.query(root));
        String answer = session.api().get(ApiClient.query("/events", filter));
        Api.ListEventsAnswer page = Json.parse(answer, Api.ListEventsAnswer::new);
        if ((range.given() || format.csv()) && page.next().isPresent()) {
            root.warn(session.words().of("list.more", limit));
        }
        if (format.csv()) {
            format.print(session, table(session, page.items().reversed()), "none.events");
            return ExitCode.OK;
        }
        if (session.json() && !follow) {
            return session.show(answer, Api.ListEventsAnswer::new, unused -> {});
        }
        Follower follower = new Follower(session);
        follower.printNewestFirst(page.items());
        if (follow) {
            follower.follow(() -> !Thread.currentThread().isInterrupted());
        } else if (follower.lastId == 0) {
            session.terminal().line(session.words().of("none.events"));
        }
        return ExitCode.OK;
    }

    private static Table table(Session session, List<Api.Event> events) {
        Table table = session.table("time", "severity", "what");
        for (Api.Event event : events) {
            table.row(
                    View.time(event.at()),
                    View.code(session, event.severity()),
                    Cell.of(session.words().text(event.text())));
        }
        return table;
    }

    /** Prints each event once, in order, over any number of lost and restored streams. */
    static final class Follower {
        private final Session session;
        private String streamId = "";
        private long lastId;
        private boolean reached = true;

        Follower(Session session) {
            this.session = session;
        }

        void printNewestFirst(List<Api.Event> events) {
            events.reversed().forEach(this::print);
        }

        void follow(BooleanSupplier goOn) {
            try {
                Waiting.endless().every(RECONNECT).reaches(() -> {
                    listen(goOn);
                    return !goOn.getAsBoolean();
                });
            } catch (CancellationException ended) {
                // Nothing else ends it.
            }
        }

        private void listen(BooleanSupplier goOn) {
            try {
                session.api().events(streamId, goOn, this::take);
                reached = true;
            } catch (ApiException lost) {
                if (lost.exitCode() != ExitCode.UNREACHABLE) {
                    throw lost;
                }
                if (reached && !session.json()) {
                    session.terminal().line(session.words().of("event.lost"));
                }
                reached = false;
            }
        }

        private void take(String id, String kind, String data) {
            streamId = id;

            switch (kind) {
                case "timeline" -> print(Json.parse(data, Api.Event::new));
                case "snapshot" ->
                    Json.parse(data, Api.Snapshot::new).events().stream()
                            .sorted(Comparator.comparingLong(Api.Event::id))
                            .forEach(this::print);
                default -> {
                    // States of hosts, VMs and so on: the console's business.
                }
            }
        }

        private void print(Api.Event event) {
            long id = event.id();
            if (id <= lastId) {
                return;
            }
            lastId = id;
            if (session.json()) {
                session.terminal().line(event.toString());
                return;
            }
            Cell severity = View.code(session, event.severity());
            session.terminal()
                    .line(View.instant(event.at()) + "  "
                            + session.terminal().paint(severity.style(), DisplayWidth.padRight(severity.text(), 7))
                            + "  "
                            + session.words().text(event.text()));
        }
    }
}
