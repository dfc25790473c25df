package io.holdfast.cli.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.setup.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast backup …}: works on the management node itself, as root, also when no manager runs. */
@Command(name = "backup", description = "The manager's own data: backed up every night, and put back")
public final class BackupCommands implements Runnable {
    private final Holdfast root;

    public BackupCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("backup.whatToDo");
    }

    private interface Work {
        int run(Session session, Backups backups) throws BackupFailure, IOException;
    }

    private int here(Work work) throws IOException {
        Session session = root.session();
        try {
            return work.run(session, new Backups(Server.patient(), Instant.now()));
        } catch (BackupFailure failure) {
            throw new IOException(session.words().of(failure.key(), failure.arguments()), failure);
        }
    }

    @Command(
            name = "schedule",
            description = "Makes an encrypted backup now, and one every night",
            footer = {"", "Example: backup schedule /mnt/backup"})
    int schedule(
            @Parameters(
                            paramLabel = "FOLDER",
                            arity = "0..1",
                            defaultValue = "",
                            description = "On another machine's disk, for example over NFS")
                    Path folder,
            @Option(names = "--keep", paramLabel = "N", defaultValue = "14", description = "Backups that stay")
                    int keep,
            @Option(names = "--off", description = "No more backups by themselves") boolean off)
            throws IOException {
        if (off) {
            return here((session, backups) -> {
                backups.unschedule();
                return session.removed("backup.off");
            });
        }
        if (folder.toString().isEmpty()) {
            throw root.wrong("backup.whichFolder");
        }
        if (keep < 1 || keep > BackupPlan.MOST) {
            throw root.wrong("backup.keepRange", keep, BackupPlan.MOST);
        }
        return here((session, backups) -> {
            boolean newKey = backups.key().isEmpty();
            backups.schedule(new BackupPlan(folder.toAbsolutePath(), keep));
            // Before the first backup: should that fail, the next ones need the key, too.
            if (!session.json()) {
                session.terminal().line(session.words().of(newKey ? "backup.newKey" : "backup.sameKey", backups.key()));
            }
            Path made = backups.create();
            boolean beside = backups.besideTheData(made);
            session.done(
                    Json.object()
                            .put("file", made.toString())
                            .put("key", backups.key())
                            .put("onTheManagersDisk", beside)
                            .toString(),
                    "backup.scheduled",
                    made);
            if (beside) {
                session.removed("backup.beside");
                return ExitCode.NOT_WELL;
            }
            return ExitCode.OK;
        });
    }

    @Command(name = "key", description = "Shows the key that opens the backups, also those on other hosts")
    int key() throws IOException {
        return here((session, backups) -> {
            String key = backups.managerKey();
            return session.done(Json.object().put("key", key).toString(), "backup.newKey", key);
        });
    }

    @Command(name = "create", description = "Makes one now, in the folder of the schedule")
    int create() throws IOException {
        return here((session, backups) -> {
            Path made = backups.create();
            return session.done(Json.object().put("file", made.toString()).toString(), "backup.made", made);
        });
    }

    @Command(name = "list", description = "Those in the folder of the schedule, the newest first")
    int list(
            @Parameters(
                            paramLabel = "FOLDER",
                            arity = "0..1",
                            defaultValue = "",
                            description = "Default: that of the schedule")
                    Path folder)
            throws IOException {
        return here((session, backups) -> {
            Path where = folder.toString().isEmpty() ? backups.plan().folder() : folder;
            ObjectNode answer = Json.object();
            ArrayNode items = answer.putArray("items");
            Table table = session.table("backup", "made", ">size");
            for (Path file : Backups.in(where)) {
                long size = Files.size(file);
                String made = Files.getLastModifiedTime(file).toInstant().toString();
                items.addObject()
                        .put("file", file.toString())
                        .put("sizeBytes", size)
                        .put("made", made);
                table.row(View.value(file.toString()), View.time(made), View.size(size));
            }
            return session.show(
                    answer.toString(),
                    Function.identity(),
                    shown -> table.print(session.terminal(), session.words().of("none.backups", where)));
        });
    }

    @Command(
            name = "restore",
            description = "Puts a backup in the place of the manager's data",
            footer = {
                "",
                "Virtual machines run on meanwhile. Whatever is newer than the backup is found out, and an alarm says",
                "what to do.",
                "Example: backup restore /mnt/backup/holdfast-mgmt1-20261222-020000.tar.gpg --key"
            })
    int restore(
            @Parameters(paramLabel = "FILE|FOLDER", description = "Of a folder the newest backup") Path file,
            @Option(
                            names = "--key",
                            paramLabel = "KEY",
                            interactive = true,
                            arity = "0..1",
                            description =
                                    "As \"backup key\" showed it; asked for when it is left out. Without --key: that of this machine")
                    @Nullable
                    String key,
            @Option(
                            names = "--replace",
                            description = "A manager with data of its own is here; its data are kept aside")
                    boolean replace)
            throws IOException {
        return here((session, backups) -> {
            List<Path> newest = Files.isDirectory(file) ? Backups.in(file) : List.of(file);
            Path former = backups.restore(
                    newest.isEmpty() ? file : newest.getFirst(), key == null ? "" : key.strip(), replace);
            return session.done(Json.object().put("former", former.toString()).toString(), "backup.restored", former);
        });
    }
}
