package io.holdfast.cli.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast alarm …}. */
@Command(name = "alarm", description = "What needs a person's eye now; acknowledge and silence it")
public final class AlarmCommands implements Runnable {
    private static final String ALARM = "Its key from alarm list, or its code if only one alarm has it";
    private static final Pattern TIME = Pattern.compile("(\\d{1,6})([mhd])");

    private final Holdfast root;

    public AlarmCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("alarm.whatToDo");
    }

    @Command(name = "list", description = "Active alarms")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/alarms"), Api.ListAlarmsAnswer::new, answer -> {
            Table table = session.table("since", "severity", "alarm", "what", "alarmKey", "state");
            for (Api.Alarm alarm : answer.items()) {
                table.row(
                        Cell.of(View.instant(alarm.since())),
                        View.code(session, alarm.severity()),
                        View.value(alarm.code()),
                        Cell.of(session.words().text(alarm.text())),
                        View.value(alarm.key()),
                        View.value(state(session, alarm)));
            }
            table.print(session.terminal(), session.words().of("none.alarms"));
        });
    }

    private static String state(Session session, Api.Alarm alarm) {
        List<String> words = new ArrayList<>();
        if (alarm.hasAcknowledgement()) {
            words.add(session.words().of("alarm.isAcknowledged"));
        }
        if (!alarm.silencedUntil().isEmpty()) {
            words.add(session.words().of("alarm.isSilenced"));
        }
        return String.join(", ", words);
    }

    @Command(name = "show", description = "One alarm, who has acknowledged it, and its remedy")
    int show(@Parameters(paramLabel = "ALARM", description = ALARM) String name) {
        Session session = root.session();
        return session.show(session.api().get(ApiClient.path("alarms", name)), Api.Alarm::new, alarm -> {
            Details details = session.details()
                    .add("alarm", alarm.code())
                    .add("alarmKey", alarm.key())
                    .add("severity", View.code(session, alarm.severity()))
                    .add("about", alarm.object().name())
                    .add("since", View.instant(alarm.since()))
                    .add("what", session.words().text(alarm.text()));
            if (alarm.hasAcknowledgement()) {
                Api.Alarm.Acknowledgement seen = alarm.acknowledgement();
                details.add("acknowledgedBy", seen.by() + ", " + View.instant(seen.at()))
                        .add("alarmComment", seen.comment());
            }
            if (!alarm.silencedUntil().isEmpty()) {
                details.add("silencedUntil", View.instant(alarm.silencedUntil()));
            }
            details.print();
            session.terminal().line("");
            session.words().text(alarm.remedy()).lines().forEach(session.terminal()::line);
        });
    }

    @Command(
            name = "acknowledge",
            aliases = "ack",
            description = "Says that you look after an alarm; that holds until the alarm ends")
    int acknowledge(
            @Parameters(paramLabel = "ALARM", description = ALARM) String name,
            @Option(names = "--comment", paramLabel = "TEXT", defaultValue = "", description = "For your colleagues")
                    String comment) {
        Session session = root.session();
        JsonNode body = new Api.NewAcknowledgement().comment(comment).json();
        String answer = session.api().put(ApiClient.path("alarms", name, "acknowledgement"), body);
        return session.done(answer, "alarm.acknowledged", name);
    }

    @Command(name = "unacknowledge", description = "Takes an acknowledgement back")
    int unacknowledge(@Parameters(paramLabel = "ALARM", description = ALARM) String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("alarms", name, "acknowledgement"));
        return session.removed("alarm.unacknowledged", name);
    }

    @Command(
            name = "silence",
            description = "Holds back mail, webhook and SNMP for one alarm, or for all alarms of an object",
            footer = {"", "Example: alarm silence --host host1 --for 2h --comment 'Firmware update'"})
    int silence(
            @Parameters(paramLabel = "ALARM", arity = "0..1", description = ALARM) @Nullable String alarm,
            @Option(names = "--vm", paramLabel = "NAME", description = "All alarms of this VM") @Nullable String vm,
            @Option(names = "--host", paramLabel = "NAME", description = "Of this host, but not of its VMs") @Nullable
                    String host,
            @Option(names = "--datastore", paramLabel = "NAME", description = "Of this datastore") @Nullable
                    String datastore,
            @Option(names = "--cluster", paramLabel = "NAME", description = "Of this cluster, and all that is in it")
                    @Nullable
                    String cluster,
            @Option(names = "--for", required = true, paramLabel = "TIME", description = "Such as 30m, 2h or 7d")
                    String time,
            @Option(names = "--comment", paramLabel = "TEXT", defaultValue = "", description = "Why") String comment) {
        if (Stream.of(alarm, vm, host, datastore, cluster)
                        .filter(Objects::nonNull)
                        .count()
                != 1) {
            throw root.wrong("alarm.which");
        }
        Api.NewSilence body = new Api.NewSilence()
                .alarm(alarm)
                .vm(vm)
                .host(host)
                .datastore(datastore)
                .cluster(cluster)
                .minutes(minutes(root, "--for", time))
                .comment(comment);
        Session session = root.session();
        String answer = session.api().post("/silences", body.json());
        Api.Silence silence = Json.parse(answer, Api.Silence::new);
        return session.done(answer, "alarm.silenced", View.instant(silence.until()), silence.id());
    }

    static long minutes(Holdfast root, String option, String typed) {
        Matcher time = TIME.matcher(typed.equals("0") ? "0m" : typed);
        if (!time.matches()) {
            throw root.wrong("alarm.durationForm", option, typed);
        }
        long number = Long.parseLong(time.group(1));
        return switch (time.group(2)) {
            case "d" -> TimeUnit.DAYS.toMinutes(number);
            case "h" -> TimeUnit.HOURS.toMinutes(number);
            default -> number;
        };
    }

    @Command(name = "silences", description = "The silences that last")
    int silences() {
        Session session = root.session();
        return session.show(session.api().get("/silences"), Api.ListSilencesAnswer::new, answer -> {
            Table table = session.table("id", "about", "alarm", "silencedUntil", "silencedBy", "alarmComment");
            for (Api.Silence silence : answer.items()) {
                table.row(
                        View.value(silence.id()),
                        View.value(silence.object().name()),
                        Cell.of(silence.code().isEmpty() ? session.words().of("alarm.all") : silence.code()),
                        Cell.of(View.instant(silence.until())),
                        View.value(silence.by()),
                        View.value(silence.comment()));
            }
            table.print(session.terminal(), session.words().of("alarm.noSilences"));
        });
    }

    @Command(name = "unsilence", description = "Ends a silence early")
    int unsilence(@Parameters(paramLabel = "ID", description = "From alarm silences") String id) {
        Session session = root.session();
        session.api().delete(ApiClient.path("silences", id));
        return session.removed("alarm.unsilenced", id);
    }
}
