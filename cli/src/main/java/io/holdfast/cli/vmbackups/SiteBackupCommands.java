package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.SavedFile;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code holdfast site-backup …}. */
@Command(name = "site-backup", description = "The configuration and the manager's backup, for a second site")
public final class SiteBackupCommands implements Runnable {
    private final Holdfast root;

    public SiteBackupCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("siteBackup.whatToDo");
    }

    private String path(Session session, RepositoryOption repository) {
        return ApiClient.path("backup-repositories", repository.chosen(root, session), "site-backups");
    }

    @Command(name = "create", description = "Stores them now, if they have changed")
    int create(@Mixin RepositoryOption repository) {
        Session session = root.session();
        return VmBackupCommands.follow(session, session.api().post(path(session, repository), null));
    }

    @Command(name = "list", description = "The verified site backups, the newest first")
    int list(@Mixin RepositoryOption repository) {
        Session session = root.session();
        return session.show(
                VmBackupCommands.reading(session, () -> session.api().get(path(session, repository))),
                Api.ListSiteBackupsAnswer::new,
                answer -> {
                    Table table = session.table("id", "time", "kind", "thisSite", ">size");
                    for (Api.SiteBackup item : answer.items()) {
                        table.row(
                                View.value(item.id()),
                                View.time(item.takenAt()),
                                Cell.of(VmBackupCommands.kind(session, item.kind())),
                                View.yesNo(session, item.thisSite()),
                                View.size(item.sizeBytes()));
                    }
                    table.print(session.terminal(), session.words().of("none.siteBackups"));
                });
    }

    @Command(name = "save", description = "Saves a site backup as a file")
    int save(
            @Parameters(paramLabel = "ID") String id,
            @Parameters(paramLabel = "FILE") Path file,
            @Mixin RepositoryOption repository)
            throws IOException {
        SavedFile.requireNew(root, file);
        Session session = root.session();
        return SavedFile.save(session, path(session, repository) + ApiClient.path(id, "content"), file);
    }

    @Command(name = "import", description = "Adds the recovery plans of a configuration; replaces none")
    int importPlans(@Parameters(paramLabel = "ID") String id, @Mixin RepositoryOption repository) {
        Session session = root.session();
        String path = path(session, repository) + ApiClient.path(id, "actions", "import");
        return RecoveryPlanCommands.show(
                session, VmBackupCommands.reading(session, () -> session.api().post(path, null)), "none.newPlans");
    }
}
