package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ReplaceOption;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast repository …}. */
@Command(name = "repository", description = "Where the backups of VMs are kept")
public final class RepositoryCommands implements Runnable {
    private final Holdfast root;

    public RepositoryCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("repository.whatToDo");
    }

    @Command(name = "list", description = "All repositories")
    int list() {
        Session session = root.session();
        return session.show(
                session.api().get("/backup-repositories"), Api.ListBackupRepositoriesAnswer::new, answer -> {
                    Table table = session.table("name", "location", "appendOnly", "readBack", "problem");
                    for (Api.BackupRepository item : answer.items()) {
                        table.row(
                                View.value(item.name()),
                                View.value(item.location()),
                                View.yesNo(session, item.appendOnly()),
                                View.time(item.readBack().wholeBefore()),
                                problems(session, item.readBack()));
                    }
                    table.print(session.terminal(), session.words().of("none.repositories"));
                });
    }

    private static Cell problems(Session session, Api.BackupRepository.ReadBack readBack) {
        long damaged = readBack.damagedBackups();
        return Cell.of(Stream.of(
                        damaged == 0 ? "" : session.words().of("repository.damagedBackups", damaged),
                        readBack.damage(),
                        readBack.failure())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; ")));
    }

    @Command(name = "check", description = "Reads all data back now, marks spoilt backups, and repairs the repository")
    int check(
            @Parameters(paramLabel = "NAME", arity = "0..1", defaultValue = "", description = "Default: the only one")
                    String name,
            @Option(names = "--no-repair", description = "Change nothing in the repository") boolean noRepair) {
        Session session = root.session();
        String chosen = name.isEmpty() ? new RepositoryOption().chosen(root, session) : name;
        return VmBackupCommands.follow(
                session,
                session.api()
                        .post(
                                ApiClient.path("backup-repositories", chosen, "actions", "check"),
                                new Api.CheckBackupRepositoryRequest()
                                        .repair(!noRepair)
                                        .json()));
    }

    /** How a repository is used. */
    static final class Use {
        @Option(
                names = "--read-back-days",
                paramLabel = "N",
                description = "Read all data back in so many days; 0: only by hand. Default: 7")
        int readBackDays = 7;

        @Option(names = "--region", paramLabel = "NAME", description = "Of S3. Default: restic finds it out")
        String region = "";

        @Option(names = "--bucket-lookup", paramLabel = "STYLE", description = "Of S3: dns or path")
        String bucketLookup = "";
    }

    @Command(
            name = "add",
            description = "Creates or opens a repository; its password is read from HOLDFAST_REPOSITORY_PASSWORD",
            footer = {"", "Example: repository add nas /mnt/backup/holdfast"})
    int add(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "LOCATION", description = "A directory on every host, s3:URL or rest:URL")
                    String location,
            @Option(
                            names = "--login",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Access key or user; its secret is read from HOLDFAST_REPOSITORY_SECRET")
                    String login,
            @Option(names = "--append-only", description = "Holdfast deletes nothing there") boolean appendOnly,
            @Option(names = "--other-site", description = "Trust the site whose signing key is in HOLDFAST_SIGNING_KEY")
                    boolean otherSite,
            @Mixin Use use,
            @Mixin ReplaceOption replace) {
        Session session = root.session();
        Api.BackupRepositoryChange body = new Api.BackupRepositoryChange()
                .region(Given.text(use.region))
                .bucketLookup(Given.text(use.bucketLookup))
                .readBackDays(use.readBackDays)
                .location(location)
                .password(secret("HOLDFAST_REPOSITORY_PASSWORD"))
                .appendOnly(appendOnly);
        if (otherSite) {
            body.signingSecret(secret("HOLDFAST_SIGNING_KEY"));
        }
        if (!login.isEmpty()) {
            body.login(login).loginSecret(secret("HOLDFAST_REPOSITORY_SECRET"));
        }
        return session.done(
                VmBackupCommands.reading(
                        session, () -> replace.put(session, ApiClient.path("backup-repositories", name), body.json())),
                "repository.added",
                name);
    }

    @Command(name = "signing-key", description = "Shows the key with which this site signs backups")
    int signingKey() {
        Session session = root.session();
        String answer = session.api().post("/backup-signing-key", null);
        return session.done(
                answer,
                "repository.signingKey",
                Json.parse(answer, Api.ShowBackupSigningKeyAnswer::new).signingSecret());
    }

    @Command(
            name = "retire-key",
            description = "Replaces this site's signing key. The former one counts only for the backups that exist now")
    int retireKey(
            @Option(names = "--other-site", description = "Retire the key in HOLDFAST_SIGNING_KEY instead")
                    boolean otherSite) {
        Session session = root.session();
        var body = new Api.RetireBackupSigningKeyRequest()
                .signingSecret(otherSite ? secret("HOLDFAST_SIGNING_KEY") : null);
        String _ = VmBackupCommands.reading(
                session, () -> session.api().post("/backup-signing-key/actions/retire", body.json()));
        return session.removed(otherSite ? "repository.otherKeyRetired" : "repository.keyRetired");
    }

    private String secret(String variable) {
        if (root.environment(variable).isEmpty()) {
            throw root.wrong("repository.variableUnset", variable);
        }
        return root.environment(variable);
    }

    @Command(name = "remove", description = "Forgets a repository and its password; its backups stay")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("backup-repositories", name));
        return session.removed("repository.removed", name);
    }
}
