package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The backup that a command is about. */
final class BackupChoice {
    @Parameters(index = "0", paramLabel = "BACKUP", description = "Id, or the name of a VM for its latest backup")
    String backup = "";

    @Mixin
    RepositoryOption repository = new RepositoryOption();

    /** Its path in the REST interface. A VM's name never leads to an unverified backup, whose date may be forged. */
    String path(Holdfast root, Session session) {
        String name = repository.chosen(root, session);
        String id = backup;
        if (!backup.matches("[0-9a-f-]{36}")) {
            List<Api.VmBackup> all = Json.parse(
                            VmBackupCommands.backups(session, name, backup), Api.ListVmBackupsAnswer::new)
                    .items()
                    .stream()
                    .filter(Api.VmBackup::verified)
                    .toList();
            if (all.stream().map(BackupChoice::lineage).distinct().count() != 1) {
                throw all.isEmpty()
                        ? root.wrong("vmBackup.noneOfName", name, backup)
                        : root.wrong("vmBackup.severalOfName", name, backup);
            }
            id = all.getFirst().id();
        }
        return ApiClient.path("backup-repositories", name, "backups", id);
    }

    /** An older manager knows no lineage. */
    private static String lineage(Api.VmBackup backup) {
        return backup.hasLineage() ? backup.lineage() : backup.vm().toString();
    }
}
