package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Table;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast vm-backup-policy …}. */
@Command(name = "vm-backup-policy", description = "When VMs are backed up, and which backups are kept")
public final class BackupPolicyCommands implements Runnable {
    private final Holdfast root;

    public BackupPolicyCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("backupPolicy.whatToDo");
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
                names = "--keep-deleted-days",
                paramLabel = "DAYS",
                description = "So long after its deletion, a VM loses its backups. Default: 0, never")
        @Nullable
        Integer keepDeletedDays;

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

        Api.BackupPolicyChange given() {
            return new Api.BackupPolicyChange()
                    .repository(repository)
                    .tag(tag)
                    .start(start)
                    .timeZone(timeZone)
                    .everyHours(everyHours)
                    .windowHours(windowHours)
                    .keepLast(keepLast)
                    .keepDaily(keepDaily)
                    .keepWeekly(keepWeekly)
                    .keepMonthly(keepMonthly)
                    .keepYearly(keepYearly)
                    .keepDeletedDays(keepDeletedDays)
                    .testEveryDays(testEveryDays)
                    .bytesPerSecond(bandwidth == null ? null : Bytes.ofRate(bandwidth));
        }
    }

    @Command(name = "list", description = "All backup policies")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/backup-policies"), Api.ListBackupPoliciesAnswer::new, answer -> {
            Table table = session.table("name", "repository", "tags", "time", "keep");
            for (Api.BackupPolicy item : answer.items()) {
                table.row(
                        item.name(),
                        item.repository(),
                        item.tag(),
                        session.words()
                                .of(
                                        "backupPolicy.when",
                                        item.start(),
                                        item.timeZone(),
                                        item.everyHours(),
                                        item.windowHours()),
                        session.words()
                                        .of(
                                                "backupPolicy.keep",
                                                item.keepLast(),
                                                item.keepDaily(),
                                                item.keepWeekly(),
                                                item.keepMonthly(),
                                                item.keepYearly())
                                + (item.keepDeletedDays().orElse(0) == 0
                                        ? ""
                                        : session.words()
                                                .of(
                                                        "backupPolicy.keepDeleted",
                                                        item.keepDeletedDays().orElse(0))));
            }
            table.print(session.terminal(), session.words().of("none.backupPolicies"));
        });
    }

    @Command(
            name = "set",
            description = "Adds a policy, or changes the given settings of one",
            footer = {"", "Example: vm-backup-policy set nightly --repository nas --window-hours 5"})
    int set(@Parameters(paramLabel = "NAME") String name, @Mixin Settings settings) {
        Session session = root.session();
        Api.BackupPolicyChange given;
        try {
            given = settings.given();
        } catch (IllegalArgumentException wrong) {
            throw root.wrong("about", "--bandwidth", Sentence.reason(wrong));
        }
        Api.BackupPolicyChange body =
                new Api.BackupPolicyChange().timeZone(ZoneId.systemDefault().getId());
        for (Api.BackupPolicy present : session.api()
                .read("/backup-policies", Api.ListBackupPoliciesAnswer::new)
                .items()) {
            if (present.name().equals(name)) {
                body.setAll(present.name(null));
            }
        }
        if (!body.hasRepository() && !given.hasRepository()) {
            body.repository(new RepositoryOption().chosen(root, session));
        }
        if (body.windowHours().equals(body.everyHours())) {
            body.windowHours(null);
        }
        body.setAll(given);
        return session.done(
                session.api().put(ApiClient.path("backup-policies", name), body.json()), "backupPolicy.stored", name);
    }

    @Command(name = "remove", description = "Removes a policy; its backups stay")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("backup-policies", name));
        return session.removed("backupPolicy.removed", name);
    }
}
