package io.holdfast.cli.sites;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.TimeRange;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast replica …}. */
@Command(name = "replica", description = "Recover single VMs of a peer site, and manage their points")
public final class ReplicaCommands implements Runnable {
    private final Holdfast root;

    public ReplicaCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("replica.whatToDo");
    }

    @Command(name = "list", description = "The replicas at this site, also those without a plan")
    int list(
            @Option(names = "--points", description = "A line for each point, and not only for the newest")
                    boolean all) {
        Session session = root.session();
        return session.show(session.api().get("/replicas"), Api.ListReplicasAnswer::new, answer -> {
            Table table = session.table("name", "recoveryPlan", "peerSite", all ? "point" : "newestPoint", "pointName");
            for (Api.Replica replica : answer.items()) {
                List<String> points = replica.points().isEmpty() ? List.of("") : replica.points();
                for (String at : all ? points : List.of(points.getLast())) {
                    Cell point = replica.whole() ? View.value(session.words().of("replica.whole")) : View.time(at);
                    String name = replica.kept().stream()
                            .filter(kept -> kept.at().equals(at))
                            .map(Api.KeptPoint::name)
                            .findFirst()
                            .orElse("");
                    table.row(
                            View.value(replica.name()),
                            View.value(replica.plan()),
                            View.value(replica.site()),
                            point,
                            View.value(name));
                }
            }
            table.print(session.terminal(), session.words().of("none.replicas"));
            histories(session, answer.items());
        });
    }

    private static void histories(Session session, List<Api.Replica> replicas) {
        Table table = session.table("name", "allPointsSince", ">historySize", ">historyBudget");
        replicas.stream()
                .filter(Api.Replica::hasAllSince)
                .forEach(replica -> table.row(
                        View.value(replica.name()),
                        View.time(replica.allSince()),
                        replica.history().exists() ? View.size(replica.history().sizeBytes()) : View.value(""),
                        replica.history().exists() ? View.size(replica.history().budgetBytes()) : View.value("")));
        new ReplicationView(session).below(table);
    }

    @Command(
            name = "seed",
            description = "Fills a new replica from a backup, so that the first copy sends only what differs")
    int seed(
            @Parameters(paramLabel = "VM") String vm,
            @Parameters(paramLabel = "BACKUP", description = "The id of a backup of its original") String backup,
            @Option(names = "--repository", required = true, paramLabel = "NAME", description = "At this site")
                    String repository) {
        Session session = root.session();
        String begun = session.api()
                .post(
                        ApiClient.path("vms", vm, "actions", "seed"),
                        new Api.SeedReplicaRequest()
                                .repository(repository)
                                .backup(backup)
                                .json());
        return TaskCommands.follow(session, Json.parse(begun, Api.Replica::new).taskId(), null);
    }

    @Command(name = "retention", description = "Shows or sets for how long this site keeps the points of its replicas")
    int retention(
            @Option(names = "--hours", paramLabel = "N", description = "Of hourly points: 1 to 72") @Nullable
                    Integer hours,
            @Option(names = "--days", paramLabel = "N", description = "Of daily points: 0 to 31") @Nullable
                    Integer days,
            @Option(names = "--minutes", paramLabel = "N", description = "Of all points: 0 to 60") @Nullable
                    Integer minutes,
            @Option(
                            names = "--budget",
                            paramLabel = "SIZE",
                            description =
                                    "For the history of each replica. 0: the size of its disks, and 64GiB at least")
                    @Nullable
                    String budget) {
        Session session = root.session();
        String answer = hours == null && days == null && minutes == null && budget == null
                ? session.api().get("/replica-retention")
                : session.api()
                        .patch(
                                "/replica-retention",
                                new Api.ReplicaRetention()
                                        .hours(hours)
                                        .days(days)
                                        .minutes(minutes)
                                        .budgetBytes(
                                                budget == null ? null : root.size("--budget", budget, Bytes::parse))
                                        .json());
        Api.ReplicaRetention now = Json.parse(answer, Api.ReplicaRetention::new);
        return session.done(
                answer,
                "replica.retention",
                View.text(now.hours()),
                View.text(now.days()),
                View.text(now.minutes()),
                now.budgetBytes().orElse(0) == 0
                        ? session.words().of("replica.usualBudget")
                        : View.size(now.budgetBytes().orElse(0)).text());
    }

    @Command(name = "keep-point", description = "Keeps a point under a name, until it is deleted")
    int keepPoint(
            @Parameters(paramLabel = "VM") String vm,
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--at",
                            paramLabel = "TIME",
                            description = "Of an older point, as it is listed. Default: the newest")
                    @Nullable
                    String at) {
        Session session = root.session();
        Api.NamePointRequest body =
                new Api.NamePointRequest().name(name).point(at == null ? null : pointId(session, vm, at));
        String answer = session.api().post(ApiClient.path("vms", vm, "points"), body.json());
        return session.done(
                answer,
                "replica.pointKept",
                vm,
                View.instant(Json.parse(answer, Api.KeptPoint::new).at()),
                name);
    }

    @Command(name = "delete-point", description = "Deletes a kept point for good")
    int deletePoint(
            @Parameters(paramLabel = "VM") String vm,
            @Parameters(paramLabel = "POINT", description = "Its name, its time as it is listed, or its id")
                    String point) {
        Session session = root.session();
        session.api().delete(ApiClient.path("vms", vm, "points", pointId(session, vm, point)));
        return session.removed("replica.pointDeleted", vm, point);
    }

    private String pointId(Session session, String vm, String typed) {
        String id = session.api().read(ApiClient.path("vms", vm), Api.Vm::new).id();
        List<String> found = session.api().read("/replicas", Api.ListReplicasAnswer::new).items().stream()
                .filter(replica -> replica.id().equals(id))
                .flatMap(replica -> replica.kept().stream())
                .filter(kept -> List.of(kept.id(), kept.name(), kept.at(), View.instant(kept.at()))
                        .contains(typed))
                .map(Api.KeptPoint::id)
                .distinct()
                .toList();
        if (typed.isEmpty() || found.size() != 1) {
            throw root.wrong("replica.whichPoint", typed, vm);
        }
        return found.getFirst();
    }

    @Command(
            name = "recover",
            description = "Makes ordinary VMs of replicas, one after the other; that ends their replication",
            footer = {
                "",
                "A deleted VM:     replica recover files1 --start",
                "After ransomware: replica recover db1 --before '2026-03-17 02:00' --as db1-clean"
            })
    int recover(
            @Parameters(paramLabel = "VM", arity = "1..*") List<String> vms,
            @Option(
                            names = "--before",
                            paramLabel = "TIME",
                            description = "The last point up to " + TimeRange.FORMS + ". Default: the newest")
                    @Nullable
                    String before,
            @Option(
                            names = "--as",
                            paramLabel = "NAME",
                            description = "As a new VM with disconnected network adapters; the original may run on")
                    @Nullable
                    String name,
            @Option(
                            names = "--without-proof",
                            description = "You have made sure that the original is off, and stays off")
                    boolean withoutProof,
            @Option(names = "--start", description = "Start it afterwards") boolean start) {
        if (name != null && (name.isBlank() || vms.size() > 1)) {
            throw root.wrong("replica.asForOne");
        }
        Api.ReplicaRecovery body = new Api.ReplicaRecovery()
                .before(
                        before == null
                                ? null
                                : TimeRange.instant(root, "--before", before).toString())
                .newName(name)
                .withoutProof(Given.flag(withoutProof))
                .start(Given.flag(start));
        Session session = root.session();
        int exitCode = 0;
        for (String vm : vms) {
            String begun = session.api().post(ApiClient.path("vms", vm, "actions", "recover"), body.json());
            int its = TaskCommands.follow(
                    session, Json.parse(begun, Api.Replica::new).taskId(), null);
            exitCode = exitCode == 0 ? its : exitCode;
        }
        return exitCode;
    }
}
