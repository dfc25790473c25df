package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.api.ApiObject;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast recovery-plan …}. */
@Command(name = "recovery-plan", description = "Starts the VMs of a lost site here, as a drill or for real")
public final class RecoveryPlanCommands implements Runnable {
    private final Holdfast root;

    public RecoveryPlanCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("say what to do: list, set, remove, drill or recover");
    }

    @Command(name = "list", description = "All plans, with their last runs")
    int list() {
        Session session = root.session();
        return show(session, session.api().get("/recovery-plans"), "none.recoveryPlans");
    }

    static int show(Session session, String plans, String noneKey) {
        return session.show(plans, Api.ListRecoveryPlansAnswer::new, answer -> {
            Table table =
                    session.table("name", "repository", "vms", "oldestBackup", "time", "kind", "stage", "problem");
            for (Api.RecoveryPlan plan : answer.items()) {
                Api.RecoveryPlan.LastRun last = plan.lastRun();
                String groups = plan.groups().stream()
                        .map(group -> String.join(",", group.vms()))
                        .collect(Collectors.joining(" > "));
                table.row(
                        View.value(plan.name()),
                        View.value(plan.repository()),
                        Cell.of(groups),
                        oldest(plan.check()),
                        View.time(last.queuedAt()),
                        Cell.of(last.exists() ? VmBackupCommands.kind(session, last.kind()) : View.NOTHING),
                        View.code(session, last.stage()),
                        problems(session, plan));
            }
            table.print(session.terminal(), session.words().of(noneKey));
        });
    }

    private static Cell oldest(Api.RecoveryPlan.Check check) {
        return View.time(check.entries().stream()
                .filter(entry -> entry.hasTakenAt())
                .map(entry -> entry.takenAt())
                .min(Comparator.naturalOrder())
                .orElse(""));
    }

    private static Cell problems(Session session, Api.RecoveryPlan plan) {
        List<String> all = new ArrayList<>();
        for (Api.RecoveryPlan.Check.EntriesItem entry : plan.check().entries()) {
            if (entry.hasProblem()) {
                all.add(session.words().of("recoveryPlan." + entry.problem(), entry.vm()));
            }
        }
        all.add(plan.check().failure());
        all.add(plan.lastRun().failure());
        all.removeIf(String::isEmpty);
        return View.value(String.join("; ", all));
    }

    /** What a plan says. */
    static final class Plan {
        @Option(
                names = "--group",
                required = true,
                paramLabel = "VM,VM",
                description = "VMs that start together; repeat it in the order of the start")
        List<String> groups = new ArrayList<>();

        @Option(names = "--datastore", paramLabel = "NAME", description = "Default: those of the former names")
        String datastore = "";

        @Option(
                names = "--network",
                paramLabel = "FORMER=NEW",
                description = "A network with another name at the second site")
        List<String> networks = new ArrayList<>();

        @Option(names = "--address", paramLabel = "FORMER=NEW", description = "A MAC address that changes")
        List<String> addresses = new ArrayList<>();

        @Option(
                names = "--drill-network",
                paramLabel = "NAME",
                description = "An isolated network. Default: no network adapters in a drill")
        String drillNetwork = "";

        @Option(
                names = "--wait-seconds",
                paramLabel = "N",
                description = "For the guest agents of a group. Default: 300")
        int waitSeconds = 300;

        @Option(
                names = "--max-age-hours",
                paramLabel = "N",
                description = "A drill fails with an older backup; 0: any age. Default: 48")
        int maxAgeHours = 48;
    }

    @Command(
            name = "set",
            description = "Adds a plan, or replaces the whole plan of this name",
            footer = {"", "Example: recovery-plan set shop --group db1 --group web1,web2"})
    int set(@Parameters(paramLabel = "NAME") String name, @Mixin RepositoryOption repository, @Mixin Plan plan) {
        Session session = root.session();
        List<Api.RecoveryPlanChange.GroupsItem> groups = plan.groups.stream()
                .map(group -> new Api.RecoveryPlanChange.GroupsItem().vms(List.of(group.split(",", -1))))
                .toList();
        Api.RecoveryPlanChange body = new Api.RecoveryPlanChange()
                .repository(Given.text(repository.chosen(root, session)))
                .datastore(Given.text(plan.datastore))
                .drillNetwork(Given.text(plan.drillNetwork))
                .waitSeconds(plan.waitSeconds)
                .maxAgeHours(plan.maxAgeHours)
                .groups(groups)
                .networks(plan.networks)
                .addresses(plan.addresses);
        return session.done(
                session.api().put(ApiClient.path("recovery-plans", name), body.json()), "recoveryPlan.set", name);
    }

    @Command(name = "remove", description = "Removes a plan; its VMs stay")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("recovery-plans", name));
        return session.removed("recoveryPlan.removed", name);
    }

    @Command(name = "drill", description = "Starts isolated copies, waits for their guest agents, and removes them")
    int drill(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "", description = "Default: the usual one")
                    String cluster) {
        return begin(name, "drill", new Api.DrillRecoveryPlanRequest().cluster(Given.text(cluster)));
    }

    @Command(name = "recover", description = "Starts the VMs in the real networks; the originals must be off")
    int recover(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--confirm", required = true, paramLabel = "NAME", description = "The name, once more")
                    String confirm,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "", description = "Default: the usual one")
                    String cluster) {
        return begin(
                name,
                "recover",
                new Api.RunRecoveryPlanRequest().cluster(Given.text(cluster)).confirm(Given.text(confirm)));
    }

    private int begin(String name, String action, ApiObject body) {
        Session session = root.session();
        return VmBackupCommands.follow(
                session, session.api().post(ApiClient.path("recovery-plans", name, "actions", action), body.json()));
    }
}
