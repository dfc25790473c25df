package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.SavedFile;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.vms.VmSelector;
import io.holdfast.cli.vms.VmSet;
import io.holdfast.cli.volumes.VolumeProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast vm-backup …}. */
@Command(
        name = "vm-backup",
        subcommands = DiskExportCommands.class,
        description = "Backups of VMs: make, list, restore and test them")
public final class VmBackupCommands implements Runnable {
    private final Holdfast root;

    public VmBackupCommands(Holdfast root) {
        this.root = root;
    }

    Holdfast root() {
        return root;
    }

    @Override
    public void run() {
        throw root.wrong("vmBackup.whatToDo");
    }

    @Command(name = "status", description = "The last backup and restore test of each VM, by its policies")
    int status() {
        Session session = root.session();
        return session.show(session.api().get("/backup-status"), Api.GetBackupStatusAnswer::new, answer -> {
            Table table = session.table("vm", "backupPolicy", "backup", "recent", "readBack", "tested", "problem");
            for (Api.BackupStatus item : answer.items()) {
                table.row(
                        View.value(item.vm().name()),
                        View.value(item.policy()),
                        View.time(item.takenAt()),
                        View.yesNo(session, item.recent()),
                        View.yesNo(session, item.readBack()),
                        View.time(item.testedAt()),
                        Cell.of((item.failure() + " " + item.testFailure()).strip()));
            }
            table.print(session.terminal(), session.words().of("none.vms"));
        });
    }

    @Command(name = "create", description = "Backs VMs up now, also while they run")
    int create(
            @Parameters(paramLabel = "VM", arity = "0..*", description = VmSelector.NAMES) @Nullable List<String> names,
            @Mixin VmSelector selector,
            @Mixin RepositoryOption repository,
            @Option(names = "--full", description = "Read all data, not only the changes") boolean full) {
        VmSet set = selector.select(root, names);
        Session session = set.session();
        Api.CreateVmBackupRequest body = new Api.CreateVmBackupRequest()
                .repository(repository.chosen(root, session))
                .full(full);
        return set.run("backup", vm -> {
            String begun = session.api().post(ApiClient.path("vms", vm, "backups"), body.json());
            return () -> {
                if (set.several()) {
                    session.forPeople().line(vm + ":");
                }
                return follow(session, begun);
            };
        });
    }

    @Command(name = "list", description = "The backups in a repository, the newest first")
    int list(
            @Parameters(paramLabel = "VM", arity = "0..1", defaultValue = "", description = "Only those of this VM")
                    String vm,
            @Mixin RepositoryOption repository) {
        Session session = root.session();
        return session.show(
                backups(session, repository.chosen(root, session), vm), Api.ListVmBackupsAnswer::new, answer -> {
                    Table table = session.table(
                            "id", "vm", "time", "kind", "frozen", "verified", "readBack", ">read", "backupPolicy");
                    for (Api.VmBackup item : answer.items()) {
                        String kind = item.damaged() ? "damaged" : item.incremental() ? "incremental" : "full";
                        table.row(
                                View.value(item.id()),
                                vmName(session, item),
                                View.time(item.takenAt()),
                                Cell.of(session.words().of("vmBackup." + kind)),
                                View.yesNo(session, item.frozen()),
                                View.yesNo(session, item.verified()),
                                View.yesNo(session, item.readBack()),
                                View.size(item.readBytes()),
                                View.value(item.policy()));
                    }
                    table.print(session.terminal(), session.words().of("none.vmBackups"));
                });
    }

    @Command(
            name = "restore",
            description = "Restores a VM or one disk into new volumes; overwrites nothing",
            footer = {"", "Example: vm-backup restore web1 --name web1-restored"})
    int restore(
            @Mixin BackupChoice backup,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "", description = "Default: the usual one")
                    String cluster,
            @Option(names = "--name", paramLabel = "NAME", defaultValue = "", description = "Default: the former name")
                    String name,
            @Option(
                            names = "--folder",
                            paramLabel = "FOLDER",
                            defaultValue = "",
                            description = "Default: the former one; / for none")
                    String folder,
            @Option(
                            names = "--disk",
                            paramLabel = "DISK",
                            defaultValue = "",
                            description = "Only this disk, such as disk0")
                    String disk,
            @Option(
                            names = "--datastore",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Default: the former one")
                    String datastore,
            @Option(
                            names = "--network",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "For all network adapters. Default: the former ones")
                    String network,
            @Option(names = "--disconnected", description = "With its network adapters disconnected")
                    boolean disconnected,
            @Option(names = "--unverified", description = "Accept a backup without a valid signature")
                    boolean unverified,
            @Option(
                            names = "--start-at-once",
                            description = "Run the VM from the backup while its data are copied back")
                    boolean atOnce) {
        Session session = root.session();
        String path = backup.path(root, session) + "/actions/restore";
        Api.RestoreRequest body = (Names.isDisplayName(name)
                        ? new Api.RestoreRequest().displayName(name)
                        : new Api.RestoreRequest().name(Given.text(name)))
                .cluster(Given.text(cluster))
                .disk(Given.text(disk))
                .datastore(Given.text(datastore))
                .network(Given.text(network))
                .disconnected(Given.flag(disconnected))
                .unverified(unverified)
                .startAtOnce(Given.flag(atOnce));
        if (!folder.isEmpty()) {
            body.folder(folder);
        }
        String answer = reading(session, () -> session.api().post(path, body.json()));
        Api.RestoreVmBackupAnswer restored = Json.parse(answer, Api.RestoreVmBackupAnswer::new);
        for (Api.Reference volume : restored.volumes()) {
            String end = VolumeProgress.follow(session, volume.id(), volume.name());
            if (!VolumeProgress.usable(end)) {
                return VolumeProgress.end(session, end, volume.name());
            }
        }
        return disk.isEmpty()
                ? session.done(
                        answer,
                        atOnce ? "vmBackup.starts" : "vmBackup.restored",
                        restored.vm().name())
                : session.done(
                        answer, "volume.created", restored.volumes().getFirst().name());
    }

    @Command(
            name = "test",
            description = "Starts a restored copy without a network, waits for its guest agent, and removes it")
    int test(
            @Mixin BackupChoice backup,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "", description = "Default: the usual one")
                    String cluster) {
        Session session = root.session();
        return follow(
                session,
                session.api()
                        .post(
                                backup.path(root, session) + "/actions/test",
                                new Api.TestVmBackupRequest()
                                        .cluster(Given.text(cluster))
                                        .json()));
    }

    @Command(
            name = "files",
            description = "Lists a directory in a backup, or saves a single file",
            footer = {"", "Example: vm-backup files web1 /part1/etc/hosts --save hosts"})
    int files(
            @Mixin BackupChoice backup,
            @Parameters(
                            index = "1",
                            paramLabel = "PATH",
                            arity = "0..1",
                            defaultValue = "/",
                            description = "Default: the file systems")
                    String path,
            @Option(names = "--disk", paramLabel = "DISK", defaultValue = "disk0", description = "Default: disk0")
                    String diskId,
            @Option(names = "--save", paramLabel = "FILE", description = "Save the file at PATH under this name")
                    @Nullable
                    Path file)
            throws IOException {
        if (file != null) {
            SavedFile.requireNew(root, file);
        }
        Session session = root.session();
        String disk = backup.path(root, session) + ApiClient.path("disks", diskId);
        if (awaitDone(session, Json.parse(session.api().post(disk + "/actions/open", null), Api.BackupJob::new))
                .isEmpty()) {
            return ExitCode.FAILED;
        }
        if (file != null) {
            return SavedFile.save(session, ApiClient.query(disk + "/content", Map.of("path", path)), file);
        }
        return session.show(
                session.api().get(ApiClient.query(disk + "/files", Map.of("path", path))),
                Api.ListBackupFilesAnswer::new,
                answer -> {
                    Table table = session.table("name", ">size");
                    for (Api.BackupFile item : answer.items()) {
                        boolean directory = item.directory();
                        table.row(
                                Cell.of(item.name() + (directory ? "/" : "")),
                                directory ? Cell.of("") : View.size(item.sizeBytes()));
                    }
                    table.print(session.terminal(), session.words().of("none.files"));
                });
    }

    @Command(name = "delete", description = "Deletes one backup; all others can still be restored")
    int delete(@Parameters(paramLabel = "ID") String id, @Mixin RepositoryOption repository) {
        Session session = root.session();
        String path = ApiClient.path(
                "backup-repositories", repository.chosen(root, session), "backups", id, "actions", "delete");
        return awaitDone(
                        session, Json.parse(reading(session, () -> session.api().post(path, null)), Api.BackupJob::new))
                .map(done -> session.done(done.toString(), "vmBackup.deleted", id))
                .orElse(ExitCode.FAILED);
    }

    @Command(name = "prune", description = "Deletes the backups that the policies no longer keep")
    int prune(@Mixin RepositoryOption repository) {
        Session session = root.session();
        return follow(
                session,
                session.api()
                        .post(
                                ApiClient.path(
                                        "backup-repositories", repository.chosen(root, session), "actions", "prune"),
                                null));
    }

    @Command(name = "jobs", description = "The jobs of this leader")
    int jobs() {
        Session session = root.session();
        return session.show(session.api().get("/backup-jobs"), Api.ListBackupJobsAnswer::new, answer -> {
            Table table = session.table("id", "time", "kind", "vm", "stage", "problem");
            for (Api.BackupJob job : answer.items()) {
                table.row(
                        View.value(job.id()),
                        View.time(job.queuedAt()),
                        Cell.of(kind(session, job.kind())),
                        View.value(job.vm()),
                        Cell.of(stage(session, job)),
                        View.value(job.failure()));
            }
            table.print(session.terminal(), session.words().of("none.backupJobs"));
        });
    }

    @Command(name = "cancel", description = "Cancels a job")
    int cancel(@Parameters(paramLabel = "JOB") String job) {
        Session session = root.session();
        session.api().delete(ApiClient.path("backup-jobs", job));
        return session.removed("vmBackup.cancelled");
    }

    private static Cell vmName(Session session, Api.VmBackup backup) {
        String then = backup.vm().name();
        String now = backup.presentName();
        return Cell.of(
                now.isEmpty() || now.equals(then) ? then : session.words().of("vmBackup.renamed", now, then));
    }

    static String kind(Session session, String kind) {
        return session.words().of("vmBackup." + kind);
    }

    private static String stage(Session session, Api.BackupJob job) {
        String stage = job.stage();
        return stage.equals("running")
                ? String.valueOf(job.percent()) + " %"
                : session.words().code(stage);
    }

    static String backups(Session session, String repository, String vm) {
        return reading(
                session,
                () -> session.api()
                        .get(ApiClient.query(
                                ApiClient.path("backup-repositories", repository, "backups"), Map.of("vm", vm))));
    }

    /** A host opens the repository for this request, which takes seconds. */
    static String reading(Session session, Supplier<String> request) {
        try (Progress progress = session.watchedProgress()) {
            Progress.Step step = progress.begin(session.words().of("vmBackup.reading"));
            String answer = request.get();
            step.done();
            return answer;
        }
    }

    static int follow(Session session, String begun) {
        Api.BackupJob job = Json.parse(begun, Api.BackupJob::new);
        return awaitDone(session, job)
                .map(done -> session.done(
                        done.toString(),
                        "vmBackup." + job.kind() + ".done",
                        done.hasBackupId() ? done.backupId() : job.id()))
                .orElse(ExitCode.FAILED);
    }

    /** Empty: the job has failed, and that has been shown. */
    private static Optional<Api.BackupJob> awaitDone(Session session, Api.BackupJob begun) {
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(kind(session, begun.kind()));
            String path = ApiClient.path("backup-jobs", begun.id());
            Api.BackupJob job = isOver(begun)
                    ? begun
                    : Waiting.endless()
                            .patiently()
                            .afterPause()
                            .until(
                                    () -> session.api().read(path, Api.BackupJob::new),
                                    VmBackupCommands::isOver,
                                    now -> step.detail(stage(session, now)));
            if (job.stage().equals("failed")) {
                step.failed(job.failure());
                session.show(job.toString(), Api.BackupJob::new, shown -> {});
                return Optional.empty();
            }
            step.done(job.warning());
            return Optional.of(job);
        }
    }

    private static boolean isOver(Api.BackupJob job) {
        return Set.of("done", "failed").contains(job.stage());
    }
}
