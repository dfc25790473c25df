package io.holdfast.manager.protection.backups;

import io.holdfast.api.Api;
import io.holdfast.core.backup.JobKind;
import io.holdfast.manager.frame.http.Download;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.protocol.agent.BackupFile;
import io.javalin.http.Context;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Single files of a backup. */
public record BackupFileRoutes(BackupRoutes backups, FileBrowser browser) {
    private static final String DISK = "/backup-repositories/{repository}/backups/{backup}/disks/{disk}";

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.post(DISK + "/actions/open", this::open),
                Route.get(DISK + "/files", this::list),
                Route.get(DISK + "/content", this::download));
    }

    private FileBrowser.BackupDisk disk(Context context) {
        return new FileBrowser.BackupDisk(
                backups.repository(context),
                backups.backupId(context),
                SecretVolumes.refuseInBackup(
                        BackupSettingsRoutes.formed("disk", context.pathParam("disk"), "[\\w.-]{1,63}", "disk0")));
    }

    private static String path(Context context) {
        return BackupSettingsRoutes.formed(
                "path",
                Objects.requireNonNullElse(context.queryParam("path"), "/"),
                "/\\P{Cntrl}{0,4000}",
                "/part1/etc/hosts");
    }

    private void open(Context context) {
        FileBrowser.BackupDisk disk = disk(context);
        Fields.of(context.body()).end();
        BackupJob job = new BackupJob(JobKind.OPEN, disk.repository(), null);
        backups.begin(context, job, disk.backup(), disk.disk());
    }

    private void list(Context context) {
        BackupSettingsRoutes.items(
                context,
                browser.list(disk(context), path(context)).stream()
                        .sorted(Comparator.comparing(BackupFile::getDirectory)
                                .reversed()
                                .thenComparing(BackupFile::getName))
                        .map(file -> new Api.BackupFile()
                                .name(file.getName())
                                .directory(file.getDirectory())
                                .sizeBytes(file.getSizeBytes())));
    }

    private void download(Context context) {
        FileBrowser.BackupDisk disk = disk(context);
        String path = path(context);
        int slash = path.lastIndexOf('/');
        BackupFile file = browser.list(disk, path.substring(0, Math.max(1, slash))).stream()
                .filter(each -> !each.getDirectory() && each.getName().equals(path.substring(slash + 1)))
                .findFirst()
                .orElseThrow(() -> ProblemException.of(ProblemText.NOT_FOUND, "file", path));
        Download.send(context, file.getName(), file.getSizeBytes(), out -> browser.read(disk, path, out));
    }
}
