package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.api.ApiObject;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.TimeRange;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.sites.PlanChanges;
import io.holdfast.cli.sites.ReplicationView;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast recovery-plan …}. */
@Command(name = "recovery-plan", description = "Disaster recovery from replicas or backups: drill, failover, failback")
public final class RecoveryPlanCommands implements Runnable {
    private static final String ONCE_MORE = "The name, once more";
    private static final Pattern SPAN = Pattern.compile("(\\d{1,5})([smh]?)");

    private final Holdfast root;

    public RecoveryPlanCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("recoveryPlan.whatToDo");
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
            List<Api.RecoveryPlan> replicated = new ArrayList<>();
            for (Api.RecoveryPlan plan : answer.items()) {
                if (replicates(plan)) {
                    replicated.add(plan);
                    continue;
                }
                Api.RecoveryPlan.LastRun last = plan.lastRun();
                table.row(
                        View.value(plan.name()),
                        View.value(plan.repository()),
                        Cell.of(order(plan)),
                        oldest(plan.check()),
                        View.time(last.queuedAt()),
                        Cell.of(last.exists() ? VmBackupCommands.kind(session, last.kind()) : View.NOTHING),
                        View.code(session, last.stage()),
                        problems(session, plan));
            }
            if (!replicated.isEmpty()) {
                new ReplicationView(session).list(replicated);
                if (table.isEmpty()) {
                    return;
                }
                session.terminal().line("");
            }
            table.print(session.terminal(), session.words().of(noneKey));
        });
    }

    @Command(name = "show", description = "One plan: its RPO, the points of each VM, and the reports of its runs")
    int showOne(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--points", description = "List every kept point") boolean points) {
        Session session = root.session();
        Api.RecoveryPlan found = require(session, name);
        onlyWithSite(replicates(found), "--points", points);
        return session.show(found.json().toString(), Api.RecoveryPlan::new, plan -> {
            ReplicationView view = new ReplicationView(session);
            Details details = session.details().add("name", plan.name());
            if (replicates(plan)) {
                view.describe(plan, details);
            } else {
                details.add("repository", plan.repository())
                        .add("oldestBackup", oldest(plan.check()))
                        .add("problem", problems(session, plan).exact());
            }
            details.add("vms", order(plan))
                    .add("datastore", plan.datastore())
                    .add("networks", String.join(", ", plan.networks()))
                    .add("mac", String.join(", ", plan.addresses()))
                    .add("ipChanges", String.join(", ", plan.ipAddresses()))
                    .add("stayOff", String.join(", ", plan.stayOff()))
                    .add("drillNetwork", plan.drillNetwork())
                    .print();
            view.vms(plan.replication());
            view.verifications(plan.replication());
            if (points) {
                view.points(plan.replication());
            }
            view.reports(plan.replication().runs());
        });
    }

    @Command(name = "reports", description = "The ended runs on replicas, also of removed plans")
    int reports(
            @Parameters(paramLabel = "NAME", arity = "0..1", defaultValue = "") String name,
            @Option(names = "--limit", paramLabel = "N", defaultValue = "100", description = "Default: 100")
                    int limit) {
        Session session = root.session();
        return session.show(
                session.api()
                        .get(ApiClient.query(
                                "/recovery-reports", Map.of("plan", name, "limit", String.valueOf(limit)))),
                Api.ListRecoveryReportsAnswer::new,
                answer -> new ReplicationView(session).history(answer.items()));
    }

    @Command(name = "rpo-history", description = "How old its recovery points were, hour by hour")
    int rpoHistory(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--all", description = "Of 92 days, and not of the last 24 hours") boolean all) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("recovery-plans", name, "rpo-history")),
                Api.ListRpoHistoryAnswer::new,
                answer -> new ReplicationView(session)
                        .rpoHistory(
                                all
                                        ? answer.items()
                                        : answer.items().stream().limit(24).toList()));
    }

    @Command(name = "pause", description = "Stops sending; changed blocks are still tracked")
    int pause(@Parameters(paramLabel = "NAME") String name) {
        return new PlanChanges(root).pause(name, true);
    }

    @Command(name = "resume", description = "Ends a pause, and sends what has changed meanwhile")
    int resume(@Parameters(paramLabel = "NAME") String name) {
        return new PlanChanges(root).pause(name, false);
    }

    private static Api.RecoveryPlan require(Session session, String name) {
        return find(session, name)
                .orElseThrow(() -> ApiException.refused(
                        new Problem(404, session.words().of("recoveryPlan.unknown", name), "", "", "", "not-found")));
    }

    private static Optional<Api.RecoveryPlan> find(Session session, String name) {
        return session.api().read("/recovery-plans", Api.ListRecoveryPlansAnswer::new).items().stream()
                .filter(plan -> plan.name().equals(name))
                .findFirst();
    }

    private static boolean replicates(Api.RecoveryPlan plan) {
        return !plan.site().isEmpty();
    }

    private static String order(Api.RecoveryPlan plan) {
        return plan.groups().stream()
                .map(group -> String.join(",", group.vms()))
                .collect(Collectors.joining(" > "));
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
        @Nullable
        Integer maxAgeHours;

        @Option(names = "--site", paramLabel = "NAME", description = "Replicate to this peer site, in place of backups")
        @Nullable
        String site;

        @Option(
                names = "--rpo",
                paramLabel = "TIME",
                description = "With --site: an older point raises an alarm; 15s to 24h. Default: 60s")
        @Nullable
        String rpo;

        @Option(
                names = "--witness",
                description =
                        "With --site: a failover gets a proof. Guests freeze while their host reaches neither the peer site nor the witness")
        boolean witness;

        @Option(
                names = "--stay-off",
                split = ",",
                paramLabel = "VM",
                description = "With --site: a failover does not start these VMs")
        List<String> stayOff = new ArrayList<>();

        @Option(
                names = "--exclude-disk",
                split = ",",
                paramLabel = "VM:DISK",
                description = "With --site: its data is not replicated, such as db1:disk2")
        List<String> excludedDisks = new ArrayList<>();

        @Option(names = "--ip", paramLabel = "VM:FORMER=NEW", description = "With --site: an IP address that changes")
        List<String> ips = new ArrayList<>();

        @Option(names = "--paused", description = "With --site: send nothing until resume, such as for a seed")
        boolean paused;
    }

    @Command(
            name = "set",
            description = "Adds a plan, or replaces the whole plan of this name",
            footer = {
                "",
                "From backups: recovery-plan set shop --group db1 --group web1,web2",
                "Replicated:   recovery-plan set shop --group db1 --site west --rpo 30s"
            })
    int set(@Parameters(paramLabel = "NAME") String name, @Mixin RepositoryOption repository, @Mixin Plan plan) {
        boolean replicated = plan.site != null;
        if (plan.site != null && plan.site.isBlank()) {
            throw root.wrong("recoveryPlan.emptySite");
        }
        onlyWithSite(replicated, "--rpo", plan.rpo != null);
        onlyWithSite(replicated, "--witness", plan.witness);
        onlyWithSite(replicated, "--stay-off", !plan.stayOff.isEmpty());
        onlyWithSite(replicated, "--exclude-disk", !plan.excludedDisks.isEmpty());
        onlyWithSite(replicated, "--paused", plan.paused);
        onlyWithSite(replicated, "--ip", !plan.ips.isEmpty());
        onlyWithBackups(replicated, "--repository", !repository.repository.isEmpty());
        onlyWithBackups(replicated, "--max-age-hours", plan.maxAgeHours != null);
        Session session = root.session();
        List<Api.RecoveryPlanChange.GroupsItem> groups = plan.groups.stream()
                .map(group -> new Api.RecoveryPlanChange.GroupsItem().vms(List.of(group.split(",", -1))))
                .toList();
        Api.RecoveryPlanChange body = new Api.RecoveryPlanChange()
                .datastore(Given.text(plan.datastore))
                .drillNetwork(Given.text(plan.drillNetwork))
                .waitSeconds(plan.waitSeconds)
                .groups(groups)
                .networks(plan.networks)
                .addresses(plan.addresses);
        if (replicated) {
            body.site(plan.site).rpoSeconds(seconds("--rpo", plan.rpo)).witness(plan.witness);
            Api.RecoveryPlan before = find(session, name).orElseGet(Api.RecoveryPlan::new);
            if (!plan.stayOff.isEmpty() || !before.stayOff().isEmpty()) {
                body.stayOff(plan.stayOff);
            }
            if (!plan.excludedDisks.isEmpty() || !before.excludedDisks().isEmpty()) {
                body.excludedDisks(plan.excludedDisks);
            }
            if (!plan.ips.isEmpty() || !before.ipAddresses().isEmpty()) {
                body.ipAddresses(plan.ips);
            }
            return new PlanChanges(root).store(name, before, body.paused(Given.flag(plan.paused)));
        } else if (find(session, name).filter(RecoveryPlanCommands::replicates).isPresent()) {
            throw root.wrong("recoveryPlan.setReplaces", name);
        } else {
            body.repository(Given.text(repository.chosen(root, session)))
                    .maxAgeHours(Objects.requireNonNullElse(plan.maxAgeHours, 48));
        }
        return session.done(
                session.api().put(ApiClient.path("recovery-plans", name), body.json()), "recoveryPlan.set", name);
    }

    @Command(name = "add-vm", description = "Replicates more VMs, in the last group; the rest of the plan stays")
    int addVm(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "VM") List<String> vms) {
        Api.RecoveryPlan plan = require(root.session(), name);
        onlyWithSite(replicates(plan), "add-vm", true);
        return new PlanChanges(root).add(plan, vms);
    }

    @Command(name = "remove-vm", description = "Ends the replication of these VMs; their replicas stay")
    int removeVm(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "VM") List<String> vms) {
        Api.RecoveryPlan plan = require(root.session(), name);
        onlyWithSite(replicates(plan), "remove-vm", true);
        return new PlanChanges(root).remove(plan, vms);
    }

    @Command(name = "remove", description = "Removes a plan; its VMs and their replicas stay")
    int remove(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--force", description = "Without the consent of its peer site, which is lost for good")
                    boolean force) {
        Session session = root.session();
        session.api()
                .delete(ApiClient.query(ApiClient.path("recovery-plans", name), Map.of("force", force ? "true" : "")));
        return session.removed("recoveryPlan.removed", name);
    }

    @Command(
            name = "verify",
            description = "Compares replicas with their sources, and mends them",
            footer = {"", "Type it at the primary site. Exit code 6: a replica differed."})
    int verify(
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = "VM", description = "Default: all of the plan")
                    @Nullable
                    List<String> vms) {
        Session session = root.session();
        String begun = session.api()
                .post(
                        ApiClient.path("recovery-plans", name, "actions", "verify"),
                        new Api.VerifyReplicasRequest()
                                .vms(vms == null ? List.of() : vms)
                                .json());
        int exitCode =
                TaskCommands.follow(session, Json.parse(begun, Api.Task::new).id(), null);
        if (exitCode == ExitCode.OK && !session.json()) {
            session.terminal().line(session.words().of("replication.equal"));
        }
        return exitCode;
    }

    /** From what, and where, the VMs of a drill or a recovery start. */
    static final class Start {
        @Option(
                names = "--cluster",
                paramLabel = "NAME",
                defaultValue = "",
                description = "For backups. Default: the usual one")
        String cluster = "";

        @Option(
                names = "--before",
                paramLabel = "TIME",
                description = "For replicas: the last point up to " + TimeRange.FORMS + ". Default: the newest")
        @Nullable
        String before;

        @Nullable
        String instant(Holdfast root) {
            return before == null
                    ? null
                    : TimeRange.instant(root, "--before", before).toString();
        }
    }

    @Command(name = "drill", description = "Starts isolated copies, waits for their guest agents, and removes them")
    int drill(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin Start start,
            @Option(
                            names = "--keep",
                            paramLabel = "TIME",
                            description = "For replicas: the copies stay so long, such as 30m; 24h at most")
                    @Nullable
                    String keep) {
        Api.ReplicaDrill body =
                new Api.ReplicaDrill().before(start.instant(root)).keepSeconds(seconds("--keep", keep));
        return startsReplicas(name, start, "--keep", keep != null)
                ? follow(name, "test-failover", body, keep != null)
                : begin(name, "drill", new Api.DrillRecoveryPlanRequest().cluster(Given.text(start.cluster)));
    }

    @Command(
            name = "recover",
            aliases = "failover",
            description = "Starts the VMs of a lost site here; its latest writes are lost",
            footer = {
                "",
                "Repeat it for replicas that have not started. They take the points of the",
                "last attempt, unless --before chooses others."
            })
    int recover(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--confirm", required = true, paramLabel = "NAME", description = ONCE_MORE) String confirm,
            @Mixin Start start,
            @Option(
                            names = "--without-proof",
                            description =
                                    "For replicas: you have made sure that the VMs at the primary site are off, and stay off")
                    boolean withoutProof) {
        Api.SiteFailover body = new Api.SiteFailover()
                .confirm(confirm)
                .before(start.instant(root))
                .withoutProof(Given.flag(withoutProof));
        if (!startsReplicas(name, start, "--without-proof", withoutProof)) {
            return begin(
                    name,
                    "recover",
                    new Api.RunRecoveryPlanRequest()
                            .cluster(Given.text(start.cluster))
                            .confirm(Given.text(confirm)));
        }
        try {
            return follow(name, "failover", body, false);
        } catch (ApiException refused) {
            Problem why = refused.problem();
            if (!why.code().equals("site-no-proof")) {
                throw refused;
            }
            String remedy = root.session().words().of("replication.withoutProof");
            throw ApiException.refused(new Problem(why.status(), why.title(), why.detail(), "", remedy, why.code()));
        }
    }

    @Command(
            name = "switch-over",
            aliases = "failback",
            description = "Shuts replicated VMs down, and starts them at the standby site without loss")
    int switchOver(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--confirm", required = true, paramLabel = "NAME", description = ONCE_MORE)
                    String confirm) {
        return follow(name, "switch-over", new Api.SwitchOverPlanRequest().confirm(confirm), false);
    }

    @Command(
            name = "confirm-home",
            description = "Lets a primary site that was down start its VMs without word from its peer",
            footer = {"", "First make sure that nobody has ordered a failover at the peer site."})
    int confirmHome(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--confirm", required = true, paramLabel = "NAME", description = ONCE_MORE)
                    String confirm) {
        Session session = root.session();
        session.api()
                .post(
                        ApiClient.path("recovery-plans", name, "actions", "confirm-home"),
                        new Api.ConfirmPlanHomeRequest().confirm(confirm).json());
        return session.removed("replication.confirmed", name);
    }

    @Command(
            name = "thaw",
            description = "Lets guests run without their site lease, until standby and witness are back",
            footer = {"", "First make sure that nobody orders a failover at the peer site."})
    int thaw(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--confirm", required = true, paramLabel = "NAME", description = ONCE_MORE)
                    String confirm) {
        Session session = root.session();
        String answer = session.api()
                .post(
                        ApiClient.path("site-leases", name, "actions", "thaw"),
                        new Api.ThawGuestsRequest().confirm(confirm).json());
        return session.show(
                answer,
                Api.ThawGuestsAnswer::new,
                its -> session.terminal().line(session.words().text(its.result())));
    }

    /** Refuses the options of the other kind of plan. The manager refuses an unknown name by either route. */
    private boolean startsReplicas(String name, Start start, String option, boolean given) {
        boolean replicated =
                find(root.session(), name).map(RecoveryPlanCommands::replicates).orElse(given || start.before != null);
        onlyWithSite(replicated, option, given);
        onlyWithSite(replicated, "--before", start.before != null);
        onlyWithBackups(replicated, "--cluster", !start.cluster.isEmpty());
        return replicated;
    }

    private void onlyWithSite(boolean replicated, String option, boolean given) {
        if (given && !replicated) {
            throw root.wrong("recoveryPlan.onlyWithSite", option);
        }
    }

    private void onlyWithBackups(boolean replicated, String option, boolean given) {
        if (given && replicated) {
            throw root.wrong("recoveryPlan.notWithSite", option);
        }
    }

    private @Nullable Integer seconds(String option, @Nullable String typed) {
        if (typed == null) {
            return null;
        }
        Matcher span = SPAN.matcher(typed);
        if (!span.matches()) {
            throw root.wrong("recoveryPlan.durationForm", option, typed);
        }
        int unit = switch (span.group(2)) {
            case "h" -> 3600;
            case "m" -> 60;
            default -> 1;
        };
        return Integer.parseInt(span.group(1)) * unit;
    }

    /** Follows a run on replicas to its end, and prints its report. */
    private int follow(String name, String action, ApiObject body, boolean keepsCopies) {
        Session session = root.session();
        String begun = session.api().post(ApiClient.path("recovery-plans", name, "actions", action), body.json());
        String task = Json.parse(begun, Api.Task::new).id();
        if (keepsCopies) {
            session.forPeople().line(session.words().of("replication.keeps", task));
        }
        int exitCode = TaskCommands.follow(session, task, null);
        try {
            if (!session.json()) {
                new ReplicationView(session)
                        .reports(find(session, name).stream()
                                .flatMap(plan -> plan.replication().runs().stream())
                                .filter(run -> run.task().equals(task))
                                .toList());
            }
        } catch (ApiException noReport) {
            // The exit code stays the task's: a script that repeats a switch-over would move the VMs back.
            root.warn(session.words().of("replication.noReport", name));
        }
        return exitCode;
    }

    private int begin(String name, String action, ApiObject body) {
        Session session = root.session();
        return VmBackupCommands.follow(
                session, session.api().post(ApiClient.path("recovery-plans", name, "actions", action), body.json()));
    }
}
