package io.holdfast.cli.sites;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.TimeRange;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast replica …}. */
@Command(name = "replica", description = "Recover single VMs of a peer site, with or without their plan")
public final class ReplicaCommands implements Runnable {
    private final Holdfast root;

    public ReplicaCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("say what to do: list or recover");
    }

    @Command(name = "list", description = "The replicas at this site, also those without a plan")
    int list(
            @Option(names = "--points", description = "A line for each point, and not only for the newest")
                    boolean all) {
        Session session = root.session();
        return session.show(session.api().get("/replicas"), Api.ListReplicasAnswer::new, answer -> {
            Table table = session.table("name", "recoveryPlan", "peerSite", all ? "point" : "newestPoint");
            for (Api.Replica replica : answer.items()) {
                List<Cell> points = replica.points().isEmpty()
                        ? List.of(View.value(replica.whole() ? session.words().of("replica.whole") : ""))
                        : replica.points().stream().map(View::time).toList();
                for (Cell point : all ? points : List.of(points.getLast())) {
                    table.row(
                            View.value(replica.name()), View.value(replica.plan()), View.value(replica.site()), point);
                }
            }
            table.print(session.terminal(), session.words().of("none.replicas"));
        });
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
            throw root.wrong("--as takes one name, for one VM");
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
