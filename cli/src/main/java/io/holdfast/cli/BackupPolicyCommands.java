package io.holdfast.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.ZoneId;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast vm-backup-policy …}. */
@Command(name = "vm-backup-policy", description = "When VMs are backed up, and which backups are kept")
final class BackupPolicyCommands implements Runnable {
    private final Holdfast root;

    BackupPolicyCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("say what to do: list, set or remove");
    }

    /** The options of a policy; null leaves a setting as it is. */
    static final class Settings {
        @Option(
                names = "--repository",
                paramLabel = "NAME",
                description = "Where the backups go. Default: the only one")
        @Nullable
        String repository;

        @Option(names = "--tag", paramLabel = "TAG", description = "Only VMs with this tag. Default: all")
        @Nullable
        String tag;

        @Option(names = "--start", paramLabel = "HH:MM", description = "Default: 01:00")
        @Nullable
        String start;

        @Option(names = "--time-zone", paramLabel = "ZONE", description = "Default: that of this machine")
        @Nullable
        String timeZone;

        @Option(names = "--every-hours", paramLabel = "HOURS", description = "A divisor of 24. Default: 24")
        @Nullable
        Integer everyHours;

        @Option(
                names = "--window-hours",
                paramLabel = "HOURS",
                description = "So long after each start, backups may begin. Default: always")
        @Nullable
        Integer windowHours;

        @Option(names = "--keep-last", paramLabel = "COUNT", description = "Default: 3")
        @Nullable
        Integer keepLast;

        @Option(names = "--keep-daily", paramLabel = "COUNT", description = "Default: 7")
        @Nullable
        Integer keepDaily;

        @Option(names = "--keep-weekly", paramLabel = "COUNT", description = "Default: 4")
        @Nullable
        Integer keepWeekly;

        @Option(names = "--keep-monthly", paramLabel = "COUNT", description = "Default: 6")
        @Nullable
        Integer keepMonthly;

        @Option(names = "--keep-yearly", paramLabel = "COUNT", description = "Default: 0")
        @Nullable
        Integer keepYearly;

        @Option(
                names = "--test-every-days",
                paramLabel = "DAYS",
                description = "Between restore tests of a VM. Default: 0, none")
        @Nullable
        Integer testEveryDays;

        @Option(
                names = "--bandwidth",
                paramLabel = "SIZE",
                description = "Per second for each backup, such as 50MiB; 0: no limit")
        @Nullable
        String bandwidth;

        ObjectNode json() {
            ObjectNode given = Json.object()
                    .put("repository", repository)
                    .put("tag", tag)
                    .put("start", start)
                    .put("timeZone", timeZone)
                    .put("everyHours", everyHours)
                    .put("windowHours", windowHours)
                    .put("keepLast", keepLast)
                    .put("keepDaily", keepDaily)
                    .put("keepWeekly", keepWeekly)
                    .put("keepMonthly", keepMonthly)
                    .put("keepYearly", keepYearly)
                    .put("testEveryDays", testEveryDays);
            given.properties().removeIf(field -> field.getValue().isNull());
            return bandwidth == null ? given : given.put("bytesPerSecond", Bytes.ofRate(bandwidth));
        }
    }

    @Command(name = "list", description = "All backup policies")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/backup-policies"), answer -> {
            Table table = session.table("name", "repository", "tags", "time", "keep");
            for (JsonNode item : answer.path("items")) {
                table.row(
                        Json.string(item, "name"),
                        Json.string(item, "repository"),
                        Json.string(item, "tag"),
                        told(session, "backupPolicy.when", item, "start", "timeZone", "everyHours", "windowHours"),
                        told(
                                session,
                                "backupPolicy.keep",
                                item,
                                "keepLast",
                                "keepDaily",
                                "keepWeekly",
                                "keepMonthly",
                                "keepYearly"));
            }
            table.print(session.terminal(), session.words().of("none.backupPolicies"));
        });
    }

    private static String told(Session session, String key, JsonNode item, String... fields) {
        return session.words()
                .of(
                        key,
                        Stream.of(fields).map(field -> Json.string(item, field)).toArray());
    }

    @Command(
            name = "set",
            description = "Adds a policy, or changes the given settings of one",
            footer = {"", "Example: vm-backup-policy set nightly --repository nas --window-hours 5"})
    int set(@Parameters(paramLabel = "NAME") String name, @Mixin Settings settings) {
        Session session = root.session();
        ObjectNode given;
        try {
            given = settings.json();
        } catch (IllegalArgumentException wrong) {
            throw root.wrong("--bandwidth: " + wrong.getMessage());
        }
        ObjectNode body = Json.object().put("timeZone", ZoneId.systemDefault().getId());
        for (JsonNode present : session.api().read("/backup-policies").path("items")) {
            if (Json.string(present, "name").equals(name)) {
                body.setAll((ObjectNode) present);
            }
        }
        if (!body.has("repository") && !given.has("repository")) {
            body.put("repository", new RepositoryOption().chosen(root, session));
        }
        body.remove("name");
        if (body.path("windowHours").equals(body.path("everyHours"))) {
            body.remove("windowHours");
        }
        body.setAll(given);
        return session.done(
                session.api().put(ApiClient.path("backup-policies", name), body), "backupPolicy.stored", name);
    }

    @Command(name = "remove", description = "Removes a policy; its backups stay")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("backup-policies", name));
        return session.removed("backupPolicy.removed", name);
    }
}
