package io.holdfast.manager.sites;

import io.holdfast.api.Api;
import io.holdfast.core.decision.request.ReplicaGuard;
import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.backups.RecoveryPlanJson;
import io.holdfast.manager.engine.Answer;
import io.holdfast.manager.http.Answers;
import io.holdfast.manager.http.Directory;
import io.holdfast.manager.http.Route;
import io.holdfast.manager.http.WriteRequest;
import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.tasks.Progress;
import io.holdfast.manager.tasks.TaskKind;
import io.holdfast.manager.tasks.Tasks;
import io.holdfast.manager.view.Fields;
import io.holdfast.manager.work.Jobs;
import io.javalin.http.Context;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Lists replicas, and takes the order to recover one. */
final class ReplicaRoutes {
    static final String RECOVER = "/vms/{vm}/actions/recover";

    private final Sites sites;
    private final Map<String, Progress> shown = new ConcurrentHashMap<>();

    private ReplicaRoutes(Sites sites) {
        this.sites = sites;
    }

    static void add(Sites sites, Reports reports) {
        ReplicaRoutes routes = new ReplicaRoutes(sites);
        Tasks tasks = sites.frame().tasks();
        Jobs<String> jobs = sites.frame().workers().jobs("replica-recovery");
        tasks.follow(
                TaskKind.REPLICA_RECOVERY,
                (task, _) -> routes.shown.getOrDefault(task.id(), Progress.RUNNING.cancellableIf(true)));
        tasks.drive(
                TaskKind.REPLICA_RECOVERY,
                task -> jobs.begin(task.id(), () -> {
                    try {
                        new ReplicaRecovery(sites, task)
                                .drive(reports, progress -> routes.shown.put(task.id(), progress));
                    } finally {
                        routes.shown.remove(task.id());
                    }
                }));
        sites.frame().serve(List.of(Route.get("/replicas", routes::list), Route.post(RECOVER, routes::order)));
    }

    private void list(Context context) {
        sites.records().current();
        Answers.json(
                context,
                new Api.ListReplicasAnswer()
                        .items(Directory.asked(
                                        context,
                                        sites.frame().clusters(),
                                        sites.frame().directory())
                                .stream()
                                .flatMap(state -> state.stored().replicated().values().stream())
                                .filter(Vm::onStandby)
                                .sorted(Comparator.comparing(Vm::name))
                                .map(this::view)
                                .toList()));
    }

    private Api.Replica view(Vm vm) {
        return new Api.Replica()
                .id(vm.id().value())
                .name(vm.name())
                .plan(sites.plan(vm.part().plan()) instanceof Plan plan ? plan.name() : "")
                .site(ReplicaRecovery.peer(sites, vm))
                .whole(!ReplicaGuard.torn(vm))
                .points(ReplicaPoints.known(sites, vm).stream()
                        .flatMap(point -> Stream.ofNullable(Texts.instant(point.wallMillis())))
                        .toList());
    }

    private void order(Context context) {
        if (sites.frame().writes().replayed(context)) {
            return;
        }
        Directory.Found<Vm> found = sites.frame().directory().vm(context.pathParam("vm"));
        Vm vm = found.thing();
        Fields fields = Fields.of(context.body());
        ReplicaRecovery.Order order = new ReplicaRecovery.Order(
                RecoveryPlanJson.before(fields),
                fields.text("newName", ""),
                fields.flag("withoutProof", false),
                fields.flag("start", false));
        fields.end();
        RecoveryPlanJson.require(order.newName().matches("|[A-Za-z0-9][A-Za-z0-9._-]{0,62}"), "newName", "db1-friday");
        sites.records().current();
        ReplicaRecovery.requirePossible(sites, found.loop().state(), vm, order);
        if (sites.recovering().contains(vm.id())) {
            throw SiteText.RECOVERING.refusal(vm.name());
        }
        Answer answer = new Answer(202, view(vm).toString());
        sites.frame()
                .writes()
                .submit(
                        context,
                        found.loop(),
                        WriteRequest.of("RecoverReplica", _ -> List.of(), _ -> answer)
                                .begins(_ -> order.task(vm)));
    }
}
