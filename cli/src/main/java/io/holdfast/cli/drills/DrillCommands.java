package io.holdfast.cli.drills;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Words;
import io.holdfast.cli.services.ServiceCommands;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast drill …}. */
@Command(name = "drill", description = "A real failover on purpose, with a report")
public final class DrillCommands implements Runnable {
    private static final String CONSENT = "allow-drill";

    /** The manager ends a drill after 20 minutes. */
    private static final Duration LIMIT = Duration.ofMinutes(25);

    private final Holdfast root;

    public DrillCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("drill.whatToDo");
    }

    @Command(name = "allow", description = "Lets drills crash this VM")
    int allow(@Parameters(paramLabel = "VM") String vm) {
        return retag(vm, List.of(CONSENT), "drill.allowed");
    }

    @Command(name = "forbid", description = "Keeps drills away from this VM")
    int forbid(@Parameters(paramLabel = "VM") String vm) {
        return retag(vm, List.of(), "drill.forbidden");
    }

    private int retag(String vm, List<String> consent, String said) {
        Session session = root.session();
        String path = ApiClient.path("vms", vm);
        List<String> tags = new ArrayList<>();
        for (String tag : session.api().read(path, Api.Vm::new).tags()) {
            if (!tag.equals(CONSENT)) {
                tags.add(tag);
            }
        }
        tags.addAll(consent);
        return session.done(
                session.api().patch(path, new Api.VmChange().tags(tags).json()), said, vm);
    }

    @Command(
            name = "run",
            description = "Kills a VM, cuts a host's power, or switches the management node over",
            footer = {"", "Exit code 6: the drill did not pass."})
    int begin(
            @Parameters(index = "0", paramLabel = "KIND", description = "vm, host or management") String kind,
            @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The VM or host") @Nullable
                    String name,
            @Option(names = "--dry-run", description = "Only show what is expected") boolean dry,
            @Mixin ClusterChoice cluster) {
        Session session = root.session();
        Api.Drill drill;
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of(dry ? "drill.preview" : "drill.running"));
            drill = awaitEnd(
                    session,
                    cluster,
                    Json.parse(
                            session.api()
                                    .post(
                                            drills(cluster) + (dry ? "/preview" : ""),
                                            new Api.DrillTarget()
                                                    .kind(kind)
                                                    .target(name)
                                                    .json()),
                            Api.Drill::new));
            step.done();
        }
        session.show(drill.toString(), Api.Drill::new, report -> print(session, report));
        return dry || drill.result().equals("passed") ? ExitCode.OK : ExitCode.NOT_WELL;
    }

    private static Api.Drill awaitEnd(Session session, ClusterChoice cluster, Api.Drill begun) {
        // The drill itself may take the manager away, so every failure is borne.
        return isOver(begun)
                ? begun
                : Waiting.atMost(LIMIT)
                        .afterPause()
                        .bearing(any -> true, Duration.ofMinutes(1))
                        .until(() -> find(session, cluster, begun.id()).orElse(begun), DrillCommands::isOver);
    }

    private static boolean isOver(Api.Drill drill) {
        return !drill.result().equals("running");
    }

    @Command(name = "list", description = "Past and scheduled drills")
    int list(@Mixin ClusterChoice cluster) {
        Session session = root.session();
        return session.show(session.api().get(drills(cluster)), Api.Drills::new, answer -> {
            Words words = session.words();
            Table table = session.table("time", "kind", "name", "result", "id");
            for (Api.DrillSchedule each : answer.schedules()) {
                long days = each.everyDays();
                table.row(
                        View.instant(each.next()),
                        words.of("drill." + each.kind()),
                        each.target(),
                        words.of(days == 0 ? "drill.once" : "drill.every", days),
                        each.id());
            }
            for (Api.Drill each : answer.drills()) {
                table.row(
                        View.instant(each.began()),
                        words.of("drill." + each.kind()),
                        each.target(),
                        words.of("drill." + each.result()),
                        each.id());
            }
            table.print(session.terminal(), words.of("drill.none"));
        });
    }

    @Command(name = "show", description = "The report of one drill")
    int show(@Parameters(paramLabel = "ID") String id, @Mixin ClusterChoice cluster) {
        Session session = root.session();
        Api.Drill drill = find(session, cluster, id).orElseThrow(() -> root.wrong("drill.unknownId", id));
        return session.show(drill.toString(), Api.Drill::new, report -> print(session, report));
    }

    @Command(name = "schedule", description = "Has a drill begin by itself")
    int schedule(
            @Parameters(index = "0", paramLabel = "KIND", description = "vm, host or management") String kind,
            @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The VM or host") @Nullable
                    String name,
            @Option(
                            names = "--at",
                            required = true,
                            paramLabel = "YYYY-MM-DDTHH:MM",
                            description = "The first time, in this machine's time zone")
                    String at,
            @Option(names = "--every-days", paramLabel = "N", defaultValue = "0", description = "Repeat it") int days,
            @Mixin ClusterChoice cluster) {
        Api.NewDrillSchedule body =
                new Api.NewDrillSchedule().kind(kind).target(name).everyDays(days);
        try {
            body.first(LocalDateTime.parse(at)
                    .atZone(ZoneId.systemDefault())
                    .toInstant()
                    .toString());
        } catch (DateTimeException unreadable) {
            throw root.wrong("drill.atForm", at);
        }
        Session session = root.session();
        return session.done(
                session.api().post(ApiClient.path("clusters", cluster.name(), "drill-schedules"), body.json()),
                "drill.scheduled");
    }

    @Command(name = "unschedule", description = "Removes a schedule")
    int unschedule(@Parameters(paramLabel = "ID") String id, @Mixin ClusterChoice cluster) {
        Session session = root.session();
        session.api().delete(ApiClient.path("clusters", cluster.name(), "drill-schedules", id));
        return session.removed("drill.unscheduled");
    }

    private static String drills(ClusterChoice cluster) {
        return ApiClient.path("clusters", cluster.name(), "drills");
    }

    private static Optional<Api.Drill> find(Session session, ClusterChoice cluster, String id) {
        return session.api().read(drills(cluster), Api.Drills::new).drills().stream()
                .filter(drill -> drill.id().equals(id))
                .findFirst();
    }

    private static void print(Session session, Api.Drill drill) {
        Words words = session.words();
        session.details()
                .add("id", drill.id())
                .add("what", words.of("drill." + drill.kind()) + " " + drill.target())
                .add("who", drill.actor())
                .add("started", View.instant(drill.began()))
                .add("result", words.of("drill." + drill.result()))
                .add("expected", side("", drill.expectedMillis()))
                .add("actual", side("", drill.actualMillis()))
                .print();
        session.terminal().line("");
        Table table = session.table("vm", "from", "expected", "actual", "failover");
        drill.vms()
                .forEach(vm -> table.row(
                        vm.name(),
                        vm.from(),
                        side(vm.expectedHost(), OptionalLong.of(vm.expectedMillis())),
                        side(vm.actualHost(), vm.actualMillis()),
                        vm.failover()));
        table.print(session.terminal(), "");
        ServiceCommands.print(session, drill.services());
        drill.differences().forEach(each -> session.terminal().line(words.text(each)));
    }

    private static String side(String host, OptionalLong millis) {
        return millis.isPresent() ? (host + " " + Elapsed.text(millis.getAsLong())).strip() : "-";
    }
}
