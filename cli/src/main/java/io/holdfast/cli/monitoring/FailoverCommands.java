package io.holdfast.cli.monitoring;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.SavedFile;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast failover …}. */
@Command(name = "failover", description = "Failovers, each with its whole story")
public final class FailoverCommands implements Runnable {

    private final Holdfast root;

    public FailoverCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("failover.whatToDo");
    }

    @Command(name = "list", description = "Failovers, newest first")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/failovers"), Api.ListFailoversAnswer::new, answer -> {
            Table table = session.table("id", "started", "host", "verdict", "state", ">vms", ">running", ">duration");
            for (Api.Failover failover : answer.items()) {
                table.row(
                        View.value(failover.id()),
                        Cell.of(View.instant(failover.startedAt())),
                        View.value(failover.host().name()),
                        View.code(session, failover.verdict()),
                        View.code(session, failover.state()),
                        Cell.of(String.valueOf(failover.vms().size())),
                        Cell.of(String.valueOf(FailoverStory.runningAgain(failover))),
                        Cell.of(FailoverStory.duration(failover)));
            }
            table.print(session.terminal(), session.words().of("none.failovers"));
        });
    }

    @Command(
            name = "show",
            description =
                    "The whole story: evidence on each plane with its time, verdict, every proof tried, plan, starts, result")
    int show(
            @Parameters(
                            paramLabel = "ID",
                            arity = "0..1",
                            description = "From failover list; latest, or left out: the newest")
                    @Nullable
                    String id) {
        Session session = root.session();
        String wanted = id == null || id.equals("latest") ? latest(session) : id;
        if (wanted.isEmpty()) {
            session.terminal().line(session.words().of("none.failovers"));
            return ExitCode.NOT_FOUND;
        }
        return session.show(
                session.api().get(ApiClient.path("failovers", wanted)),
                Api.Failover::new,
                failover -> new FailoverStory(session).print(failover));
    }

    @Command(name = "records", description = "The signed records that this management node keeps, and their key")
    int records() {
        Session session = root.session();
        return session.show(session.api().get("/failover-records"), Api.FailoverRecords::new, answer -> {
            Table table = session.table("id", "time", "cluster", "failover", ">starts", ">size");
            for (Api.FailoverRecord record : answer.items()) {
                table.row(
                        View.value(record.id()),
                        View.time(record.from()),
                        View.value(record.cluster()),
                        View.value(String.join(" ", record.failovers())),
                        View.value(record.starts()),
                        View.size(record.sizeBytes()));
            }
            table.print(session.terminal(), session.words().of("record.none"));
            session.terminal().line(session.words().of("record.key", answer.key()));
        });
    }

    @Command(name = "save", description = "Saves the signed records of a failover, for holdfast verify")
    int save(
            @Parameters(
                            paramLabel = "ID",
                            arity = "0..1",
                            description = "Of a failover; latest, or left out: the newest")
                    @Nullable
                    String id,
            @Option(names = "--out", paramLabel = "FOLDER", defaultValue = ".", description = "Where to") Path folder)
            throws IOException {
        Session session = root.session();
        String wanted = id == null || id.equals("latest") ? latest(session) : id;
        List<Api.FailoverRecord> records = session.api()
                .read(ApiClient.query("/failover-records", Map.of("failover", wanted)), Api.FailoverRecords::new)
                .items();
        if (records.isEmpty()) {
            session.removed("record.missing", wanted.isEmpty() ? View.NOTHING : wanted);
            return ExitCode.NOT_FOUND;
        }
        records.forEach(record -> SavedFile.requireNew(root, file(folder, record)));
        for (Api.FailoverRecord record : records.reversed()) {
            SavedFile.save(session, ApiClient.path("failover-records", record.id(), "content"), file(folder, record));
        }
        return ExitCode.OK;
    }

    private static Path file(Path folder, Api.FailoverRecord record) {
        return folder.resolve(record.id().replace('/', '-') + ".hfr").normalize();
    }

    private static String latest(Session session) {
        return session.api().read("/failovers", Api.ListFailoversAnswer::new).items().stream()
                .findFirst()
                .map(Api.Failover::id)
                .orElse("");
    }
}
